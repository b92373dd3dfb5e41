// The lab editor: choosing a lab or a draft, its list of steps, recording, and handing out a state of Raft or Jobs by hand.

import { whenReady } from '../../loading.mjs';
import { make } from '../../make.mjs';
import { ask, fetchLab } from '../service.mjs';
import { isAssigned } from '../student.mjs';
import { counted } from '../summary.mjs';
import { attempt, button, buttons, closeDialog, confirmDialog, field, hint, MAIN, pick, QUIET, say, showBar, showDialog } from '../widgets.mjs';
import { editPhrases, previewLink, showForm, showResult, stepRow } from './dialogs.mjs';
import { check, deleteDraft, draft, fileOf, isSaved, openDraft, parse, publish, recording, savedDrafts, setDraft, tryExperiments } from './draft.mjs';
import { showQuestion, showStep } from './forms.mjs';
import { applyStops, pausedLink, showStop } from './recording.mjs';
import { firstContradiction } from './replies.mjs';
import { addPrediction, addStep, canRecordInto, emptyLab, ensureClosingStep, hasOwnGoal, isAddedPrediction, isIndependent, moveUp, removeQuestion, removeStep } from './steps.mjs';

/** @import { Translation } from './dialogs.mjs' */
/** @import { StepForm } from './forms.mjs' */
/** @import { LabFile, Listed, Recording, SavedDraft, Step, Stop } from './types.js' */

const ASSIGNED = 'The editor shows a lab’s answers, so close the assignment first.';

export function resumeEditing() {
  if (draft) whenReady.then(() => updateBar());
}

/** @param {string} [file] the lab to copy */
export function editLab(file) {
  return attempt(async () => {
    if (draft && (!file || file === fileOf(draft))) return showSteps();
    if (!file) return showLabs();
    showDialog('Edit a lab', hint('Opening the lab…'));
    await open([new Blob([file])]);
  });
}

/** @param {Blob[]} files */
async function open([file]) {
  if (isAssigned(await file.text())) showDialog('Edit a lab', hint(ASSIGNED));
  else begin({ lab: await parse(file) });
}

/** Adds the scene's state to the lab that is being edited, or else makes a lab of it. */
export function handOut() {
  // The app calls this within its frame, which has to end before the link can be read.
  queueMicrotask(() => attempt(async () => {
    showDialog('Hand out', hint('Preparing the exercise…'));
    const { board, question, warning, rounded_to: roundedTo } = await ask({ handout: window.wasmBindings.switchyard_link() });
    /** @param {Step} step */
    async function share(step) {
      const lab = emptyLab(question.candidates ? 'Raft exercise' : 'Scheduling exercise');
      addStep(lab, step);
      await check(lab, true);
      showResult(await publish(lab), () => begin({ lab }));
    }
    /** @type {StepForm['other']} */
    const other = ['Create a separate link', share];
    const form = draft ? { title: `Add to “${draft.title}”`, save: add, other } : { title: 'Hand out', label: 'Create link', save: share };
    await showStep({ id: '', text: '' }, { ...form, boards: [question, board].filter(Boolean), roundedTo, note: warning, cancel: closeDialog });
  }));
}

async function showLabs() {
  /** @type {{ name: string, title: string, edition?: number }[]} */
  const labs = await (await fetchLab('index')).json();
  const drafts = savedDrafts();
  const choice = make('select', { ariaLabel: 'Lab' }, ...labs.map(({ name, title, edition }) => new Option(title, edition ? `${name}.${edition}` : name)));
  showDialog(
    'Edit a lab',
    hint('Reword or translate a lab, change its questions, and add exercises of your own.'),
    make('div', { className: 'pair' }, field('Lab', choice)),
    buttons(
      button('Copy and edit this lab', async () => open([await (await fetchLab(choice.value)).blob()]), MAIN),
      button('Open a lab file', () => pick({ accept: '.json', multiple: false }, open)),
      button('Start an empty lab', () => begin({ lab: emptyLab('My lab') })),
      button('Record a lab', startRecording),
    ),
    ...drafts.length > 0 ? [make('p', { className: 'field' }, 'Your drafts'), make('ul', { className: 'rows' }, ...drafts.map(draftRow))] : [],
  );
}

/** @param {SavedDraft} saved */
function draftRow(saved) {
  const { title } = saved.lab;
  const resume = () => (isAssigned(fileOf(saved.lab)) ? say(ASSIGNED) : begin(saved));
  const remove = () => confirmDialog('Delete this draft?', `Links to “${title}” will keep working.`, 'Delete', showLabs, () => {
    deleteDraft(saved.id);
    return showLabs();
  });
  const date = new Date(saved.time).toLocaleString([], { dateStyle: 'medium', timeStyle: 'short' });
  const about = make('span', {}, make('bdi', {}, title), make('small', {}, `Saved ${date}`));
  return make('li', {}, about, button('Delete', remove, { ...QUIET, ariaLabel: `Delete: ${title}` }), button('Continue', resume, { ariaLabel: `Continue: ${title}` }));
}

/** Asks first if that would lose the open draft. @param {() => unknown} action */
function leaveDraft(action) {
  if (!draft || isSaved()) return action();
  return confirmDialog('Close your lab?', `This browser can’t save “${draft.title}”, so it will be lost unless you have its file or link.`, 'Close it', showSteps, action);
}

/** @param {Parameters<typeof openDraft>[0]} other @param {() => unknown} next */
function begin(other, next = showSteps) {
  return leaveDraft(() => {
    place = { top: 0, label: '' };
    openDraft(other);
    return next();
  });
}

const isRecording = () => Boolean(recording && recording.returnsTo === undefined);

/** @param {boolean} isSettingUp whether the teacher has gone to a scene to set up an exercise */
function updateBar(isSettingUp = false) {
  /** @param {string} state @param {string} text @param {Node | string} action */
  const show = (state, text, action) => showBar('Editing', make('p', {}, make('b', {}, state), ` ${text}`), action, button('Back to the editor', showSteps));
  if (!draft) showBar('Editing');
  else if (isSettingUp) show('Editing', 'Set up the state that students start from.', button('Use this state', handOut, MAIN));
  else if (!recording) show('Editing', draft.title, '');
  else if (!isRecording()) show('Editing', draft.title, button('Back to recording', () => recordAt(recording?.returnsTo)));
  else show(`Recording (${counted(recording.stops.length, 'step')})`, 'Press Play when students should watch time pass.', button('Add a step', addStop, MAIN));
}

export function record() {
  // The app calls this within its frame, which an action must not enter again.
  queueMicrotask(() => attempt(recording ? showSteps : startRecording));
}

async function startRecording() {
  const link = await pausedLink();
  const isOwn = draft && canRecordInto(draft);
  /** @param {string} [at] */
  const start = (at) => (isOwn ? recordAt(at) : begin({ lab: emptyLab('My lab') }, () => recordAt(at)));
  async function checkRun() {
    say('Checking the run…');
    const beginning = await ask({ check_start: link }).catch((error) => error);
    if (!beginning) return start();
    if (beginning instanceof Error) return confirmDialog('Record the small cluster?', beginning.message, 'Open it and record', showSteps, () => start('v=1&scene=cluster&paused=1'));
    const why = 'A lab replays everything that has happened so far, and this run has become too long for that. You can record the same cluster from its beginning.';
    return confirmDialog('Restart the run?', why, 'Restart and record', showSteps, () => start(beginning));
  }
  showDialog(
    'Record steps',
    hint('Wherever students should stop, click Add a step and write a sentence or a question, in any language. The lab replays what you do between steps and points to whatever you selected. The clock waits until you press Play.'),
    draft && !isOwn ? hint(`“${draft.title}” already has its own run, so the recording will be a new draft.`) : '',
    buttons(button('Start recording', checkRun, MAIN), button('Cancel', showSteps)),
  );
}

/** Starts or continues recording. @param {string} [link] by default, the run that is open */
function recordAt(link) {
  if (link) openLink(link);
  setDraft(draft, { stops: [], steps: [], ...recording, returnsTo: undefined });
  closeDialog();
  updateBar();
}

async function addStop() {
  await showStop({ link: await pausedLink(), text: '' }, 'stop', (stop) => changeStops([...recording?.stops ?? [], stop], recordAt), closeDialog);
}

/** @param {Stop[]} stops @param {() => unknown} next @param {LabFile | null} lab a copy of the draft */
async function changeStops(stops, next = showSteps, lab = structuredClone(draft)) {
  if (!lab || !recording) return;
  await save(lab, false, applyStops(lab, recording, stops));
  next();
}

/** Keeps a change only if the lab is still valid. @param {(lab: LabFile) => unknown} edit @param {boolean} rehearses */
async function change(edit, rehearses = false) {
  const lab = structuredClone(draft);
  if (!lab) return;
  edit(lab);
  await save(lab, rehearses, recording);
  showSteps();
}

/** @param {LabFile} lab @param {boolean} rehearses @param {Recording | Promise<Recording> | undefined} source of its recorded steps */
async function save(lab, rehearses, source) {
  const before = draft;
  say('Checking the lab…');
  const recorded = await source;
  await check(lab, rehearses);
  if (draft !== before) throw new Error('The lab changed in the meantime. Try again.');
  setDraft(lab, recorded);
}

/** @param {Omit<Step, 'id'>} step */
async function add(step) {
  await change((lab) => {
    if (recording) ensureClosingStep(lab);
    (step.answers ? addPrediction : addStep)(lab, step);
  }, Boolean(step.board));
  document.querySelector('#classroom li:last-child')?.scrollIntoView({ block: 'nearest' });
}

/** A recording's labels in the scene depend on whether the lab is in English. @param {Translation} translation */
function translate(translation) {
  if (draft && recording) return changeStops(recording.stops, showSteps, { ...structuredClone(draft), ...translation });
  return change((lab) => Object.assign(lab, translation));
}

/** @param {string} link */
function openLink(link) {
  const problem = window.wasmBindings.switchyard_open_link(link);
  if (problem) throw new Error(problem);
}

/** @param {string} link */
async function goTo(link, isSettingUp = false) {
  if (recording && isRecording()) setDraft(draft, { ...recording, returnsTo: await pausedLink() });
  openLink(link);
  closeDialog();
  updateBar(isSettingUp);
}

/** @param {LabFile} lab @param {string} [step] */
async function preview(lab, step) {
  const link = previewLink(await publish(lab));
  await goTo(step ? `${link}&step=${encodeURIComponent(step)}` : link);
}

/** @param {Step} step */
function describe(step) {
  if (hasOwnGoal(step)) return `A graded ${step.board?.raft || step.board?.candidates ? 'Raft' : 'scheduling'} exercise`;
  if (step.exercise) return { rounds: 'Graded rounds', streak: 'Graded rounds', warm_up: 'Practice on new numbers', practice: 'Practice' }[step.exercise.mode] ?? '';
  if (step.challenge) return 'A graded scheduler challenge';
  if (step.board) return 'A puzzle';
  if (step.experiment) return 'A graded experiment';
  if (step.goal_met !== undefined) return `Shown if the goal ${step.goal_met ? 'is' : 'isn’t'} met`;
  if (step.answers) return 'A prediction, which isn’t graded';
  return step.run ? 'Students watch the run' : '';
}

/** @param {string} text @param {() => unknown} remove */
const askToDelete = (text, remove) => () => confirmDialog('Delete this step?', text, 'Delete', showSteps, remove);

/** @param {Stop[]} stops @param {Listed} listed */
function recordedTools(stops, { stop: index, kind, has_action: hasAction }) {
  const stop = stops[index];
  const edit = (/** @type {string} */ part) => () => showStop(stop, part, (edited) => changeStops(stops.map((one) => (one === stop ? edited : one))), showSteps);
  return {
    ...(hasAction && kind !== 'task' && { 'The student does this': edit('task') }),
    ...(kind === 'stop' && { 'Go to': () => recordAt(stop.link), Delete: askToDelete(stop.text, () => changeStops(stops.filter((one) => one !== stop))) }),
    Edit: edit(kind),
  };
}

/** @param {Step} step @param {number} index */
function predictionTools(step, index) {
  /** @param {LabFile} lab */
  function remove(lab) {
    if (lab.steps.length === (lab.question ? 2 : index + 2)) lab.steps.push(...emptyLab('').steps);
    removeStep(lab, index + 1);
    removeStep(lab, index);
  }
  const Edit = () => showQuestion(step, false, (edited) => change(({ steps }) => {
    Object.assign(steps[index], edited);
    steps[index + 1].text = edited.text;
  }), showSteps);
  return { Delete: askToDelete(step.text, () => change(remove, true)), Edit };
}

/** @param {LabFile} lab @param {number} index */
function stepTools(lab, index) {
  const { steps, question } = lab;
  const step = steps[index];
  // Reaching the last step finishes a lab, so an exercise must not end up there.
  const canMove = isIndependent(step) && steps.length > 1 && Boolean(question || index < steps.length - 1);
  return {
    ...(hasOwnGoal(step) && { Try: () => preview(lab, step.id) }),
    ...(canMove && index > 0 && isIndependent(steps[index - 1]) && { 'Move up': () => change((copy) => moveUp(copy, index), true) }),
    ...(canMove && { Delete: askToDelete(step.text, () => change((copy) => removeStep(copy, index), true)) }),
    Edit: () => showStep(step, { title: `Step ${index + 1}`, cancel: showSteps, save: (edited) => change((copy) => copy.steps.splice(index, 1, edited), hasOwnGoal(step)) }),
  };
}

/** @param {LabFile} lab */
function stepList(lab) {
  const { steps, question } = lab;
  const rows = steps.map((step, index) => {
    const [listed, warning] = [recording?.steps.find(({ id }) => id === step.id), firstContradiction(step.answers)];
    if (recording && listed) return stepRow(index + 1, listed.text, listed.about, recordedTools(recording.stops, listed), warning);
    if (isAddedPrediction(lab, index - 1)) return stepRow(index + 1, step.text, 'Students see your reply', {}, '');
    return stepRow(index + 1, step.text, describe(step), isAddedPrediction(lab, index) ? predictionTools(step, index) : stepTools(lab, index), warning);
  });
  if (question) {
    const tools = { Delete: askToDelete(question.text, () => change(removeQuestion, true)), Edit: editQuestion };
    rows.push(stepRow(rows.length + 1, question.text, 'The closing question', tools, firstContradiction(question.answers)));
  }
  return make('ol', { className: 'rows' }, ...rows);
}

function editQuestion() {
  showQuestion(draft?.question, true, (question) => change((lab) => Object.assign(lab, { question })), showSteps);
}

/** @param {LabFile} lab */
function editFile(lab) {
  const text = make('textarea', { className: 'link file', rows: 20, spellcheck: false, value: fileOf(lab) });
  text.setSelectionRange(0, 0);
  const about = hint('Here you can change the cluster, the jobs and anything else. “Write a lab” in the manual explains each key.');
  const warning = recording ? hint('Changing the file ends the recording. Its steps stay, but you can’t record more.') : '';
  async function submit() {
    if (text.value !== fileOf(lab)) await save(await parse(new Blob([text.value])), true, undefined);
    showSteps();
  }
  showForm('Edit the file', about, warning, field('Lab file', text), buttons(button('Save file', submit, MAIN), button('Cancel', showSteps))).className = 'widest';
}

/** @param {LabFile} lab */
async function finish(lab) {
  say('Checking the lab…');
  const contradictions = [...lab.steps, lab.question].map((step) => firstContradiction(step?.answers)).filter(Boolean);
  const warnings = [...contradictions, ...await tryExperiments(lab)];
  showResult(await publish(lab), showSteps, warnings);
}

/** The list returns to where it was scrolled, and to the button that was last used. */
let place = { top: 0, label: '' };

function showSteps() {
  const lab = draft;
  updateBar();
  if (!lab) return closeDialog();
  if (isRecording()) queueMicrotask(pausedLink);
  const title = make('input', { maxLength: 100, dir: 'auto', value: lab.title });
  title.oninput = () => {
    lab.title = title.value.trim() || 'My lab';
    setDraft(lab, recording);
    updateBar();
  };
  const close = () => leaveDraft(() => {
    setDraft(null, undefined);
    showSteps();
  });
  const list = stepList(lab);
  showDialog(
    'Edit a lab',
    field('Title', title),
    list,
    buttons(
      button('Record steps', () => (recording ? recordAt(recording.returnsTo) : startRecording()), QUIET),
      button('Add a Raft exercise', () => goTo('v=1&scene=raft', true), QUIET),
      button('Add a scheduling exercise', () => goTo('v=1&scene=jobs', true), QUIET),
      button('Add text', () => showStep({ id: '', text: '' }, { title: 'Add text', save: add, cancel: showSteps }), QUIET),
      button('Add a prediction', () => showQuestion(undefined, false, add, showSteps), QUIET),
      lab.question ? '' : button('Add a closing question', editQuestion, QUIET),
      button('Translate', () => editPhrases(lab, translate, showSteps), QUIET),
      button('Edit the file', () => editFile(lab), QUIET),
    ),
    buttons(button('Get file and link', () => finish(lab), MAIN), button('Preview', () => preview(lab)), button('Stop editing', close)),
    hint('The list includes steps that students only watch or may not reach. A step without a Delete button can only be removed in the file.'),
    isSaved() ? hint('Your draft is saved in this browser, under Edit a lab. To keep it for good, get its file or link.') : make('p', { className: 'fine warning' }, 'This browser can’t save your draft. Get its file or link before you close this tab.'),
  ).className = 'wide editor';
  list.scrollTop = place.top;
  [...list.querySelectorAll('button')].find(({ ariaLabel }) => ariaLabel === place.label)?.focus({ preventScroll: true });
  list.onscroll = () => { place.top = list.scrollTop; };
  list.onclick = ({ target }) => { place.label = Object(target).ariaLabel ?? ''; };
}
