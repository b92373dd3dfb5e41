// Record a lab. Each step is the page's link at that moment, with the teacher's words; the worker makes a lab of them.

import { whenReady } from '../loading.mjs';
import { make } from '../make.mjs';
import { options } from '../options.mjs';
import { editPhrases, previewLink, showResult, stepRow } from './authoring.mjs';
import { editLab } from './editor/main.mjs';
import { ask, keep, load } from './service.mjs';
import { counted } from './summary.mjs';
import { button, buttons, closeDialog, confirmDialog, field, hint, MAIN, QUIET, say, showBar, showDialog } from './widgets.mjs';

/** @import { Lab } from './service.mjs' */
/** @typedef {{ link: string, text: string, answers: string[], correct: number, explanation: string, watching?: string, task?: string }} Stop */
/** @typedef {{ stop: number, kind: string, text: string, about: string, has_action?: boolean }} Listed */
/**
 * @typedef {object} Recording
 * @property {string} title
 * @property {Stop[]} stops
 * @property {Stop} [question] the closing question
 * @property {Record<string, string>} [phrases]
 * @property {string} [returnsTo] the link from before a preview
 */

/** @type {Stop} */
const EMPTY = { link: '', text: '', answers: [], correct: -1, explanation: '' };

/** @type {Recording | null} */
let recording = null;

/** What the teacher typed and didn't save, by the step that it is for. @type {Map<Stop | string, Stop>} */
const drafts = new Map();

/** Building a lab plays it, which takes seconds late in a run. @type {{ key: string, lab: Lab, steps: Listed[] } | undefined} */
let built;

/** @param {Partial<Recording>} [changes] @returns {Promise<{ lab: Lab, steps: Listed[] }>} */
async function build(changes) {
  const record = { ...recording, ...changes, returnsTo: undefined };
  const key = JSON.stringify(record);
  const result = built?.key === key ? built : { key, ...await ask({ record }) };
  built = result;
  return result;
}

/** Continues a recording after a reload. */
export function resumeRecording() {
  recording = options.framed ? null : load('sessionStorage', 'recording');
  if (recording) whenReady.then(update);
}

export function record() {
  // The app calls this within its frame, which an action must not enter again.
  queueMicrotask(recording ? review : showStart);
}

function showStart() {
  pause();
  const title = make('input', { maxLength: 100, dir: 'auto', value: 'My lab' });
  function begin() {
    drafts.clear();
    recording = { title: title.value.trim() || 'My lab', stops: [] };
    closeDialog();
    update();
  }
  async function start() {
    say('Checking the run…');
    const beginning = await ask({ check_start: await pausedLink() });
    if (!beginning) return begin();
    const why = 'A lab replays everything that has happened so far, and this run has become too long for that. You can record the same cluster from its beginning.';
    confirmDialog('Restart the run?', why, 'Restart and record', closeDialog, () => {
      begin();
      goTo(beginning);
    });
  }
  showDialog(
    'Record a lab',
    hint('Wherever students should stop, click Add a step and write a sentence or a question, in any language. The lab replays what you do between steps and points to whatever you selected. The clock waits until you press Play.'),
    field('Title', title),
    buttons(button('Start recording', start, MAIN)),
  );
}

function update() {
  if (!options.framed) keep('sessionStorage', 'recording', recording);
  if (!recording) return showBar('Recording');
  const { title, stops, returnsTo } = recording;
  /** @param {string} state @param {string} text */
  const label = (state, text) => make('p', {}, make('b', {}, state), ` ${text}`);
  if (returnsTo) return showBar('Recording', label('Preview', title), button('Back to recording', () => goTo(returnsTo), MAIN));
  const add = async () => editStep({ ...EMPTY, link: await pausedLink() }, stops.length);
  const state = label(`Recording (${counted(stops.length, 'step')})`, 'Press Play when students should watch time pass.');
  showBar('Recording', state, button('Add a step', add, MAIN), button('Review', review));
}

function pause() {
  window.wasmBindings.switchyard_act('"pause"');
}

async function pausedLink() {
  pause();
  // The link follows at the end of the frame that pauses.
  for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
  return window.wasmBindings.switchyard_link();
}

/**
 * @param {string} link
 * @param {string} [returnsTo]
 */
function goTo(link, returnsTo) {
  if (recording) recording.returnsTo = returnsTo;
  closeDialog();
  window.wasmBindings.switchyard_open_link(link);
  update();
}

/** Keeps the changes only if they make a valid lab. @param {Partial<Recording>} changes @param {() => unknown} next */
async function change(changes, next = review) {
  say('Checking the lab…');
  await build(changes);
  if (recording) Object.assign(recording, changes);
  update();
  await next();
}

/** @param {number} index @param {Stop} stop */
const withStop = (index, stop) => ({ stops: Object.assign([...recording?.stops ?? []], { [index]: stop }) });

/**
 * @param {Stop} saved
 * @param {number} [index] none for the closing question
 */
function editStep(saved, index) {
  const isClosing = index === undefined;
  const key = saved.text || isClosing ? saved : 'new step';
  const stop = { ...saved, ...drafts.get(key), link: saved.link };
  const text = make('textarea', { rows: 3, dir: 'auto', value: stop.text });
  const explanation = make('input', { dir: 'auto', value: stop.explanation });
  const answers = [0, 1, 2, 3].map((number) => ({
    mark: make('input', { type: 'radio', name: 'correct', checked: number === stop.correct && number < stop.answers.length, ariaLabel: `Answer ${number + 1} is correct` }),
    input: make('input', { dir: 'auto', value: stop.answers[number] ?? '', ariaLabel: `Answer ${number + 1}` }),
  }));
  const fields = [
    hint(`Fill in two or more answers, and mark the correct one.${isClosing ? '' : ' This is a prediction, which isn’t graded. You can add a graded question in Review.'}`),
    ...answers.map(({ mark, input }) => make('div', { className: 'answer' }, input, make('label', { className: 'answer' }, mark, 'Correct'))),
    field('Explanation, shown afterward', explanation),
  ];

  function typed() {
    const given = answers.filter(({ input }) => input.value.trim());
    const correct = given.findIndex(({ mark }) => mark.checked);
    return {
      ...stop,
      text: text.value,
      answers: given.map(({ input }) => input.value.trim()),
      correct: correct < 0 ? given.length : correct,
      explanation: explanation.value.trim(),
    };
  }
  async function save() {
    await (isClosing ? change({ question: typed() }) : change(withStop(index, typed()), saved.text ? review : closeDialog));
    drafts.delete(key);
  }
  for (const control of [text, explanation, ...answers.flatMap(Object.values)]) control.oninput = () => drafts.set(key, typed());

  if (isClosing) {
    const about = hint('It comes after the last step, without the scene. In an assignment, a student’s first answer is graded.');
    return showDialog('Closing question', about, field('Question', text), ...fields, buttons(button('Save question', save, MAIN)));
  }
  const question = make('details', { open: stop.answers.length > 0 }, make('summary', {}, 'Add answers'), ...fields);
  showDialog(saved.text ? 'Edit step' : 'Add a step', field('Sentence or question', text), hint('The first sentence becomes the headline.'), question, buttons(button('Save step', save, MAIN)));
}

/** @param {Stop} stop that students are on their way to @param {number} index */
function editWatching(stop, index) {
  const text = make('textarea', { rows: 3, dir: 'auto', value: stop.watching ?? '' });
  const save = () => change(withStop(index, { ...stop, watching: text.value }));
  showDialog('Edit step', field('Text while students watch', text), hint('If you leave it empty, the text of the previous step stays.'), buttons(button('Save step', save, MAIN)));
}

/** @param {Stop} stop that the action leads to @param {number} index */
function editTask(stop, index) {
  const text = make('input', { maxLength: 40, dir: 'auto',  value: stop.task ?? '' });
  const save = () => change(withStop(index, { ...stop, task: text.value }));
  const about = hint('The lab waits until students take this action, with a button or in the scene. If you leave it empty, they only watch.');
  showDialog('The student does this', field('Instruction, such as “Kill the leader”', text), about, buttons(button('Save step', save, MAIN)));
}

/** Every step that students will see. @param {Recording} own @param {Listed[]} steps */
function stepList(own, steps) {
  /** Unlike `change`, it also works if the lab is then invalid. @param {Partial<Recording>} rest */
  function remove(rest) {
    Object.assign(own, rest);
    update();
    return review();
  }
  const { stops, question } = own;
  const rows = steps.map(({ stop: index, kind, text, about, has_action: hasAction }, position) => {
    const stop = stops[index];
    const Edit = () => ({ watch: editWatching, task: editTask }[kind] ?? editStep)(stop, index);
    const Delete = () => remove({ stops: stops.filter((other) => other !== stop) });
    const task = hasAction && kind !== 'task' && { 'The student does this': () => editTask(stop, index) };
    return stepRow(position + 1, text, about, { ...task, ...(kind === 'stop' && { 'Go to': () => goTo(stop.link), Delete }), Edit });
  });
  if (question) rows.push(stepRow(rows.length + 1, question.text, 'This closing question is graded.', { Delete: () => remove({ question: undefined }), Edit: () => editStep(question) }));
  return make('ol', { className: 'rows' }, ...rows);
}

async function review() {
  const own = recording;
  if (!own) return;
  pause();
  const title = make('input', { maxLength: 100, dir: 'auto', value: own.title });
  title.onchange = () => {
    own.title = title.value.trim() || own.title;
    update();
  };
  const preview = async () => goTo(previewLink((await build()).lab), own.returnsTo ?? await pausedLink());
  function stop() {
    recording = null;
    closeDialog();
    update();
  }
  async function finish() {
    const { lab } = await build();
    showResult(lab, () => editLab(lab.file));
  }
  if (own.stops.length === 0) return showDialog('Record a lab', hint('There are no steps yet. Close this dialog and click Add a step.'), buttons(button('Stop recording', stop)));

  let problem = '';
  const { steps } = await build().catch((error) => {
    problem = error.message;
    return { steps: own.stops.map(({ text }, stop) => ({ stop, kind: 'stop', text, about: '' })) };
  });
  const askToStop = () => confirmDialog('Stop recording?', 'Your lab will be lost unless you saved its file or link.', 'Stop recording', review, stop);
  showDialog(
    'Record a lab',
    field('Title', title),
    stepList(own, steps),
    own.question ? '' : hint('Without a closing question, an assignment gives one point for finishing this lab.'),
    buttons(own.question ? '' : button('Add a closing question', () => editStep(EMPTY), QUIET), button('Translate', () => editPhrases(own.phrases ?? {}, (phrases) => change({ phrases }), review), QUIET)),
    buttons(button('Get file and link', finish, MAIN), button('Preview', preview), button('Stop recording', askToStop)),
  );
  if (problem) say(problem);
}
