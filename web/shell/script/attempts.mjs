// A lab's challenge: the list of attempts, and their chart. The scores come from crates/page/view/src/script/attempt.rs.

import { make } from '../make.mjs';
import { addAttempt, addDraft, challengesMet, isSaved, keyOf, workOf } from './attempt-store.mjs';
import { showChart } from './chart.mjs';
import { field, load } from './editor.mjs';

/** @import { Attempt, Scored, Wait } from './attempt-store.mjs' */

/**
 * @typedef {{ secs: number, text: string } | null} Goal
 * @typedef {{ width: number, counts: number[], summary: string }} Histogram each bar is `width` seconds wide
 * @typedef {Scored & { is_attempt: boolean, histogram: Histogram, job: string | null }} Result
 * @typedef {object} Challenge
 * @property {string} step
 * @property {number} count how many challenges the lab has
 * @property {string} headline the goal or the verdict
 * @property {string} jobs such as "600 jobs"
 * @property {Goal[]} goals for the mean and the longest wait
 * @property {{ name: string, waits: Wait[] }[]} rivals
 * @property {number} baseline the index of Slurm among the rivals
 * @property {Result | null} result of the last script that worked
 */

const COLUMNS = ['Mean wait', 'Longest wait'];

const rows = make('div', { className: 'rows' });
const note = make('p', {});
const tally = make('p', {});
export const attemptList = make(
  'div',
  { className: 'attempts pane', role: 'group', ariaLabel: 'Your attempts' },
  make('div', { className: 'heads' }, make('h3', {}, 'Your attempts'), ...COLUMNS.map((name) => make('span', { ariaHidden: 'true' }, name))),
  rows,
  make('footer', {}, note, tally),
);

/** @param {Challenge | null} challenge `null` until its first scores arrive @param {() => void} run runs the editor's text */
export function showAttempts(challenge, run) {
  if (!challenge) {
    for (const part of [rows, note, tally]) part.replaceChildren();
    return showChart(undefined);
  }
  const { goals, result, count } = challenge;
  const key = keyOf(challenge);
  if (result?.is_attempt) addAttempt(key, result);
  const { attempts, drafts } = workOf(key);
  const current = attempts.find(({ script }) => script === result?.script);

  const open = (/** @type {string} */ script) => {
    if (field.value.trimEnd() !== result?.script) addDraft(key, field.value.trimEnd());
    load(script);
    field.dispatchEvent(new Event('input'));
    showAttempts(challenge, run);
  };
  const restore = (/** @type {Attempt} */ { script }) => {
    open(script);
    run();
  };
  const draftRows = drafts.map((script) => make(
    'button',
    { type: 'button', title: script, onclick: () => open(script) },
    make('i', { className: 'dot hollow' }), make('code', {}, summary(script, attempts.at(-1)?.script)), make('span', { className: 'draft' }, 'Draft, not run yet'),
  ));
  const attemptRows = attempts.map((attempt, index) => make(
    'button',
    { type: 'button', title: attempt.script, ariaCurrent: attempt === current ? 'true' : null, onclick: () => restore(attempt) },
    make('i', { className: 'dot' }, unseen('Attempt '), String(attempt.number)),
    make('code', {}, summary(attempt.script, attempts[index - 1]?.script)),
    ...attempt.waits.map((wait, axis) => cell(wait, axis, goals[axis])),
  ));
  showRows([...draftRows, ...attemptRows.reverse()]);
  const advice = attempts.length ? 'Click an attempt to bring back its code.' : 'Each script that you run is listed here.';
  note.textContent = isSaved() ? advice : "This browser won't keep your attempts after a reload.";
  const met = Math.min(challengesMet(key), count);
  Object.assign(tally, { textContent: `${met} of ${count} challenges met`, className: met ? 'met' : '', hidden: count < 2 });
  showChart({ challenge, attempts, current, restore });
}

/** Keeps the focus on the same script, and the current attempt in view. @param {HTMLButtonElement[]} buttons */
function showRows(buttons) {
  const [focused, before] = [':focus', '[aria-current]'].map((selector) => rows.querySelector(selector)?.getAttribute('title'));
  rows.replaceChildren(...buttons);
  buttons.find(({ title }) => title === focused)?.focus({ preventScroll: true });
  const row = buttons.find(({ ariaCurrent, title }) => ariaCurrent && title !== before);
  if (row) rows.scrollTop = Math.min(Math.max(rows.scrollTop, row.offsetTop + row.offsetHeight - rows.clientHeight), row.offsetTop);
}

/** @param {string} text */
const unseen = (text) => make('span', { className: 'unseen' }, text);

/** @param {Wait} wait @param {number} axis @param {Goal} goal */
function cell({ text, excess }, axis, goal) {
  const [className, verdict] = excess ? ['unmet', ', over the goal'] : goal ? ['met', ', within the goal'] : ['', ''];
  return make('span', { className }, unseen(`${COLUMNS[axis]} `), text, unseen(verdict));
}

/** A script in one line: its function's body, or in a long one, the lines that are new. @param {string} script */
function summary(script, previous = '') {
  const linesOf = (/** @type {string} */ text) => text.replace(/\/\/.*/g, '').trim().replace(/^fn[^{]*\{(.*)\}$/s, '$1').split('\n').map((line) => line.trim()).filter(Boolean);
  const [lines, old] = [linesOf(script), new Set(linesOf(previous))];
  const added = lines.filter((line) => !old.has(line));
  return (lines.length > 3 && added.length ? added : lines).join(' ').slice(0, 120);
}
