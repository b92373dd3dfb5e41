// A class from the teacher's recording to the exported grades, and the rules for merging work and reading zips.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { deflateSync } from 'node:zlib';
import { mergeAttempts } from '../../web/shell/classroom/attempts.mjs';
import { listUploads } from '../../web/shell/classroom/uploads.mjs';
import { listZip } from '../../web/unzip/main.mjs';
import { zip } from '../../xtask/publish/zip.mjs';
import { useBrowser } from './harness/browser.mjs';
import { user } from './harness/classroom.mjs';
import { deferDrawing } from './harness/drawing.mjs';
import { visitHost } from './harness/host.mjs';
import { assertNoErrors, Visit, visitReady } from './harness/visit.mjs';

useBrowser();

/** @param {Record<string, string>} files */
const zipOf = (files) => zip(new Map(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)])), 'week');

/** Returns the assignment's link. @param {Visit} visited */
async function recordAndAssign(visited) {
  const { click, field, sees, copied, reach } = user(visited);
  /** The second one is correct. @param {string[]} answers */
  async function fillAnswers(answers) {
    for (const [index, answer] of answers.entries()) await field(`Answer ${index + 1}`).fill(answer);
    await field('Answer 2 is correct').check();
  }
  await visited.act('play');
  await visited.act({ teach: 'record' });
  await click('Start recording');
  await click('Add a step');
  const start = (await visited.state()).now_micros;
  await field('Text').fill('领导者宕机后会发生什么？多数派是 {A, B, C}。');
  await visited.page.getByText('Add answers').click();
  await fillAnswers(['集群停止', '重新选举']);
  await click('Save step');
  await sees('Recording (1 step)');
  await visited.frames(4);
  assert.equal((await visited.state()).now_micros, start, 'the clock waits');
  await visited.act('kill_leader');
  const { now_micros: end } = await visited.runTo(Math.ceil(start / 1e6) + 10);
  await click('Add a step');
  await field('Text').fill('现在 {leader} 是领导者。');
  await click('Save step');
  await click('Back to the editor');
  await field('Title').fill('选举');
  await sees('Students watch');
  await click('Add a closing question');
  await field('Question').fill('五个副本能容忍几个故障？');
  await fillAnswers(['三个', '两个']);
  await click('Save question');
  await click('Translate');
  await field('Test yourself').fill('自测');
  await click('Save phrases');
  await click('Preview');
  await reach('step-1');
  await click('Back to recording');
  await visited.until('the recorded run', (state) => !state.lab && !state.opening && state.now_micros === end);
  await click('Back to the editor');
  await click('Get file and link');
  await click('Share as assignment');
  await field('Title').fill('第一周');
  await click('Create link');
  return copied();
}

test('a lab is recorded in Chinese, done in a sandboxed frame and from a bookmark, and graded from a zip', async (t) => {
  const desk = await visitReady(t, { hash: 'v=1&nodes=8&t=60&paused=1' });
  const link = await recordAndAssign(desk);

  const host = await visitHost(t, `<iframe sandbox="allow-scripts" width="1000" height="660" src="${link.replace('#', '?embed=1#')}"></iframe>`);
  const framed = await host.embedded();
  const guest = user(framed);
  await guest.sees('storage is blocked');
  assert.equal(await host.page.evaluate(() => document.activeElement?.tagName), 'BODY');
  await host.page.keyboard.press('Tab');
  await framed.frame.locator('[aria-label="Start: 选举"]:focus').press('Enter');
  await framed.untilText(/多数派是 \{A, B, C\}/);
  await guest.reach('step-1');
  await framed.press('集群停止');
  await guest.reach('watch-1');
  await framed.act({ lab: 'next' });
  await guest.reach('step-2');
  await guest.click('Show assignment');
  await guest.click('Link to my work');
  const halfway = await guest.copied();
  await host.page.keyboard.press('Escape');
  await framed.press('自测');
  await framed.press('三个');
  await guest.click('Submit work');
  await guest.sees('Your score: 1 of 1');
  await guest.field('Your name').fill('<img src=x>');
  await guest.field('Student ID').fill('=s2');
  await guest.click('Download submission');
  await guest.sees('blocks downloads');
  const pasted = await guest.copied();

  const { page } = host;
  const tab = new Visit(page, host.errors);
  const student = user(tab);
  await page.goto(halfway);
  await student.click('Continue: 选举');
  await student.reach('step-2');
  await tab.press('自测');
  await student.reach('question');
  await page.waitForFunction(() => location.hash.endsWith(window.wasmBindings.switchyard_link()));
  // The first tab stays open, and must not overwrite what the second one stores.
  const later = new Visit(await page.context().newPage(), []);
  await later.page.addInitScript(deferDrawing);
  await later.page.goto(page.url());
  await later.ready();
  await user(later).click('Continue without a name');
  await user(later).sees('0 of 1 finished');
  await later.press('两个');
  await user(later).sees('1 of 1 finished');
  await later.page.close();
  await tab.press('三个');
  await student.reach('answer');
  await student.click('Submit work');
  await student.sees('Your score: 1 of 1');
  await student.field('Your name').fill('李明');
  await student.field('Student ID').fill('s1');
  const file = await student.download('Download submission');
  await student.click('Erase my work');
  await student.click('Erase');
  await student.sees('Your score: 0 of 1');
  await student.click('Resume from a file');
  await student.upload('Choose file', file);
  await student.sees('Your score: 1 of 1');
  assert.deepEqual(host.errors.filter((error) => !error.includes('allow-downloads')), []);
  await page.close();

  const teacher = user(desk);
  await desk.dropBytes('week-1.zip', await zipOf({
    '李明/work.html': file,
    '李明/work-1.html': file,
    'b/onlinetext.html': `<!DOCTYPE html><html><body><p>${pasted.replaceAll('\n', '<br>')}</p></body></html>`,
    'c/work.html': file.replace('李明', '王'),
    'd/essay.pdf': '%PDF',
  }));
  await teacher.sees('a lab in them isn\'t built in');
  await teacher.click('Add the assignment');
  await teacher.field('Link').fill(link);
  await teacher.click('Grade');
  await teacher.sees('week-1.zip has 3 submissions from 2 students');
  await teacher.sees('week/c/work.html: The file was changed');
  await teacher.sees('week/d/essay.pdf: This file isn\'t a submission');
  const rows = () => desk.page.locator('#class tbody tr').allTextContents();
  assert.deepEqual(await rows(), ['=s2<img src=x>1 of 1', 's1 2 files李明1 of 1']);
  await teacher.click('Incorrect 三个 1');
  assert.deepEqual(await rows(), ['=s2<img src=x>1 of 1']);
  await teacher.click('Show in class: 选举');
  assert.doesNotMatch(await desk.page.locator('#class-slide').innerHTML(), /s1|s2|李明/);
  await teacher.click('Back to summary');
  await teacher.click('Export 2 grades');
  await teacher.upload('Choose roster', 'Student,ID,SIS Login ID,Section,Homework (9)\nPoints Possible,,,,50\n"李, 明",71,s1,A,\n');
  await teacher.sees('<img src=x> (=s2) isn\'t in the roster');
  await teacher.click('Download 1 grade');
  await teacher.sees('Choose the Canvas assignment');
  await desk.page.getByLabel('Assignment in Canvas').selectOption('Homework (9)');
  assert.equal(await teacher.download('Download 1 grade'), '"Student","ID","SIS Login ID","Section","Homework (9)"\n"Points Possible","","","","50"\n"李, 明","71","s1","A","50"\n');
  assertNoErrors(desk);
});

test('a class with an edited lab asks for its assignment, and lasts until a new one starts', async (t) => {
  const honest = await readFile(new URL('../compatibility/files/hand-in-4-editions.html', import.meta.url), 'utf8');
  const work = JSON.parse(honest.match(/<script[^>]*>(.*)<\/script>/s)?.[1] ?? '');
  work.labs[0].file = work.labs[0].file.replace('"nodes": 1,\n', '"nodes": 2,\n');
  const packed = (/** @type {object} */ value) => deflateSync(JSON.stringify(value));
  const edited = `BEGIN-SWITCHYARD-SUBMISSION\n${packed({ ...work, name: 'Cy', id: 's3' }).toString('base64')}\nEND-SWITCHYARD-SUBMISSION`;
  const labs = ['mig.3', 'key-rotation.3', 'five-schedulers.3', 'partition.4'].map((name) => ({ name }));

  const desk = await visitReady(t, { hash: 'v=1&paused=1' });
  const { click, field, sees, download } = user(desk);
  const scores = async () => (await desk.page.locator('#class tbody tr > :last-child').allTextContents()).join();
  await desk.dropBytes('ada.html', honest);
  await sees('1 submission from 1 student');
  await desk.page.keyboard.press('Escape');
  await sees('has 1 file');
  await desk.dropBytes('cy.txt', edited);
  await sees('Which labs did you assign?');
  await click('Add the assignment');
  await field('Link').fill(`https://example.org/#assignment=${packed({ version: 4, title: 'Week 9', labs }).toString('base64url')}&v=1`);
  await click('Grade');
  await sees('cy.txt: “MIG” was edited or replaced');
  assert.equal(await scores(), '5 of 6,4 of 6');

  await desk.page.reload();
  await sees('2 submissions from 2 students');
  assert.equal(await scores(), '5 of 6,4 of 6');
  await desk.page.getByLabel('Moodle').check();
  await click('Export 2 grades');
  await field('Maximum grade in Moodle').fill('1,000');
  await click('Download without a roster');
  await sees('without a thousands separator');
  await field('Maximum grade in Moodle').fill('1,5');
  assert.match(await download('Download without a roster'), /"Ada","1.25".*"Cy","1"/s);
  await desk.page.keyboard.press('Escape');
  await click('New class');
  await click('Remove the results');
  await sees('Drop the zip');
  assertNoErrors(desk);
});

test('a version 1 assignment continues from its stored work, even after the labs were reworded', async (t) => {
  const stored = await readFile(new URL('../compatibility/files/assignment-1.json', import.meta.url), 'utf8');
  const { link, step, storage } = JSON.parse(stored.replaceAll('Still at', 'As before, at'));
  const visited = await visitReady(t, { hash: link, prepare: (page) => page.addInitScript((items) => Object.assign(localStorage, items), storage) });
  const { click, sees, download, reach } = user(visited);
  await sees('1 of 2 finished');
  const file = await download('Download submission');
  assert.match(file, /hand-in="1".*Zoë.*<b>1 of 2<\/b>/s);
  assert.doesNotMatch(file, /As before, at/);
  await click('Continue: Backfill');
  await reach(step);
  assertNoErrors(visited);
});

test('attempts merge in any order, and nothing replaces or precedes the first one that ended', () => {
  const attempts = ['a0', 'a1,s1.0', 'a1,s1.1,a2', 'a0,a1', 'a1,s1.2,a2,n', 'a1'].map((path, time) => ({ moves: path.split(','), time, hasEnded: time === 2 || time === 3 }));
  for (const order of [attempts, [...attempts].reverse(), [...attempts, ...attempts]]) {
    assert.deepEqual(mergeAttempts(order, 2).map(({ time }) => time), [2, 3, 4]);
  }
  const many = Array.from({ length: 80 }, (_, time) => ({ moves: [`t${time}`], time, hasEnded: time >= 60 }));
  assert.deepEqual(mergeAttempts(many, 2).slice(47).map(({ time }) => time), [47, 60, 79]);
  assert.deepEqual(mergeAttempts(many, 3, [['t70']]).slice(47).map(({ time }) => time), [60, 70, 79]);
});

test('returning to an earlier attempt leaves its rounds first', () => {
  const attempts = ['s115.1', 's115.1,s113.5', 's115.2,s113.9', 's115.1,s113.5,n', 's115.1,s113.5,n,n'].map((path, time) => ({ moves: path.split(','), time, hasEnded: false }));
  for (const order of [attempts, [...attempts].reverse()]) assert.deepEqual(mergeAttempts(order, 3).map(({ time }) => time), [1, 2, 4]);
});

test('a zip over the limits is refused, and a damaged one or a large file is only listed', async () => {
  const list = (/** @type {Uint8Array} */ bytes) => listUploads([{ name: 'week.zip', file: new Blob([new Uint8Array(bytes)]) }], listZip);
  await assert.rejects(list(await zipOf(Object.fromEntries(Array.from({ length: 2001 }, (_, index) => [index, ''])))), /up to 2,000 files/);
  const bytes = await zipOf({ large: ' '.repeat(5 << 20), small: 'x', '__MACOSX/small': '', '.DS_Store': '' });
  const entries = await list(bytes);
  assert.deepEqual(entries.map(({ name }) => name), ['week/large', 'week/small']);
  await assert.rejects(entries[0].read(), /larger than 4 MiB/);
  await assert.rejects((await list(bytes.subarray(0, -30)))[0].read(), /damaged or incomplete/);
  const understated = await zipOf({ large: ' '.repeat(5 << 20) });
  understated.writeUInt32LE(10, understated.lastIndexOf('PK\x01\x02') + 24);
  await assert.rejects((await list(understated))[0].read(), /damaged inside/);
});
