// An assigned course on a shared computer, and in a frame.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { user } from './harness/classroom.mjs';
import { LABS, visitQuickly } from './harness/course.mjs';
import { visitHost } from './harness/host.mjs';
import { reach, WAYS } from './harness/labs.mjs';
import { FULL, RELEASE } from './harness/published.mjs';
import { assertNoErrors } from './harness/visit.mjs';

/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

const readJson = async (/** @type {string} */ path) => JSON.parse(await readFile(new URL(path, import.meta.url), 'utf8'));

/** The replicas and links on a board, which a double-click would turn back off. */
const TOGGLE = /^(Kill .$|Cut the link)/;

/** A student who double-clicks every button. @param {Visit} visited */
function hastyStudent(visited) {
  const { page } = visited;
  const click = (/** @type {string} */ name) => page.getByRole('button', { name, exact: true }).dblclick({ delay: 40 });
  const sees = (/** @type {string} */ text) => page.locator('body > dialog, #bars').getByText(text).first().waitFor();
  /** Waits for a step, and reloads there. @param {string} lab @param {string} step */
  async function reloadAt(lab, step) {
    await reach(visited, lab, step);
    await page.waitForFunction(() => {
      const [address, run] = [location.hash, window.wasmBindings.switchyard_link()].map((link) => String(link.match(/&(lab|path)=[^&]*/g)));
      return address === run;
    });
    await page.reload();
    await visited.ready();
    await sees('finished');
    await reach(visited, lab, step);
  }
  /** @param {string} file */
  async function answer(file) {
    /** @type {{ text: string, reply: string }[]} */
    const answers = (await readJson(`../../traces/labs/${file}.json`)).question.answers;
    await reloadAt(file.split('.')[0], 'question');
    await visited.frames(2);
    assert.doesNotMatch(await visited.text(), /Skip the question/);
    await click(answers.find(({ reply }) => reply.startsWith('Yes'))?.text ?? assert.fail());
  }
  return { click, sees, reloadAt, answer };
}

test('double-clicks and reloads lose nothing, and the next student starts from scratch', async (t) => {
  const visited = await visitQuickly(t, { hash: 'v=1&nodes=8&paused=1' });
  const { page } = visited;
  const { click, sees, reloadAt, answer } = hastyStudent(visited);
  const field = (/** @type {string} */ label) => page.locator('#classroom').getByLabel(label, { exact: true });
  await visited.act({ teach: 'assign' });
  for (const title of ['Raft leader election', 'Checkpoints']) await field(title).check();
  await field('Title').fill('Week 5');
  await click('Create link');
  const link = await page.locator('#classroom textarea').inputValue();
  await page.goto(link);
  await click('Add a partner');
  for (const [label, text] of [['Your name', 'Ada'], ['Student ID', 's1'], ['Partner’s name', 'Bo'], ['Partner’s ID', 's2']]) await field(label).fill(text);

  await click('Start: Raft leader election');
  for (const [step, ...buttons] of [
    ['look', 'Next'], ['kill', 'Kill C', 'Submit a job'], ['started', 'Try again', 'Kill A', 'Kill B', 'Submit a job'], ['met', 'Next'],
    ['guess', 'They stop'], ['act', 'Kill the leader'], ['see', 'Next'], ['why', 'Test yourself'],
  ]) {
    await reloadAt('leader-lost', step);
    for (const name of buttons) await (TOGGLE.test(name) ? visited.press(name) : click(name));
  }
  await answer('leader-lost.2');
  await click('Choose the next lab');
  await click('Start: Checkpoints');
  for (const [step, name] of [['try', 'Skip the practice'], ['rule', 'Practice on new numbers'], ['practice', 'Skip the practice']]) {
    await reloadAt('checkpoints', step);
    await click(name);
  }
  for (const round of [1, 2, 3, 4, 5]) {
    await page.locator('.rounds [aria-current]').getByText(`Round ${round}`).waitFor();
    if (round % 2 === 1) await reloadAt('checkpoints', 'rounds');
    await sees('4 wins in a row, at any time');
    const [a, b, c] = (await page.locator('.givens b').allTextContents()).map((text) => Number.parseInt(text, 10));
    const interval = round === 1 ? 2 : Math.sqrt(2 * [a * b, a / b * c, a * b / c][(round - 1) % 3]);
    await page.getByRole('spinbutton', { name: 'Save every' }).fill(interval.toFixed(0));
    await click('Run it');
    await click(round < 5 ? 'Next round' : 'Test yourself');
  }
  const bookmark = page.url();
  assert.match(bookmark, /s115\.\d+/, 'the rounds have their own seed');
  await answer('checkpoints.4');
  await click('Submit work');
  await sees('Your score: 2 of 2');

  await page.goto(link);
  await click('Start as someone else');
  await sees('Your score: 0 of 2');
  assert.equal(await field('Student ID').inputValue(), '');
  await page.goto(bookmark);
  await page.getByText('belongs to another student').first().waitFor();
  await sees('Your score: 0 of 2');
  await click('Switch student');
  await click('Continue as Ada and Bo');
  const [file] = await Promise.all([page.waitForEvent('download'), click('Download submission')]);
  await page.setInputFiles('#file-picker', { name: 'ada.html', mimeType: 'text/html', buffer: await readFile(await file.path()) });
  await sees('1 submission from 2 students');
  await sees('Wrong first try: killed C');
  assert.deepEqual(await page.locator('#class tbody tr').allTextContents(), ['s1Ada, with Bo5 tries2 tries2 of 2', 's2Bo, with Ada5 tries2 tries2 of 2']);
  await sees('Missed a round: saved too often');
  const teacher = user(visited);
  await teacher.click('Show the work of s2');
  await page.locator('#class-student').getByText(/^2\smin instead of \d+\smin: saved too often$/).waitFor();
  await teacher.click('Back to summary');
  await page.setViewportSize({ width: 280, height: 700 });
  await teacher.click('1 more lab ›');
  await sees('‹ 1 earlier lab');
  await teacher.field('Moodle').check();
  await teacher.click('Export 2 grades');
  await field('Maximum grade in Moodle').fill('20');
  assert.match(await teacher.download('Download without a roster'), /"s1","Ada","20","100"/);
  assertNoErrors(visited);
});

test('the whole course survives a double-click on every button and a reload at every step', RELEASE, async (t) => {
  const visited = await visitQuickly(t, { hash: 'v=1&nodes=8&paused=1' });
  const { page } = visited;
  const { click, sees, reloadAt, answer } = hastyStudent(visited);
  const course = LABS.filter(({ chapter, elective }) => chapter && !elective);
  assert.equal(course.length, 10);
  await visited.act({ teach: 'assign' });
  for (const { title } of course) await page.locator('#classroom').getByLabel(title, { exact: true }).check();
  await page.locator('#classroom').getByLabel('Title', { exact: true }).fill('The course');
  await click('Create link');
  await page.goto(await page.locator('#classroom textarea').inputValue());
  for (const { name, title, edition } of course) {
    await click(`Start: ${title}`);
    for (const [step, control] of WAYS[name]) {
      await reloadAt(name, step);
      if (control.length === 1) await visited.key(control);
      else await (TOGGLE.test(control) ? visited.press(control) : click(control));
    }
    await answer(`${name}.${edition}`);
    await reloadAt(name, 'answer');
    await click(name === course.at(-1)?.name ? 'Show assignment' : 'Choose the next lab');
  }
  // These ways solve two boards.
  await sees('Your score: 2 of 14');
  assertNoErrors(visited);
});

test('a frame warns about Safari, and a damaged attempt continues from its last valid move', FULL, async (t) => {
  const { link, step, storage } = await readJson('../compatibility/files/assignment-2.json');
  const key = Object.keys(storage).find((one) => one.startsWith('switchyard-work-')) ?? assert.fail();
  const work = JSON.parse(storage[key]);
  for (const { attempts } of work.labs) attempts.at(-1).push('a9', 'n');
  const host = await visitHost(t, `<iframe width="1000" height="660" src="{{site}}#${link}"></iframe>`, {
    prepare: (page) => page.addInitScript((items) => Object.assign(localStorage, items), { [key]: JSON.stringify(work) }),
  });
  const visited = await host.embedded();
  const dialog = visited.frame.locator('body > dialog');
  for (const text of ['erase the work in this frame', 'can’t be replayed', 'Your score: 1 of 2']) await dialog.getByText(text).first().waitFor();
  await Promise.all([host.page.waitForEvent('download'), dialog.getByText('Download a backup', { exact: true }).click()]);
  for (const name of ['Back', 'Continue: Backfill']) await dialog.getByRole('button', { name, exact: true }).click();
  await visited.until('the stored step', ({ lab }) => lab?.step === step);
});
