// Present, and how an assigned lab ends.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

test('Present enlarges the page, and a clicker goes through an election in both directions', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&t=60&paused=1' });
  await visited.page.setViewportSize({ width: 1920, height: 1080 });
  const before = await visited.state();
  await visited.key('z');
  await visited.press('Leader election');
  await visited.untilCaption(/is down/);
  const box = await visited.page.getByRole('button', { name: 'Next', exact: true }).boundingBox();
  assert.equal(Math.round(box?.height ?? 0), 73);

  await visited.key('PageDown');
  const timeout = await visited.untilCaption(/times out/);
  await visited.key('ArrowRight');
  await visited.untilCaption(/now has 2 votes/);
  await visited.key('PageUp');
  const again = await visited.untilCaption(/times out/);
  assert.deepEqual([again.digest, again.playing], [timeout.digest, false]);

  await visited.key('PageUp');
  await visited.untilCaption(/is down/);
  await visited.key('PageUp');
  await visited.until('the leader is back', (state) => state.playing && state.leader === before.leader);
  await visited.press('Exit');
  await visited.locate('Learn');
  assertNoErrors(visited);
});

test('an assigned lab ends with the way to the submission, not to the next lab of the course', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&t=60&paused=1', settings: {} });
  const { page } = visited;
  await visited.act({ teach: 'assign' });
  await page.locator('#classroom').getByLabel('MIG', { exact: true }).check();
  await page.locator('#classroom').getByLabel('Title', { exact: true }).fill('Week 2');
  await page.getByRole('button', { name: 'Create link' }).click();
  await page.goto(await page.locator('#classroom textarea').inputValue());
  await page.getByRole('button', { name: 'Start: MIG' }).click();
  await visited.until('the lab has begun', ({ lab }) => lab?.name === 'mig' && lab.ready);
  await page.evaluate(() => window.wasmBindings.switchyard_open_link('v=1&lab=mig&step=question'));
  await visited.until('the closing question', ({ lab }) => lab?.step === 'question' && lab.ready);
  await visited.act({ lab: { answer: 0 } });
  await visited.untilText(/All labs/);
  await page.getByRole('button', { name: 'Submit work' }).waitFor();
  assert.doesNotMatch(await visited.text(), /Next lab/);

  await page.evaluate(() => window.wasmBindings.switchyard_open_link('v=1&lab=backfill&step=answer'));
  await visited.untilText(/Next lab/);
  await page.evaluate(() => window.wasmBindings.switchyard_open_link('v=1&lab=mig&step=answer'));
  await visited.until('the assigned lab is back', ({ lab }) => lab?.name === 'mig' && lab.ready);

  await page.getByRole('button', { name: 'Close assignment' }).click();
  await visited.untilText(/Next lab/);
  assertNoErrors(visited);
});
