// The results of Side by side: they are those of the command line that it shows, and they lead to what they describe.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { useBrowser } from './harness/browser.mjs';
import { CHECKOUT, CLI } from './harness/first-yard.mjs';
import { FULL } from './harness/published.mjs';
import { needs, tracePath } from './harness/traces.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

const KTH = 'KTH-SP2-1996-2.1-cln.swf';

/**
 * Runs a command line of the page, and returns what it prints and the file that `option` has it write.
 * @param {string} command
 * @param {string} option
 * @param {string} name
 */
async function run(command, option, name) {
  const folder = await mkdtemp(join(tmpdir(), 'switchyard-'));
  try {
    const words = command.split(' ').slice(1).map((word) => (word === KTH ? tracePath(KTH) : word.replaceAll("'", '')));
    const [program, ...args] = [...CLI, ...words, option, join(folder, name)];
    const { stdout } = await promisify(execFile)(program, args, { cwd: CHECKOUT });
    return { printed: stdout.replace(/\s+/g, ' '), written: await readFile(join(folder, name), 'utf8') };
  } finally {
    await rm(folder, { recursive: true });
  }
}

/** @param {Visit} visited */
async function results(visited) {
  return (await visited.until('the results', (state) => state.compare.stage === 'done')).compare;
}

/**
 * @param {Visit} visited
 * @param {RegExp} item
 */
async function save(visited, item) {
  await visited.press('Save results');
  const [download] = await Promise.all([visited.page.waitForEvent('download'), visited.press(item)]);
  return readFile(await download.path(), 'utf8');
}

test('a comparison can be canceled, equals its command line, and leads to its first decision', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&scene=compare&paused=1&strip=levers' });
  const { page } = visited;
  await visited.untilText(/backfill had the largest effect/);
  await visited.press(/^Make limits exact: \+19%/);
  await visited.untilText(/Mean wait, all workloads: 19% longer/);
  await visited.press('What matters most?');
  await visited.untilText(/Waits are longer in 10 of 11 workloads/);
  await visited.untilText(/With exact limits, these jobs wait \d+ min on average, not 20 min/);
  await visited.act({ compare: 'copy_command' });
  await visited.untilText(/Copied a command/);
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /--seeds 0\.\.10 --policies .*limits=exact/);
  await visited.act({ side_by_side: ['fcfs', 'easy-machine'] });
  await visited.untilText(/Waits are shorter in all 11 workloads/);
  await visited.press(/^Workload 3:/);
  await visited.act('toggle_dock');

  // The page only hears of the first two replays, so the comparison can't finish before it is canceled.
  const restore = await page.evaluateHandle(() => {
    const { workers } = Object(window.switchyardShell);
    const progress = (/** @type {number} */ id) => (workers.progress(id) >= 2 ? 2 : undefined);
    Object.assign(window.switchyardShell, { workers: { ...workers, progress, receive: () => undefined } });
    return () => void Object.assign(window.switchyardShell, { workers });
  });
  await visited.press('Metrics');
  await visited.untilText(/Run 3 of 22: FCFS/);
  assert.equal(page.workers().length, 1);
  await visited.press('Cancel');
  await visited.untilText(/Canceled after 2 of 22 runs/);
  await visited.until('the end of the worker', () => page.workers().length === 0);
  await restore.evaluate((undo) => undo());

  await visited.press(/^Policies:/);
  await visited.press('Conservative');
  await visited.untilText(/Policies: FCFS, EASY backfill, Conservative/);
  await visited.press('Conservative');
  // The list stays open for more choices, and covers the controls below it.
  await visited.press(/^Policies:/);
  await visited.press(/^Seeds:/);
  await visited.press('5');
  await visited.press('Run comparison');
  const { words, command, tables } = await results(visited);
  assert.match(words, /^Waits are shortest under EASY backfill: .* shorter in 5 of 5 runs\./);
  await visited.press('Copy command');
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), command);
  const { printed, written } = await run(command, '--html', 'report.html');
  for (const [[figure], [, ...strict], [, ...easy]] of tables.slice(0, 8)) {
    // The command's table keeps the row labels that it was released with, and no new label starts like one of those.
    const label = figure.replace('CPU utilization', 'utilisation').replace('GPU utilization', 'GPU utilisation')
      .replace(/^(\d+)th percentile completion/, 'p$1 completion');
    const block = [label, 'fcfs', ...strict, 'easy-machine', ...easy].join(' ');
    assert.ok(printed.includes(block), `${block} in ${printed}`);
  }
  await visited.untilText(new RegExp(`EASY backfill: mean ${tables[0][2][1]}, SD`));
  assert.deepEqual((await save(visited, /^Report/)).split('\n'), written.replace(/ --html [^<]*/, '').split('\n'));

  const [, minutes, seconds, job] = (await visited.untilText(/At 00:(\d+):(\d+), EASY backfill starts job (\d+)/)).map(Number);
  for (const [policy, title] of [['fcfs', 'FCFS'], ['easy-machine', 'EASY backfill']]) {
    await visited.press(`Show job ${job} with ${title}`);
    const state = await visited.until('the decision', (state) => state.policy === policy && !state.playing && state.selected !== null);
    assert.equal(Math.floor(state.now_micros / 1e6), minutes * 60 + seconds);
    assert.deepEqual(state.selected, { job });
    assert.equal(state.waiting.some(([id]) => id === job), policy === 'fcfs');
  }
  assertNoErrors(visited);
});

test('a year of jobs runs to the end, and opens at any moment', { ...needs(KTH), ...FULL }, async (t) => {
  const visited = await visitReady(t);
  await visited.drop(tracePath(KTH));
  await visited.press('Other ways to run');
  await visited.press('Run all jobs');
  const { words, command } = await results(visited);
  assert.match(words, /Under EASY backfill, a job waits /);
  const { written } = await run(command, '--starts', 'starts.csv');
  assert.ok((await save(visited, /^Start times/)) === written, 'the same schedule');

  const spans = written.trim().split('\n').slice(1).map((row) => row.split(',').slice(1, 4).map(Number));
  assert.ok(spans.length > 28_400);
  /** @param {number} afterMicros */
  const opened = async (afterMicros) => {
    const state = await visited.until('the moment', (state) => state.now_micros > afterMicros && !state.playing);
    const now = spans[0][0] + state.now_micros / 1e6;
    const [submitted, started, ended] = [0, 1, 2].map((column) => spans.filter((span) => span[column] <= now).length);
    assert.deepEqual([state.pending, state.running, state.finished], [submitted - started, started - ended, ended]);
    assert.deepEqual(state.violations, []);
    return state.now_micros;
  };
  await visited.press(/^Time in chart/);
  const clicked = await opened(100 * 86_400e6);
  // The progress dialog takes the keys, and gives the focus back when it has closed.
  const slider = visited.page.getByRole('slider', { name: /^Time in chart/ });
  const step = await slider.inputValue();
  for (let tries = 0; (await slider.inputValue()) === step; tries++) {
    assert.ok(tries < 50, 'the arrow key moves the slider');
    await slider.focus();
    await visited.frames(4);
    await visited.page.keyboard.press('ArrowRight');
    await visited.frames(4);
  }
  await visited.page.keyboard.press('Tab');
  await visited.page.locator('button:focus', { hasText: 'Open the scene at' }).waitFor({ state: 'attached' });
  await visited.frames(4);
  await visited.page.keyboard.press('Enter');
  await opened(clicked);
  assertNoErrors(visited);
});
