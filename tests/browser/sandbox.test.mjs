// The published page where little is allowed: under the manual's content security policy, in a sandbox, from the disk.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { useBrowser } from './harness/browser.mjs';
import { runDroppedTrace } from './harness/dump.mjs';
import { visitHost } from './harness/host.mjs';
import { documented, FULL, ownServer, PUBLISHED } from './harness/published.mjs';
import { SITE } from './harness/server.mjs';
import { saveScreenshot, shareAs } from './harness/studio.mjs';
import { preparedTab, Visit } from './harness/visit.mjs';

useBrowser();

const [PAGE_POLICY, HOST_POLICY] = documented('Content security policy');

/** @param {string} policy @param {string} address */
function header(policy, address) {
  return { 'Content-Security-Policy': policy.replaceAll('https://example.org/switchyard/', address).replaceAll('\n', ' ') };
}

/**
 * Starts the element, with both policies in force. The browser reports each violation among `errors`.
 * @param {import('node:test').TestContext} t
 * @param {string} attributes
 * @param {boolean} cors
 */
async function embed(t, attributes, cors) {
  const { address, requests } = await ownServer(t, { cors, headers: (_, address) => header(PAGE_POLICY, address) });
  const html = `<link rel="icon" href="${address}poster.svg"><script src="${address}embed.js"></script>
    <switch-yard controls="full" height="700" ${attributes}></switch-yard>`;
  const host = await visitHost(t, html, { headers: header(`default-src 'none'; ${HOST_POLICY}`, address) });
  await host.page.click('switch-yard button');
  return { visited: await host.embedded(), requests };
}

/** @param {Visit} visited */
async function useBaseline(visited) {
  await visited.act('toggle_backfill');
  const { baseline, notice } = await visited.until('the baseline', (state) => state.baseline || state.notice.includes('worker'));
  assert.ok(baseline, notice);
}

/** @param {Visit} visited */
async function useCompare(visited) {
  await visited.act('pause');
  await visited.key('8');
  await visited.press('Watch side by side');
  await visited.until('the results', (state) => state.findings?.stage === 'done');
}

/** @param {Visit} visited */
async function useExport(visited) {
  await shareAs(visited, 'Export');
  for (const button of ['Schedule as CSV', 'Charts as PNG']) {
    const [download] = await Promise.all([visited.page.waitForEvent('download'), visited.press(button)]);
    assert.equal(await download.failure(), null);
  }
  await saveScreenshot(visited);
  await visited.act('dismiss');
}

/** @param {Visit} visited */
async function useLab(visited) {
  await visited.act({ lab: { open: 'backfill' } });
  await visited.untilText(/10 nodes are idle/);
}

test('under the documented policies all works, nothing is stored, and nothing outside the folder can be reached', PUBLISHED, async (t) => {
  const { visited, requests } = await embed(t, '', false);
  for (const use of [useBaseline, useExport, useCompare, useLab, runDroppedTrace]) await use(visited);
  assert.deepEqual(visited.errors, []);
  assert.deepEqual(await visited.page.context().cookies(), []);
  const stored = await visited.frame.evaluate(async () => [localStorage, sessionStorage, await indexedDB.databases(), await caches.keys()].map(({ length }) => length));
  assert.deepEqual(stored, [0, 0, 0, 0]);

  await assert.rejects(visited.frame.evaluate(() => fetch('../outside')));
  await visited.until('the violation is noticed', () => /Content Security Policy/.test(visited.errors.join()));
  assert.deepEqual(requests.filter(({ bytes }) => bytes === undefined), []);
});

test('a sandboxed frame fetches its files where the server allows it, and saves files where the host does', { ...PUBLISHED, ...FULL }, async (t) => {
  const { visited, requests } = await embed(t, 'sandbox="allow-scripts allow-downloads"', true);
  assert.equal(await visited.frame.evaluate(() => origin), 'null');
  for (const use of [useBaseline, useExport, useLab]) await use(visited);
  assert.deepEqual(visited.errors, []);
  assert.deepEqual(requests.flatMap(({ name }) => name.match(/\.wasm.*|backfill.*/) ?? []), ['.wasm', '.wasm.gz', 'backfill.json']);
  await runDroppedTrace(visited);
});

test('allow-scripts alone is enough, on a server without CORS too', { ...PUBLISHED, ...FULL }, async (t) => {
  const { visited } = await embed(t, 'sandbox="allow-scripts"', false);
  assert.equal(await visited.frame.evaluate(() => origin), 'null');
  for (const use of [useBaseline, useCompare, useLab, runDroppedTrace]) await use(visited);
  assert.deepEqual(visited.errors.filter((error) => !/\.(wasm|ttf)' from origin 'null'|net::ERR_FAILED/.test(error)), []);

  await visited.act({ lab: { open: 'missing' } });
  await visited.untilText(/The lab missing can't be opened/);
  await visited.ready();
});

test('the folder opens from the disk', { ...PUBLISHED, ...FULL }, async (t) => {
  const { page, errors } = await preparedTab(t, {});
  await page.goto(pathToFileURL(join(SITE, 'index.html')).href);
  const visited = new Visit(page, errors);
  await visited.ready();
  for (const use of [useBaseline, useCompare, useLab, runDroppedTrace]) await use(visited);
  assert.deepEqual(errors, []);
});
