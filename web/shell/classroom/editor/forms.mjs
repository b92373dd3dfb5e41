// The forms for a step and for the closing question. Each edits a copy, and hands it to `save`.

import { make } from '../../make.mjs';
import { button, buttons, field, hint, MAIN, QUIET } from '../widgets.mjs';
import { showForm } from './dialogs.mjs';
import { goalForm } from './goals.mjs';
import { checkLabels } from './labels.mjs';
import { ARROW, completed, contradiction, isCorrect } from './replies.mjs';

/** @import { Board, Button, Experiment, Question, Step } from './types.js' */

/** A field that writes to one key of an object or an array. @param {object} owner @param {string | number} key */
function textOf(owner, key, rows = 1) {
  const properties = { dir: 'auto', value: Reflect.get(owner, key) ?? '' };
  const input = rows > 1 ? make('textarea', { ...properties, rows }) : make('input', properties);
  input.oninput = () => { Reflect.set(owner, key, input.value.trim()); };
  return input;
}

const MOST_ANSWERS = 4;

/**
 * The fields of every question, whether it is written or recorded.
 * @param {Button[]} saved
 * @param {boolean} isClosing a closing question has exactly one correct answer
 */
function answerForm(saved, isClosing) {
  /** @type {Button[]} */
  const answers = [];
  /** @type {HTMLElement[]} */
  const warnings = [];
  const more = button('Add an answer', () => add().querySelector('input')?.focus(), QUIET);
  const end = buttons(more);
  const shown = make('div', {}, end, hint('Empty answers are left out. Without a reply, students just see the correct answer.'));
  function warn() {
    for (const [index, warning] of warnings.entries()) warning.textContent = contradiction(answers[index], saved[index]);
  }
  /** @param {Button} original */
  function add(original = { text: '', reply: '' }) {
    const answer = { ...original };
    const number = answers.push(answer);
    const warning = make('p', { className: 'fine warning', ariaLive: 'polite' });
    const row = make('div', { className: 'choice' }, field(`Answer ${number}`, textOf(answer, 'text')));
    warnings.push(warning);
    end.before(row);
    if (number >= MOST_ANSWERS) more.remove();
    // Another step responds to this answer.
    if (answer.reply === undefined) return row;
    answer.correct = isCorrect(answer);
    if (answer.reply.startsWith(ARROW)) answer.reply = '';
    const mark = make('input', { type: isClosing ? 'radio' : 'checkbox', name: 'correct', checked: answer.correct, ariaLabel: `Answer ${number} is correct` });
    mark.oninput = () => {
      for (const other of isClosing ? answers : []) other.correct = false;
      answer.correct = mark.checked;
    };
    row.append(make('label', { className: 'answer' }, mark, 'Correct'), field(`Reply to answer ${number}`, textOf(answer, 'reply', 2)), warning);
    return row;
  }
  for (const answer of saved) add(answer);
  while (answers.length < 2) add();
  shown.oninput = warn;
  warn();
  return { shown, isEmpty: () => answers.every(({ text }) => !text), read: () => completed(answers, isClosing || saved.length === 0) };
}

/** @param {Experiment} experiment */
function experimentFields(experiment) {
  /** @param {string} label @param {object} owner @param {string} key */
  const ifPresent = (label, owner, key, rows = 2) => (key in owner ? [field(label, textOf(owner, key, rows))] : []);
  const goals = experiment.goals.flatMap((goal, index) => [
    field(`Goal ${index + 1}`, textOf(goal, 'text')),
    ...ifPresent(`Condition of goal ${index + 1}`, goal, 'when', 1),
    ...ifPresent(`Text if goal ${index + 1} is missed`, goal, 'missed'),
  ]);
  const settings = experiment.settings?.flatMap((setting, index) => [
    field(`Setting ${index + 1}`, textOf(setting, 0)),
    ...setting[1].flatMap((option, place) => [
      field(`Setting ${index + 1}, option ${place + 1}`, textOf(option, 'text')),
      ...ifPresent(`Text if “${option.text}” misses a goal`, option, 'missed'),
    ]),
  ]);
  return [
    hint('In a goal, {limit} stands for the first number that its condition compares with.'),
    ...goals,
    ...settings ?? [],
    ...ifPresent('Text during the run', experiment, 'running'),
    ...ifPresent('Text after the alert', experiment, 'alerted'),
    ...ifPresent('Text if every goal is met', experiment, 'met'),
  ];
}

/** @param {Step} step */
function otherTexts({ buttons: own = [], point = [], rows = [], goals = [], sides = [], run, challenge, board, experiment }) {
  return [
    ...own.map((one, index) => field(`Button ${index + 1}`, textOf(one, 'text'))),
    ...point.map((one, index) => field(`Label ${index + 1} in the scene`, textOf(one, 1))),
    ...rows.map((one, index) => field(`Table row ${index + 1}`, textOf(one, 0))),
    ...goals.map((one, index) => field(`Goal ${index + 1}`, textOf(one, 0))),
    ...sides.map((_, index) => field(`Name of side ${index + 1}`, textOf(sides, index))),
    ...board?.raft?.missed?.map((one, index) => field(`Text at dead end ${index + 1}`, textOf(one, 1, 2))) ?? [],
    ...experiment ? experimentFields(experiment) : [],
    ...run?.pauses?.map((one, index) => field(`Text at pause ${index + 1}`, textOf(one, 1, 2))) ?? [],
    ...challenge?.hints?.map((_, index, hints) => field(`Hint ${index + 1}`, textOf(hints, index, 2))) ?? [],
  ];
}

/**
 * @typedef {object} StepForm
 * @property {string} title
 * @property {string} [label] of the main button
 * @property {string} [note]
 * @property {Board[]} [boards] the tasks to choose from
 * @property {number} [roundedTo] the step in minutes, if a schedule's times had to be rounded
 * @property {boolean} [mayAsk] whether answers can be added to the step, or all be removed
 * @property {(step: Step) => unknown} save
 * @property {[string, (step: Step) => unknown]} [other] the label and the action of a second way to save
 * @property {() => unknown} cancel
 */

/** @param {Step} original @param {StepForm} form */
export async function showStep(original, { title, label = 'Save step', note, boards, roundedTo, mayAsk, save, other, cancel }) {
  const step = structuredClone(original);
  const goal = await goalForm(step, boards, roundedTo);
  let suggested = goal?.sentence() ?? '';
  step.text ||= suggested;
  const text = textOf(step, 'text', 3);
  const goalFields = make('div', {}, ...goal?.fields ?? []);
  // The text follows the goal until the teacher has written their own.
  goalFields.oninput = () => {
    const isSuggested = step.text === suggested;
    suggested = goal?.sentence() ?? '';
    if (isSuggested) [step.text, text.value] = [suggested, suggested];
  };
  const answers = step.answers || mayAsk ? answerForm(step.answers ?? [], false) : undefined;
  function submit(action = save) {
    goal?.check?.();
    if (original.experiment && step.experiment) checkLabels(original.experiment, step.experiment);
    if (!step.text) throw new Error('Write the step’s text.');
    if (answers && !(mayAsk && answers.isEmpty())) step.answers = answers.read();
    else delete step.answers;
    return action(step);
  }
  showForm(
    title,
    goalFields,
    note ? make('p', { className: 'fine warning' }, note) : '',
    field('Text', text),
    hint('The first sentence becomes the headline. Names in braces, such as {time}, are replaced by their values, so don’t translate them.'),
    answers && !step.answers ? make('details', {}, make('summary', {}, 'Add answers'), answers.shown) : answers?.shown ?? '',
    ...otherTexts(step),
    buttons(button(label, submit, MAIN), other ? button(other[0], () => submit(other[1])) : '', button('Cancel', cancel)),
  ).className = answers || step.experiment ? 'wide' : '';
}

/** @param {Question | undefined} original @param {boolean} isClosing @param {(question: Question) => unknown} save @param {() => unknown} cancel */
export function showQuestion(original, isClosing, save, cancel) {
  const question = { text: '', ...original };
  const form = answerForm(question.answers ?? [], isClosing);
  function submit() {
    if (!question.text || form.isEmpty()) throw new Error('Write the question and its answers.');
    return save({ ...question, answers: form.read() });
  }
  showForm(
    isClosing ? 'Closing question' : 'Prediction',
    hint(isClosing ? 'It comes after the last step. In an assignment, you see each student’s first answer.' : 'Students see your reply as soon as they have answered.'),
    field('Question', textOf(question, 'text', 3)),
    form.shown,
    buttons(button('Save question', submit, MAIN), button('Cancel', cancel)),
  ).className = 'wide';
}
