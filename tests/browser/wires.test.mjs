// The wires of the management network can be cut and repaired with a pointer, a finger and the keyboard.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

/** On a page of 1440 by 900 pixels: the drop of rack R6, and the main line between replicas B and C. */
const [DROP, MAIN_LINE] = /** @type {[number, number][]} */ ([[744, 477], [460, 506]]);
/** The main line between replicas B and C on a phone. */
const ON_PHONE = /** @type {const} */ ([170, 450]);

/** @param {Visit} visited @param {string} start */
const untilLabel = (visited, start) => visited.until(start, ({ captions }) => captions.labels.some((label) => label.startsWith(start)));

test('a pointer cuts off one rack, and splits the replicas two against three', async (t) => {
  const visited = await visitReady(t, { settings: { viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' } });
  const { page } = visited;
  await visited.act('pause');
  await visited.settle();
  await page.mouse.move(...DROP);
  await visited.until('the preview', ({ captions }) => captions.hover?.startsWith('Wire to rack R6'));
  assert.equal(await page.locator('canvas').first().evaluate((canvas) => getComputedStyle(canvas).cursor), 'pointer');
  await visited.click(...DROP);
  await visited.locate("One way: R6 can't send");
  const menu = (await page.locator('[data-menu="Context"] .popup').boundingBox()) ?? assert.fail();
  assert.ok(menu.x > DROP[0] + 30, 'the menu is beside the rack');
  await visited.press('Cut off rack R6');
  await untilLabel(visited, "Can't reach the leader");
  await visited.click(...DROP);
  await visited.press('Repair');
  await visited.until('repaired', (state) => state.partitions === 0);

  await visited.click(...MAIN_LINE);
  await visited.press('Split the replicas 2 against 3');
  await visited.runTo(Math.ceil((await visited.state()).now_micros / 1e6) + 200);
  for (const label of ['Majority (3 of 5)', 'Minority (2 of 5)', 'Users submit here']) await untilLabel(visited, label);
  await visited.until('jobs wait at the terminal', ({ captions }) => captions.labels.some((label) => label.endsWith("can't be submitted")));
  assertNoErrors(visited);
});

test('the keyboard selects a wire, cuts it and repairs it', async (t) => {
  const visited = await visitReady(t);
  await visited.act('pause');
  for (const [caption, partitions] of /** @type {const} */ ([[/^A cut here isolates rack R1\./, 1], [/^This wire is cut\./, 0]])) {
    for (const key of [';', ';']) await visited.key(key);
    await visited.untilCaption(caption);
    await visited.key('x');
    await visited.until(`${partitions} partitions`, (state) => state.partitions === partitions);
  }
  assertNoErrors(visited);
});

test('a finger splits the replicas, and Reset view appears once the camera has moved', async (t) => {
  const visited = await visitReady(t, { settings: { ...PHONE, reducedMotion: 'reduce' } });
  await visited.act('pause');
  await visited.settle();
  await visited.tap(...ON_PHONE);
  await visited.tapControl('Split the replicas 2 against 3');
  await visited.until('the partition', (state) => state.partitions === 1);
  await visited.act({ show: { rack: 1 } });
  await visited.tapControl('Reset view');
  await visited.page.getByRole('button', { name: 'Reset view' }).waitFor({ state: 'detached' });
  assertNoErrors(visited);
});
