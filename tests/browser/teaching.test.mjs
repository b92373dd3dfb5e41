// The way from recording a lab to checking its submissions.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

test('a teacher records three steps, assigns them, and checks two submissions and an altered one', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&nodes=8&t=60&paused=1' });
  const { page } = visited;
  const click = (/** @type {string} */ name) => page.locator('#classroom, #bars').getByRole('button', { name, exact: true }).click();
  const fill = (/** @type {string} */ label, /** @type {string} */ text) => page.locator('#classroom').getByLabel(label, { exact: true }).fill(text);
  const reach = (/** @type {string} */ step) => visited.until(step, ({ lab }) => lab?.step === step && lab.ready);
  /** @param {string} name */
  async function download(name) {
    const [file] = await Promise.all([page.waitForEvent('download'), click(name)]);
    return readFile(await file.path(), 'utf8');
  }
  /** @param {string} text @param {string[]} answers */
  async function addStep(text, answers = []) {
    await click('Add a step');
    await fill('Sentence or question', text);
    if (answers.length > 0) await page.getByText('Add answers').click();
    for (const [index, answer] of answers.entries()) await fill(`Answer ${index + 1}`, answer);
    await click('Save step');
    await page.locator('#classroom').waitFor({ state: 'detached' });
  }

  await visited.act({ teach: 'record' });
  await click('Start recording');
  await addStep('The cluster is healthy.');
  await addStep('What happens without a leader?', ['An election', '=Nothing']);
  await visited.act('kill_leader');
  await visited.runTo(70);
  await addStep('Replica {leader} leads now.');
  await click('Review');
  await click('Preview');
  await reach('step-1');
  await click('Back to recording');
  await visited.until('the recorded run', (state) => !state.lab && !state.opening && state.now_micros === 70e6);
  await click('Review');
  await click('Get file and link');
  await click('Share as assignment');
  await fill('Title', 'Week 1');
  await click('Create link');
  await page.goto(await page.locator('#classroom textarea').inputValue());

  page.on('dialog', (dialog) => dialog.accept());
  const files = [];
  for (const [name, answer] of [['<img src=x>', 'An election'], ['=1+1', '=Nothing']]) {
    await click('Start: My lab');
    await reach('step-1');
    await visited.press('Next');
    await visited.press('Exit lab');
    await click('Show assignment');
    await click('Continue: My lab');
    await reach('step-2');
    await visited.press(answer);
    await visited.until('the question is answered', ({ lab }) => lab?.step !== 'step-2' && lab?.ready);
    await visited.act({ lab: 'next' });
    await click('Submit work');
    await fill('Your name', name);
    files.push(await download('Download submission'));
    await click('Erase my work');
  }
  files.push(files[1].replace('0 of 1', '1 of 1'));
  await page.setInputFiles('#file-picker', files.map((text, index) => ({ name: `${index}.html`, mimeType: 'text/html', buffer: Buffer.from(text) })));
  await page.getByText(/Verified 2 of 3 submissions.*not who made them/).waitFor();
  const rows = await page.locator('#classroom tr:has(td)').evaluateAll((all) => all.map((row) => [...row.children].map((cell) => cell.textContent).join('|')));
  assert.deepEqual(rows, [
    '=1+1||altered||||2.html: The file was changed after it was saved.',
    '<img src=x>|My lab|verified|finished|1|1 of 1|An election (correct)',
    '=1+1|My lab|verified|finished|1|0 of 1|=Nothing (incorrect)',
  ]);
  assert.match(await download('Download CSV'), /^"'=1\+1","Week 1","My lab","verified".*"'=Nothing \(incorrect\)"/m);
  assertNoErrors(visited);
});

test('an assigned lab ends with the way to the submission, not to the next lab of the course', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&t=60&paused=1', settings: {} });
  const { page } = visited;
  await visited.act({ teach: 'assign' });
  await page.locator('#classroom').getByLabel('MIG', { exact: true }).check();
  await page.locator('#classroom').getByLabel('Title', { exact: true }).fill('Week 2');
  await page.getByRole('button', { name: 'Create link' }).click();
  await page.goto(await page.locator('#classroom textarea').inputValue());
  await page.getByRole('button', { name: 'Start: MIG' }).click();
  await visited.until('the lab has begun', ({ lab }) => lab?.name === 'mig' && lab.ready);
  await page.evaluate(() => window.wasmBindings.switchyard_open_link('v=1&lab=mig&step=answer'));
  await visited.untilText(/All labs/);
  await page.getByRole('button', { name: 'Submit work' }).waitFor();
  assert.doesNotMatch(await visited.text(), /Next lab/);

  await page.evaluate(() => window.wasmBindings.switchyard_open_link('v=1&lab=backfill&step=answer'));
  await visited.untilText(/Next lab/);
  await page.evaluate(() => window.wasmBindings.switchyard_open_link('v=1&lab=mig&step=answer'));
  await visited.until('the assigned lab is back', ({ lab }) => lab?.name === 'mig' && lab.ready);

  await page.getByRole('button', { name: 'Close assignment' }).click();
  await visited.untilText(/Next lab/);
  assertNoErrors(visited);
});
