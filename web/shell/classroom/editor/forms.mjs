// The forms for a step and for the closing question. Each edits a copy, and hands it to `save`.

import { make } from '../../make.mjs';
import { showForm } from '../authoring.mjs';
import { button, buttons, field, hint, MAIN } from '../widgets.mjs';
import { raftGoal, tableGoal } from './goals.mjs';

/** @import { Button, Question, Step } from './types.js' */

/** A field that writes to one key of an object or an array. @param {object} owner @param {string | number} key */
function textOf(owner, key, rows = 1) {
  const properties = { dir: 'auto', value: Reflect.get(owner, key) ?? '' };
  const input = rows > 1 ? make('textarea', { ...properties, rows }) : make('input', properties);
  input.oninput = () => { Reflect.set(owner, key, input.value.trim()); };
  return input;
}

/** @param {Button[]} answers @param {'radio' | 'checkbox'} type a closing question has only one correct answer */
function answerFields(answers, type) {
  return answers.flatMap((answer, index) => {
    const text = field(`Answer ${index + 1}`, textOf(answer, 'text'));
    // Another step responds to this answer.
    if (answer.reply === undefined) return [text];
    // A reworded reply may no longer start with "Yes".
    answer.correct ??= /^Yes(?!\p{L})/u.test(answer.reply);
    const mark = make('input', { type, name: 'correct', checked: answer.correct, ariaLabel: `Answer ${index + 1} is correct` });
    mark.oninput = () => {
      for (const other of type === 'radio' ? answers : []) other.correct = false;
      answer.correct = mark.checked;
    };
    return [text, make('label', { className: 'answer' }, mark, 'Correct'), field(`Reply to answer ${index + 1}`, textOf(answer, 'reply', 2))];
  });
}

/** @param {Step} step */
function otherTexts({ buttons: own = [], point = [], rows = [], goals = [], run, challenge }) {
  return [
    ...own.map((one, index) => field(`Button ${index + 1}`, textOf(one, 'text'))),
    ...point.map((one, index) => field(`Label ${index + 1} in the scene`, textOf(one, 1))),
    ...rows.map((one, index) => field(`Table row ${index + 1}`, textOf(one, 0))),
    ...goals.map((one, index) => field(`Goal ${index + 1}`, textOf(one, 0))),
    ...run?.pauses?.map((one, index) => field(`Text at pause ${index + 1}`, textOf(one, 1, 2))) ?? [],
    ...challenge?.hints?.map((_, index, hints) => field(`Hint ${index + 1}`, textOf(hints, index, 2))) ?? [],
  ];
}

/**
 * @param {Step} original
 * @param {{ title: string, label?: string, note?: string, save: (step: Step) => unknown, cancel: () => unknown }} form
 */
export async function showStep(original, { title, label = 'Save step', note, save, cancel }) {
  const step = structuredClone(original);
  const { raft, table } = step.board ?? {};
  const goal = raft ? raftGoal(raft) : table && await tableGoal(table);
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
  function submit() {
    goal?.check();
    return save(step);
  }
  showForm(
    title,
    goalFields,
    note ? hint(note) : '',
    field('Text', text),
    hint('The first sentence becomes the headline. Names in braces, such as {time}, are replaced by their values, so don’t translate them.'),
    ...answerFields(step.answers ?? [], 'checkbox'),
    ...otherTexts(step),
    buttons(button(label, submit, MAIN), button('Cancel', cancel)),
  );
}

/** @param {Question | undefined} original @param {(question: Question) => unknown} save @param {() => unknown} cancel */
export function showQuestion(original, save, cancel) {
  const question = { text: '', answers: [], ...structuredClone(original) };
  while (question.answers.length < 4) question.answers.push({ text: '', reply: '' });
  function submit() {
    const answers = question.answers.filter(({ text }) => text);
    if (answers.length < 2 || !answers.some(({ correct }) => correct)) throw new Error('Fill in two or more answers, and mark the correct one.');
    if (answers.some(({ reply }) => !reply)) throw new Error('Each answer needs a reply that says why it is right or wrong.');
    return save({ ...question, answers });
  }
  showForm(
    'Closing question',
    hint('It comes after the last step. In an assignment, a student’s first answer is graded. Empty answers are left out.'),
    field('Question', textOf(question, 'text', 3)),
    ...answerFields(question.answers, 'radio'),
    buttons(button('Save question', submit, MAIN), button('Cancel', cancel)),
  );
}
