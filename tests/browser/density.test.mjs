// The page looks the same and takes clicks at the same places at every pixel density, emulated or real.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { devices } from 'playwright-core';
import { TIMEOUT_MS, useBrowser } from './harness/browser.mjs';
import { difference } from './harness/pictures.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { TestContext } from 'node:test' */
/** @import { Visit, VisitOptions } from './harness/visit.mjs' */

useBrowser();

// At 640, a real window that is one pixel taller would have room for more labels.
const SIZE = { width: 512, height: 630 };
/** @type {[number, number]} */
const NODE = [278, 221];
/** @type {[number, number]} */
const PLAY_BUTTON = [34, 605];

/**
 * @param {TestContext} t
 * @param {VisitOptions} options
 */
async function pausedYard(t, options) {
  const visited = await visitReady(t, options);
  await visited.pauseAt(600);
  return visited;
}

/** @type {ReturnType<typeof atDensityOne> | undefined} */
let reference;

/** @param {TestContext} t */
async function atDensityOne(t) {
  const visited = await pausedYard(t, { settings: { viewport: SIZE } });
  await visited.settle();
  const picture = await visited.shot('density-1');
  await visited.click(...NODE);
  const { hardware } = await visited.until('an open node', (state) => state.hardware.open !== null);
  await visited.page.close();
  return { picture, open: hardware.open };
}

/** @param {TestContext} t */
function expected(t) {
  reference ??= atDensityOne(t);
  return reference;
}

/**
 * @param {Visit} visited
 * @param {number} density
 */
async function assertFullResolution(visited, density, { width, height } = SIZE) {
  const wanted = [width, height, width * density, height * density];
  const end = Date.now() + TIMEOUT_MS / 4;
  for (;;) {
    const found = await visited.page.$eval('canvas', (canvas) => [canvas.clientWidth, canvas.clientHeight, canvas.width, canvas.height]);
    // At a fractional density a real window can't have every size.
    if (found.every((length, index) => Math.abs(length - wanted[index]) <= (Number.isInteger(density) ? 0 : 2))) break;
    assert.ok(Date.now() < end, `CSS size and pixels of the canvas are ${found}, not ${wanted}`);
    await visited.frames(2);
  }
  await visited.settle();
}

/**
 * @param {TestContext} t
 * @param {Visit} visited
 * @param {string} name
 * @param {number} density
 */
async function assertSameLook(t, visited, name, density) {
  await assertFullResolution(visited, density);
  const share = difference(await visited.shot(`density-${name}-${density}`), (await expected(t)).picture);
  assert.ok(share < 0.01, `${Math.round(100 * share)} % of the picture differs from that at density 1`);
}

/**
 * @param {TestContext} t
 * @param {Visit} visited
 * @param {'click' | 'tap'} press
 */
async function assertSameTargets(t, visited, press) {
  await visited[press](...NODE);
  const { hardware } = await visited.until('an open node', (state) => state.hardware.open !== null);
  assert.deepEqual(hardware.open, (await expected(t)).open);
  await visited[press](...PLAY_BUTTON);
  await visited.until('it plays', (state) => state.playing);
  assertNoErrors(visited);
}

/**
 * @param {TestContext} t
 * @param {string} flag tells the browser its displays
 */
function onRealDisplay(t, flag) {
  return pausedYard(t, {
    settings: { viewport: null },
    flags: [flag],
    async prepare(page) {
      const devtools = await page.context().newCDPSession(page);
      const { windowId } = await devtools.send('Browser.getWindowForTarget');
      await devtools.send('Browser.setContentsSize', { windowId, ...SIZE });
    },
  });
}

for (const density of [1.5, 2, 3]) {
  test(`emulated density ${density}`, FULL, async (t) => {
    const visited = await pausedYard(t, { settings: { viewport: SIZE, deviceScaleFactor: density } });
    await assertSameLook(t, visited, 'emulated', density);
    await assertSameTargets(t, visited, 'click');
  });

  test(`real density ${density}`, FULL, async (t) => {
    const visited = await onRealDisplay(t, `--force-device-scale-factor=${density}`);
    await assertSameLook(t, visited, 'real', density);
    await assertSameTargets(t, visited, 'click');
  });
}

test('an emulated phone, turned and touched', async (t) => {
  const phone = devices['iPhone 13 landscape'];
  const visited = await pausedYard(t, { settings: phone });
  await assertFullResolution(visited, 3, phone.viewport);
  await visited.page.setViewportSize(SIZE);
  await assertSameLook(t, visited, 'phone', 3);
  await assertSameTargets(t, visited, 'tap');
});

test('the density changes while the page runs, with and without its size', FULL, async (t) => {
  const visited = await onRealDisplay(t, '--force-device-scale-factor=2');
  const devtools = await visited.devtools();
  /** @param {number} deviceScaleFactor */
  const emulate = (deviceScaleFactor, size = SIZE) => devtools.send('Emulation.setDeviceMetricsOverride', { ...size, deviceScaleFactor, mobile: false });
  await assertFullResolution(visited, 2);
  for (const density of [1, 3]) {
    await emulate(density);
    await assertSameLook(t, visited, 'changed', density);
  }
  // As many device pixels as before, as when the browser zooms.
  const doubled = { width: 2 * SIZE.width, height: 2 * SIZE.height };
  await emulate(1.5, doubled);
  await assertFullResolution(visited, 1.5, doubled);
  await devtools.send('Emulation.clearDeviceMetricsOverride');
  await assertSameLook(t, visited, 'changed', 2);
  await assertSameTargets(t, visited, 'click');
});

test('the window moves to a display of another density, and back', FULL, async (t) => {
  const visited = await onRealDisplay(t, '--screen-info={0,0 1000x1000}{1000,0 2000x2000 devicePixelRatio=2}');
  const devtools = await visited.devtools();
  const { windowId } = await devtools.send('Browser.getWindowForTarget');
  for (const [left, density] of [[1100, 2], [100, 1]]) {
    await devtools.send('Browser.setWindowBounds', { windowId, bounds: { left, top: 10 } });
    await visited.page.waitForFunction((ratio) => devicePixelRatio === ratio, density);
    // A headless window keeps its size in device pixels.
    await devtools.send('Browser.setContentsSize', { windowId, ...SIZE });
    await assertSameLook(t, visited, 'moved', density);
  }
  await assertSameTargets(t, visited, 'click');
});

test('on a 5K display, the panels get every pixel and only the scene is limited', FULL, async (t) => {
  const visited = await visitReady(t, { settings: { viewport: { width: 2560, height: 400 }, deviceScaleFactor: 2 } });
  const widths = await visited.page.evaluate(() => new Promise((resolve) => {
    window.switchyardShell.webgl.afterNextScene((gl) => resolve([gl.drawingBufferWidth, gl.getRenderbufferParameter(gl.RENDERBUFFER, gl.RENDERBUFFER_WIDTH)]));
  }));
  assert.deepEqual(widths, [5120, 3840]);
  const isMultisampled = await visited.page.evaluate(() => document.querySelector('canvas')?.getContext('webgl2')?.getContextAttributes()?.antialias);
  assert.equal(isMultisampled, false, 'only the scene needs samples');
  // The canvas can't get its samples back, so the scene keeps its buffer in a smaller window.
  await visited.page.setViewportSize({ width: 800, height: 400 });
  await visited.settle();
  await visited.page.waitForFunction(() => {
    const gl = document.querySelector('canvas')?.getContext('webgl2');
    return gl?.getRenderbufferParameter(gl.RENDERBUFFER, gl.RENDERBUFFER_WIDTH) === 1600;
  });
  await visited.assertSceneDrawn();
});
