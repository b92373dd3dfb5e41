// The published folder: its files are what the manifest says, and a first visit is as small as the server allows.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { test } from 'node:test';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { PNG } from 'pngjs';
import { CHECKOUT, readFolder, sha256 } from '../../xtask/publish/files.mjs';
import { textsOf } from '../../xtask/publish/licenses.mjs';
import { PUBLISHED_LIMITS, QUICK_LIMITS } from '../../xtask/publish/limits.mjs';
import { withoutNames } from '../../xtask/publish/names.mjs';
import { misplacedCode, ON_DEMAND } from '../../xtask/publish/on-demand.mjs';
import { openGraph } from '../../xtask/publish/page.mjs';
import { newTab, siteAddress, useBrowser } from './harness/browser.mjs';
import { visitHost } from './harness/host.mjs';
import { documented, manifest, ownServer, PUBLISHED, RELEASE, temporaryFolder } from './harness/published.mjs';
import { SITE } from './harness/server.mjs';
import { assertNoErrors, preparedTab, Visit } from './harness/visit.mjs';

useBrowser();

const read = (/** @type {string} */ name) => readFileSync(join(SITE, name));

/**
 * @param {import('node:test').TestContext} t
 * @param {import('./harness/server.mjs').Serving} serving
 * @param {import('./harness/visit.mjs').VisitOptions} [options]
 */
async function firstVisit(t, serving, options) {
  const { address, requests } = await ownServer(t, serving);
  const { page, errors } = await preparedTab(t, options);
  await page.goto(address);
  const visited = new Visit(page, errors);
  await visited.ready();
  await page.evaluate(() => document.fonts.ready);
  return { visited, requests, modules: requests.flatMap(({ name }) => name.match(/\.wasm.*/) ?? []) };
}

test('the manifest lists every file, compressed copies equal it, and assets are named by content', PUBLISHED, () => {
  const listed = ['manifest.json'];
  for (const [name, entry] of Object.entries(manifest().files)) {
    const bytes = read(name);
    listed.push(name);
    assert.deepEqual([bytes.length, sha256(bytes)], [entry.bytes, entry.sha256], name);
    if (name.startsWith('assets/') && !name.endsWith('.data.js')) assert.ok(name.includes(entry.sha256.slice(0, 16)), name);
    assert.doesNotMatch(name, /(^|\/)_/, 'Jekyll would leave it out');
    if (!entry.brotli) continue;
    listed.push(`${name}.br`, `${name}.gz`);
    const [brotli, gzip] = [read(`${name}.br`), read(`${name}.gz`)];
    assert.deepEqual([brotli.length, gzip.length], [entry.brotli, entry.gzip], name);
    assert.ok(brotliDecompressSync(brotli).equals(bytes) && gunzipSync(gzip).equals(bytes), name);
  }
  assert.deepEqual([...readFolder(SITE).keys()].sort(), listed.sort());
});

test('the page and the examples name only files of the folder', PUBLISHED, () => {
  const { files } = manifest();
  for (const name of Object.keys(files).filter((name) => /^(index|examples|assets).*\.(html|css)$/.test(name))) {
    for (const [, address] of String(read(name)).matchAll(/(?:<(?:link|script|img)\b[^>]*? (?:src|href)="|url\("?)(?!data:)([^"#?)]+)/g)) {
      assert.ok(!address.startsWith('/') && posix.join(posix.dirname(name), address) in files, `${name} names ${address}`);
    }
  }
});

test('a first visit fetches what the manifest counts, each file once', PUBLISHED, async (t) => {
  const { visited, requests, modules } = await firstVisit(t, { brotli: true, cors: false });
  const { files, brotli } = manifest().first_visit;
  const names = requests.map(({ name }) => name);
  // When to fetch the icon and the fonts is the browser's choice.
  assert.deepEqual(names.sort(), files.filter((name) => names.includes(name) || !/\.(svg|ttf)$/.test(name)).sort());
  assert.deepEqual(modules, ['.wasm']);
  assert.ok(requests.reduce((sum, { bytes = NaN }) => sum + bytes, 0) <= brotli);
  assertNoErrors(visited);
});

test('a site that reaches a size limit, or has code that should load on demand, fails the check', async (t) => {
  const path = join(await temporaryFolder(t), 'manifest.json');
  const [none, all] = [Buffer.alloc(0), Buffer.from(Object.values(ON_DEMAND).join())];
  const status = ({ quick = false, brotli = 1, bytes = 1, minimal = 1, hero = 1, app = none, engine = all }) => {
    const first_visit = { files: [], bytes, brotli, problems: misplacedCode(app, engine) };
    writeFileSync(path, JSON.stringify({ quick, minimal_bytes: minimal, first_visit, files: { 'assets/hero-0.wasm': { gzip: hero } } }));
    return spawnSync(process.execPath, [join(CHECKOUT, 'xtask/publish/size.mjs'), path]).status;
  };
  for (const quick of [false, true]) {
    for (const [key, limit] of Object.entries(quick ? QUICK_LIMITS : PUBLISHED_LIMITS)) {
      assert.deepEqual([limit - 1, limit].map((size) => status({ quick, [key]: size })), [0, 1], `${key} of ${limit}`);
    }
  }
  assert.equal(status({ app: Buffer.from(ON_DEMAND.grading) }), 1);
  assert.equal(status({ engine: none }), 1);
});

for (const isEncoded of [false, true]) {
  test(`an uncompressed module is broken off for the .gz, sent ${isEncoded ? 'with' : 'without'} Content-Encoding`, PUBLISHED, async (t) => {
    const headers = (/** @type {string} */ name) => ({
      // One byte more than is sent, so that only the page can end this request.
      ...(name.endsWith('.wasm') && { 'Content-Length': String(read(name).length + 1) }),
      ...(name.endsWith('.gz') && isEncoded && { 'Content-Encoding': 'gzip' }),
    });
    /** @type {Promise<import('playwright-core').Request>[]} */
    const ended = [];
    const { visited, modules } = await firstVisit(t, { cors: false, headers }, {
      prepare: async (page) => ended.push(page.waitForEvent('requestfailed', (request) => request.url().endsWith('.wasm'))),
    });
    assert.deepEqual(modules, ['.wasm', '.wasm.gz']);
    assert.equal((await ended[0]).failure()?.errorText, 'net::ERR_ABORTED');
    assertNoErrors(visited);
  });
}

test('without the .gz the module itself will do', PUBLISHED, async (t) => {
  const { modules } = await firstVisit(t, {}, { prepare: (page) => page.route('**/*.gz', (route) => route.fulfill({ status: 404 })) });
  assert.deepEqual(modules, ['.wasm', '.wasm']);
});

test('the manual\'s plain HTML gives a live figure', async (t) => {
  const host = await visitHost(t, documented('Plain HTML', 'embed/recipes.md')[0]);
  await host.page.click('switch-yard button');
  await (await host.embedded()).untilText(/Kill a node/);
  assert.deepEqual(host.errors, []);
});

test('a poster states what its scene downloads from this build', PUBLISHED, async (t) => {
  const { first_visit, files } = manifest();
  const engine = Object.entries(files).find(([name]) => /^assets\/engine-\w+\.wasm$/.test(name))?.[1].gzip ?? 0;
  const { page } = await visitHost(t, '<script src="{{site}}embed.js"></script><switch-yard></switch-yard><switch-yard state="v=1&scene=compare"></switch-yard>');
  const expected = [first_visit.gzip, first_visit.gzip + engine].map((bytes) => `Downloads about ${Math.round(bytes / 1e6)} MB`);
  assert.deepEqual(await page.locator('switch-yard small').allTextContents(), expected);
});

test('the download size that the READMEs state is within 1 MB of the build, with gzip', RELEASE, () => {
  const actual = manifest().first_visit.gzip / 1e6;
  for (const name of ['README.md', 'web/npm/README.md']) {
    const stated = Number(readFileSync(join(CHECKOUT, name), 'utf8').match(/about (\d+) MB/)?.[1]);
    assert.ok(Math.abs(stated - actual) < 1, `${name} says ${stated} MB, but a first visit is ${actual} MB`);
  }
});

test('link previews get a picture of the stated size, by its full address if that is known', PUBLISHED, () => {
  const html = String(read('index.html'));
  const tag = (/** @type {string} */ name) => html.match(`og:${name}" content="(.*?)"`)?.[1] ?? '';
  const { width, height } = PNG.sync.read(read(posix.basename(tag('image'))));
  assert.deepEqual([width, height, tag('image:width'), tag('image:height')], [1200, 630, '1200', '630']);
  assert.match(openGraph(html, new URL('https://example.org/a&"/')).join(), /"https:\/\/example.org\/a&amp;%22\/opengraph.png"/);
});

test('the poster follows the theme, unless its address names one', async (t) => {
  const [page, site] = [await newTab(t), await siteAddress()];
  await page.goto(`${site}labs/index.json`);
  for (const colorScheme of /** @type {const} */ (['dark', 'light'])) {
    await page.emulateMedia({ colorScheme });
    const shown = [];
    for (const hash of ['', '#dark', '#light']) {
      await page.setContent(`<img width="160" height="90" src="${site}poster.svg${hash}">`);
      shown.push(PNG.sync.read(await page.locator('img').screenshot()).data[0] < 128 ? 'dark' : 'light');
    }
    assert.deepEqual(shown, [colorScheme, 'dark', 'light']);
  }
});

test('each part that is shipped has a license text', PUBLISHED, async (t) => {
  const text = String(read('licenses.txt'));
  const parts = text.split('\n\n')[1].split('\n').map((line) => line.split(': ')[0]);
  for (const part of parts) assert.ok(text.includes(`\n${part}\n`), part);
  // Panic messages name the crates that really are in the module.
  const module = read(manifest().first_visit.files.find((name) => name.endsWith('.wasm')) ?? '').toString('latin1');
  const linked = [...module.matchAll(/registry\/src\/[^/]+\/([\w-]+?)-(\d+\.\d+\.\d+)\//g)].map(([, name, version]) => `${name} ${version}`);
  assert.deepEqual([...new Set(linked)].filter((crate) => !parts.includes(crate)), []);
  for (const words of [/^egui \d/m, /^bevy_ecs \d/m, /SIL OPEN FONT LICENSE/, /Mozilla Public License/]) assert.match(text, words);

  const manifest_path = join(await temporaryFolder(t), 'Cargo.toml');
  assert.throws(() => textsOf({ name: 'bare', license: 'Zlib', authors: [], manifest_path }), /bare \(Zlib\) has no license file/);
});

test('the names are removed from a module, and its other sections stay', () => {
  const section = (/** @type {string} */ name, /** @type {number} */ bytes) =>
    Buffer.from([0, 0x80 | ((name.length + 1 + bytes) & 0x7f), (name.length + 1 + bytes) >> 7, name.length, ...Buffer.from(name), ...Buffer.alloc(bytes)]);
  const [header, others] = [Buffer.from('\0asm\x01\0\0\0'), [section('named', 300), section('other', 2)]];
  const stripped = withoutNames(Buffer.concat([header, others[0], section('name', 200), others[1]]));
  assert.deepEqual(stripped, Buffer.concat([header, ...others]));
  assert.ok(WebAssembly.validate(stripped));
});
