// A teacher edits a copy of a lab, adds an exercise and translates it, and a student earns its point.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { checkLabels } from '../../web/shell/classroom/editor/labels.mjs';
import { completed, contradiction } from '../../web/shell/classroom/editor/replies.mjs';
import { addPrediction, addStep, canRecordInto, emptyLab, ensureClosingStep, moveUp, removeQuestion, removeStep, replaceRecorded } from '../../web/shell/classroom/editor/steps.mjs';
import { useBrowser } from './harness/browser.mjs';
import { user } from './harness/classroom.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

const inRepository = (/** @type {string} */ path) => new URL(`../../${path}`, import.meta.url);

test('a copied lab gets a Raft exercise and Spanish phrases, and its goal earns a point', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&lab=checkpoints.3' });
  const { page } = visited;
  const { click, field, sees, copied, reach } = user(visited);
  await reach('try');
  await visited.press('Learn');
  await visited.press('Copy and edit this lab');
  await field('Title').fill('Fallos');
  await click('Edit step 2');
  await field('Button 1').fill('palabra '.repeat(51));
  await click('Save step');
  await sees('can\'t be saved');
  await field('Button 1').fill('<b>Jugar');
  await click('Save step');

  await click('Add a Raft exercise');
  await visited.untilCaption(/no leader yet/);
  await visited.act({ raft: { start: '1 1; 1 1; 1' } });
  await visited.untilText(/C: Follower, term 1/);
  await click('Use this state');
  await field('Task').selectOption('Reach a goal by making moves');
  await field('Moves allowed').fill('1');
  await click('Save step');
  await sees('reached in 1 move');
  await field('Moves allowed').fill('4');
  await click('Save step');
  await sees('Make C the leader within 4 moves');
  await click('Edit step 5');
  await field('Answer 2 is correct').check();
  await sees('starts with “No”, but this answer is marked as correct');
  await click('Cancel');
  await page.reload();
  await click('Back to the editor');
  await click('Stop editing');
  // This is all that closing the tab would lose.
  await page.evaluate(() => sessionStorage.clear());
  await visited.act({ teach: 'edit' });
  await click('Continue: Fallos');
  await click('Translate');
  await page.getByText('The assignment’s bar and dialogs').click();
  for (const [english, spanish] of [['Start', 'Empezar'], ['Your score: {points} of {possible}', 'Nota: {points} de {possible}'], ['You earned this point.', 'Punto ganado.']]) {
    await field(english).fill(spanish);
  }
  await field('Language').fill('es');
  await click('Save phrases');
  await click('Get file and link');
  await click('Share as assignment');
  await field('Title').fill('Semana 1');
  await click('Create link');

  await page.goto(await copied());
  await sees('Nota: 0 de 2');
  await click('Empezar: Fallos');
  await reach('try');
  await page.locator('.caption[lang="es"]').waitFor();
  for (const name of ['Skip the practice', '<b>Jugar', 'Skip the challenge']) await visited.press(name);
  /** @param {string} replica @param {number} waves */
  async function runElection(replica, waves) {
    for (const name of [replica, 'Time out', ...Array(waves).fill('Deliver all')]) await visited.press(name);
  }
  await runElection('Replica C', 2);
  await visited.untilText(/C didn't win the election/);
  await visited.press('Start over');
  await runElection('Replica A', 6);
  await runElection('Replica C', 2);
  await sees('Punto ganado.');
  await click('Show assignment');
  await sees('Nota: 1 de 2');
  assertNoErrors(visited);
});

test('an edited experiment keeps its labels true, and warns if it can’t be won', async (t) => {
  const visited = await visitReady(t);
  const { click, field, sees } = user(visited);
  await visited.act({ teach: 'edit' });
  await visited.page.getByRole('combobox', { name: 'Lab' }).selectOption('Job priority');
  await click('Copy and edit this lab');
  await click('Edit step 4');
  await field('Setting 2, option 3').fill('1');
  await click('Save step');
  await sees('would still run as “10”');
  await field('Setting 2, option 3').fill('10 points');
  await field('Condition of goal 2').fill('mean_wait < 5 min');
  await click('Save step');
  await click('Get file and link');
  await sees('No combination of settings meets the goals');
  assertNoErrors(visited);
});

test('a number in a goal has to agree with its condition', () => {
  const withGoal = (/** @type {string} */ text, limit = 45) => ({ goals: [{ text, when: `mean_wait < ${limit} min` }], running: '', met: '' });
  assert.throws(() => checkLabels(withGoal('Under {limit}'), withGoal('Under 30 min')), /says 30/);
  assert.throws(() => checkLabels(withGoal('Under 45 min'), withGoal('Under 45 min', 30)), /says 45/);
  checkLabels(withGoal('Under 45 min'), withGoal('Under 30 min', 30));
  const aboutJob = (/** @type {string} */ text) => ({ goals: [{ text, when: 'wait 2 < 150 min' }], running: '', met: '' });
  assert.throws(() => checkLabels(aboutJob('Waits under {limit}'), aboutJob('Waits under 2 min')), /says 2/);
  checkLabels(withGoal('Job 7 under {limit}'), withGoal('作业７少于{limit}', 30));
});

test('every path passes an added step, and removing it restores the lab', () => {
  const text = '{"title": "T", "steps": [{"id": "a", "text": "A", "branches": [["x", "z"]], "buttons": [{"text": "B", "then": "z"}]}, {"id": "z", "text": "Z"}]}';
  const lab = JSON.parse(text);
  for (const words of ['one', 'two']) addStep(lab, { text: words });
  moveUp(lab, 2);
  assert.deepEqual([lab.steps[0].branches[0][1], lab.steps[0].buttons[0].then, lab.steps[1]], ['added-1', 'added-1', { text: 'two', id: 'added-1' }]);
  removeStep(lab, 1);
  removeStep(lab, 1);
  assert.deepEqual(lab, JSON.parse(text));
  removeStep(lab, 1);
  removeQuestion(lab);
  assert.equal(lab.steps[0].buttons[0].then, lab.steps[1].id);
});

test('recording again keeps the steps that were written before and after', () => {
  const lab = emptyLab('T');
  const recorded = (/** @type {string[]} */ ...ids) => ids.map((id) => ({ id, text: id, do: [] }));
  addPrediction(lab, { text: 'before', answers: [] });
  assert.ok(canRecordInto(lab));
  replaceRecorded(lab, [], recorded('one', 'two'));
  assert.ok(!canRecordInto(lab));
  ensureClosingStep(lab);
  addStep(lab, { text: 'after' });
  replaceRecorded(lab, ['one', 'two'], recorded('one', 'two', 'three'));
  assert.equal(lab.steps.slice(0, -1).map(({ text }) => text).join(' '), 'before before one two three after');
});

test('a reply is flagged if it gives the opposite verdict or was written for it', () => {
  const answer = (/** @type {string} */ reply, correct = true) => ({ text: 'A', reply, correct });
  assert.match(contradiction(answer('Yes, it does.', false)), /“Yes”/);
  assert.match(contradiction(answer('Nein.'), answer('Nein.', false)), /hasn’t changed/);
  assert.equal(contradiction(answer('No job starts.')), '');
  assert.deepEqual(completed([answer('Ja.'), answer('', false)], true).map(({ reply }) => reply), ['Ja.', '→ A']);
});

test('every phrase that the dialogs use exists', () => {
  const known = readFileSync(inRepository('crates/interaction/lessons/src/lab/phrases.rs'), 'utf8');
  const names = readdirSync(inRepository('web/shell/classroom')).filter((name) => name.endsWith('.mjs'));
  const keys = names.flatMap((name) => readFileSync(inRepository(`web/shell/classroom/${name}`), 'utf8').match(/(?<=phrase\(')\w+/g) ?? []);
  assert.ok(keys.includes('your_score'));
  assert.deepEqual(keys.filter((key) => !known.includes(`: "${key}",`)), []);
});
