// Jobs by hand, as a lecturer uses it: typing, pasting, stepping, links and the handout.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { user } from './harness/classroom.mjs';
import { shareAs } from './harness/studio.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

/**
 * Waits until the Wait column, with its mean, reads like this.
 * @param {import('./harness/visit.mjs').Visit} visited
 * @param {string} waits
 */
function untilWaits({ page }, waits) {
  return page.waitForFunction((wanted) => [...document.querySelectorAll('.job-table td.wait')].map((cell) => cell.textContent).join(' ') === wanted, waits);
}

test('a pasted round robin exercise is revealed with a clicker, and survives a reload', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&scene=jobs' });
  const { page } = visited;
  await untilWaits(visited, '0 35 0 55 0 45 22.5');
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  // The harness replaces writeText, but the key needs the real clipboard.
  await page.evaluate(() => Clipboard.prototype.writeText.call(navigator.clipboard, 'Process\tArrival Time\tBurst Time\nP1\t0\t9\nP2\t1\t2\nP3\t2\t3'));
  await page.keyboard.press('Control+v');
  await untilWaits(visited, '0 8 9 5.67');
  await visited.press('RR');
  await page.getByLabel('Quantum').click();
  await page.keyboard.type('2');
  await untilWaits(visited, '5 1 4 3.33');
  await visited.press('Hide answers');
  await page.waitForURL(/scene=jobs&nodes=1&jobs=0:1:9,1:1:2,2:1:3&policy=rr&quantum=2&answers=0/);
  await page.reload();
  await visited.ready();
  await untilWaits(visited, '? ? ? ?');
  await visited.press('Menu');
  await visited.press('Present');
  await page.locator('[data-presenting="true"]').waitFor();
  for (let press = 0; press < 3; press += 1) await page.keyboard.press('PageDown');
  await untilWaits(visited, '? 1 ? ?');
  await page.keyboard.press('PageUp');
  await visited.untilCaption(/At 2, P3 arrives, P1 is preempted, and P2 starts.*queue is P3, P1\./);
  await visited.press('Exit');

  const { click, copied } = user(visited);
  await visited.act({ teach: 'hand_out' });
  await click('Create link');
  const link = await copied();
  await page.keyboard.press('Escape');
  await page.goto(link);
  await page.getByLabel('Wait of job P1').click();
  await page.keyboard.type('0\n1\n2\n');
  await visited.untilText(/also waits while it is preempted/);
  await page.getByLabel('Wait of job P1').fill('5');
  await page.getByLabel('Wait of job P3').fill('4');
  await visited.press('Check my answer');
  await visited.untilText(/Goal met/);
  await page.locator('.answer-sheet svg text', { hasText: 'P3' }).first().waitFor();
  assertNoErrors(visited);
});

test('on a phone, an invalid cell keeps the schedule, an edit can be undone, and the table can be handed out', async (t) => {
  const visited = await visitReady(t, { settings: PHONE, hash: 'v=1&scene=jobs' });
  const { page } = visited;
  await page.getByLabel('Nodes of job B').fill('5');
  await page.getByRole('alert').getByText('the cluster has 4').waitFor();
  await untilWaits(visited, '0 35 0 55 0 45 22.5');
  await page.getByLabel('Time limit of job D').fill('20');
  await untilWaits(visited, '0 35 0 0 50 45 21.67');
  assert.equal(await page.getByLabel('Nodes of job B').inputValue(), '4');
  await visited.press('Undo');
  await untilWaits(visited, '0 35 0 55 0 45 22.5');
  await shareAs(visited, 'Hand out');
  await page.getByLabel('Task').selectOption({ index: 1 });
  await page.getByRole('button', { name: 'Create link' }).click();
  const link = await page.locator('#classroom [readonly]').first().inputValue();
  await page.keyboard.press('Escape');
  await page.goto(link);
  await page.getByRole('button', { name: /Job C: 1 node for 20 minutes from 00:10/ }).waitFor();
  assertNoErrors(visited);
});
