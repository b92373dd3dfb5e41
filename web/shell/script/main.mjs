// The Script view. It is HTML over the canvas, so that editing works as it does in any text field. src/script.rs drives it.

import { keep, load as stored } from '../classroom/service.mjs';
import { element } from '../elements.mjs';
import { manualPage } from '../link.mjs';
import { make } from '../make.mjs';
import { options } from '../options.mjs';
import { attemptList, showAttempts } from './attempts.mjs';
import { footer, moveHints, scoreboard, showFooter } from './board.mjs';
import { chart } from './chart.mjs';
import { edit, editor, field, load, replaceAll, showError, showSample } from './editor.mjs';

/** @import { Challenge } from './attempts.mjs' */
/** @import { Board, Footer } from './board.mjs' */
/** @import { ScriptError } from './editor.mjs' */

/**
 * @typedef {object} View
 * @property {{ text: string, serial: number }} given the script of the link, scenario or lab that was opened; empty if none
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
 * @property {Footer} footer
 */

/** @typedef {{ box: number[], hole: number[] | null, is_blocked: boolean, sample: string }} Place */

const RHAI_BOOK = 'https://rhai.rs/book/language/';
const isTouch = matchMedia('(pointer: coarse)');

const examples = make('select', { ariaLabel: 'Examples', onchange: chooseExample });
const examplesLabel = make('label', { className: 'examples' }, make('span', {}, 'Examples:'), examples);
const runButton = make('button', { type: 'button', className: 'first run', title: 'Run the script (Ctrl+Enter or Cmd+Enter)', onclick: run }, 'Run');
runButton.setAttribute('aria-keyshortcuts', 'Control+Enter Meta+Enter');
const done = make('button', { type: 'button', className: 'done', onclick: () => setTyping(false) }, 'Done');
const names = make('p', {});
const manual = manualPage('teach/schedulers.html');
const help = make('a', { href: manual ?? RHAI_BOOK, target: '_blank', rel: 'noopener' }, manual ? 'Help' : 'Rhai help');
const board = make('div', { className: 'scoreboard' });
const heading = make('h2', {});
/** Repeats the page's title while the editor covers it. */
const headline = make('p', { className: 'headline' });
const code = make('div', { className: 'code pane' }, make('header', {}, heading, examplesLabel, done, runButton), editor);
const section = make(
  'section',
  { id: 'script', ariaLabel: 'Write your own scheduler', hidden: true },
  headline,
  make('div', { className: 'workbench' }, code, chart, attemptList),
  board,
  footer,
);
const output = make('pre', { className: 'output', role: 'log', ariaLabel: 'Script output', tabIndex: 0, hidden: true });
editor.append(output, make('div', { className: 'fields' }, names, help));

/** @type {View | undefined} */
let view;
/** The script that the text in the editor was derived from. */
let base = '';
let wantsFocus = false;

/** @param {string} json a {@link View} */
export function show(json) {
  const before = view;
  /** @type {View} */
  const next = JSON.parse(json);
  view = next;
  if (!before) element('stage').after(section);
  if (next.given.serial !== before?.given.serial) open(next);
  else if (next.working !== before.working && next.working !== base) saveDraft(next.working);
  if (before && next.reverts !== before.reverts) replaceAll(next.working || next.given.text || next.starter);
  if (JSON.stringify([next.error, next.runs]) !== JSON.stringify([before?.error, before?.runs])) showError(next.error);
  if (next.output !== before?.output) output.textContent = next.output;
  output.hidden = !next.output;
  wantsFocus ||= next.focuses !== (before?.focuses ?? 0);
  if (next.examples.length + 1 !== examples.length) {
    examples.replaceChildren(make('option', { hidden: true }, 'Choose one'), ...next.examples.map(([name]) => make('option', {}, name)));
  }
  examplesLabel.hidden = next.examples.length === 0;
  board.ariaBusy = String(next.is_busy);
  board.replaceChildren(scoreboard(next.board));
  showFooter(next.footer);
  showChallenge(next, before);
  followText();
  takeFocus();
}

/** @param {View} next @param {View | undefined} before */
function showChallenge({ is_challenge, challenge }, before) {
  if (is_challenge !== before?.is_challenge) {
    section.classList.toggle('challenge', is_challenge);
    heading.textContent = is_challenge ? 'Your scheduler' : 'Write your own scheduler';
    moveHints(is_challenge ? { button: heading, list: editor } : undefined);
  }
  if (JSON.stringify(challenge) === JSON.stringify(before?.challenge)) return;
  if (challenge?.step !== before?.challenge?.step) section.scrollTop = 0;
  section.classList.toggle('solved', Boolean(challenge?.result?.is_attempt && challenge.result.is_met));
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
  // The canvas paints its menus and tooltips below this element, so they need a hole.
  const [x, y, w, h] = next.hole ?? [];
  section.style.clipPath = next.hole ? `path(evenodd, "M0 0h${width}v${height}H0Z M${x - left} ${y - top}h${w}v${h}h${-w}Z")` : '';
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

/** A reload keeps the edits to the script that it opens. A run without a script gets the latest draft. @param {View} view */
function open({ given, starter }) {
  const [ofTab, ofBrowser] = options.framed ? [] : [stored('sessionStorage', 'script'), stored('localStorage', 'script')];
  const draft = given.text ? [ofTab].find((one) => one?.base === given.text) : (ofTab ?? ofBrowser);
  base = given.text;
  load(typeof draft?.text === 'string' ? draft.text : given.text || starter);
}

function saveDraft(from = base) {
  base = from;
  if (options.framed) return;
  for (const storage of /** @type {const} */ (['sessionStorage', 'localStorage'])) keep(storage, 'script', { base, text: field.value });
}

/** Updates what depends on the text and the caret: the name of the example, and the fields that the function can use. */
function followText() {
  if (!view) return;
  examples.selectedIndex = view.examples.findIndex(([, text]) => text.trimEnd() === field.value.trimEnd()) + 1;
  const defined = [...field.value.matchAll(/\bfn\s+(\w+)/g)];
  const within = (defined.filter(({ index }) => index <= field.selectionStart).at(-1) ?? defined[0])?.[1];
  const [, label, fields] = view.fields.find(([name]) => name === within) ?? view.fields[0];
  if (names.firstChild?.textContent === label) return;
  const chip = (/** @type {[string, string]} */ [name, about]) => {
    const insert = () => edit(field.selectionStart, field.selectionEnd, name);
    return make('button', { type: 'button', title: about, tabIndex: -1, onclick: insert }, name);
  };
  names.replaceChildren(make('span', {}, label), ...fields.map(chip));
}

function chooseExample() {
  const text = view?.examples[examples.selectedIndex - 1]?.[1];
  if (text === undefined) return;
  replaceAll(text);
  // Arrow keys go on through the examples.
  examples.focus({ preventScroll: true });
  setTyping(false);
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
  saveDraft();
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
