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
    await visited.untilText(/Lost work: 7\.\d GPU-hours.*\n.*\nGPU utilization: 88% \(224 working, 32 stuck\)/, 'Metrics');

    assert.equal((await visited.runTo(START + 360)).requeued, 1);
    await visited.untilCaption(/^Node n13 is down, so job 7 has to start over\. The job never saved its progress\.$/);
    await visited.untilNote(/^Job 7 requeued at 00:1[45]$/);
    const [, hours, gpus, minutes] = await visited.untilText(/^Lost work: ([\d.]+) GPU-hours\. (\d+) GPUs × ([\d.]+) min, no checkpoint$/m, 'Metrics');
    assert.ok(Number(gpus) > 8, 'the job spans several nodes');
    // Both the hours and the minutes are rounded to tenths.
    assert.ok(Math.abs((Number(gpus) * Number(minutes)) / 60 - Number(hours)) < 0.1, 'GPUs times minutes gives the GPU-hours');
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
    await visited.untilText(/^Scheduling paused: [\d.]+ seconds\. A real Slurm cluster's pause would differ/m, 'Metrics');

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
    await visited.untilNote(/entry 132 reached only 2 replicas/);
    await visited.press('Heal: Network partitioned', 'Metrics');
    await visited.runTo(692);
    await visited.untilCaption(/^Replicas D and E dropped their conflicting entry/);
    await visited.act('undo');
    await visited.until('the partition is back', (state) => state.partitions === 1);

    await visited.press('Partition the network');
    await visited.untilCaption(/^Rack R1 is cut off, but its jobs keep running\./);
    await visited.runTo(1020);
    const rack = await visited.untilCaption(/^Rack R1 stayed cut off and stopped its jobs\./);
    assert.deepEqual(rack.nodes.filter((node) => node.fenced).map((node) => node.name), ['n01', 'n02', 'n03', 'n04']);
    await visited.untilText(/^Lost work: [\d.]+ GPU-hours/m, 'Metrics');

    await visited.press('Partition the network');
    await visited.untilCaption(/^All 32 nodes are cut off, but their jobs keep running\./);
    await visited.runTo(1380);
    const all = await visited.untilCaption(/^All 32 nodes stayed cut off and stopped their jobs\./);
    assert.equal(all.busy, 0);
    assert.deepEqual([minority, rack, all].map((state) => [state.partitions, ...state.violations]), [[1], [1], [1]], 'one wall at a time');
    await assertUndone(1020, 690, cut.now_micros / 1e6);
  });

  await t.test('Backfill: the queue grows beyond that of the baseline', async () => {
    await visited.pauseAt(START);
    await visited.press('Backfill');
    await visited.runTo(START + 1);
    await visited.untilCaption(/^Backfill is off, so jobs start strictly in order\./);
    const { pending } = await visited.runTo(END);
    assert.ok(pending > untouched.pending);
    const { baseline } = await visited.until('the baseline', (state) => state.baseline?.at_micros === END * 1e6);
    assert.equal(baseline?.without.digest, untouched.digest);
    await visited.untilCaption(/^By 00:\d\d, \d+ jobs were pending\. With backfill, only \d+ would have been\./);
    await visited.untilText(new RegExp(`Pending jobs: ${pending}, or ${untouched.pending} with backfill\n`), 'Metrics');
    await visited.press('Close the strip');
    await visited.press('Show the gap: Backfill off');
    await visited.untilText(/Job \d+ gets \d+ nodes/, 'Scene chart');
    await assertUndone(START);
  });
  assertNoErrors(visited);
});
