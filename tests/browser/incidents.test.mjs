// "What broke?": an incident from the list to its lesson, its link, and the same case on the command line. Then the daemons.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { useBrowser } from './harness/browser.mjs';
import { CHECKOUT, CLI } from './harness/first-yard.mjs';
import { CAPTION } from './harness/labs.mjs';
import { FULL } from './harness/published.mjs';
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

test('every incident has the digest of the command line, and no script is told its answer', FULL, async (t) => {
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
  for (const control of ['More checks', 'Database processes', /^Pin: mysql.+Dsl +mariadbd/]) await visited.press(control);
  await visited.untilText(/D is waiting for a disk/, 'Evidence');
  await visited.locate(/^Clue 1: mysql/);
  await visited.act({ seek: { secs: 300 } });
  await visited.untilText(/hasn't been reported yet/, 'Evidence');
  await visited.act({ enter: 'sbatch --wrap hostname' });
  await visited.untilText(/Submitted batch job/);
  await visited.press('Jump to the report');
  await visited.until('the report', ({ now_micros }) => now_micros === reported_s * 1e6);
  await visited.act({ enter: 'ssh dbd df -h' });
  await visited.untilText(/The command hangs/, 'Evidence');
  await visited.act('kill_leader');
  await visited.until('the refusal', ({ notice }) => notice.includes("You can't change the cluster"));
  for (const control of ['Name the cause', 'Database', '50%', 'Submit answer']) await visited.press(control);
  await visited.untilText(/you were close: it was the shared storage/, CAPTION);
  await visited.untilText(/Your answer: Database.+You scored 0\.45 and found 1 of 2 key clues.+Found in “Database processes”.+Missed: .+\| Commit /s, 'Evidence');
  assert.doesNotMatch(await visited.text(), /Brier/);
  await visited.until('the replay', ({ playing, now_micros }) => playing && now_micros < reported_s * 1e6);
  await visited.press('Score details');
  await visited.untilText(/0\.45.+0\.21.+Brier.+0\.25/s, 'Lab');
  await visited.press('Terminal');
  assert.doesNotMatch(await visited.text(), /storage:\/mysql/, 'the df that hung is not answered by the replay');
  await visited.press('Back to the evidence');
  await visited.press('Next', 'Actions');
  await reach(visited, 'distractors');
  await visited.press('Next', 'Actions');
  await reach(visited, 'repair');
  await visited.press('Restart slurmdbd');
  await visited.untilText(/No, sacct still hangs/, CAPTION);
  await visited.untilText(/Repairs.+The command hangs.+Evidence from/s);
  await visited.press('Try another repair');
  await reach(visited, 'repair');
  await visited.press('Restore the storage server');
  await visited.untilText(/Yes, sacct is responding again/, CAPTION);
  await visited.untilText(/wrap +main .+ RUNNING/);
  await visited.press('Finish');
  assert.equal(await visited.page.evaluate(() => window.wasmBindings.switchyard_link()), `v=2&incident=${number}`);
  await visited.page.reload();
  await visited.ready();
  await reach(visited, 'lesson');
  await visited.press('Score details');
  await visited.untilText(/average score over 1 incident, 0\.45/, 'Lab');
  await visited.press('Another incident');
  const next = await reach(visited, 'look');
  assert.notEqual((await incident('show', next.incident?.number ?? '', '--reveal')).answer.id, 'S12');
  await visited.press('Exit');
  await visited.until('the default cluster', (state) => state.incident === null && state.speed === 60 && state.scenario === 'Default cluster');
  assertNoErrors(visited);
});

test('a pin attaches to its GPU and leads back to its line, by mouse, keyboard and touch', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&incident=3130&paused=1', settings: { hasTouch: true, reducedMotion: 'reduce' } });
  const { page } = visited;
  const xid = page.locator('.output li', { hasText: 'Xid (PCI' });
  /** @param {import('playwright-core').Locator} part */
  const isInView = (part) => part.evaluate((element) => {
    const { x, y } = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint(x + 20, y + 10));
  });
  await visited.untilText(/Why did node n12 stop accepting jobs/, CAPTION);
  assert.deepEqual(await page.locator('.check').allTextContents(), ['Drain reasons', 'System log on n12', 'GPU status on n12', 'slurmd on n12']);
  await visited.press('System log on n12');
  const failures = page.locator('.output samp', { hasText: 'Health check failed' });
  assert.deepEqual([await failures.count(), await page.locator('[data-clue]').count()], [1, 0]);
  await visited.press('5 times');
  assert.equal(await failures.count(), 5);
  await visited.press('Copy: System log on n12');
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /^\$ ssh n12 journalctl\n.+00:16:00 n12 kernel: NVRM/s);
  await visited.press(/^Pin: kernel: NVRM/);
  await visited.untilText(/GPU 0 on n12, at 00:16:00.+n12 is draining/s, 'Your clues');

  await visited.fill('Command line', 'sdiag\n');
  await visited.locate('Copy: sdiag');
  assert.deepEqual([await isInView(page.locator('.output').last()), await isInView(xid)], [true, false]);
  await page.getByLabel('Clue 1: GPU 0 reported Xid 119').focus();
  await visited.frames(3);
  await visited.key('Enter');
  await xid.locator('.pin:focus').waitFor();
  assert.ok(await isInView(xid));

  await page.setViewportSize({ width: 390, height: 844 });
  for (const control of ['Drain reasons', /^Pin: n12 +NHC/]) await visited.tapControl(control);
  await visited.locate(/^Clue 2: n12 NHC/);
  assert.ok(!(await isInView(xid)));
  await visited.tapControl(/^Clue 1/);
  await xid.and(page.locator('[data-reveal]')).waitFor();
  assert.ok(await isInView(xid));
  assertNoErrors(visited);
});

test("the list begins one; the manual's file plays when it is dropped, and its mistakes are told", FULL, async (t) => {
  const visited = await visitReady(t);
  await visited.press('Learn');
  await visited.press('Diagnose an incident');
  await reach(visited, 'look');
  const example = (await readFile(new URL('../../docs/teach/incidents.md', import.meta.url), 'utf8')).split('```json\n')[1].split('```')[0];
  await visited.dropBytes('mine.json', example.replace('"credit": 1', '"credit": 0.5'));
  await visited.untilText(/mine.json can't be opened: scoring: exactly one component/);
  await visited.dropBytes('mine.json', example);
  await visited.untilText(/can't talk to the database/, CAPTION);
  for (const control of ['slurmdbd status', /^Pin: Active: failed/, 'Name the cause', 'slurmdbd', 'Submit answer']) await visited.press(control);
  await visited.untilText(/Yes, it was slurmdbd.+You scored 1\.00 and found 1 of 1 key clue/s);
  await visited.press('Learn');
  await visited.untilText(/Diagnose an incident \(done\)/);
  await visited.page.evaluate(() => window.wasmBindings.switchyard_open_link('v=1&incident=7-000000'));
  await visited.page.getByText(/incident 7-000000 not found/).first().waitFor({ state: 'attached' });
  assertNoErrors(visited);
});

test('without its rule the reaper hurts healthy jobs, and the baseline shows none hurt', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&scene=cluster' });
  await visited.act('pause');
  await visited.key('0');
  await visited.untilText(/Which failure stops jobs from starting/, CAPTION);
  await visited.act({ open_tab: 'policy' });
  await visited.press('GPU reaper: Enforce');
  await visited.press('Missing telemetry');
  await visited.act('play');
  await visited.seek(900);
  await visited.page.getByRole('dialog').getByRole('switch', { name: "Don't act without data" }).click();
  await visited.act({ open_tab: 'charts' });
  await visited.seek(7200);
  const { baseline } = await visited.until('both courses', (state) => (state.baseline?.at_micros ?? 0) >= 7200e6);
  assert.ok(baseline && baseline.with.healthy_jobs_hurt > 0 && baseline.without.healthy_jobs_hurt === 0, JSON.stringify(baseline));
  await visited.untilText(/The reaper flags job \d+ as idle/);
  assertNoErrors(visited);
});
