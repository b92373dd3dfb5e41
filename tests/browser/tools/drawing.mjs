// Times a drawn frame at each quality level, for bench/results.md.
// node tests/browser/tools/drawing.mjs

import { launch } from '../harness/browser.mjs';
import { allowSkippingTime } from '../harness/clock.mjs';
import { deferDrawing } from '../harness/drawing.mjs';
import { serveSite } from '../harness/server.mjs';
import { Visit } from '../harness/visit.mjs';

const ROUNDS = 15;
const LEVELS = [4, 3, 2, 1, 0];
/** @type {[string, number, number][]} A name, the number of nodes, and the pixel density. */
const SCENES = [['256 GPUs', 32, 1], ['256 GPUs, density 2', 32, 2], ['1,024 GPUs', 128, 1], ['16,384 GPUs', 2048, 1]];

/** Repeats the last frame, and returns how many milliseconds that took. */
function timeDrawing() {
  const gl = document.querySelector('canvas')?.getContext('webgl2');
  const begun = performance.now();
  window.deferredDrawing?.draw();
  // Reading a pixel waits for all drawing.
  gl?.readPixels(0, 0, 1, 1, gl.RGBA, gl.UNSIGNED_BYTE, new Uint8Array(4));
  return performance.now() - begun;
}

const site = await serveSite();
const browser = await launch();
console.log('| Scene | Full | No reflections | No halos | Density 1.5 | Lowest |\n|---|--:|--:|--:|--:|--:|');
for (const [name, nodes, deviceScaleFactor] of SCENES) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 720 }, deviceScaleFactor, colorScheme: 'dark', reducedMotion: 'reduce' });
  await context.addInitScript(allowSkippingTime);
  const pages = [];
  for (const level of LEVELS) {
    const page = await context.newPage();
    await page.addInitScript(deferDrawing, level);
    await page.goto(`${site.address}#v=1&hardware=dgx-h100&nodes=${nodes}&t=1200&paused=1`);
    const visited = new Visit(page, []);
    await visited.ready();
    await visited.until('a busy cluster', (state) => state.now_micros === 1200e6);
    await visited.settle();
    pages.push({ page, times: /** @type {number[]} */ ([]) });
  }
  // The levels take turns, so that a change in the machine's speed affects them all alike.
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const { page, times } of pages) times.push(await page.evaluate(timeDrawing));
  }
  const medians = pages.map(({ times }) => Math.round(times.sort((a, b) => a - b)[ROUNDS >> 1]));
  console.log(`| ${name} | ${medians.join(' | ')} |`);
  await context.close();
}
await browser.close();
site.stop();
