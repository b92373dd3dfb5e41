// "What broke?": an incident from the list to its lesson, its link, and the same case on the command line. Then the Automation view.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { useBrowser } from './harness/browser.mjs';
import { CHECKOUT, CLI } from './harness/first-yard.mjs';
import { CAPTION } from './harness/labs.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

/** @param {string[]} words */
async function incident(...words) {
  const [program, ...args] = [...CLI, 'incident', ...words, '--json'];
  return JSON.parse((await promisify(execFile)(program, args, { cwd: CHECKOUT })).stdout);
}

/**
 * @param {Visit} visited
 * @param {string} step
 */
function reach(visited, step) {
  return visited.until(`the step ${step}`, ({ incident }) => incident?.step === step && incident.ready);
}

/**
 * @param {Visit} visited
 * @param {string} number
 */
async function open(visited, number) {
  await visited.page.evaluate((link) => window.wasmBindings.switchyard_open_link(link), `v=1&incident=${number}&paused=1`);
  return visited.until(`incident ${number}`, ({ incident }) => incident?.number === number && incident.ready && incident.step === 'look');
}

test('every incident has the digest of the command line, and no script is told its answer', async (t) => {
  const visited = await visitReady(t);
  for (const { id, title } of await incident('list')) {
    const native = await incident('show', id, '--seed', '5');
    const state = await open(visited, native.number);
    assert.deepEqual([state.digest, state.now_micros], [native.digest, native.reported_s * 1e6], id);
    await visited.settle();
    const told = await visited.page.evaluate(() => {
      const app = window.wasmBindings;
      return [app.switchyard_state(), app.switchyard_report(), app.switchyard_run(), app.switchyard_link(), location.href, document.title].join('\n');
    });
    assert.ok(told.includes(`incident=${native.number}`));
    assert.doesNotMatch(told + (await visited.text()), new RegExp(`${id}|${title}|inject|read.only|crash_node`));
  }
  assertNoErrors(visited);
});

test('a visitor looks, may not act, answers, sees the chain, and gets another incident', async (t) => {
  const visited = await visitReady(t);
  const { number, reported_s } = await incident('show', 'S12');
  await open(visited, number);
  await visited.press('Database: Processes');
  await visited.untilText(/Dsl +mariadbd/);
  await visited.untilText(/D is waiting for a disk/);
  await visited.locate('Database: Processes (used)');
  await visited.act({ seek: { secs: 300 } });
  await visited.untilText(/hasn't been reported yet/, 'Lab');
  await visited.act({ enter: 'sbatch --wrap hostname' });
  await visited.untilText(/Submitted batch job/);
  await visited.press('Jump to the report');
  await visited.until('the report', ({ now_micros }) => now_micros === reported_s * 1e6);
  await visited.press('Database: Disks');
  await visited.act('kill_leader');
  await visited.until('the refusal', ({ notice }) => notice.includes("You can't change the cluster"));
  for (const control of ['Name the cause', 'Accounting: Database', 'Confidence: 50%', 'Submit answer']) await visited.press(control);
  await visited.untilText(/you were close: it was the shared storage/, CAPTION);
  await visited.untilText(/Your answer: Database.+0\.45.+0\.21.+0\.25/s, 'Lab');
  await visited.press('Show what happened');
  for (const step of ['hop-0', 'hop-1', 'hop-2']) {
    await reach(visited, step);
    await visited.press('Next', 'Actions');
  }
  await visited.untilText(/\| Commit /);
  assert.doesNotMatch(await visited.text(), /storage:\/mysql/, 'the df that hung is not answered by the replay');
  await reach(visited, 'distractors');
  await visited.press('Next', 'Actions');
  await reach(visited, 'repair');
  await visited.press('Restart slurmdbd');
  await visited.untilText(/No, sacct still hangs/, CAPTION);
  await visited.untilText(/waiting; press Enter/);
  await visited.press('Try another repair');
  await reach(visited, 'repair');
  await visited.press('Restore the storage server');
  await visited.untilText(/Yes, sacct is responding again/, CAPTION);
  await visited.untilText(/wrap +main .+ RUNNING/);
  await visited.press('Finish');
  assert.equal(await visited.page.evaluate(() => window.wasmBindings.switchyard_link()), `v=1&incident=${number}`);
  await visited.press('Another incident');
  const next = await reach(visited, 'look');
  assert.notEqual((await incident('show', next.incident?.number ?? '', '--reveal')).answer.id, 'S12');
  await visited.press('Exit lab');
  await visited.until('the default cluster', (state) => state.incident === null && state.speed === 60 && state.scenario === 'Default cluster');
  assertNoErrors(visited);
});

test("the list begins one; the manual's file plays when it is dropped, and its mistakes are told", async (t) => {
  const visited = await visitReady(t);
  await visited.press('Learn');
  await visited.press('Diagnose an incident');
  await reach(visited, 'look');
  const example = (await readFile(new URL('../../docs/reference/incidents.md', import.meta.url), 'utf8')).split('```json\n')[1].split('```')[0];
  await visited.dropBytes('mine.json', example.replace('"credit": 1', '"credit": 0.5'));
  await visited.untilText(/mine.json can't be opened: scoring: exactly one component/);
  await visited.dropBytes('mine.json', example);
  await visited.untilText(/can't talk to the database/, CAPTION);
  await visited.page.evaluate(() => window.wasmBindings.switchyard_open_link('v=1&incident=7-000000'));
  await visited.page.getByText(/incident 7-000000 not found/).first().waitFor({ state: 'attached' });
  assertNoErrors(visited);
});

test('without its rule the reaper hurts healthy jobs, and the baseline shows none hurt', async (t) => {
  const visited = await visitReady(t);
  await visited.act('pause');
  await visited.key('0');
  await visited.press('GPU reaper: enforce');
  await visited.press('Missing telemetry');
  await visited.act('play');
  await visited.seek(900);
  await visited.press('Never act on missing data');
  await visited.seek(7200);
  const { baseline } = await visited.until('both courses', (state) => (state.baseline?.at_micros ?? 0) >= 7200e6);
  assert.ok(baseline && baseline.with.healthy_jobs_hurt > 0 && baseline.without.healthy_jobs_hurt === 0, JSON.stringify(baseline));
  await visited.untilText(/The reaper flags job \d+ as idle/);
  assertNoErrors(visited);
});
