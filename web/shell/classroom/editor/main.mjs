// The lab editor: choosing a lab to copy, its list of steps, and handing out a state of Raft or Jobs by hand.

import { whenReady } from '../../loading.mjs';
import { make } from '../../make.mjs';
import { editPhrases, previewLink, showForm, showResult, stepRow } from '../authoring.mjs';
import { ask, fetchLab } from '../service.mjs';
import { isAssigned } from '../student.mjs';
import { attempt, button, buttons, closeDialog, confirmDialog, field, hint, MAIN, pick, QUIET, say, showBar, showDialog } from '../widgets.mjs';
import { check, draft, fileOf, parse, publish, setDraft } from './draft.mjs';
import { showQuestion, showStep } from './forms.mjs';
import { addStep, emptyLab, hasOwnGoal, isIndependent, moveUp, removeQuestion, removeStep } from './steps.mjs';

/** @import { LabFile, Step } from './types.js' */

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
  if (isAssigned(await file.text())) showDialog('Edit a lab', hint('The editor shows a lab’s answers, so close the assignment first.'));
  else begin(await parse(file));
}

/** Adds the scene's state to the lab that is being edited, or else makes a lab of it. */
export function handOut() {
  // The app calls this within its frame, which has to end before the link can be read.
  queueMicrotask(() => attempt(async () => {
    showDialog('Hand out', hint('Preparing the exercise…'));
    const { board, rounded_to: roundedTo } = await ask({ handout: window.wasmBindings.switchyard_link() });
    const note = roundedTo ? `Times are rounded up to ${roundedTo}-minute steps.` : '';
    /** @param {Step} step */
    async function share(step) {
      const lab = emptyLab(board.raft ? 'Raft exercise' : 'Scheduling exercise');
      addStep(lab, step);
      await check(lab, true);
      showResult(await publish(lab), () => begin(lab));
    }
    const form = draft ? { title: `Add to “${draft.title}”`, save: add } : { title: 'Hand out', label: 'Create link', save: share };
    await showStep({ id: '', text: '', board }, { ...form, note, cancel: closeDialog });
  }));
}

async function showLabs() {
  /** @type {{ name: string, title: string, edition?: number }[]} */
  const labs = await (await fetchLab('index')).json();
  const choice = make('select', { ariaLabel: 'Lab' }, ...labs.map(({ name, title, edition }) => new Option(title, edition ? `${name}.${edition}` : name)));
  showDialog(
    'Edit a lab',
    hint('Reword or translate a lab, change its questions, and add exercises of your own.'),
    make('div', { className: 'pair' }, field('Lab', choice)),
    buttons(
      button('Copy and edit this lab', async () => open([await (await fetchLab(choice.value)).blob()]), MAIN),
      button('Open a lab file', () => pick({ accept: '.json', multiple: false }, open)),
      button('Start an empty lab', () => begin(emptyLab('My lab'))),
    ),
  );
}

/** @param {LabFile} lab */
function begin(lab) {
  function replace() {
    place = { top: 0, label: '' };
    setDraft(lab);
    showSteps();
  }
  if (draft) confirmDialog('Replace your lab?', `“${draft.title}” will be lost unless you saved its file or link.`, 'Replace', closeDialog, replace);
  else replace();
}

/** @param {boolean} isSettingUp whether the teacher has gone to a scene to set up an exercise */
function updateBar(isSettingUp = false) {
  if (!draft) return showBar('Editing');
  const text = make('p', {}, make('b', {}, 'Editing'), ` ${isSettingUp ? 'Set up the state that students start from.' : draft.title}`);
  showBar('Editing', text, isSettingUp ? button('Use this state', handOut, MAIN) : '', button('Back to the editor', showSteps));
}

/** Keeps a change only if the lab is still valid. @param {(lab: LabFile) => unknown} edit @param {boolean} rehearses */
async function change(edit, rehearses = false) {
  const lab = structuredClone(draft);
  if (!lab) return;
  edit(lab);
  await save(lab, rehearses);
}

/** @param {LabFile} lab @param {boolean} rehearses */
async function save(lab, rehearses) {
  const before = draft;
  say('Checking the lab…');
  await check(lab, rehearses);
  if (draft !== before) throw new Error('The lab changed in the meantime. Try again.');
  setDraft(lab);
  showSteps();
}

/** @param {Step} step */
async function add(step) {
  await change((lab) => addStep(lab, step), hasOwnGoal(step));
  document.querySelector('#classroom li:last-child')?.scrollIntoView({ block: 'nearest' });
}

/** @param {string} link */
function goTo(link, isSettingUp = false) {
  const problem = window.wasmBindings.switchyard_open_link(link);
  if (problem) throw new Error(problem);
  closeDialog();
  updateBar(isSettingUp);
}

/** @param {LabFile} lab @param {string} [step] */
async function preview(lab, step) {
  const link = previewLink(await publish(lab));
  goTo(step ? `${link}&step=${encodeURIComponent(step)}` : link);
}

/** @param {Step} step */
function describe(step) {
  if (hasOwnGoal(step)) return `A graded ${step.board?.raft ? 'Raft' : 'scheduling'} exercise`;
  if (step.exercise) return { rounds: 'Three graded rounds', practice: 'Practice' }[step.exercise.mode] ?? '';
  if (step.challenge) return 'A graded scheduler challenge';
  if (step.board) return 'A puzzle';
  if (step.goal_met !== undefined) return `Shown if the goal ${step.goal_met ? 'is' : 'isn’t'} met`;
  if (step.answers) return 'A prediction, which isn’t graded';
  return step.run ? 'Students watch the run' : '';
}

/** @param {LabFile} lab */
function stepList(lab) {
  const { steps, question } = lab;
  /** @param {string} text @param {(lab: LabFile) => unknown} remove */
  const askToDelete = (text, remove) => () => confirmDialog('Delete this step?', text, 'Delete', showSteps, () => change(remove, true));
  const rows = steps.map((step, index) => {
    const Edit = () => showStep(step, { title: `Step ${index + 1}`, cancel: showSteps, save: (edited) => change((copy) => copy.steps.splice(index, 1, edited), hasOwnGoal(step)) });
    // Reaching the last step finishes a lab, so an exercise must not end up there.
    const canMove = isIndependent(step) && steps.length > 1 && Boolean(question || index < steps.length - 1);
    return stepRow(index + 1, step.text, describe(step), {
      ...(hasOwnGoal(step) && { Try: () => preview(lab, step.id) }),
      ...(canMove && index > 0 && isIndependent(steps[index - 1]) && { 'Move up': () => change((copy) => moveUp(copy, index), true) }),
      ...(canMove && { Delete: askToDelete(step.text, (copy) => removeStep(copy, index)) }),
      Edit,
    });
  });
  if (question) rows.push(stepRow(rows.length + 1, question.text, 'The graded closing question', { Delete: askToDelete(question.text, removeQuestion), Edit: editQuestion }));
  return make('ol', { className: 'rows' }, ...rows);
}

function editQuestion() {
  showQuestion(draft?.question, (question) => change((lab) => Object.assign(lab, { question })), showSteps);
}

/** @param {LabFile} lab */
function editFile(lab) {
  const text = make('textarea', { className: 'link file', rows: 20, spellcheck: false, value: fileOf(lab) });
  text.setSelectionRange(0, 0);
  const about = hint('Here you can change the cluster, the jobs and anything else. “Write a lab” in the manual explains each key.');
  showForm('Edit the file', about, field('Lab file', text), buttons(button('Save file', async () => save(await parse(new Blob([text.value])), true), MAIN), button('Cancel', showSteps))).className = 'widest';
}

/** The list returns to where it was scrolled, and to the button that was last used. */
let place = { top: 0, label: '' };

function showSteps() {
  const lab = draft;
  updateBar();
  if (!lab) return closeDialog();
  const title = make('input', { maxLength: 100, dir: 'auto', value: lab.title });
  title.oninput = () => {
    lab.title = title.value.trim() || 'My lab';
    setDraft(lab);
    updateBar();
  };
  const discard = () => confirmDialog('Stop editing?', 'Your lab will be lost unless you saved its file or link.', 'Stop editing', showSteps, () => {
    setDraft(null);
    showSteps();
  });
  const list = stepList(lab);
  showDialog(
    'Edit a lab',
    field('Title', title),
    list,
    buttons(
      button('Add a Raft exercise', () => goTo('v=1&scene=raft', true), QUIET),
      button('Add a scheduling exercise', () => goTo('v=1&scene=jobs', true), QUIET),
      button('Add text', () => showStep({ id: '', text: '' }, { title: 'Add text', save: add, cancel: showSteps }), QUIET),
      lab.question ? '' : button('Add a closing question', editQuestion, QUIET),
      button('Translate', () => editPhrases(lab.phrases ?? {}, (phrases) => change((copy) => Object.assign(copy, { phrases })), showSteps), QUIET),
      button('Edit the file', () => editFile(lab), QUIET),
    ),
    buttons(button('Get file and link', async () => showResult(await publish(lab), showSteps), MAIN), button('Preview', () => preview(lab)), button('Stop editing', discard)),
    hint('The list includes steps that students only watch or may not reach. Steps that depend on the run can only be moved or deleted in the file. Your draft lasts until you close this tab. To keep it, get its file or link.'),
  ).className = 'wide editor';
  list.scrollTop = place.top;
  [...list.querySelectorAll('button')].find(({ ariaLabel }) => ariaLabel === place.label)?.focus({ preventScroll: true });
  list.onscroll = () => { place.top = list.scrollTop; };
  list.onclick = ({ target }) => { place.label = Object(target).ariaLabel ?? ''; };
}
