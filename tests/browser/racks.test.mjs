// The quotas and NVL72 scenes: their questions, their controls and their links.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { opened } from './harness/links.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

test('a team waits for the GPUs that it lent, until Reclaim takes them back', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&scene=quotas&t=228min&speed=10&paused=1' });
  await opened(visited);
  await visited.untilCaption(/may have to wait to get them back/);
  await visited.untilNote(/Borrowed by Climate/);
  await visited.press('Reclaim');
  await visited.untilCaption(/takes effect as soon as the run continues/);
  await visited.runTo(234 * 60);
  await visited.untilCaption(/A team evicted a borrower/);
  await visited.press("Increase language's quota");
  await visited.untilText(/Language's quota: 112 GPUs/);
  await visited.press('Add a job');
  await visited.untilCaption(/^Your job/);
  assertNoErrors(visited);
});

test('on a phone, the choices in the NVL72 scene and a failure survive a reload', async (t) => {
  const visited = await visitReady(t, { settings: PHONE, hash: 'v=1&scene=nvl72&paused=1' });
  await visited.untilCaption(/needs 16 nodes, but no rack has that many idle/);
  await visited.untilText(/On two racks, it would finish 16 min sooner/);
  await visited.press('Two racks');
  await visited.untilCaption(/spans 2 racks, so it runs slower/);
  await visited.untilText(/Assumes a communication-heavy job/);
  await visited.press('About this model');
  await visited.untilText(/mixture-of-experts/);
  await visited.key('Escape');
  await visited.press('Decrease job size');
  await visited.untilCaption(/spans 3 racks/);
  await visited.press('Decrease job size');
  await visited.untilText(/In one rack, it would finish 9 min sooner/);
  await visited.press('Fail an NVSwitch');
  const { digest } = await visited.runTo(1500);
  await visited.page.waitForURL(/scene=nvl72&job_nodes=14&job_racks=2.*&t=1500/);
  await visited.page.reload();
  await visited.ready();
  assert.equal((await opened(visited)).digest, digest);
  await visited.untilNote(/NVSwitch failed/);
  await visited.press('1 change');
  await visited.press('Undo');
  await visited.untilText(/In one rack, it would finish 9 min sooner/);
  assertNoErrors(visited);
});
