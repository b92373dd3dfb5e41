// Offline use. The network goes away by stopping the server, because Playwright's offline mode doesn't reach service workers.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readFolder } from '../../xtask/publish/files.mjs';
import { minimalFolder } from '../../xtask/publish/minimal.mjs';
import { addOfflineList } from '../../xtask/publish/offline.mjs';
import { TIMEOUT_MS, useBrowser } from './harness/browser.mjs';
import { deferDrawing } from './harness/drawing.mjs';
import { runDroppedTrace } from './harness/dump.mjs';
import { ENGINES } from './harness/engines.mjs';
import { documented, FULL, manifest, ownServer, PUBLISHED } from './harness/published.mjs';
import { SITE } from './harness/server.mjs';
import { assertNoErrors, preparedTab, Visit } from './harness/visit.mjs';

/** @import { TestContext } from 'node:test' */
/** @import { Frame, Page } from 'playwright-core' */
/** @import { Files } from '../../xtask/publish/files.mjs' */

useBrowser();

const OPTIONS = { ...PUBLISHED, timeout: 3 * TIMEOUT_MS };
const ALLOWED = /** @type {const} */ ({ settings: { serviceWorkers: 'allow' } });
const [LAB, PICTURE] = ['labs/backfill.json', 'pictures/one.svg'];

/** Runs in the page. Waits for a `data-` attribute of the root element. @param {string} [name] */
async function flag(name) {
  const { dataset } = document.documentElement;
  while (!dataset[name ?? 'offline']) await new Promise((resolve) => setTimeout(resolve, 50));
  return dataset[name ?? 'offline'];
}

/** @param {Page | Frame} page @param {string} name */
const fetched = (page, name) => page.evaluate((name) => fetch(name).then((response) => response.text(), () => 'failed'), name);
/** @param {Page} page */
const contents = async (page) => [await page.title(), await fetched(page, LAB), await fetched(page, PICTURE)].join(' ');
/** @param {Page} page */
const stored = (page) => page.evaluate(async () => ({
  workers: (await navigator.serviceWorker.getRegistrations()).length,
  builds: (await caches.keys()).filter((name) => name.includes(' build ')).length,
}));

/** @type {Files | undefined} */
let shell;

/** The published shell and worker without the modules, which is much faster. Its title, lab and picture are its name. @param {string} name */
function smallBuild(name) {
  shell ??= new Map([...readFolder(SITE)].filter(([file]) => /^(index\.html|service-worker\.js|assets\/page-\w+\.(js|css))$/.test(file)));
  const files = new Map(shell).set(LAB, Buffer.from(name)).set(PICTURE, Buffer.from(name));
  files.set('index.html', Buffer.from(String(files.get('index.html')).replace(/<title>.*?</, `<title>${name}<`)));
  addOfflineList(files);
  return files;
}

/** Stands in for the app's first picture, and skips the pause after it. @param {Page | Frame} page */
async function settle(page) {
  await page.evaluate(async () => {
    const { setTimeout } = window;
    Object.assign(window, { setTimeout: (/** @type {() => void} */ run) => setTimeout(run) });
    document.documentElement.dataset.ready = '1';
    await new Promise((resolve) => setTimeout(resolve));
    Object.assign(window, { setTimeout });
  });
  return page.evaluate(flag, 'offline');
}

/** A server whose files a test can replace, and a tab. @param {TestContext} t */
async function smallSite(t) {
  const host = { files: smallBuild('old'), before: /** @type {(name: string) => unknown} */ (() => {}) };
  const read = async (/** @type {string} */ name) => {
    await host.before(name);
    return host.files.get(name);
  };
  const server = await ownServer(t, { offline: true, read });
  const { page } = await preparedTab(t, ALLOWED);
  const open = (tab = page, path = '') => tab.goto(server.address + path).then(() => settle(tab));
  return { ...server, host, page, open };
}

test('after one visit under the documented policy, the app, labs, incidents and the essay work offline', OPTIONS, async (t) => {
  const policy = (/** @type {string} */ address) => documented('Content security policy')[0].replaceAll('https://example.org/switchyard/', address).replaceAll('\n', ' ');
  const { address, requests, stop } = await ownServer(t, { offline: true, brotli: true, headers: (_, address) => ({ 'Content-Security-Policy': policy(address), 'Cache-Control': 'no-store' }) });
  const { page, errors } = await preparedTab(t, ALLOWED);
  const visited = new Visit(page, errors);
  await page.goto(`${address}#v=1&paused=1`);
  assert.equal(await page.evaluate(flag, 'offline'), 'ready');
  const { first_visit, background } = manifest();
  const [names, counted] = [requests.map(({ name }) => name), [...first_visit.files, ...background.files]];
  assert.deepEqual(names.filter((name) => !counted.includes(name)), []);
  assert.deepEqual(names.filter((name) => name.includes('.wasm')), counted.filter((name) => name.includes('.wasm')), 'each module once');
  const { installabilityErrors } = await (await visited.devtools()).send('Page.getInstallabilityErrors');
  assert.deepEqual(installabilityErrors.filter(({ errorId }) => errorId !== 'in-incognito'), []);
  assert.deepEqual(await page.evaluate(async () => {
    const { icons } = await (await fetch(Object(document.querySelector('link[rel=manifest]')).href)).json();
    return Promise.all([...icons].map(async ({ src }) => (await createImageBitmap(await (await fetch(src)).blob())).width));
  }), [192, 512, 512]);
  assertNoErrors(visited);

  stop();
  for (const essay of ['essay/', 'essay/beliefs/']) {
    await page.goto(address + essay);
    await page.evaluate(() => Promise.all([...document.querySelectorAll('switch-yard')].filter(({ figure }) => figure).map((figure) => figure.load())));
  }
  const response = await page.goto(`${address}index.html?from=mail#v=1&lab=own-scheduler`);
  assert.equal(response?.headers()['content-security-policy'], policy(address).trim());
  await visited.ready();
  await visited.until('the lab', ({ lab }) => lab?.name === 'own-scheduler' && lab.ready);
  for (const name of Object.keys(manifest().files).filter((name) => /^(labs|incidents)\/.*\.json$/.test(name))) assert.notEqual(await fetched(page, name), 'failed', name);
  await runDroppedTrace(visited);
  await page.evaluate(() => window.wasmBindings.switchyard_open_link('v=1&incident=5-817e71&paused=1'));
  await visited.until('the incident', ({ incident }) => incident?.ready);
  await visited.act({ teach: 'assign' });
  await page.locator('#classroom').getByLabel('Backfill', { exact: true }).waitFor();
});

test('after an upgrade, a new tab gets the new build, and an open tab keeps its own until it is closed', { ...OPTIONS, ...FULL }, async (t) => {
  const { host, page, open, stop } = await smallSite(t);
  await open();
  host.files = smallBuild('new');
  const second = await page.context().newPage();
  assert.equal(await open(second), 'ready');
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('ServiceWorker.enable');
  await devtools.send('ServiceWorker.stopAllWorkers');
  assert.deepEqual([await contents(page), await contents(second)], ['old old old', 'new new new']);
  await page.close();
  while ((await stored(second)).builds > 1) await open(second);
  stop();
  await open(second);
  assert.equal(await contents(second), 'new new new');
});

test('a deployment during the download, or half of one, leaves the last complete build', { ...OPTIONS, ...FULL }, async (t) => {
  const { host, page, open, stop } = await smallSite(t);
  await open();
  host.files = smallBuild('half').set(PICTURE, Buffer.from('old'));
  assert.equal(await open(), 'incomplete');
  host.files = smallBuild('new');
  host.before = (name) => { if (name === LAB) host.files = smallBuild('newer').set(PICTURE, Buffer.from('new')); };
  assert.equal(await open(), 'incomplete');
  assert.equal(await contents(page), 'new failed new');
  stop();
  await open();
  assert.equal(await contents(page), 'old old old');
});

test('a host’s changes to a lab show up and are saved, and a silent network counts as offline', { ...OPTIONS, ...FULL }, async (t) => {
  const { host, page, open } = await smallSite(t);
  host.files.set(LAB, Buffer.from('edited'));
  assert.equal(await open(), 'ready');
  host.files.set(LAB, Buffer.from('again'));
  assert.equal(await fetched(page, LAB), 'again');
  host.before = () => new Promise(() => {});
  assert.equal(await fetched(page, LAB), 'again');
});

test('copies on one origin are separate, and each goes away with its offline.json or its folder', { ...OPTIONS, ...FULL }, async (t) => {
  const { host, page, open, address, stop } = await smallSite(t);
  for (const copy of ['a', 'b']) for (const [name, bytes] of smallBuild(copy)) host.files.set(`${copy}/${name}`, bytes);
  for (const path of ['', 'a/', 'b/']) assert.equal(await open(page, path), 'ready');
  host.files.delete('offline.json');
  assert.equal(await open(), 'off');
  assert.deepEqual(await stored(page), { workers: 2, builds: 2 });
  host.files.set('b/index.html', Buffer.from('Something else')).delete('b/offline.json');
  await page.goto(`${address}b/`);
  while ((await stored(page)).builds > 1);
  stop();
  await open(page, 'a/');
  assert.equal(await contents(page), 'a a a');
});

test('with full storage, the page works online, gives the space back, and tries again on the next visit', { ...OPTIONS, ...FULL }, async (t) => {
  const { host, page, open, address } = await smallSite(t);
  addOfflineList(host.files.set('pictures/large.png', Buffer.alloc(3e6)));
  const [devtools, { origin }] = [await page.context().newCDPSession(page), new URL(address)];
  await devtools.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 2e6 });
  assert.equal(await open(), 'incomplete');
  assert.equal((await stored(page)).builds, 0);
  assert.equal(await contents(page), 'old old old');
  await devtools.send('Storage.overrideQuotaForOrigin', { origin });
  assert.equal(await open(), 'ready');
});

test('with denied storage or a denied worker, the page works online', { ...OPTIONS, ...FULL }, async (t) => {
  const { host, page, open } = await smallSite(t);
  const deny = '() => Promise.reject(new DOMException("Denied", "SecurityError"))';
  host.files.set('service-worker.js', Buffer.from(`caches.open = caches.match = caches.keys = ${deny};${host.files.get('service-worker.js')}`));
  assert.equal(await open(), 'incomplete');
  await page.addInitScript(`navigator.serviceWorker.register = ${deny}`);
  assert.equal(await open(), 'incomplete');
  assert.ok(await page.evaluate(() => Boolean(navigator.serviceWorker.controller)));
  assert.equal(await contents(page), 'old old old');
});

test('nothing is registered by a frame, an embed, an unpublished page, or with Save-Data', { ...OPTIONS, ...FULL }, async (t) => {
  const { host, page, open, address } = await smallSite(t);
  host.files.set('host.html', Buffer.from('<iframe src="index.html"></iframe>'));
  host.files.set('unpublished.html', Buffer.from(String(host.files.get('index.html')).replace('data-switchyard-build', 'data-other')));
  await page.goto(`${address}host.html`);
  assert.equal(await settle(page.frames()[1]), 'off');
  for (const path of ['?embed=1', 'unpublished.html']) assert.equal(await open(page, path), 'off');
  await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
  assert.equal(await open(), 'off');
  assert.deepEqual(await stored(page), { workers: 0, builds: 0 });
});

for (const name of process.env.BROWSERS?.split(',') ?? Object.keys(ENGINES)) {
  // Chromium has had the full folder above.
  const isMinimal = name === 'chromium';
  test(`${name} opens a lab offline from the ${isMinimal ? 'minimal' : 'full'} folder on a server that doesn't compress`, { ...OPTIONS, ...FULL }, async (t) => {
    const files = isMinimal ? minimalFolder(readFolder(SITE)) : undefined;
    const { address, stop } = await ownServer(t, { offline: true, script: `(${deferDrawing})();`, read: files && (async (file) => files.get(file)) });
    const engine = await ENGINES[name](t);
    await engine.goto(`${address}#v=1&paused=1`);
    assert.equal(await engine.evaluate(flag, 'offline'), 'ready');
    stop();
    if (!isMinimal) {
      await engine.goto(`${address}essay/`);
      await engine.evaluate(() => document.querySelector('switch-yard')?.load());
    }
    await engine.goto(`${address}index.html#v=1&lab=backfill`);
    await engine.evaluate(flag, 'ready');
    await engine.evaluate(async () => {
      while (JSON.parse(window.wasmBindings.switchyard_state() || '{}').lab?.name !== 'backfill') await new Promise(requestAnimationFrame);
    });
  });
}

test('a download goes on after the browser has stopped the worker', { ...OPTIONS, ...FULL }, async (t) => {
  const { host, page, open } = await smallSite(t);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('ServiceWorker.enable');
  await page.addInitScript('{ const every = setInterval; window.setInterval = (run) => every(run, 500); }');
  host.before = async (name) => {
    if (name !== PICTURE) return;
    host.before = () => {};
    await devtools.send('ServiceWorker.stopAllWorkers');
  };
  assert.equal(await open(page, 'index.html'), 'ready');
  const installed = String(await page.getAttribute('link[rel=manifest]', 'href'));
  assert.equal(JSON.parse(String(readFolder(SITE).get(installed))).start_url, './index.html');
});
