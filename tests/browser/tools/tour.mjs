// Films the README's clip. Export leaves out the buttons and charts, so this takes a screenshot of each frame instead.

import { execFileSync } from 'node:child_process';
import { holdClock, tick } from '../harness/clock.mjs';
import { deferDrawing } from '../harness/drawing.mjs';

const FRAMES_PER_SECOND = 10;
/** The app runs this many frames for each one that is filmed at normal speed. */
const TICKS = 2;
/** Each control that is pressed, the seconds that follow, and how much they are sped up. @type {[RegExp, number, number][]} */
const STEPS = [[/^Kill a node/, 3.5, 1], [/^Partition/, 5, 2], [/^Backfill/, 5, 4]];

/** Draws a ring where the pointer is. This runs in the page. */
function showPointer() {
  const ring = document.body.appendChild(document.createElement('div'));
  ring.style.cssText = 'position: fixed; z-index: 99; top: -99px; padding: 16px; translate: -50% -50%; border: 3px solid #fff; border-radius: 50%; background: #fff4; pointer-events: none';
  addEventListener('pointermove', ({ x, y }) => Object.assign(ring.style, { left: `${x}px`, top: `${y}px` }), true);
}

/**
 * @param {import('playwright-core').Browser} browser
 * @param {string} address
 * @param {string} path the WebP file to write
 */
export async function filmTour(browser, address, path) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, colorScheme: 'dark' });
  await holdClock(page);
  await page.addInitScript(deferDrawing);
  await page.goto(address);
  while (await page.isVisible('#curtain')) await tick(page, 1, 16);
  await tick(page, 40, 50);
  await page.evaluate(showPointer);
  /** @type {Buffer[]} */
  const frames = [];
  const film = async (/** @type {number} */ seconds, speedup = 1) => {
    for (let frame = 0; frame < seconds * FRAMES_PER_SECOND; frame += 1) {
      await tick(page, speedup * TICKS, 1000 / FRAMES_PER_SECOND / TICKS);
      await page.evaluate(() => window.deferredDrawing?.draw());
      frames.push(await page.screenshot({ animations: 'disabled' }));
    }
  };
  await film(1);
  for (const [name, seconds, speedup] of STEPS) {
    const box = await page.locator('#controls button', { hasText: name }).last().boundingBox();
    if (!box) throw new Error(`The page has no control named ${name}.`);
    await page.mouse.move(box.x + box.width - 24, box.y + box.height / 2);
    await film(0.3);
    await page.mouse.down();
    await tick(page, 1, 16);
    await page.mouse.up();
    await film(seconds, speedup);
  }
  const input = ['-f', 'image2pipe', '-framerate', `${FRAMES_PER_SECOND}`, '-i', '-'];
  const output = ['-vf', 'scale=1024:-1', '-c:v', 'libwebp_anim', '-loop', '0', '-quality', '60', path];
  execFileSync('ffmpeg', ['-y', '-loglevel', 'error', ...input, ...output], { input: Buffer.concat(frames) });
  await page.close();
}
