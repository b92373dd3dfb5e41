// The student opens an assignment's link, plays its labs, and sees their progress and score.

import { setAddress } from '../history.mjs';
import { whenReady } from '../loading.mjs';
import { make } from '../make.mjs';
import { notify } from '../notice.mjs';
import { options } from '../options.mjs';
import { assignmentIn, carry } from './address.mjs';
import { bestScript, leadsTo } from './attempts.mjs';
import { identityFields, showStudents } from './identity.mjs';
import { phrase, usePhrasesOf } from './phrases.mjs';
import { profileFor, setProfile, storedProfiles } from './profiles.mjs';
import { ask, keep } from './service.mjs';
import { showResume, showSubmission, showWorkLink, storageNotice } from './transfer.mjs';
import { attempt, button, buttons, closeDialog, confirmDialog, hint, MAIN, QUIET, showBar, showDialog } from './widgets.mjs';
import { keyOf, Work } from './work.mjs';

/** @import { LabWork } from './work.mjs' */

/** As in crates/interaction/link/src/limits.rs. */
const MOST_MOVES = 1000;

/** @type {Work | undefined} */
let current;
/** The assignment that is open or being opened. */
let wanted = '';
/** The moves that were made while it was being opened, as after a bookmark. @type {Parameters<typeof played>[]} */
let early = [];
/** Whether the page shows the last step of an assigned lab. */
let isAtEnd = false;
/** The lab of the previous move, or empty if that move didn't count. @type {string | undefined} */
let previousFile;
/** The step of the previous move. */
let currentStep = '';
/** The attempt up to the previous move. @type {string[]} */
let previousMoves = [];
/** Whether the browser has gone to another address since then. */
let hasNavigated = false;
/** Updates the list of labs, if it is open. */
let redraw = () => {};

addEventListener('hashchange', () => { hasNavigated = true; });
addEventListener('storage', ({ key }) => {
  if (!current || key !== `switchyard-${current.key}`) return;
  // Two tabs can write at the same moment, and then the one that lost writes again.
  if (current.pull()) current.save();
  rescore();
});

/** @param {string} link @param {boolean} showsLabs @param {string} [chosen] the student's profile @returns {Promise<void>} */
export async function open(link, showsLabs, chosen) {
  const assignment = assignmentIn(link);
  if (!assignment) return;
  if (assignment !== wanted) [current, early] = [undefined, []];
  setWanted(assignment);
  await whenReady;
  if (!current) showBar('Assignment', make('p', {}, 'Opening the assignment…'));
  try {
    const contents = await ask({ open: assignment });
    await usePhrasesOf(contents.labs);
    if (wanted !== assignment) return;
    const key = keyOf(contents);
    const [own, [latest]] = [profileFor(key), storedProfiles(key)];
    // A reload in the middle of a lab doesn't ask again. Earlier versions continue with the latest student.
    if (chosen === undefined && latest && contents.version > 2 && (showsLabs || own === undefined)) {
      const choose = () => showStudents(key, (profile) => open(link, showsLabs || profile !== latest.profile, profile));
      [current, previousFile] = [undefined, undefined];
      setProfile(null);
      showBar('Assignment', make('p', {}, make('b', { className: 'warning' }, phrase('not_saved')), ` ${contents.title}`), button(phrase('choose_student'), choose, MAIN), closeButton());
      return choose();
    }
    // Scripts are stored by profile, so the first students of two assignments must not share one.
    const profile = chosen ?? own ?? latest?.profile ?? (contents.version > 2 ? `#${assignment.slice(-16)}` : '');
    const work = current ?? await Work.open(assignment, profile);
    if (wanted !== assignment) return;
    current ??= work;
    setProfile({ key, profile: current.profile });
    if (chosen !== undefined) closeDialog();
  } catch (error) {
    const problem = make('p', { role: 'alert', className: 'wraps' }, make('b', {}, 'The assignment can’t be opened.'), ` ${Object(error).message}`);
    return showBar('Assignment', problem, button('Try again', () => open(link, true)), closeButton());
  }
  if (link.includes('&work=')) await attempt(async () => current?.resume(await ask({ unpack_work: link })));
  for (let moves = early.shift(); moves && current; moves = early.shift()) played(...moves);
  await rescore();
  if (showsLabs) showLabs();
}

/** @param {string} assignment */
function setWanted(assignment) {
  wanted = assignment;
  carry(assignment);
  if (!options.framed) keep('sessionStorage', 'assignment', assignment ? `#${assignment}` : null);
}

function leaveLab() {
  [previousFile, isAtEnd, early] = [undefined, false, []];
  window.wasmBindings.switchyard_act('{"lab":"leave"}');
}

/** @param {Work} work */
function switchStudent(work) {
  showStudents(work.assignmentKey, (profile) => {
    if (profile === work.profile) return showLabs();
    current = undefined;
    leaveLab();
    return open(work.link, true, profile);
  });
}

function closeButton() {
  function close() {
    current = undefined;
    setWanted('');
    setProfile(null);
    setAddress(location.hash.slice(1));
    showBar('Assignment');
  }
  // In a frame, or without storage, there would be no way back.
  return options.framed || current?.isStored === false ? '' : button('×', close, { ariaLabel: phrase('close_assignment') });
}

/** @param {string} file the text of a lab */
const labOf = (file) => current?.labs.find((lab) => lab.file === file);

/** Called by the app when its lab closes. */
export function leftLab() {
  currentStep = '';
  updateBar();
}

/** @param {string} file */
export const isAssigned = (file) => Boolean(labOf(file));

/** @param {string} file @param {string} step */
export const assignedScript = (file, step) => bestScript(labOf(file)?.scripts ?? [], step)?.script;

/**
 * Called by the app after each move. `file` is empty if the lab has another seed or policy.
 * @param {string} file @param {string[]} moves @param {string} step @param {boolean} hasEnded
 */
export function played(file, moves, step, hasEnded) {
  if (wanted && !current) early.push([file, moves, step, hasEnded]);
  if (!current) return;
  const lab = moves.length <= MOST_MOVES ? labOf(file) : undefined;
  const hasJustOpened = previousFile !== (lab?.file ?? '') || (hasNavigated && !leadsTo(moves.slice(0, -1), previousMoves));
  [previousMoves, hasNavigated] = [moves, false];
  // A bookmark or the browser's Back button can lead into the previous student's attempt.
  if (lab && hasJustOpened && current.isSomeoneElses(lab, moves)) {
    leaveLab();
    return notify(phrase('other_student'));
  }
  previousFile = lab?.file ?? '';
  currentStep = step;
  isAtEnd = Boolean(lab) && hasEnded;
  const record = () => (lab && moves.length > 0 && current?.record(lab, moves, step, hasEnded) ? rescore() : updateBar());
  // A link to the end of a lab may be someone else's, and the first answer to the closing question is final.
  if (hasJustOpened && isAtEnd && current.version > 1 && !lab?.attempts.some((one) => one.hasEnded)) {
    confirmDialog(phrase('answers_title'), phrase('answers_help'), phrase('add_answers'), showLabs, () => {
      closeDialog();
      return record();
    }, phrase('cancel'));
  } else record();
}

async function rescore() {
  await attempt(() => current?.score());
  updateBar();
  redraw();
}

function updateBar() {
  const work = current;
  if (!work) return;
  const finished = work.labs.filter((lab) => work.isFinished(lab)).length;
  const isDone = finished === work.labs.length;
  const hasMore = isAtEnd && work.labs.some((lab) => !lab.standing?.ended.includes(true));
  const show = button(isDone ? phrase('submit_work') : hasMore ? phrase('choose_next_lab') : phrase('show_assignment'), showLabs, isDone || isAtEnd ? MAIN : {});
  const warning = work.isStored ? '' : make('b', { className: 'warning' }, ` ${phrase('not_saved')}`);
  const rule = work.version > 1 && labOf(previousFile ?? '')?.standing?.graded.find(({ step }) => step === currentStep);
  const isUncounted = Boolean(currentStep) && previousFile === '';
  const note = isUncounted ? phrase('not_counted') : rule && phrase(rule.phrase, rule);
  const graded = note ? make('b', { className: 'warning' }, `${note} `) : '';
  const name = work.student.name && ` (${work.student.name})`;
  showBar('Assignment', make('p', { className: isUncounted ? 'wraps' : '' }, graded, make('b', {}, phrase('labs_finished', { count: finished, total: work.labs.length })), warning, ` ${work.title}${name}`), show, closeButton());
}

/** @param {Work} work @param {LabWork} lab */
function row(work, lab) {
  const { attempts, standing, title } = lab;
  const isFinished = work.isFinished(lab);
  const last = attempts.at(-1);
  const open = last && !isFinished && !last.hasEnded && last.moves.length < MOST_MOVES ? last : undefined;
  function start() {
    const moves = open?.moves.slice(0, lab.damaged?.get(String(open.moves))) ?? [];
    const problem = window.wasmBindings.switchyard_open_link(`${lab.link}${moves.length > 0 ? `&path=${moves.map(encodeURIComponent).join(',')}` : ''}`);
    if (problem) throw new Error(problem);
    closeDialog();
  }
  const [state, label] = open ? [phrase('started'), phrase('continue')] : attempts.length > 0 ? [isFinished ? phrase('finished') : phrase('not_finished'), phrase('try_again')] : ['', phrase('start')];
  const scored = work.version > 1 ? standing : undefined;
  const isNext = lab === work.labs.find((other) => !work.isFinished(other));
  const words = make('span', {}, make('bdi', {}, title), make('small', {}, scored?.remark ? `${state}. ${scored.remark}` : state));
  if (lab.damaged?.size) words.append(make('small', { className: 'warning' }, phrase('damaged_attempt')));
  return make('li', {}, words, hint(scored ? phrase('points', scored) : ''), button(label, start, { ariaLabel: `${label}: ${title}`, ...(isNext && MAIN) }));
}

/** @param {number} version of the assignment */
function rulesOf(version) {
  if (version > 3) return phrase('best_try_rules');
  if (version > 1) return `${phrase('question_rules')} ${version > 2 ? phrase('goal_rules') : 'If a lab asks for code, your best script counts.'}`;
  return 'Your submission lists every attempt. It scores your first answer to each question, and your last script in each challenge.';
}

function showLabs() {
  const work = current;
  if (!work) return;
  const back = () => rescore().then(showLabs);
  const identity = identityFields(work, () => switchStudent(work));
  const erase = () => confirmDialog(phrase('erase_title'), phrase('erase_help'), phrase('erase'), showLabs, () => {
    work.erase();
    leaveLab();
    return back();
  }, phrase('cancel'));
  const [list, total] = [make('ol', { className: 'rows' }), make('p', { className: 'total' })];
  const submit = button(phrase('download_submission'), () => showSubmission(work, true, showLabs));
  redraw = () => {
    const sum = (/** @type {'points' | 'possible'} */ key) => work.labs.reduce((sum, { standing }) => sum + (standing?.[key] ?? 0), 0);
    list.replaceChildren(...work.labs.map((lab) => row(work, lab)));
    total.textContent = work.version > 1 ? phrase('your_score', { points: sum('points'), possible: sum('possible') }) : '';
    submit.classList.toggle('gold', work.labs.every((lab) => work.isFinished(lab)));
    identity.update();
  };
  work.save();
  redraw();
  showDialog(
    work.title,
    hint(rulesOf(work.version)),
    storageNotice(work, showLabs),
    list,
    total,
    ...identity.fields,
    buttons(submit, button(phrase('copy_as_text'), () => showSubmission(work, false, showLabs))),
    buttons(button(phrase('resume_from_file'), () => showResume(work, back), QUIET), button(phrase('work_link'), () => showWorkLink(work, showLabs), QUIET), button(phrase('erase_work'), erase, QUIET)),
  );
}
