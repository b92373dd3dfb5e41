// What real devices do to the page: they take its context away, draw slowly, and fake the pixels of a canvas.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PNG } from 'pngjs';
import { useBrowser } from './harness/browser.mjs';
import { SCRIPT, untilStatus } from './harness/element.mjs';
import { HOME_PAGE } from './harness/hero.mjs';
import { visitHost } from './harness/host.mjs';
import { difference } from './harness/pictures.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

const PAUSED = 'v=1&i=610:crash_node:n3&t=1200&paused=1';
const STILL = /** @type {const} */ ({ viewport: { width: 800, height: 540 }, reducedMotion: 'reduce' });

/** Runs in the page, and leaves it to the page to ask for its context again. */
function loseContext() {
  document.querySelector('canvas')?.getContext('webgl2')?.getExtension('WEBGL_lose_context')?.loseContext();
  return new Promise((resolve) => window.switchyardShell.webgl.afterNextScene(() => resolve(undefined)));
}

test('after each lost context, the page and an embed show the same run again', async (t) => {
  const host = await visitHost(t, `${SCRIPT}<switch-yard state="${PAUSED}"></switch-yard>`, { settings: STILL });
  await host.page.click('switch-yard button');
  for (const app of [await host.embedded(), await visitReady(t, { hash: PAUSED, settings: STILL })]) {
    const { digest } = await app.until('the link is open', (state) => state.now_micros === 1200e6);
    await app.settle();
    const before = await app.shot('context-before');
    for (const _ of [1, 2]) await app.frame.evaluate(loseContext);
    await app.settle();
    assert.equal(difference(before, await app.shot('context-after')), 0);
    assert.equal((await app.state()).digest, digest);
    assertNoErrors(app);
  }
  await untilStatus(host.page, 'ready');
});

test('a context that is lost while the app starts is restored', FULL, async (t) => {
  const prepare = (/** @type {import('playwright-core').Page} */ page) => page.addInitScript(() => {
    const { prototype } = WebGL2RenderingContext;
    const { linkProgram } = prototype;
    prototype.linkProgram = function () {
      prototype.linkProgram = linkProgram;
      this.getExtension('WEBGL_lose_context')?.loseContext();
    };
  });
  const shots = [];
  for (const options of [{}, { prepare }]) {
    const app = await visitReady(t, { hash: PAUSED, settings: STILL, ...options });
    await app.page.waitForFunction(() => !window.switchyardShell.webgl.isContextLost());
    await app.until('the link is open', (state) => state.now_micros === 1200e6);
    await app.settle();
    shots.push(await app.shot('context-at-start'));
  }
  assert.equal(difference(shots[0], shots[1]), 0);
});

test('the lowest quality draws the same scene with fewer pixels, and the buttons with all of theirs', FULL, async (t) => {
  const shots = [];
  for (const level of [2, 0]) {
    const app = await visitReady(t, { hash: PAUSED, settings: { ...STILL, deviceScaleFactor: 2 }, prepare: (page) => page.addInitScript(`window.switchyardQuality = ${level}`) });
    await app.until('the link is open', (state) => state.now_micros === 1200e6);
    await app.settle();
    shots.push(await app.shot(`quality-${level}`));
    assertNoErrors(app);
  }
  const [high, low] = shots.map((png) => PNG.sync.read(png).data);
  const actionBar = -4 * 1600 * 120;
  assert.deepEqual([high.equals(low), high.subarray(actionBar).equals(low.subarray(actionBar)), difference(shots[0], shots[1])], [false, true, 0]);
});

test('the hero’s still picture survives a browser that fakes the pixels of a canvas', FULL, async (t) => {
  const shots = [];
  for (const script of ['', 'CanvasRenderingContext2D.prototype.getImageData = (x, y, w, h) => new ImageData(new Uint8ClampedArray(4 * w * h).fill(200), w)']) {
    const host = await visitHost(t, HOME_PAGE, { settings: STILL, prepare: (page) => page.addInitScript(script) });
    await host.page.locator('figure canvas[height]').waitFor();
    shots.push(await host.shot('hero-without-pixels'));
  }
  assert.equal(difference(shots[0], shots[1]), 0);
});
