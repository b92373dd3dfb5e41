// The script editor and its scores. They are HTML over the canvas, so that editing works as it does in any text field. src/features/script.rs drives them.

import { element } from '../elements.mjs';
import { manualPage } from '../link.mjs';
import { make } from '../make.mjs';
import { options } from '../options.mjs';
import { attemptList, showAttempts } from './attempts.mjs';
import { chart } from './chart.mjs';
import { givenText, ownDraft, saveDraft } from './draft-store.mjs';
import { edit, editor, field, load, replaceAll, showError, showSample } from './editor.mjs';
import { hintButton, hintList, nextHint, setHints } from './hints.mjs';
import { scores, showScores } from './scores.mjs';

/** @import { Challenge } from './attempts.mjs' */
/** @import { Board } from './board.mjs' */
/** @import { ScriptError } from './editor.mjs' */

/**
 * @typedef {object} View
 * @property {{ text: string, serial: number }} given the script of the link, scenario or lab that was opened; empty if none
 * @property {{ text: string, serial: number }} linked_draft the text of a link that was shared before it was run
 * @property {string} working the last script that ran
 * @property {number} reverts how often the user has asked for that one back
 * @property {number} focuses how often the user has asked to edit
 * @property {number} runs how many scripts have been tried
 * @property {string} starter what a first visit shows
 * @property {[string, string][]} examples names and scripts
 * @property {[string, string, [string, string][]][]} fields a script function, a label, and names with their meanings
 * @property {boolean} is_busy
 * @property {ScriptError | null} error
 * @property {string} output the warnings about the last script, and what it printed
 * @property {boolean} is_challenge whether a lab has set the goal
 * @property {Challenge | null} challenge
 * @property {Board} board
 * @property {{ hints: string[] }} footer
 * @property {Challenge | null} goal the challenge outside a lab
 * @property {number} submits how often the action bar's Run has been pressed
 * @property {number} hints how often it has asked for a hint
 * @property {[number, number]} example the index of the example that it chose last, and how many it has chosen
 */

/** @typedef {{ box: number[], corner: number[] | null, has_bar: boolean, is_blocked: boolean, sample: string }} Place */

const RHAI_BOOK = 'https://rhai.rs/book/language/';
const isTouch = matchMedia('(pointer: coarse)');

const runButton = make('button', { type: 'button', className: 'gold', title: 'Run the script (Ctrl+Enter or Cmd+Enter)', onclick: run }, 'Run');
runButton.setAttribute('aria-keyshortcuts', 'Control+Enter Meta+Enter');
const done = make('button', { type: 'button', className: 'done', onclick: () => setTyping(false) }, 'Done');
const ownButton = make('button', { type: 'button', className: 'own', hidden: true, onclick: showOwnDraft }, 'Back to your draft');
const namesLabel = make('p', {});
const names = make('div', {});
const manual = manualPage('teach/schedulers.html');
const help = make('a', { href: manual ?? RHAI_BOOK, target: '_blank', rel: 'noopener' }, manual ? 'Help' : 'Rhai help');
const attemptName = make('span', {});
/** Repeats the page's title while the editor covers it. */
const headline = make('p', { className: 'headline' });
const code = make('div', { className: 'code pane' }, make('header', {}, make('h2', {}, 'Your scheduler'), attemptName, ownButton, help, hintButton, done, runButton), hintList, editor);
const section = make(
  'section',
  { id: 'script', ariaLabel: 'Write a scheduler', hidden: true },
  headline,
  make('div', { className: 'workbench' }, code, chart, attemptList, scores),
);
const output = make('pre', { className: 'output', role: 'log', ariaLabel: 'Script output', tabIndex: 0, hidden: true });
editor.append(output, make('div', { className: 'fields' }, namesLabel, names));

/** @type {View | undefined} */
let view;
/** The script that the text in the editor was derived from. */
let base = '';
/** Whether that text is the visitor's draft, rather than one from a link or a lab. */
let isOwn = true;
let wantsFocus = false;

/** @param {string} json a {@link View} */
export function show(json) {
  const before = view;
  /** @type {View} */
  const next = JSON.parse(json);
  view = next;
  if (!before) element('stage').after(section);
  if (next.linked_draft.serial !== (before?.linked_draft.serial ?? 0)) open(next, next.linked_draft.text);
  else if (next.given.serial !== before?.given.serial) open(next, givenText(next.given.text));
  else if (next.working !== before.working && next.working !== base) save(next.working);
  if (before && next.reverts !== before.reverts) replaceAll(next.working || next.given.text || next.starter);
  if (JSON.stringify([next.error, next.runs]) !== JSON.stringify([before?.error, before?.runs])) showError(next.error);
  if (next.output !== before?.output) output.textContent = next.output;
  output.hidden = !next.output;
  wantsFocus ||= next.focuses !== (before?.focuses ?? 0);
  setHints(next.footer.hints);
  showChallenge(next, before);
  const attempt = showScores(next, restore);
  attemptName.textContent = attempt ? `Attempt ${attempt}` : '';
  if (before) followBar(next, before);
  followText();
  takeFocus();
}

/** @param {View} next @param {View | undefined} before */
function showChallenge({ is_challenge, challenge }, before) {
  section.classList.toggle('challenge', is_challenge);
  if (JSON.stringify(challenge) === JSON.stringify(before?.challenge)) return;
  if (challenge?.step !== before?.challenge?.step) section.scrollTop = 0;
  runButton.classList.toggle('gold', !(challenge?.result?.is_attempt && challenge.result.is_met));
  headline.textContent = challenge?.headline ?? '';
  showAttempts(challenge, run);
}

/** @param {string} json a {@link Place} in CSS pixels, or `null` while the view is closed */
export function place(json) {
  /** @type {Place | null} */
  const next = JSON.parse(json);
  if (!next && section.contains(document.activeElement)) element('switchyard-canvas').focus();
  section.hidden = !next;
  if (!next) return setTyping(false);
  const [left, top, width, height] = next.box;
  for (const [name, length] of Object.entries({ left, top, width, height })) section.style.setProperty(`--${name}`, `${length}px`);
  section.classList.toggle('has-bar', next.has_bar);
  section.classList.toggle('has-corner', Boolean(next.corner));
  for (const [axis, name] of ['width', 'height'].entries()) section.style.setProperty(`--corner-${name}`, `${next.corner?.[axis] ?? 0}px`);
  section.inert = next.is_blocked;
  // A challenge hides the queue that the sample is from.
  showSample(view?.working ?? '', view?.is_challenge ? '' : next.sample);
  takeFocus();
}

function takeFocus() {
  if (!wantsFocus || section.hidden || section.inert) return;
  wantsFocus = false;
  // A phone's keyboard would hide the view before it has been seen.
  if (!isTouch.matches) field.focus({ preventScroll: true });
}

/** @param {View} view @param {string | undefined} text from a link or a lab */
function open({ given, starter, is_challenge }, text) {
  const own = ownDraft()?.text;
  base = given.text;
  isOwn = text === undefined || (!is_challenge && (own ?? text).trimEnd() === text.trimEnd());
  ownButton.hidden = isOwn || is_challenge;
  load(text ?? own ?? starter);
  if (text !== undefined) save();
}

function save(from = base) {
  base = from;
  saveDraft({ base, text: field.value }, isOwn);
}

function showOwnDraft() {
  const own = ownDraft();
  [isOwn, ownButton.hidden, base] = [true, true, own?.base ?? ''];
  // Undo must not bring the other script back, or it would be saved as the visitor's own.
  load(own?.text ?? '');
  field.dispatchEvent(new Event('input'));
}

/** The text in the open editor, if a link to the run wouldn't have it. */
export function draft() {
  const known = view && (view.working || view.given.text || view.starter);
  return section.hidden || field.value.trimEnd() === known?.trimEnd() ? undefined : field.value;
}

/** Updates what depends on the text and the caret, such as the fields that the function can use. */
function followText() {
  if (!view) return;
  section.classList.toggle('edited', field.value.trimEnd() !== view.working);
  const within = functionAtCaret().name;
  const [, label, fields] = view.fields.find(([name]) => name === within) ?? view.fields[0];
  const prompt = `${label} these fields. Click one to insert it.`;
  if (namesLabel.textContent === prompt) return;
  namesLabel.textContent = prompt;
  const chip = (/** @type {[string, string]} */ [name, about]) => {
    return make('button', { type: 'button', className: 'outlined', title: about, tabIndex: -1, onclick: () => insertField(name) }, name);
  };
  names.replaceChildren(...fields.map(chip));
}

function functionAtCaret() {
  const defined = [...field.value.matchAll(/\bfn\s+(\w+)\s*(?:\(([^)]*))?/g)];
  const [, name, parameters] = defined.filter(({ index }) => index <= field.selectionStart).at(-1) ?? defined[0] ?? [];
  return { name, parameters: parameters?.match(/\w+/g) ?? [] };
}

/** Inserts a field so that the script still runs: with its owner, and with a plus sign after another value. @param {string} name */
function insertField(name) {
  const { name: within, parameters } = functionAtCaret();
  const owner = within === 'node_score' ? (parameters[1] ?? 'node') : (parameters[0] ?? 'job');
  const before = field.value.slice(0, field.selectionStart);
  const hasOwner = /[a-z_]\.$/i.test(before);
  const followsValue = within !== 'schedule' && /[\w)] *$/.test(before) && !/\b(if|in|return|while) *$/.test(before);
  const plus = before.endsWith(' ') ? '+ ' : ' + ';
  edit(field.selectionStart, field.selectionEnd, hasOwner ? name : `${followsValue ? plus : ''}${owner}.${name}`);
}

/** Carries out what the action bar's controls have asked for. @param {View} next @param {View} before */
function followBar(next, before) {
  if (next.hints !== before.hints) {
    nextHint();
    section.scrollTop = 0;
  }
  const example = next.example[1] !== before.example[1] && next.examples[next.example[0]];
  if (example) replaceScript(example[1]);
  if (next.submits !== before.submits) run();
}

/** Undo in the editor brings the previous text back. @param {string} text */
function replaceScript(text) {
  replaceAll(text);
  // A phone's keyboard would hide the result.
  if (isTouch.matches) field.blur();
}

/** @param {import('./attempt-store.mjs').Attempt} attempt */
function restore({ script, backfill = false }) {
  replaceScript(script);
  window.wasmBindings.switchyard_act(JSON.stringify({ script: { restore: { script, backfill } } }));
}

function run() {
  setTyping(false);
  window.wasmBindings.switchyard_act(JSON.stringify({ script: { run: field.value.replace(/\p{Surrogate}/gu, '?') } }));
}

/** While a touch keyboard is open, the editor takes all the room above it. @param {boolean} isTyping */
function setTyping(isTyping) {
  if (!isTyping && section.classList.contains('typing')) field.blur();
  section.classList.toggle('typing', isTyping);
  section.style.setProperty('--visible-top', `${visualViewport?.offsetTop ?? 0}px`);
  section.style.setProperty('--visible-height', `${visualViewport?.height ?? innerHeight}px`);
}

section.addEventListener('keydown', (event) => {
  if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  run();
});
// The app listens for these on the document.
for (const kind of ['copy', 'cut', 'paste']) section.addEventListener(kind, (event) => event.stopPropagation());
field.addEventListener('input', () => {
  save();
  followText();
});
// On a click, and not on focus: the layout must not change under the finger.
editor.addEventListener('click', ({ target }) => {
  if (!isTouch.matches || options.framed || !(target instanceof Element) || target.closest('.fields, button')) return;
  field.focus({ preventScroll: true });
  setTyping(true);
});
document.addEventListener('selectionchange', () => document.activeElement === field && followText());
for (const kind of ['resize', 'scroll']) visualViewport?.addEventListener(kind, () => section.classList.contains('typing') && setTyping(true));
