// A run as it plays: on a machine that draws five frames a second, without a quorum, and at its end.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { holdClock, tick } from './harness/clock.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visit, visitReady } from './harness/visit.mjs';

useBrowser();

const FRAME_MS = 200;

/**
 * A page with a leader whose frames come only when they are asked for.
 * @param {import('node:test').TestContext} t
 */
async function slowPage(t, hash = '') {
  const visited = await visit(t, { prepare: holdClock, hash });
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

test('at five frames a second an election takes eight to ten seconds, and its votes are shown', FULL, async (t) => {
  const { visited, afterFrames } = await slowPage(t);
  await visited.act('kill_leader');
  const notes = new Set();
  let ms = FRAME_MS;
  for (let state = await afterFrames(); state.leader === null && ms <= 10_000; state = await afterFrames()) {
    for (const note of state.captions.notes) notes.add(note.text);
    ms += FRAME_MS;
  }
  assert.ok(ms >= 8000 && ms <= 10_000, `${ms} ms`);
  assert.match([...notes].join(), /1 vote so far/);
});

test('what is typed within one frame of the terminal’s key goes to the terminal', FULL, async (t) => {
  const { visited, afterFrames } = await slowPage(t, 'v=1&scene=cluster');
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

test('without a majority the caption promises no election, and jobs run until their leases end', FULL, async (t) => {
  const visited = await visitReady(t);
  await visited.pauseAt(600);
  await visited.act({ partition: ['A', 'B'] });
  await visited.act({ partition: ['C', 'D'] });
  await visited.runTo(880);
  const split = await visited.untilCaption(/^There is no quorum, so no new job can start\..* no side has that many\..* stop their jobs after 5 min/);
  assert.ok(split.busy > 0);
  await visited.settle();
  await visited.keepPicture('no-majority');
  await visited.act('play');
  assert.equal((await visited.seek(910)).busy, 0);
  await visited.key('h');
  await visited.until('scheduling resumes', (state) => state.busy > 0 && /^(?!.*quorum).*You repaired/.test(state.card));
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
  await visited.until('the end', (state) => state.done);
  await visited.untilCaption(/^The run finished: 3 jobs in .* Mean wait was 3\d s, and CPU utilization was [\d.]+%\.$/);
  await visited.tapControl('Rerun without backfill');
  await visited.until('the second end', (state) => state.done && !state.backfill);
  await visited.untilCaption(/Mean wait was 1 min 3\d s, .* You turned backfill off\. In the previous run, mean wait was 3\d s/);
  await visited.settle();
  await visited.keepPicture('end-phone');
  await visited.tapControl('Rerun with backfill');
  await visited.until('the run starts again with backfill', (state) => state.backfill);
  assertNoErrors(visited);
});

test('a pause does not count as a slow computer', FULL, async (t) => {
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

test('a computer that runs out of time in every frame still finishes the instant at which it stops', FULL, async (t) => {
  const visited = await visitReady(t);
  // More happens at 10 s than fits in one frame.
  const interventions = Array.from({ length: 200 }, (_, index) => ({ at: '10 s', do: { [index % 2 ? 'restart_node' : 'crash_node']: 'n0' } }));
  const fleet = { name: 'small', classes: [{ name: 'n', count: 2, node: { cpus: 8, gpus: 8, memory_mib: 0 }, nodes_per_rack: 2 }] };
  const scenario = { version: 1, name: 'Busy instant', fleet, workload: { jobs: [{ at: '1 s', nodes: 1, runs: '1 h', limit: '1 h' }] }, interventions };
  await visited.page.evaluate((text) => {
    window.wasmBindings.switchyard_open_file('busy.json', new TextEncoder().encode(text));
    for (const intent of [{ set_speed: 0.01 }, 'pause']) window.wasmBindings.switchyard_act(JSON.stringify(intent));
  }, JSON.stringify(scenario));
  await visited.until('the scenario', (state) => state.scenario === scenario.name && !state.playing && state.now_micros < 10e6);
  await visited.page.evaluate(() => {
    const now = performance.now.bind(performance);
    let lost = 0;
    performance.now = () => {
      lost += 50;
      return now() + lost;
    };
  });
  const digestAt = async (/** @type {number} */ secs) => {
    await visited.page.evaluate((micros) => {
      window.wasmBindings.switchyard_stop_at(micros);
      window.wasmBindings.switchyard_seek(micros);
      window.wasmBindings.switchyard_act('"play"');
    }, secs * 1e6);
    await visited.frames(2);
    return (await visited.until(`a stop at ${secs} s`, (state) => !state.playing && state.now_micros === secs * 1e6)).digest;
  };
  assert.equal(await digestAt(10), await digestAt(10));
});
