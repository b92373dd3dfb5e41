// The four actions, by their buttons: what the page says about each, what it cost, and that Undo leaves no trace.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

/** Each action is taken at the moment of the first screen, and its run is compared with an untouched one at `END`. */
const [START, END] = [600, 1800];

test('every action shows its cost and can be undone', async (t) => {
  const visited = await visitReady(t);
  const untouched = await visited.pauseAt(END);
  assert.match(untouched.digest ?? '', /^[0-9a-f]{16}$/);

  /** @param {number[]} moments when the actions were taken, the last one first */
  async function assertUndone(...moments) {
    for (const secs of moments) {
      await visited.press('Undo', 'Metrics');
      await visited.until(`a return to ${secs} s`, (state) => state.now_micros / 1e6 === secs);
      await visited.untilCaption(/^Your last action was undone/);
    }
    await visited.act('dismiss');
    await visited.untilCaption(/^Break this simulated GPU cluster/);
    const { digest, captions } = await visited.runTo(END);
    assert.deepEqual([digest, captions.dimmed], [untouched.digest, false]);
  }

  await t.test('Kill a node: the job is stuck, is requeued after the lease, and has lost its work', async () => {
    assert.equal((await visited.pauseAt(START)).requeued, 0);
    await visited.press('Kill a node');
    const stuck = await visited.untilCaption(/^Node n13 is down, and all 32 GPUs of job 7 are stuck\. .* the scheduler gives it 5 min to respond\.$/);
    assert.deepEqual(stuck.nodes.filter((node) => !node.up).map((node) => node.name), ['n13']);
    await visited.untilNote(/^n13 killed at 00:10$/);

    assert.equal((await visited.runTo(START + 240)).requeued, 0);
    await visited.untilNote(/^Job 7 is waiting for n13$/);
    await visited.untilText(/GPU utilization: 88% \(224 working, 32 stuck\).*Node n13 killed.*\b7\.\d GPU-hours lost so far/s, 'Metrics');

    assert.equal((await visited.runTo(START + 360)).requeued, 1);
    await visited.untilCaption(/^Node n13 is down, so job 7 has to start over\. The job never saved its progress\.$/);
    await visited.untilNote(/^Job 7 requeued at 00:1[45]$/);
    // 32 GPUs, from the first minute until the requeue at 00:15.
    await visited.untilText(/Node n13 killed.*\b7\.[6-9] GPU-hours lost$/ms, 'Metrics');
    await visited.settle();
    await visited.keepPicture('node-killed');
    await assertUndone(START);
  });

  await t.test('Kill the leader: a candidate collects votes and wins', async () => {
    const before = await visited.pauseAt(START);
    await visited.press('Kill the leader');
    await visited.untilCaption(/^With no leader, no job can start\. Each ring counts down/);
    await visited.key('e');
    const won = await visited.untilCaption(/^Replica [A-E] won 3 of 5 votes and is the new leader\./);
    assert.notEqual(won.leader, before.leader);
    assert.ok(won.captions.title.startsWith(`Replica ${won.leader} `));
    await visited.untilNote(/^New leader$/);
    await visited.untilText(/Leader D killed.*Scheduling paused [\d.]+ s, no jobs lost$/ms, 'Metrics');

    await visited.act({ seek: { secs: won.now_micros / 1e6 - 0.002 } });
    await visited.untilCaption(/^A replica is requesting votes to become leader\./);
    await visited.untilNote(/^(1 vote|2 votes) so far$/);
    await assertUndone(START);
  });

  await t.test('Partition the network: a minority of the replicas, then a rack, then all nodes', async () => {
    await visited.pauseAt(START);
    await visited.press('Partition the network');
    const cut = await visited.untilCaption(/^The larger side of the split has no leader/);
    await visited.runTo(690);
    const minority = await visited.untilCaption(/^The majority elected [ABC] and moved on without D and E\./);
    await visited.untilNote(/^“.* job \d+” needs 3 replicas, but reached only 2\.$/);
    await visited.press('Repair: Leader D and E cut off', 'Metrics');
    await visited.runTo(692);
    await visited.untilCaption(/^Replicas D and E dropped their conflicting entry/);
    await visited.act('undo');
    await visited.until('the partition is back', (state) => state.partitions === 1);

    await visited.press('More ways to partition');
    await visited.press('Cut off a rack');
    await visited.untilCaption(/^Rack R1 is cut off, but its jobs keep running\./);
    await visited.runTo(1020);
    const rack = await visited.untilCaption(/^Rack R1 stayed cut off and stopped its jobs\./);
    assert.deepEqual(rack.nodes.filter((node) => node.fenced).map((node) => node.name), ['n01', 'n02', 'n03', 'n04']);
    await visited.untilText(/Rack R1 cut off.*\d GPU-hours lost$/ms, 'Metrics');

    await visited.press('More ways to partition');
    await visited.press('Cut off every node');
    await visited.untilCaption(/^All 32 nodes are cut off from the leader\./);
    await visited.runTo(1380);
    const all = await visited.untilCaption(/^All 32 nodes stayed cut off and stopped their jobs\./);
    assert.equal(all.busy, 0);
    assert.deepEqual([minority, rack, all].map((state) => [state.partitions, ...state.violations]), [[1], [2], [3]], 'the cuts add up');
    await assertUndone(1020, 690, cut.now_micros / 1e6);
  });

  await t.test('Backfill: the queue grows beyond that of the baseline', async () => {
    await visited.pauseAt(START);
    await visited.press('Backfill');
    await visited.runTo(START + 1);
    await visited.untilCaption(/no job may pass job \d+\. It needs/);
    const { pending } = await visited.runTo(END);
    assert.ok(pending > untouched.pending);
    const { baseline } = await visited.until('the baseline', (state) => state.baseline?.at_micros === END * 1e6);
    assert.equal(baseline?.without.digest, untouched.digest);
    await visited.untilText(new RegExp(`Pending jobs: ${pending}, or ${untouched.pending} with backfill\n`), 'Metrics');
    await visited.untilText(/Total wait up [\d.]+ hours so far/, 'Metrics');
    await visited.press('Close the strip');
    await visited.press('Show the gap: Backfill off');
    await visited.untilText(/Job \d+ starts there by .+ \d+ idle GPUs/, 'Scene chart');
    await assertUndone(START);
  });

  await t.test('a double-click acts once', async () => {
    await visited.pauseAt(START);
    await visited.page.getByRole('button', { name: 'Kill a node' }).dblclick();
    await visited.untilCaption(/^Node n13 is down/);
    await visited.frames(5);
    assert.equal((await visited.state()).nodes.filter((node) => !node.up).length, 1);
  });
  assertNoErrors(visited);
});
