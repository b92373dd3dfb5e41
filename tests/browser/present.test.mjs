// The presenter view, driven by a clicker, and the lesson plans' links to it.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

/** @param {Visit} visited @param {string} key @param {RegExp} caption */
async function turn(visited, key, caption) {
  await visited.key(key);
  return visited.untilCaption(caption);
}

test('Present enlarges the page, and a clicker goes through an election in both directions', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&t=60&paused=1' });
  await visited.page.setViewportSize({ width: 1920, height: 1080 });
  const before = await visited.state();
  await visited.key('z');
  await visited.untilText(/Pending jobs.*GPU utilization/s, 'Metrics');
  await visited.locate('Kill a node');
  await visited.press('Demos');
  await visited.press('Leader election');
  await visited.untilCaption(/is down/);
  const box = await visited.page.getByRole('button', { name: 'Next', exact: true }).boundingBox();
  assert.equal(Math.round(box?.height ?? 0), 60);

  const timers = await turn(visited, 'PageDown', /timer is random/);
  await turn(visited, 'ArrowRight', /times out/);
  await turn(visited, 'PageUp', /timer is random/);
  // The key that ends a blank screen does nothing else.
  await visited.key('b');
  await visited.page.locator('.slide-bar').waitFor({ state: 'hidden' });
  await visited.key('PageDown');
  await visited.page.locator('.slide-bar').waitFor();
  const again = await visited.state();
  assert.deepEqual([again.digest, again.playing], [timers.digest, false]);

  await turn(visited, 'PageUp', /is down/);
  await visited.key('PageUp');
  await visited.until('the leader is back', (state) => state.playing && state.leader === before.leader);
  await visited.press('Exit');
  await visited.locate('Learn');
  assertNoErrors(visited);
});

test('three questions are answered without leaving Present', async (t) => {
  const visited = await visitReady(t, { hash: 'v=2&scene=cluster&workload=level&t=12min&paused=1&present=menu' });
  /** An action in a pause has phases, and leaving them would cancel the stop. @param {number} secs */
  async function playTo(secs) {
    await visited.act('play');
    await visited.page.locator('.slide-bar').waitFor({ state: 'hidden' });
    await visited.runTo(secs);
  }
  await visited.press('Kill a node');
  await visited.untilCaption(/n13/);
  await playTo(1110);
  await visited.untilText(/8\.9 GPU-hours lost/, 'Metrics');
  await visited.press('30 s');
  await visited.untilText(/6\.5 GPU-hours lost/, 'Metrics');

  await visited.press(/^Cluster/);
  await visited.press('Scheduler: Kubernetes');
  await visited.press('Close');
  await visited.runTo(1120);
  await visited.untilCaption(/^Kubernetes now places/);
  assert.equal(await visited.page.locator('.slide-bar').count(), 0);

  for (const replica of [0, 1, 2]) await visited.act({ kill: { replica } });
  await playTo(1400);
  await visited.untilText(/no quorum.*without a leader/s, 'What is happening');
  await visited.press('Details');
  for (const control of ['Demos', 'Exit', 'Timeline']) await visited.locate(control);
  assertNoErrors(visited);
});

test("the lesson plans' links open what they name, and the partition heals", async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&scene=cluster&present=partition' });
  await visited.untilCaption(/Leader D is cut off/);
  for (const caption of [/D steps down/, /votes for itself/, /2 votes/, /new leader/, /D and E can't commit/, /logs differ/]) await turn(visited, 'PageDown', caption);
  await turn(visited, 'PageUp', /can't commit/);
  await turn(visited, 'PageDown', /logs differ/);
  await turn(visited, 'PageDown', /D and E follow ., whose log replaces their uncommitted entry/);
  await visited.key('PageDown');
  await visited.page.locator('.slide-bar').waitFor({ state: 'hidden' });
  assert.doesNotMatch(await visited.page.evaluate(() => window.wasmBindings.switchyard_link()), /&[iz]=/);

  const plans = await Promise.all(['raft', 'scheduling'].map((name) => readFile(new URL(`../../docs/teach/lesson-${name}.md`, import.meta.url), 'utf8')));
  for (const link of new Set(plans.join().match(/v=\d&[^)]*/g))) {
    const keys = new URLSearchParams(link);
    await visited.page.evaluate((hash) => { location.hash = hash; }, link);
    if (keys.has('step')) await visited.until(link, ({ lab }) => lab?.step === keys.get('step') && lab.ready);
    else await visited.page.waitForFunction((name) => document.title.toLowerCase().includes(name), keys.get('present') ?? '');
  }
  assertNoErrors(visited);
});
