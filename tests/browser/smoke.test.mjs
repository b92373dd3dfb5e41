// The page as a whole: it loads, says what it does while it loads, and runs.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { downloadModule } from '../../web/shell/download.mjs';
import { useBrowser } from './harness/browser.mjs';
import { assertNoErrors, visit, visitReady } from './harness/visit.mjs';

useBrowser();

test('the page loads without errors and becomes ready', async (t) => {
  const visited = await visitReady(t);
  await visited.page.waitForSelector('#curtain', { state: 'hidden' });
  await visited.frames(3);
  await visited.keepPicture('ready');
  assertNoErrors(visited);
});

test('a screenshot of deferred drawing has the pixels of a page that draws every frame', async (t) => {
  const pictures = [];
  for (const drawEveryFrame of [true, false]) {
    const visited = await visitReady(t, { drawEveryFrame, settings: { viewport: { width: 400, height: 400 }, reducedMotion: 'reduce' } });
    await visited.pauseAt(60);
    await visited.settle();
    pictures.push(await visited.shot(drawEveryFrame ? 'drawn-always' : 'drawn-once'));
    assertNoErrors(visited);
    await visited.page.close();
  }
  assert.ok(pictures[0].equals(pictures[1]), 'drawn-always.png and drawn-once.png differ');
});

test('while the module arrives, poster, title and true progress are there', async (t) => {
  const visited = await visit(t, { prepare: (page) => page.route('**/*.wasm', () => {}) });
  const { page } = visited;
  await page.waitForFunction(() => window.switchyardShell !== undefined);
  assert.equal(await page.textContent('#title'), 'Switchyard');
  assert.equal(await page.innerText('#headline'), 'Break this simulated GPU cluster and watch it recover.');
  assert.ok(await page.isVisible('.poster'));
  assert.equal(await page.getAttribute('#progress', 'value'), '0');
  await page.evaluate(() => document.fonts.ready);
  await page.evaluate(() => window.switchyardShell.loading.progress({ current: 6e6, total: 24e6 }));
  assert.equal(await page.textContent('#progress-text'), 'Loading 6.0 of 24.0 MB');
  await visited.keepPicture('loading');
  await page.evaluate(() => window.switchyardShell.loading.progress({ current: 6e6, total: 0 }));
  assert.equal(await page.textContent('#progress-text'), 'Loading 6.0 MB');
  assertNoErrors(visited);
});

test('a download of unstated size reports a total only if the server sends it uncompressed', async (t) => {
  for (const [headers, total] of /** @type {[Record<string, string>, number][]} */ ([
    [{ 'Content-Length': '8' }, 8],
    [{ 'Content-Length': '3', 'Content-Encoding': 'gzip' }, 0],
    [{}, 0],
  ])) {
    const fetched = t.mock.method(globalThis, 'fetch', async () => new Response(new Uint8Array(8), { headers }));
    const onProgress = t.mock.fn();
    const download = downloadModule({ path: 'app.wasm' }, { onProgress });
    // Other files' tests run at the same time, and need the real one.
    fetched.mock.restore();
    await (await download).arrayBuffer();
    assert.deepEqual(onProgress.mock.calls.at(-1)?.arguments, [{ current: 8, total }]);
  }
});
