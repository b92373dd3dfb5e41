// Write a scheduler: editing, running, errors, links, and the lab with its gradebook.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { BUILT_IN, onTheCommandLine } from './harness/first-yard.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

const OPEN = 'v=1&t=60&paused=1&tab=script';
const SHORTEST = 'fn priority(job) {\n    -job.limit_minutes\n}';

/** @param {Visit} visited */
const editorOf = ({ page }) => page.getByRole('textbox', { name: 'Scheduler script' });

/**
 * @param {Visit} visited
 * @param {string} script
 */
async function run(visited, script) {
  await editorOf(visited).fill(script);
  await visited.page.keyboard.press('Control+Enter');
}

test("a shared link has the editor's text, and doesn't replace the recipient's draft", async (t) => {
  const friend = await visitReady(t, { hash: OPEN });
  await run(friend, SHORTEST);
  await friend.page.waitForFunction(() => location.hash.includes('z='));
  const unfinished = `${SHORTEST}\n// 100% & more`;
  await editorOf(friend).fill(unfinished);
  await friend.act('share');
  const link = await friend.page.locator('#share[open] textarea').first().inputValue();

  const visited = await visitReady(t, { hash: OPEN });
  const shows = (/** @type {string} */ text) => visited.page.waitForFunction((text) => document.querySelector('#script')?.querySelector('textarea')?.value === text, text);
  await editorOf(visited).fill('// mine');
  await visited.page.goto(link.replace(/^[^#]*/, visited.page.url().split('#')[0]));
  await shows(unfinished);
  await editorOf(visited).fill('// theirs, edited');
  await visited.page.waitForFunction(() => location.hash.slice(1) === window.wasmBindings.switchyard_link());
  await visited.page.reload();
  await shows('// theirs, edited');
  await visited.page.getByRole('button', { name: 'Back to your draft' }).click();
  await shows('// mine');
  assertNoErrors(visited);
});

test('the editor behaves like a text field, and keeps its text', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&t=60&paused=1' });
  const { page } = visited;
  const [editor, keys] = [editorOf(visited), page.keyboard];
  await visited.act({ script: 'edit' });
  await page.locator('#script textarea:focus').waitFor();
  await keys.press('Control+a');
  // K, B and Space are shortcuts outside the editor.
  await keys.type('fn priority(job) {\n// kb\n}');
  assert.equal(await editor.inputValue(), 'fn priority(job) {\n    // kb\n}');
  await keys.press('Control+a');
  await keys.press('Tab');
  assert.equal(await editor.inputValue(), '    fn priority(job) {\n        // kb\n    }');
  await keys.press('Control+z');
  await keys.press('Control+End');
  const devtools = await visited.devtools();
  await devtools.send('Input.imeSetComposition', { text: 'に', selectionStart: 1, selectionEnd: 1 });
  await devtools.send('Input.insertText', { text: '日本' });
  const typed = 'fn priority(job) {\n    // kb\n}日本';
  assert.equal(await editor.inputValue(), typed);
  await keys.press('Escape');
  await keys.press('Tab');
  assert.equal(await page.locator('#script :focus:not(textarea)').count(), 1);
  const state = await visited.state();
  assert.deepEqual([state.playing, state.backfill, state.replicas.every(({ up }) => up)], [false, true, true]);

  await visited.press('Examples');
  await visited.press('Big jobs first');
  assert.match(await editor.inputValue(), /job\.gpus/);
  await editor.press('Control+z');
  await visited.press('Details');
  await editor.waitFor({ state: 'hidden' });
  await page.reload();
  await visited.ready();
  await visited.act({ script: 'edit' });
  assert.equal(await editor.inputValue(), typed);
  assertNoErrors(visited);
});

test('a script drives the scene, travels in a link, and gives the digest of the command', async (t) => {
  const visited = await visitReady(t, { hash: OPEN });
  await run(visited, SHORTEST);
  await visited.untilCaption(/^Cut the mean wait to .* Your mean wait/);
  await visited.page.getByRole('button', { name: 'All scores' }).click();
  assert.match(await visited.page.getByRole('table', { name: 'Scoreboard' }).innerText(), /Same 2,000 jobs.*Yours.*\d+ min.*FCFS.*EASY.*Slurm/s);
  await visited.locate('Cluster: 32 nodes, your scheduler');
  // The digest below shows that following a job leaves the run as it was.
  await visited.page.getByRole('button', { name: /^Follow job/ }).click();
  await visited.untilCaption(/is pending under your scheduler/);
  await visited.press('Back to your script');
  await editorOf(visited).waitFor();
  await visited.runTo(300);
  await visited.act('toggle_backfill');
  const { digest } = await visited.runTo(900);
  const commands = [{ at: 60e6, do: { set_script: SHORTEST } }, { at: 300e6, do: { set_backfill: false } }];
  assert.equal(digest, (await onTheCommandLine(BUILT_IN, commands, 900)).digest);

  const link = await visited.page.evaluate(() => window.wasmBindings.switchyard_link());
  await visited.act({ open_tab: 'queue' });
  await visited.untilText(/Priority.*\n.* min, -\d+/);
  const other = await visitReady(t, { hash: link });
  assert.equal(await editorOf(other).inputValue(), SHORTEST);
  await other.until('the same run', (state) => state.digest === digest);
  assertNoErrors(visited);
});

test('errors appear under their line, and the last script that worked keeps running', FULL, async (t) => {
  const visited = await visitReady(t, { hash: OPEN });
  const { page } = visited;
  await run(visited, SHORTEST);
  const { policy_asked: working } = await visited.untilCaption(/Your mean wait/);
  for (const [body, words] of /** @type {const} */ ([['loop {}', /endless loop/], ['0.0 / 0.0', /NaN/], ['let = 1', /Expecting/], ['job.limit_mins', /Did you mean/]])) {
    await run(visited, `fn priority(job) {\n    ${body}\n}`);
    await page.locator('.sheet [role=alert]').filter({ hasText: words }).waitFor();
    const state = await visited.untilCaption(/error on line 2/);
    assert.equal(state.policy_asked, working);
  }
  await page.getByText('From your last working script').waitFor();
  await page.getByRole('button', { name: 'Replace' }).click();
  assert.equal(await editorOf(visited).inputValue(), 'fn priority(job) {\n    job.limit_minutes\n}');
  await visited.press('Undo my edits');
  await page.locator('#script-error:empty').waitFor({ state: 'attached' });
  assert.equal(await editorOf(visited).inputValue(), SHORTEST);

  await editorOf(visited).fill('fn priority(job) { job.pending_minutes }');
  await visited.press('Run your scheduler');
  await page.getByRole('button', { name: /^Attempt 2/ }).waitFor();
  await page.getByRole('button', { name: /^Attempt 1/ }).click();
  await visited.until('the first attempt is back', (state) => state.policy_asked === working);
  assert.equal(await editorOf(visited).inputValue(), SHORTEST);
  assertNoErrors(visited);
});

test('on a phone, the editor fills the screen while it is being typed in', FULL, async (t) => {
  const visited = await visitReady(t, { hash: OPEN, settings: PHONE });
  const view = visited.page.locator('#script');
  await editorOf(visited).tap();
  assert.equal((await view.boundingBox())?.y, 0);
  await view.getByRole('button', { name: 'Run', exact: true }).tap();
  await visited.untilCaption(/Your mean wait/);
  assert.ok(((await view.boundingBox())?.y ?? 0) > 100);
  assertNoErrors(visited);
});

test('attempts are plotted, restored without losing the draft, followed, and kept across a reload', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&lab=own-scheduler&step=starvation' });
  const { page } = visited;
  const [points, row] = [page.locator('.plot .dot:not(.hollow)'), (/** @type {RegExp} */ name) => page.getByRole('button', { name })];
  await visited.untilCaption(/^Goal: keep the longest wait within 3 hours/);
  for (const [body, title] of /** @type {const} */ ([
    ['job.pending_minutes / job.limit_minutes', /^Not yet: job 90 waits 4.7 hours/],
    ['let', /error on line 1/],
    ['job.gpus', /^Not yet: job \d+ waits 14.8 hours/],
    ['if job.pending_minutes > 120 { job.pending_minutes } else { -job.limit_minutes }', /^Goal met/],
  ])) {
    await run(visited, `fn priority(job) { ${body} }`);
    await visited.untilCaption(title);
    const isCovered = await points.evaluateAll((all) => all.some((point) => {
      const { x, y, width, height } = point.getBoundingClientRect();
      return document.elementFromPoint(x + width / 2, y + height / 2) !== point;
    }));
    assert.equal(isCovered, false);
  }
  await page.locator('button.gold', { hasText: 'Next' }).waitFor();
  await page.getByText('Off the chart: mean 3.2 h').waitFor();

  const draft = '<b>an idea</b>';
  await editorOf(visited).fill(draft);
  await row(/^Attempt 1/).click();
  const before = await visited.untilCaption(/^Not yet: job 90/);
  await row(/^Follow job 90/).click();
  await visited.untilCaption(/^Job 90 is pending/);
  await visited.act({ set_speed: 36_000 });
  await visited.untilCaption(/^Job 90 started after 4.7 hours/);
  await visited.key('Escape');
  assert.equal((await visited.untilCaption(/^Not yet: job 90/)).digest, before.digest);

  await page.reload();
  await visited.ready();
  await row(/an idea<\/b>.*Draft/).click();
  assert.deepEqual([await editorOf(visited).inputValue(), await points.allInnerTexts()], [draft, ['1', '2', '3']]);
  assertNoErrors(visited);
});

test('a student hands in a script, and the gradebook scores it', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&t=60&paused=1' });
  const { page } = visited;
  const click = (/** @type {string} */ name) => page.getByRole('button', { name, exact: true }).click();
  await visited.act({ teach: 'assign' });
  await page.locator('#classroom').getByLabel('Write a scheduler', { exact: true }).check();
  await page.locator('#classroom').getByLabel('Title', { exact: true }).fill('Week 4');
  await click('Create link');
  await page.goto(await page.locator('#classroom textarea').inputValue());
  await click('Start: Write a scheduler');
  await visited.until('the lab has begun', ({ lab }) => lab?.step === 'look' && lab.ready);
  await visited.press('Next');
  await click('Show a hint');
  await page.getByText('A long job delays everything').waitFor();
  await run(visited, 'fn priority(job) { job.gpus }');
  await visited.untilCaption(/^Not yet/);
  await run(visited, SHORTEST);
  await visited.untilCaption(/^Goal met/);
  await visited.locate('Next');

  await visited.act({ lab: { script: 'fn priority(job) { 0 }' } });
  await page.waitForFunction(() => Object.values(localStorage).join().includes('{ 0 }'));
  await click('Show assignment');
  await page.getByText('Your score: 1 of 3').waitFor();
  await page.keyboard.press('Escape');
  await page.evaluate(() => window.wasmBindings.switchyard_open_link('v=1&lab=own-scheduler.2&path=n'));
  await visited.until('another try starts with the best script', (state) => Object(state).script.given.text === SHORTEST);
  await click('Show assignment');
  await page.getByLabel('Student ID').fill('s1');
  await page.getByLabel('Your name').fill('Ada');
  const [file] = await Promise.all([page.waitForEvent('download'), click('Download submission')]);
  const buffer = await readFile(await file.path());
  assert.ok(buffer.includes(SHORTEST));
  await page.setInputFiles('#file-picker', { name: 'ada.html', mimeType: 'text/html', buffer });
  await click('All files');
  const row = page.locator('#classroom tr:has(td)');
  assert.match(await row.innerText(), /Ada\s+Write a scheduler\s+verified\s+started\s+1\s.*1 of 3\s+mean-wait: met/s);
  assertNoErrors(visited);
});

test('a field button inserts an expression that runs', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&scene=scheduler&paused=1' });
  const insert = (/** @type {string} */ name) => visited.page.getByRole('button', { name, exact: true }).click();
  await insert('pending_minutes');
  await visited.page.keyboard.type(' * ');
  await insert('gpus');
  await visited.page.keyboard.type(' - job.');
  await insert('nodes');
  const lines = (await editorOf(visited).inputValue()).split('\n');
  assert.equal(lines[2].trim(), '-job.limit_minutes + job.pending_minutes * job.gpus - job.nodes');
  assertNoErrors(visited);
});
