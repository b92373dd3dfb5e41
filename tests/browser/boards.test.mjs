// The student is the scheduler: with a mouse, with the keyboard alone, and with a finger.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { visitQuickly } from './harness/course.mjs';
import { CAPTION, reach } from './harness/labs.mjs';
import { assertNoErrors } from './harness/visit.mjs';

/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

/**
 * A point in an element of the board, as fractions of its size from the bottom left.
 * @param {Visit} visited
 * @param {string} selector
 */
async function pointIn({ page }, selector, across = 0.05, up = 0.25) {
  const box = (await page.locator(`.board ${selector}`).boundingBox()) ?? assert.fail(selector);
  return { x: box.x + across * box.width, y: box.y + (1 - up) * box.height };
}

/** @type {(visited: Visit, minute: number, node: number) => Promise<{ x: number, y: number }>} */
const cell = (visited, minute, node) => pointIn(visited, '.grid', (minute + 3) / 160, (node - 0.6) / 4);
/** @type {(visited: Visit, job: number) => Promise<{ x: number, y: number }>} */
const queued = (visited, job) => pointIn(visited, `button[data-piece="${job - 1}"]`);

test('a student delays job 2 with the mouse, fixes it with the keyboard, and shares a round', async (t) => {
  const visited = await visitQuickly(t, { hash: 'v=1&lab=backfill' });
  const { mouse } = visited.page;
  await visited.press('Try the latest edition');
  await visited.press('Be the scheduler');
  await reach(visited, 'backfill', 'place');
  for (const [job, minute, node, says] of /** @type {const} */ ([[3, 0, 3, /at 00:00 on n3 and n4/], [4, 20, 4, /Job 4 is too long for the gap/]])) {
    const [from, to] = [await queued(visited, job), await cell(visited, minute, node)];
    await mouse.move(from.x, from.y);
    await mouse.down();
    await mouse.move(to.x, to.y, { steps: 3 });
    await visited.untilText(says, CAPTION);
    await mouse.up();
  }
  await visited.untilText(/70 min.+Delay to job 2\s30 min/s, 'Diagram');
  await visited.press('Run my schedule');
  await reach(visited, 'backfill', 'late');
  await visited.untilText(/job 2 started at 01:30/, CAPTION);
  await visited.press('Try again');
  await visited.locate('Undo');
  await visited.page.keyboard.press('Control+z');
  await visited.untilText(/is now/, CAPTION);

  await visited.page.getByRole('button', { name: /^Job 5/ }).focus();
  await visited.frames(4);
  for (const [key, says] of /** @type {const} */ ([
    ['Enter', /Job 5 would start at 00:20 on n3/], ['ArrowLeft', /can't share a node with job 3/], ['ArrowRight', /on n3/], ['ArrowUp', /on n4/],
    ['Enter', /is now/], ['Tab', /is now/], ['Enter', /Job 6 would start/], ['Escape', /is now/], ['Enter', /Job 6 would start/], ['Enter', /Goal met/],
  ])) {
    await visited.key(key);
    await visited.untilText(says, CAPTION);
  }
  await visited.page.waitForURL(/s205\.11/);
  await visited.page.reload();
  await visited.ready();
  await visited.untilText(/Goal met:\s+the mean wait is 38 minutes/, CAPTION);
  assert.equal(await visited.page.locator('.caption h2').getAttribute('data-goal-met'), 'true');

  await visited.page.evaluate(() => window.wasmBindings.switchyard_open_link('v=1&lab=backfill.2&step=round-2&seed=7'));
  await visited.press('New jobs');
  await visited.press('Share this round');
  assert.match(await visited.page.locator('body > dialog[open]').getByRole('textbox').first().inputValue(), /#v=2&lab=backfill\.2&seed=8&step=round-2$/);
  assertNoErrors(visited);
});

test('on a phone, a tap previews and a button confirms, and pods can be dragged or tapped into place', async (t) => {
  const visited = await visitQuickly(t, { hash: 'v=1&lab=backfill.2&step=place', settings: { ...PHONE, deviceScaleFactor: 1 } });
  /** @param {{ x: number, y: number }} point */
  const tap = ({ x, y }) => visited.page.touchscreen.tap(x, y);
  await tap(await queued(visited, 6));
  await visited.locate('Place job 6');
  await tap(await cell(visited, 30, 4));
  await visited.untilText(/Job 6 would start at 00:30 on n4/, CAPTION);
  await visited.press('Place job 6');
  await visited.untilText(/The mean wait is now 72 minutes/, CAPTION);

  await visited.act({ lab: { open: 'packing.2' } });
  await reach(visited, 'packing', 'place');
  /** @param {number} number */
  const node = (number) => pointIn(visited, `[aria-label^="Place on n${number}"]`, 0.5, 0.5);
  for (const [index, number] of [1, 2, 3, 4, 1, 3].entries()) {
    await tap(await node(number));
    await visited.untilText(new RegExp(`Job ${index + 2} needs`), CAPTION);
  }
  // The drag comes last, because Chromium can ignore a tap right after such a fast swipe.
  const devtools = await visited.devtools();
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [await pointIn(visited, '[data-piece]')] });
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [await node(4)] });
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await visited.untilText(/job 8 doesn't fit anywhere, with 8 GPUs free/, CAPTION);
  await visited.press('Next');
  assert.equal((await reach(visited, 'packing', 'stuck')).running, 7);
  assertNoErrors(visited);
});
