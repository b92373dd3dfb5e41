// Record a lab. Each step is the page's link at that moment, with the teacher's words; the worker makes a lab of them.

import { whenReady } from '../loading.mjs';
import { make } from '../make.mjs';
import { options } from '../options.mjs';
import { assign } from './assign.mjs';
import { ask, keep, load } from './service.mjs';
import { button, buttons, closeDialog, download, field, hint, linkField, MAIN, say, showBar, showDialog } from './widgets.mjs';

/** @import { Lab } from './service.mjs' */
/** @typedef {{ link: string, text: string, answers: string[], correct: number, explanation: string }} Stop */

/** @type {{ title: string, stops: Stop[], returnsTo?: string } | null} `returnsTo` is the link from before a preview. */
let recording = null;

/** Continues a recording after a reload. */
export function resumeRecording() {
  recording = options.framed ? null : load('sessionStorage', 'recording');
  if (recording) whenReady.then(update);
}

export function record() {
  if (recording) return showSteps();
  const title = make('input', { maxLength: 100, value: 'My lab' });
  const start = () => {
    recording = { title: title.value.trim() || 'My lab', stops: [] };
    closeDialog();
    update();
  };
  showDialog(
    'Record a lab',
    hint('Use the page as usual. Wherever students should stop, click Add a step and write a sentence or a question. The lab replays what you do between steps and points to whatever you selected.'),
    field('Title', title),
    buttons(button('Start recording', start, MAIN)),
  );
}

function update() {
  keep('sessionStorage', 'recording', recording);
  if (!recording) return showBar('Recording');
  const { title, stops, returnsTo } = recording;
  /** @param {string} state */
  const label = (state) => make('p', {}, make('b', {}, state), ` ${title}`);
  if (returnsTo) return showBar('Recording', label('Preview'), button('Back to recording', () => goTo(returnsTo), MAIN));
  async function add() {
    const wasPlaying = new URLSearchParams(window.wasmBindings.switchyard_link()).get('paused') !== '1';
    editStep(stops.length, { link: await pausedLink(), text: '', answers: [], correct: 0, explanation: '' }, wasPlaying);
  }
  showBar('Recording', label(`Recording (${stops.length} ${stops.length === 1 ? 'step' : 'steps'})`), button('Add a step', add, MAIN), button('Review', showSteps));
}

async function pausedLink() {
  window.wasmBindings.switchyard_act('"pause"');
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

/**
 * @param {number} index
 * @param {Stop} stop
 * @param {boolean} [resumes] whether the run was playing, and continues once the step is saved
 */
function editStep(index, stop, resumes = false) {
  const text = make('textarea', { rows: 3, maxLength: 300, value: stop.text });
  const explanation = make('input', { maxLength: 200, value: stop.explanation });
  const answers = [0, 1, 2, 3].map((number) => ({
    mark: make('input', { type: 'radio', name: 'correct', checked: number === stop.correct, ariaLabel: `Answer ${number + 1} is correct` }),
    input: make('input', { maxLength: 44, value: stop.answers[number] ?? '', ariaLabel: `Answer ${number + 1}` }),
  }));
  const question = make(
    'details',
    { open: stop.answers.length > 0 },
    make('summary', {}, 'Add answers'),
    hint('Fill in two or more, and mark the correct one.'),
    ...answers.map(({ mark, input }) => make('div', { className: 'answer' }, mark, input)),
    field('Explanation, shown at the next step', explanation),
  );

  async function save() {
    if (!recording) return;
    const given = answers.filter(({ input }) => input.value.trim());
    const correct = given.findIndex(({ mark }) => mark.checked);
    const stops = [...recording.stops];
    stops[index] = {
      link: stop.link,
      text: text.value,
      answers: given.map(({ input }) => input.value.trim()),
      correct: correct < 0 ? given.length : correct,
      explanation: explanation.value.trim(),
    };
    say('Checking the step…');
    await ask({ record: [recording.title, stops] });
    const isNew = stops.length > recording.stops.length;
    recording.stops = stops;
    update();
    if (isNew) closeDialog();
    else showSteps();
    if (resumes) window.wasmBindings.switchyard_act('"play"');
  }

  showDialog(`Step ${index + 1}`, field('Sentence or question', text), hint('The first sentence becomes the headline.'), question, buttons(button('Save step', save, MAIN)));
}

function showSteps() {
  if (!recording) return;
  const own = recording;
  const title = make('input', { maxLength: 100, value: own.title });
  title.onchange = () => {
    own.title = title.value.trim() || own.title;
    update();
  };
  const rows = own.stops.map((stop, index) => {
    /** @param {string} label @param {() => unknown} action */
    const tool = (label, action) => button(label, action, { ariaLabel: `${label} step ${index + 1}` });
    const remove = () => {
      own.stops.splice(index, 1);
      update();
      showSteps();
    };
    return make('li', {}, make('span', {}, stop.text), tool('Go to', () => goTo(stop.link)), tool('Edit', () => editStep(index, stop)), tool('Delete', remove));
  });
  /** @returns {Promise<Lab>} */
  const build = () => ask({ record: [own.title, own.stops] });

  async function preview() {
    const lab = await build();
    if (!lab.link) throw new Error('This lab is too large for a link. To preview it, download it and drop the file on the page.');
    goTo(lab.link, own.returnsTo ?? await pausedLink());
  }

  function stop() {
    if (own.stops.length > 0 && !confirm('Stop recording? Your lab will be lost unless you saved its file or link.')) return;
    recording = null;
    closeDialog();
    update();
  }

  showDialog(
    'Record a lab',
    field('Title', title),
    rows.length > 0 ? make('ol', { className: 'rows' }, ...rows) : hint('There are no steps yet. Close this dialog and click Add a step.'),
    buttons(button('Get file and link', async () => showResult(await build()), MAIN), button('Preview', preview), button('Stop recording', stop)),
  );
}

/** @param {Lab} lab */
function showResult(lab) {
  const save = button('Download lab file', () => download(lab.title, 'json', lab.file));
  const about = hint('To play the lab, open its link or drop its file on the page.');
  if (!lab.link) return showDialog(lab.title, hint('This lab is too large for a link. To play it, drop its file on the page.'), buttons(save));
  const { shown, copy } = linkField(lab.link);
  showDialog(lab.title, about, shown, buttons(copy, save, button('Share as assignment', () => assign(lab))));
}
