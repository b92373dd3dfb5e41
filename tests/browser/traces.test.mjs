// Real input: dropped traces play to the end, bad ones are answered with a sentence.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { FULL, RELEASE } from './harness/published.mjs';
import { needs, tracePath } from './harness/traces.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

const FOR_EVER = 4e15;
const PLAY_MS = 900_000;

for (const [file, jobs, skipped, isSlow] of /** @type {const} */ ([['KTH-SP2-1996-head1000.swf', 1000, 0, true], ['sacct_xdmod_phillips.txt', 4046, 239, false]])) {
  test(`${file} plays to the end`, isSlow && RELEASE.skip ? RELEASE : { ...needs(file), ...FULL }, async (t) => {
    const visited = await visitReady(t);
    await visited.drop(tracePath(file));
    const read = await visited.until('the report', (state) => state.import !== null);
    assert.ok(read.import?.Read, JSON.stringify(read.import));
    await visited.frames(3);
    await visited.keepPicture(`import-${jobs}`);
    if (skipped > 0) assert.match(JSON.stringify(read.import), new RegExp(`"${skipped}"`));
    await visited.act({ run_imported: { fleet: 'derived' } });
    const started = await visited.until('the run', (state) => state.scenario === file);
    assert.equal(started.jobs, jobs);
    await visited.act({ set_speed: 3600 });
    await visited.until('jobs run', (state) => state.running > 0);
    await visited.keepPicture(`playing-${jobs}`);
    await visited.page.evaluate((end) => window.wasmBindings.switchyard_seek(end), FOR_EVER);
    const done = await visited.until('the end', (state) => state.done, PLAY_MS);
    assert.equal(done.finished, jobs);
    assert.deepEqual(done.violations, []);
    await visited.frames(3);
    await visited.keepPicture(`played-${jobs}`);
    assertNoErrors(visited);
  });
}

test('bad files are answered with file, line, what was expected and what stood there', async (t) => {
  const visited = await visitReady(t);
  const text = '; MaxProcs: 4\n1 0 -1 10 1 -1 -1 1 60 -1 1 1 1 -1 -1 -1 -1 -1\n2 5 -1 ten 1 -1 -1 1 60 -1 1 1 1 -1 -1 -1 -1 -1\n';
  await visited.dropBytes('bad.swf', Buffer.from(text));
  const state = await visited.until('the sentence', (state) => state.notice.includes('bad.swf'));
  assert.match(state.notice, /bad\.swf, line 3/);
  assert.match(state.notice, /ten/);
  await visited.frames(3);
  await visited.keepPicture('import-failed');
  for (const [name, bytes] of [['empty.swf', ''], ['noise.bin', '\x00\x01\x02\xff'.repeat(500)], ['text.txt', 'hello\nworld\n']]) {
    await visited.dropBytes(name, Buffer.from(bytes, 'latin1'));
    await visited.until(`an answer to ${name}`, (state) => state.notice.includes(name));
  }
  await visited.act({ run_imported: { fleet: 'derived' } });
  await visited.until('a refusal', (state) => !state.notice.includes('text.txt'));
  const after = await visited.state();
  assert.equal(after.scenario, 'Default cluster', 'the run goes on');
  assertNoErrors(visited);
});

test('the Run button opens a trace with a quiet beginning where it is busy, and a script runs it from its start', FULL, async (t) => {
  const DAY = 86_400;
  const visited = await visitReady(t);
  // One of eight processors is used for ten minutes. Two days later, five jobs ask for four each.
  const jobs = [[0, 1], ...Array(5).fill([2 * DAY, 4])].map(([submit, procs], index) => `${index + 1} ${submit} -1 600 ${procs} -1 -1 ${procs} 900 -1 1 1 1 -1 -1 -1 -1 -1\n`);
  const drop = () => visited.dropBytes('quiet.swf', `; MaxProcs: 8\n${jobs.join('')}`);
  await visited.act({ set_speed: 1 });
  await drop();
  await visited.press(/^Replay \d/);
  const busy = await visited.until('the busy day', (state) => state.scenario === 'quiet.swf' && state.now_micros >= 2 * DAY * 1e6);
  assert.deepEqual([busy.finished, busy.running, busy.pending, busy.playing], [1, 2, 3, true]);
  assert.match(busy.notice, /^Skipping ahead to day 3/);

  await drop();
  await visited.until('the report', (state) => state.import);
  await visited.act({ run_imported: { fleet: 'derived' } });
  const first = await visited.until('the first job', (state) => state.now_micros < DAY * 1e6 && state.running === 1);
  assert.equal(first.finished, 0);
  assertNoErrors(visited);
});
