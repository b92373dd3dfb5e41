// The results of Side by side: they are those of the command line that it shows.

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
 * Runs a command line of the page, and returns the file that `option` has it write.
 * @param {string} command
 * @param {string} option
 * @param {string} name
 */
async function run(command, option, name) {
  const folder = await mkdtemp(join(tmpdir(), 'switchyard-'));
  try {
    const words = command.split(' ').slice(1).map((word) => (word === KTH ? tracePath(KTH) : word.replaceAll("'", '')));
    const [program, ...args] = [...CLI, ...words, option, join(folder, name)];
    await promisify(execFile)(program, args, { cwd: CHECKOUT });
    return await readFile(join(folder, name), 'utf8');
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

test('four clicks answer whether more nodes or exact time limits help, and a link keeps both answers', async (t) => {
  const visited = await visitReady(t, { hash: 'v=2&scene=compare&paused=1' });
  for (const name of ['Add a change', '4 more nodes', 'Add a change', 'Exact time limits']) await visited.press(name);
  const untilBothAnswers = async () => {
    await visited.untilText(/4 more nodes: \d+ min\. \w+ jobs gain most/);
    await visited.untilText(/Exact time limits: 100 min\. No job starts at a different time/);
  };
  await untilBothAnswers();
  await visited.page.reload();
  await visited.ready();
  await untilBothAnswers();
  assertNoErrors(visited);
});

test('a comparison can be canceled, and its report equals the one that its command writes', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&scene=compare&paused=1&left=current&right=current&strip=levers' });
  const { page } = visited;
  await visited.press(/^Exact time limits: \d+ min/);
  await visited.untilText(/With exact time limits, these jobs wait \d+ min on average, not 20 min/);
  await visited.until('all answers', (state) => state.findings?.stage === 'done');
  await visited.act({ compare: 'copy_command' });
  await visited.untilText(/Copied a command/);
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /--seeds 0\.\.10 --policies .*limits=exact/);
  await visited.act({ side_by_side: ['fcfs', 'easy-machine'] });
  await visited.until('the answer', (state) => /shorter in all 11 workloads/.test(state.findings?.words ?? ''));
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
  const { words, command } = await results(visited);
  assert.match(words, /^Waits are shortest under EASY backfill: .* shorter in 5 of 5 runs\./);
  await visited.press('Copy command');
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), command);
  const written = await run(command, '--html', 'report.html');
  await page.frameLocator('iframe.report').getByRole('heading', { name: 'fcfs and easy-machine' }).waitFor();
  await visited.keepPicture('report');
  assert.deepEqual((await save(visited, /^Report \(/)).split('\n'), written.replace(/ --html [^<]*/, '').split('\n'));
  assertNoErrors(visited);
});

test('a year of jobs runs to the end', { ...needs(KTH), ...FULL }, async (t) => {
  const visited = await visitReady(t);
  await visited.drop(tracePath(KTH));
  await visited.press('Other ways to run');
  await visited.press('Run all jobs');
  const { words, command } = await results(visited);
  assert.match(words, /Under EASY backfill, a job waits /);
  const written = await run(command, '--starts', 'starts.csv');
  assert.ok((await save(visited, /^Start times/)) === written, 'the same schedule');
  assertNoErrors(visited);
});
