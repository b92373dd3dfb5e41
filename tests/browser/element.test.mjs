// <switch-yard> by itself: poster, attributes, theme, and which frames are loaded. A mock stands in for the app.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { withoutComments } from '../../xtask/publish/bundle.mjs';
import { siteAddress, useBrowser } from './harness/browser.mjs';
import { assertSentence, MOCK, SCRIPT, untilStatus, yardAt } from './harness/element.mjs';
import { visitHost } from './harness/host.mjs';
import { assertNoErrors } from './harness/visit.mjs';

useBrowser();

const read = (/** @type {string} */ path) => readFile(new URL(`../../${path}`, import.meta.url), 'utf8');
const mocked = (attributes = '') => `<switch-yard src="/mock" ${attributes}></switch-yard>`;
const files = MOCK;

test('the published embed.js is under 8,400 bytes with gzip, and can be imported on a server', async () => {
  const { length } = gzipSync(withoutComments(String(await read('web/embed.js'))));
  assert.ok(length < 8400, `${length} bytes`);
  await import('../../web/embed.js');
});

test('the element, its types and its manual have the same members', async (t) => {
  const { page } = await visitHost(t, SCRIPT);
  const all = await page.evaluate(() => Object.getOwnPropertyNames(customElements.get('switch-yard')?.prototype));
  const members = all.filter((name) => !/^constructor$|Callback$/.test(name)).sort();
  const [types] = (await read('web/embed.d.ts')).split('export type Status');
  assert.deepEqual([...types.matchAll(/^ {2}(?:readonly )?(\w+)/gm)].map((match) => match[1]).sort(), members);
  const manual = await read('docs/embed/element.md');
  for (const name of members) assert.match(manual, new RegExp(`^\\|[^|]*\`${name}[\`(]`, 'm'));
});

test('the type of commands lists the words of the message schema', async () => {
  const { $defs } = JSON.parse(await read('docs/messages.schema.json'));
  /** @type {{ properties: Record<string, { const?: string, enum?: string[] }> }[]} */
  const commands = $defs.command.oneOf;
  const expected = commands.map(({ properties }) => Object.entries(properties).flatMap(([key, value]) => [key, value.enum ?? value.const ?? []].flat()));
  const declared = (await read('web/embed.d.ts')).match(/\| \{ name: .*/g)?.map((line) => line.match(/\w+(?='|\??:)/g));
  assert.deepEqual(declared?.sort(), expected.sort());
});

test('before intent only the poster is fetched, however the script is included', async (t) => {
  const asModule = '<script type="module">import "{{site}}embed.js?v=a/b";</script>';
  for (const scripts of [SCRIPT + SCRIPT + asModule, asModule]) {
    const host = await visitHost(t, `${scripts}<switch-yard width="600" height="20em"><em>Fallback</em></switch-yard>`);
    const { page } = host;
    await page.getByRole('button', { name: /^Switchyard: a simulated GPU cluster Start Downloads (about \d+|several) MB$/ }).hover();
    await page.locator('img').evaluate((/** @type {HTMLImageElement} */ image) => image.decode());
    const fetched = await page.evaluate(() => performance.getEntriesByType('resource').map((entry) => entry.name));
    assert.deepEqual(fetched.filter((name) => !/embed\.js|favicon|poster/.test(name)), []);
    assert.equal(await page.locator('img').getAttribute('src'), `${await siteAddress()}poster.svg?light#light`);
    assert.equal(page.frames().length, 1);
    assert.deepEqual(await page.locator('switch-yard').boundingBox(), { x: 8, y: 8, width: 600, height: 320 });
    assert.equal(await page.locator('em').isVisible(), false);
    assertNoErrors(host);
  }
});

test('figures in a flex row share its width', async (t) => {
  const { page } = await visitHost(t, `${SCRIPT}<body style="display: flex; margin: 0">${mocked('height="480"').repeat(4)}`, { files });
  assert.deepEqual(await page.locator('switch-yard').evaluateAll((all) => all.map((one) => one.clientWidth)), [320, 320, 320, 320]);
});

test('on a phone, Start is visible without scrolling past the poster of a lab', async (t) => {
  const viewport = { width: 360, height: 640 };
  const { page } = await visitHost(t, `${SCRIPT}<div style="height: 200px"></div>${mocked('lab="backfill"')}`, { files, settings: { viewport } });
  const start = await page.getByText('Start', { exact: true }).boundingBox();
  assert.ok(start && start.y + start.height <= viewport.height, JSON.stringify(start));
});

test('properties set before the upgrade are reflected, and all values stay text', async (t) => {
  const label = '<img src=x onerror=alert(1)>';
  const early = JSON.stringify({ lab: 'a&t=9#"', seed: 0, label, sandbox: true, state: 'https://example.org/?x=1#seed=3&tab=queue' });
  const { page } = await visitHost(t, `${mocked()}<script>Object.assign(document.querySelector('switch-yard'), ${early})</script>${SCRIPT}`, { files });
  const yard = await yardAt(page);
  assert.equal(await page.locator('strong').textContent(), label);
  const { link } = await yard.evaluate((yard) => yard.load());
  assert.deepEqual(Object.fromEntries(new URLSearchParams(link)), { seed: '0', tab: 'queue', lab: 'a&t=9#"' });
  assert.equal(await page.locator('iframe').getAttribute('title'), label);
  assert.equal(await page.frames()[1].evaluate(() => origin), 'null');
  assert.deepEqual(await yard.evaluate((yard) => [yard.seed, Object.assign(yard, { lab: undefined }).hasAttribute('lab')]), ['0', false]);
});

test('a wrong attribute is named on the figure, loads nothing, and can be mended', async (t) => {
  const { page } = await visitHost(t, SCRIPT + mocked(), { files });
  const yard = await yardAt(page);
  const sources = ['javascript:alert(1)//', ' Java\tScript://x/%0aalert(1)//', 'data:text/html,x', 'http://['].map((src) => ['src', src]);
  const wrong = { controls: 'some', theme: 'blue', start: 'now', seed: '-1', t: '10:00', state: 'backfill', width: '1px; color: red', height: '-4' };
  for (const [name, value] of [...sources, ...Object.entries(wrong)]) {
    const code = await yard.evaluate((yard, changes) => Object.assign(yard, changes).load().catch((error) => error.code), { [name]: value });
    assert.equal(code, 'attribute', value);
    await assertSentence(page, new RegExp(`: ${name}=".*" must be `));
    assert.equal(page.frames().length, 1);
    await yard.evaluate((yard, name) => void Object.assign(yard, { [name]: null, src: '/mock/' }), name);
    assert.equal(await page.getByRole('alert').count(), 0);
  }
  await yard.evaluate((yard) => yard.load());
  await yard.evaluate((yard) => yard.setAttribute('paused', ''));
  await assert.rejects(yard.evaluate((yard) => yard.load()));
  await assertSentence(page, /paused is not an attribute\. Use state="paused=/);
});

test('a wrong folder is named before and after the click', async (t) => {
  const { page } = await visitHost(t, `${SCRIPT}<switch-yard src="/elsewhere"></switch-yard>`);
  await assertSentence(page, /Failed to load .*\/elsewhere\/poster.svg/);
  assert.equal(await (await yardAt(page)).evaluate((yard) => yard.play().catch((error) => error.code)), 'site');
  await assertSentence(page, /No response from .*\/elsewhere\//);
  assert.equal(await page.locator('iframe').count(), 0);
});

test('a poster has full contrast, and a missing one gives way to the default', async (t) => {
  const listener = '<script>addEventListener("error", ({ detail }) => detail && (document.title = detail.code), true)</script>';
  const { page } = await visitHost(t, `${listener}${SCRIPT}<switch-yard poster="missing.webp"></switch-yard>`);
  assert.equal(await page.locator('img[src*="poster.svg"]').evaluate((image) => getComputedStyle(image).opacity), '1');
  assert.equal(await page.title(), 'poster');
  assert.equal(await page.getByRole('alert').count(), 0);
});

test('a server that only serves the folder, not its index.html, works too', async (t) => {
  const { page } = await visitHost(t, `${SCRIPT}<switch-yard src="/mock/"></switch-yard>`, { files: { '/mock/': MOCK['/mock/index.html'] } });
  await (await yardAt(page)).evaluate((yard) => yard.load());
  assert.match(String(await page.locator('iframe').getAttribute('src')), /\/mock\/\?/);
});

test('an unanswered call ends by unloading, removal or timeout', async (t) => {
  const { page } = await visitHost(t, SCRIPT + mocked(), { files });
  const results = await (await yardAt(page)).evaluate(async (yard) => {
    const play = () => yard.play().catch((error) => error.code);
    await yard.seek(7);
    const calls = [play()];
    await yard.unload();
    calls.push(play());
    yard.remove();
    calls.push(play());
    document.body.append(yard);
    const { t } = await yard.load();
    const wait = window.setTimeout;
    Object.assign(window, { setTimeout: (/** @type {() => void} */ run, _ms = 0, /** @type {unknown} */ value) => wait(run, 0, value) });
    return Promise.all([...calls, t, play()]);
  });
  assert.deepEqual(results, ['unloaded', 'unloaded', 'unloaded', 7, 'timeout']);
});

test('theme="auto" follows the host, whatever the system says', async (t) => {
  const style = '<style>body.dark { color: #e8e5de } [data-theme=dark] { color: oklch(90% 0.02 250) } .system { color-scheme: light dark }</style>';
  const { page } = await visitHost(t, `${style}<body class="dark">${SCRIPT}${mocked()}`, { files });
  await (await yardAt(page)).evaluate((yard) => yard.load());
  const becomes = (/** @type {string} */ theme) => page.frames()[1].waitForFunction((theme) => document.title === theme, theme);
  await becomes('dark');
  for (const [change, theme] of [
    ['document.body.className = ""', 'light'],
    ['document.documentElement.dataset.theme = "dark"', 'dark'],
    ['document.documentElement.dataset.theme = "light"', 'light'],
    ['document.documentElement.className = "system"', 'dark'],
  ]) {
    await page.evaluate(change);
    await becomes(theme);
  }
  await page.emulateMedia({ colorScheme: 'light' });
  await becomes('light');
  await page.evaluate('document.querySelector("switch-yard").theme = "dark"');
  await becomes('dark');
});

test('start="visible" waits for a click under reduced motion or data', async (t) => {
  const { page } = await visitHost(t, SCRIPT + mocked(), { files });
  const yard = await yardAt(page);
  // Observers are told in the order of their creation, so the element has heard first.
  await yard.evaluate((yard) => new Promise((resolve) => new IntersectionObserver(() => resolve(0)).observe(yard)));
  for (const [reducedMotion, saveData, status] of /** @type {const} */ ([['reduce', false, 'idle'], ['no-preference', true, 'idle'], ['no-preference', false, 'loading']])) {
    await page.emulateMedia({ reducedMotion });
    const found = await yard.evaluate(async (yard, saveData) => {
      Object.defineProperty(navigator, 'connection', { value: { saveData }, configurable: true });
      yard.start = 'visible';
      await null;
      yard.start = 'click';
      return yard.status;
    }, saveData);
    assert.equal(found, status);
  }
});

test('of twenty on a long page three are loaded, and each comes back where it was', async (t) => {
  const figure = (/** @type {number} */ index) => mocked(`start="visible" style="margin-bottom: 100vh" ${index === 1 ? 'state="private=1"' : ''}`);
  const { page } = await visitHost(t, SCRIPT + Array.from({ length: 20 }, (_, index) => figure(index)).join(''), { files });
  const entries = await page.evaluate(() => history.length);
  const seen = new Set();
  for (const index of [0, 1, 2, 10, 19, 0, 2]) {
    const yard = await yardAt(page, index);
    await untilStatus(page, seen.size ? 'idle' : 'ready', index);
    await yard.evaluate((yard) => yard.scrollIntoView());
    await untilStatus(page, 'ready', index);
    assert.equal(await yard.evaluate((yard) => yard.current?.t), seen.has(index) ? 100 + index : 0);
    await yard.evaluate((yard, t) => yard.seek(t), 100 + index);
    await page.locator('iframe').nth(3).waitFor({ state: 'detached' });
    seen.add(index);
  }
  assert.equal(await (await yardAt(page, 1)).evaluate((yard) => yard.status), 'ready', 'a dropped file is kept');
  assert.equal(await page.evaluate(() => history.length), entries);
});

test('twenty in view that are called at once all answer, six at a time', async (t) => {
  const { page } = await visitHost(t, `${SCRIPT}<body style="display: flex; flex-wrap: wrap">${mocked('width="240" height="160"').repeat(20)}`, { files });
  const { moments, most } = await page.evaluate(async () => {
    const yards = [...document.querySelectorAll('switch-yard')];
    let most = 0;
    addEventListener('message', () => { most = Math.max(most, yards.filter((yard) => yard.shadowRoot?.querySelector('iframe')).length); });
    const moments = await Promise.all(yards.map(async (yard, index) => (await yard.seek(index)).t));
    return { moments, most };
  });
  assert.deepEqual(moments, [...Array(20).keys()]);
  assert.equal(most, 6);
  await page.locator('switch-yard').nth(3).getByRole('button', { name: 'Continue' }).click();
  await untilStatus(page, 'ready', 3);
  assert.equal(await page.locator('iframe').count(), 6);
});

test('the Start button keeps its size and place while the app loads', async (t) => {
  const { page } = await visitHost(t, SCRIPT + mocked(), { files });
  const action = page.locator('switch-yard b');
  const before = await action.boundingBox();
  // The mock is ready at once, so this measures before it can answer.
  const loading = await action.evaluate((/** @type {HTMLElement} */ action) => {
    action.click();
    const { x, width } = action.getBoundingClientRect();
    return [action.textContent, x, width];
  });
  assert.deepEqual(loading, ['Loading…', before?.x, before?.width]);
});
