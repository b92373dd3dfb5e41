// The run without the visitor's last act: computed in a worker, shown beside the run, equal to the command line's.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { onTheCommandLine, SMALL_CLUSTER } from './harness/first-yard.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

/** @param {Visit} visited */
async function atTheFirstMoment(visited) {
  await visited.act('pause');
  // Within one frame, keys come before a script's intents.
  await visited.until('the pause', (state) => !state.playing);
  await visited.key('r');
  return visited.until('00:10 again', (state) => !state.playing && state.now_micros === 600e6);
}

/**
 * Goes on to a moment, and waits until the worker is there too.
 * @param {Visit} visited
 * @param {number} secs
 */
async function compareAt(visited, secs) {
  await visited.runTo(secs);
  const { baseline, digest } = await visited.until('both courses', (state) => !state.playing && state.baseline?.at_micros === secs * 1e6);
  assert.ok(baseline);
  assert.equal(baseline.with.digest, digest);
  return baseline;
}

test('backfill off and on again: the page says the difference that the command line says', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&scene=cluster' });
  assert.ok((await visited.state()).now_micros >= 600e6);
  assert.equal(await visited.page.evaluate(() => crossOriginIsolated), false);
  assert.equal((await atTheFirstMoment(visited)).pending, 16);
  const done = [];
  for (const [from, to] of [[600, 1800], [1800, 2400]]) {
    await visited.press('Backfill');
    done.push({ at: `${from} s`, do: { set_backfill: from > 600 } });
    const page = await compareAt(visited, to);
    const { baseline } = await onTheCommandLine(SMALL_CLUSTER, done, to, '--baseline');
    assert.deepEqual([page.sentence, page.with, page.without], [baseline.sentence, baseline.with, baseline.without]);
    assert.equal(page.without.digest, (await onTheCommandLine(SMALL_CLUSTER, done.slice(0, -1), to)).digest);
    await visited.untilText(/Pending jobs: \d+, or \d+ (with backfill|without the changes)/);
  }
  await visited.press('About this model');
  await visited.press('Compare to the run without backfill');
  await visited.untilText(/Pending jobs: \d+, or \d+ without backfill/, 'Metrics');
  assertNoErrors(visited);
});

test('a click swaps the courses, and another one stops the worker', FULL, async (t) => {
  const visited = await visitReady(t);
  await atTheFirstMoment(visited);
  assert.equal(visited.page.workers().length, 0);
  await visited.act({ kill: { rack: 2 } });
  const both = await compareAt(visited, 1200);
  for (const course of [both.without, both.with]) {
    if (course === both.without) await visited.press('About this model');
    await visited.press(course === both.without ? 'Watch the run without the changes' : 'Back to the changed run');
    await visited.until('the other course', (state) => state.digest === course.digest && state.baseline?.swapped === (course === both.without));
  }
  const closed = new Promise((resolve) => visited.page.workers()[0].once('close', resolve));
  await visited.press('About this model');
  await visited.press('Stop comparing');
  await closed;
  await visited.until('no comparison', (state) => state.baseline === null);
  assertNoErrors(visited);
});

test('a run that was kept over a reload has its baseline', FULL, async (t) => {
  const visited = await visitReady(t);
  const interventions = ['n1', 'n2'].map((node) => ({ at: '700 s', do: { crash_node: node } }));
  await visited.act({ take_up: { seed: 56, nodes: null, interventions, at_micros: 800e6, paused: true } });
  const { baseline, digest } = await visited.until('both courses', (state) => state.baseline?.at_micros === 800e6);
  assert.equal(baseline?.with.digest, digest);
  await visited.key('w');
  await visited.until('the other course', (state) => state.digest === baseline?.without.digest);
});

test('a phone has the explanation, the switch and the difference', FULL, async (t) => {
  const visited = await visitReady(t, { settings: PHONE });
  await atTheFirstMoment(visited);
  await visited.untilText(/Lit tiles are busy GPUs, colored by team\. Tap a node, or cut a wire\./);
  await visited.press('Backfill');
  await compareAt(visited, 1800);
  await visited.untilText(/no job may pass job \d+\./, 'What is happening');
  await visited.untilText(/Pending jobs: \d+, or \d+ with backfill/, 'Metrics');
  await visited.press('Menu');
  await visited.press('Details');
  await visited.press('Metrics');
  await visited.untilText(/Mean wait since the change: \d+ min in this run, \d+ min with backfill/);
});

test('where no worker starts, the page says so and goes on', FULL, async (t) => {
  // An ordinary build also has workers.mjs, which is part of the page itself.
  const visited = await visitReady(t, { prepare: (page) => page.route(/\/worker(?!s)[^/]*$/, (route) => route.abort()) });
  await visited.act('toggle_backfill');
  const { now_micros } = await visited.until('the reason', (state) => state.notice.includes('couldn’t start a web worker'));
  await visited.until('time passes', (state) => state.now_micros > now_micros);
});

test('a script may stop the first run before the moment at which it opens', FULL, async (t) => {
  const visited = await visitReady(t);
  await visited.page.evaluate(() => window.wasmBindings.switchyard_stop_at(120e6));
  await visited.until('the stop', (state) => !state.playing && state.now_micros === 120e6);
});
