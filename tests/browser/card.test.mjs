// What the card says, the end of a run, and a machine that draws five frames a second.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { holdClock, tick } from './harness/clock.mjs';
import { assertNoErrors, visit, visitReady } from './harness/visit.mjs';

useBrowser();

const FRAME_MS = 200;

/**
 * A page with a leader whose frames come only when they are asked for.
 * @param {import('node:test').TestContext} t
 */
async function slowPage(t) {
  const visited = await visit(t, { prepare: holdClock });
  const { page } = visited;
  while (!(await page.evaluate(() => document.documentElement.dataset.ready === '1'))) await tick(page, 1, FRAME_MS);
  const afterFrames = async (count = 1) => {
    await page.evaluate(() => window.wasmBindings.switchyard_state());
    await tick(page, count, FRAME_MS);
    return visited.state();
  };
  assert.notEqual((await afterFrames(20)).leader, null);
  return { visited, afterFrames };
}

test('at five frames a second an election takes five to eight seconds', async (t) => {
  const { visited, afterFrames } = await slowPage(t);
  await visited.act('kill_leader');
  let ms = FRAME_MS;
  while ((await afterFrames()).leader === null && ms <= 8000) ms += FRAME_MS;
  assert.ok(ms >= 5000 && ms <= 8000, `${ms} ms`);
});

test('what is typed within one frame of the terminal’s key goes to the terminal', async (t) => {
  const { visited, afterFrames } = await slowPage(t);
  // The second time the terminal is open already.
  for (const job of [36, 38]) {
    await visited.page.keyboard.type('5kubectl get pods\nscanc');
    await visited.page.keyboard.press('Tab');
    await visited.page.keyboard.type(`${job}\n`);
    await visited.page.keyboard.press('Escape');
    const state = await afterFrames(12);
    assert.match(state.card, new RegExp(`^You asked to cancel job ${job}`));
    assert.ok(state.playing && state.backfill && state.partitions === 0 && state.replicas.every((replica) => replica.up));
  }
});

test('without a majority the card promises no election, and jobs run until their leases end', async (t) => {
  const visited = await visitReady(t);
  await visited.pauseAt(600);
  await visited.act({ partition: ['A', 'B'] });
  await visited.act({ partition: ['C', 'D'] });
  await visited.page.evaluate(() => window.wasmBindings.switchyard_stop_at(880e6));
  await visited.act('play');
  const split = await visited.seek(880);
  assert.match(split.card, /no side of the network has a majority.*stop by 00:1[45]/);
  assert.ok(split.busy > 0);
  await visited.settle();
  await visited.shot('no-majority');
  await visited.act('play');
  assert.equal((await visited.seek(910)).busy, 0);
  await visited.key('h');
  await visited.until('the healed card', (state) => state.card.endsWith('leads and starts jobs. Running jobs continue.'));
  assertNoErrors(visited);
});

test('the end tells what came out, and the same jobs run again without backfill', async (t) => {
  const visited = await visitReady(t, { settings: PHONE });
  // Job 2 waits 90 s for job 1. Job 3 passes it, or waits 180 s.
  const jobs = [[1, 10, 100, 2], [2, 20, 100, 4], [3, 30, 50, 2]];
  const rows = jobs.map(([id, at, secs, procs]) => `${id} ${at} -1 ${secs} ${procs} -1 -1 ${procs} ${secs} -1 1 1 1 -1 -1 -1 -1 -1\n`);
  await visited.dropBytes('three.swf', `; MaxProcs: 4\n${rows.join('')}`);
  await visited.until('the report', (state) => state.import !== null);
  await visited.act({ run_imported: { fleet: 'derived' } });
  const first = await visited.until('the end', (state) => state.done);
  assert.match(first.card, /^The run is over: 3 jobs .* Mean wait 3\d s, .* Nothing was done to it\.$/);
  await visited.act({ run_again: { seed: first.seed, backfill: false } });
  const second = await visited.until('the second end', (state) => state.done && !state.backfill);
  assert.match(second.card, /Mean wait 1 min 3\d s, .* switched backfill off\.$/);
  await visited.settle();
  await visited.shot('end-phone');
  await visited.tap(120, 188);
  await visited.until('the first button starts the run with backfill', (state) => state.backfill);
  assertNoErrors(visited);
});

test('a pause does not count as a slow computer', async (t) => {
  const visited = await visitReady(t);
  await visited.act('pause');
  await visited.until('a pause', (state) => !state.playing);
  const first = await visited.page.evaluate(async () => {
    window.wasmBindings.switchyard_act('"play"');
    for (;;) {
      const state = JSON.parse(window.wasmBindings.switchyard_state() || '{}');
      if (state.playing) return state;
      await new Promise(requestAnimationFrame);
    }
  });
  assert.equal(first.reached, first.speed);
});
