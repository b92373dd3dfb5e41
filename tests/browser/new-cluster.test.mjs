// The New cluster dialog: another size, with the same jobs or with a workload that fits it.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { linkOf, openLink } from './harness/links.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

const DIALOG = 'New cluster';

test('keeping the workload runs the same jobs on more nodes, and otherwise the workload grows with the cluster', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&t=900&speed=1&paused=1' });
  const before = await visited.until('00:15', (state) => state.now_micros === 900e6 && !state.opening);

  /** Starts a run on 256 nodes, and returns its state at 00:15. @param {RegExp} workload */
  async function start(workload) {
    await visited.press(/^Cluster:/);
    await visited.press('New cluster');
    for (const control of ['256', workload, 'Start']) await visited.press(control, DIALOG);
    await visited.until('the new run', (state) => state.nodes.length === 256 && state.now_micros < before.now_micros);
    await visited.page.evaluate((micros) => {
      window.wasmBindings.switchyard_stop_at(micros);
      window.wasmBindings.switchyard_seek(micros);
    }, before.now_micros);
    return visited.until('00:15', (state) => state.now_micros === before.now_micros && !state.playing);
  }

  const kept = await start(/^Keep the .*32-node cluster/);
  assert.deepEqual([kept.seed, kept.jobs, kept.submitted], [before.seed, before.jobs, before.submitted]);
  assert.ok(kept.pending < before.pending, `${kept.pending} pending, and ${before.pending} before`);
  const link = await linkOf(visited);

  const scaled = await start(/^Scale the workload/);
  assert.ok(scaled.submitted > before.submitted, `${scaled.submitted} submitted, and ${before.submitted} before`);
  assert.equal((await openLink(visited, link)).digest, kept.digest);
  assertNoErrors(visited);
});
