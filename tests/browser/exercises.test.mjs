// Practice and rounds on a timeline, and returning to a lab, an incident or a demonstration.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { visitQuickly } from './harness/course.mjs';
import { CAPTION, reach } from './harness/labs.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

/**
 * A point at this fraction of the time axis, on the first lane that has a handle.
 * @param {Visit} visited
 * @param {number} fraction
 * @returns {Promise<[number, number]>}
 */
async function along({ page }, fraction) {
  const box = (await page.locator('.adjustable .track').first().boundingBox()) ?? assert.fail('no handle');
  return [box.x + fraction * box.width, box.y + box.height / 2];
}

/** @param {Visit} visited */
async function reload(visited) {
  await visited.page.reload();
  await visited.ready();
}

test('a student finds the lease with the mouse and the keyboard, and Learn returns to it', async (t) => {
  const visited = await visitQuickly(t, { hash: 'v=1&lab=partition.4&path=b0,s202.1,b0,n,n' });
  const { page } = visited;
  await reach(visited, 'partition', 'try');
  await page.mouse.move(...await along(visited, 150 / 210));
  await page.mouse.down();
  await page.mouse.move(...await along(visited, 90 / 210), { steps: 3 });
  await page.mouse.up();
  await visited.press('Run it');
  await visited.untilText(/Node stops its job at 90 s.+Ran twice for 2 s/s, 'Diagram');
  await page.getByRole('slider', { name: 'Scheduler restarts it at' }).press('ArrowRight');
  await visited.press('Run it');
  await visited.untilText(/restarted safely in time/, CAPTION);

  await visited.key('r');
  await visited.press('Keep my work');
  await visited.act({ lab: { open: 'mig' } });
  await reach(visited, 'mig', 'look');
  await reload(visited);
  await visited.press('Learn');
  await page.locator('a[href$="lab=partition.4"]').last().click();
  await visited.untilText(/restarted safely in time/, CAPTION);
  await visited.key('r');
  await visited.press('Discard and restart');
  await reach(visited, 'partition', 'look');
  assertNoErrors(visited);
});

test('one tap on Run it runs the number that was just typed', FULL, async (t) => {
  const visited = await visitQuickly(t, { hash: 'v=1&lab=checkpoints.4&step=rounds', settings: { ...PHONE, deviceScaleFactor: 1 } });
  await visited.page.getByRole('spinbutton', { name: 'Save every' }).fill('50');
  await visited.page.getByRole('button', { name: 'Run it' }).tap();
  await visited.untilText(/You:\s50\smin/, 'Diagram');
  assertNoErrors(visited);
});

test('a typed number runs as it is, and one that can’t is refused without using up the round', async (t) => {
  const visited = await visitQuickly(t, { hash: 'v=1&lab=partition.4&step=rounds' });
  const [stop, restart] = ['Node stops', 'Scheduler restarts'].map((name) => visited.page.getByRole('spinbutton', { name }));
  const run = () => visited.page.getByRole('button', { name: 'Run it' }).click();
  await stop.fill('93');
  await restart.fill('105.5');
  await run();
  await visited.untilText(/Enter a whole number from 5 to 180/, CAPTION);
  await restart.fill('106');
  await run();
  await visited.untilText(/Job 1 survived the glitch/, CAPTION);
  assertNoErrors(visited);
});

test('the rule passes the rounds on a phone, despite double-clicks and reloads', FULL, async (t) => {
  const visited = await visitQuickly(t, { hash: 'v=1&lab=inference.3&step=rounds', settings: { ...PHONE, deviceScaleFactor: 1 } });
  const { page } = visited;
  for (const round of [1, 2, 3]) {
    await visited.untilText(new RegExp(`Round ${round} of 3`), CAPTION);
    const [eviction, load, hour, minute] = String(await page.locator('.givens b').allTextContents()).match(/\d+/g)?.map(Number) ?? [];
    await page.touchscreen.tap(...await along(visited, (60 * (hour - 6) + minute - eviction - load) / 220));
    await visited.untilText(new RegExp(`Ask early by ${eviction + load} min`), 'Diagram');
    await page.getByRole('button', { name: 'Run it' }).dblclick({ delay: 60 });
    await page.waitForURL(new RegExp(`s113\\.${eviction + load}\\b`));
    await reload(visited);
    await visited.untilText(/ready just in time/, CAPTION);
    if (round < 3) await page.getByRole('button', { name: 'Next round' }).dblclick({ delay: 60 });
  }
  await visited.untilText(/You have won 3 of 3 rounds/, CAPTION);
  assertNoErrors(visited);
});

test('an incident keeps its cards, pins and answer across a reload, until it is restarted', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&incident=5983&paused=1' });
  await visited.until('the incident', ({ incident }) => incident?.ready);
  await visited.act({ enter: 'sinfo' });
  await visited.untilText(/PARTITION/);
  await visited.act({ lab: { investigate: { pin: [1, 1] } } });
  const pin = visited.page.locator('[data-block="evidence"] [aria-pressed="true"]');
  await pin.waitFor();
  await reload(visited);
  await pin.waitFor();
  for (const lab of ['next', { set: [3, 1] }, 'next']) await visited.act({ lab });
  await visited.until('the verdict', ({ incident }) => incident?.step === 'verdict');
  await reload(visited);
  await visited.until('the verdict again', ({ incident }) => incident?.step === 'verdict');
  await visited.act('same_start_again');
  await visited.until('a new start', ({ incident }) => incident?.step === 'look');
  await pin.waitFor({ state: 'detached' });
  assertNoErrors(visited);
});

test('a phase of a demonstration can be clicked, linked and reloaded', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&scene=cluster&present=partition' });
  await visited.press(/^Go to phase 3/);
  await visited.page.waitForURL(/&slide=\d/);
  const before = await visited.until('the third phase', ({ playing }) => !playing);
  await reload(visited);
  await visited.until('the same slide', ({ digest, playing }) => digest === before.digest && !playing);
  await visited.press(/^Go to phase 1/);
  await visited.untilCaption(/is cut off/);
  await visited.page.waitForURL(/present=partition$/);
  assertNoErrors(visited);
});
