// The code editor: a transparent textarea over a colored copy of its text. The browser does all the editing.

import { make } from '../make.mjs';
import { highlight } from './highlight.mjs';
import { withCode } from './markup.mjs';

/**
 * @typedef {object} ScriptError
 * @property {string | null} hint follows the message
 * @property {string} message
 * @property {string} script the text that has the error
 * @property {number | null} line counted from 1
 * @property {number | null} column counted from 1, in characters
 * @property {string | null} replacement for the word at that place
 */

const INDENT = '    ';

export const field = make('textarea', { ariaLabel: 'Scheduler script', spellcheck: false, autocomplete: 'off', autocapitalize: 'off' });
field.setAttribute('autocorrect', 'off');
field.setAttribute('aria-describedby', 'script-keys script-error');
const lines = make('div', { className: 'lines', ariaHidden: 'true' });
const keys = make('p', { id: 'script-keys', hidden: true }, 'Press Control or Command and Enter to run. Tab indents. To leave the editor, press Escape and then Tab.');
const message = make('div', { id: 'script-error', role: 'alert' });
const sheet = make('div', { className: 'sheet' }, lines, field);
const scroller = make('div', { className: 'scroller' }, sheet);
export const editor = make('div', { className: 'editor' }, scroller, message, keys);

/** @type {ScriptError | null} */
let error = null;
/** The priority of one job, and the script that computed it. */
let sample = { script: '', text: '' };
/** Whether the last key was Escape, so that Tab moves the focus. */
let isLeaving = false;

/** @param {number} offset @returns {number} counted from 0 */
const lineAt = (offset) => field.value.slice(0, offset).split('\n').length - 1;
/** @param {number} line counted from 0 */
const startOf = (line) => field.value.split('\n').slice(0, line).reduce((sum, text) => sum + text.length + 1, 0);
/** The engine ignores blank lines at the end. @param {string} text */
const lineCount = (text) => text.trimEnd().split('\n').length;
const caret = () => (field.selectionDirection === 'backward' ? field.selectionStart : field.selectionEnd);

/**
 * Replaces a range as if the user had typed, so that Undo reverts it.
 * @param {number} start
 * @param {number} end
 * @param {string} text
 */
export function edit(start, end, text) {
  field.focus({ preventScroll: true });
  field.setSelectionRange(start, end);
  if (start === end && text === '') return;
  // No other way of changing a textarea keeps its undo history.
  if (document.activeElement === field && document.execCommand(text ? 'insertText' : 'delete', false, text)) return;
  field.setRangeText(text, start, end, 'end');
  field.dispatchEvent(new Event('input', { bubbles: true }));
}

/** Replaces the whole text in a way that Undo reverts. @param {string} text */
export function replaceAll(text) {
  edit(0, field.value.length, text);
  showStart();
}

/** Shows another script, without taking the focus. @param {string} text */
export function load(text) {
  field.value = text;
  render();
  showStart();
}

/** Puts the caret after the first line of code in the first function, where a field is most likely to go. */
function showStart() {
  const offset = /^[\s\S]*?^fn .*\n(?:\s*\/\/.*\n)*.*?(?=\s*(\/\/|$))/m.exec(field.value)?.[0].length ?? 0;
  field.setSelectionRange(offset, offset);
  scroller.scrollTop = 0;
  followCaret();
}

/** @param {ScriptError | null} next */
export function showError(next) {
  error = next;
  editor.classList.toggle('failed', Boolean(error));
  field.ariaInvalid = error ? 'true' : null;
  message.replaceChildren(...(error ? describe(error) : []));
  const word = faultyWord();
  // The message makes room for itself only below the caret.
  if (word && lineAt(field.selectionEnd) !== lineAt(word.start)) field.setSelectionRange(word.end, word.end);
  render();
  if (word) reveal(lines.children[lineAt(word.start)], message.offsetHeight);
}

/** @param {string} script @param {string} text */
export function showSample(script, text) {
  sample = { script, text };
  for (const line of lines.querySelectorAll('[data-sample]')) line.removeAttribute('data-sample');
  const line = field.value.trimEnd() === script && !error ? lines.children[script.split('\n').findIndex((one) => /^\s*fn\s+priority\b/.test(one))] : undefined;
  if (text && (line?.textContent?.length ?? 0) < 24) line?.setAttribute('data-sample', text);
}

/** @param {ScriptError} error */
function describe({ message, hint, line, replacement }) {
  const place = line ? [make('span', { className: 'place' }, `Line ${line}: `)] : [];
  const words = make('p', {}, make('b', {}, ...place, ...withCode(message)), ' ', ...withCode(hint ?? ''));
  const replace = () => {
    const word = faultyWord();
    if (word && replacement) edit(word.start, word.end, replacement);
  };
  return replacement ? [words, make('button', { type: 'button', onclick: replace }, 'Replace')] : [words];
}

/** Where the error is in the text, unless its line has changed or moved. */
function faultyWord() {
  if (!error?.line) return undefined;
  const text = field.value.split('\n')[error.line - 1];
  if (text === undefined || text.trimEnd() !== error.script.split('\n')[error.line - 1]?.trimEnd()) return undefined;
  const before = [...text].slice(0, (error.column ?? 1) - 1).join('').length;
  const start = startOf(error.line - 1) + before;
  return { start, end: start + (error.column ? (text.slice(before).match(/^(\w+|.)/)?.[0].length ?? 0) : 0) };
}

function render() {
  lines.replaceChildren(...highlight(field.value));
  const word = faultyWord();
  if (word) underline(word);
  const button = message.querySelector('button');
  if (button) button.hidden = !word;
  showSample(sample.script, sample.text);
  followCaret();
}

/** @param {{ start: number, end: number }} word */
function underline({ start, end }) {
  const before = field.value.slice(startOf(lineAt(start)), start);
  lines.children[lineAt(start)].append(make('div', { className: 'underline' }, before, make('u', {}, field.value.slice(start, end))));
}

/**
 * Marks the caret's line, and places the error message. A textarea can't have a gap between two lines, so the message only
 * pushes the colored copy apart while the selection is above it. Otherwise it moves to the bottom of the editor.
 */
function followCaret() {
  const hasSameLines = error && lineCount(error.script) === lineCount(field.value);
  const faulty = error?.line && hasSameLines ? lines.children[error.line - 1] : undefined;
  const isInline = faulty instanceof HTMLElement && lineAt(field.selectionEnd) < (error?.line ?? 0);
  const current = lines.children[lineAt(caret())];
  for (const line of lines.children) {
    line.classList.toggle('current', line === current);
    line.classList.toggle('faulty', line === faulty);
    line.classList.toggle('split', line === faulty && isInline);
  }
  const parent = isInline ? sheet : editor;
  if (message.parentNode !== parent) (isInline ? field : scroller).after(message);
  if (!isInline) return;
  message.style.top = `${faulty.offsetTop + faulty.offsetHeight}px`;
  sheet.style.setProperty('--gap', `${message.offsetHeight}px`);
}

/**
 * `scrollIntoView` would also scroll a page that embeds this one.
 * @param {Element | undefined} line
 * @param {number} below how much room to leave below it
 */
function reveal(line, below = 0) {
  if (!(line instanceof HTMLElement)) return;
  const bottom = line.offsetTop + line.offsetHeight + below + 4;
  scroller.scrollTop = Math.min(Math.max(scroller.scrollTop, bottom - scroller.clientHeight), line.offsetTop);
}

/** Puts the caret where a line below the message was clicked. @param {MouseEvent} event */
function onClickBelowMessage(event) {
  const line = event.target instanceof Element ? event.target.closest('.lines > div') : null;
  if (!line) return;
  event.preventDefault();
  const before = new Range();
  before.selectNodeContents(line);
  const position = document.caretPositionFromPoint?.(event.clientX, event.clientY);
  if (position && line.contains(position.offsetNode)) before.setEnd(position.offsetNode, position.offset);
  const offset = startOf([...lines.children].indexOf(line)) + before.toString().length;
  edit(offset, offset, '');
  followCaret();
}

/** Indents the selected lines, or removes one level. @param {boolean} isBack */
function indent(isBack) {
  const { selectionStart: start, selectionEnd: end, value } = field;
  if (start === end && !isBack) return edit(start, end, INDENT);
  const from = startOf(lineAt(start));
  const to = start === end ? startOf(lineAt(end) + 1) - 1 : end;
  const old = value.slice(from, to);
  const text = isBack ? old.replace(/^( {1,4}|\t)/gm, '') : old.replace(/^(?=.)/gm, INDENT);
  if (text === old) return;
  edit(from, to, text);
  const last = Math.max(from, end + text.length - old.length);
  field.setSelectionRange(start === end ? last : from, last);
}

function breakLine() {
  const before = field.value.slice(startOf(lineAt(field.selectionStart)), field.selectionStart);
  edit(field.selectionStart, field.selectionEnd, `\n${before.match(/^\s*/)?.[0]}${before.trimEnd().endsWith('{') ? INDENT : ''}`);
}

/** @param {KeyboardEvent} event */
function onKey(event) {
  if (event.key === 'Shift') return;
  const mayLeave = isLeaving;
  isLeaving = event.key === 'Escape';
  const isPlain = !(event.ctrlKey || event.metaKey || event.altKey);
  const { selectionStart: start, selectionEnd: end } = field;
  const before = field.value.slice(startOf(lineAt(start)), start);
  if (isPlain && event.key === 'Tab' && !mayLeave) indent(event.shiftKey);
  else if (isPlain && event.key === 'Enter') breakLine();
  else if (event.key === '}' && /^ {4,}$/.test(before)) edit(start - INDENT.length, end, '}');
  else return;
  event.preventDefault();
}

field.addEventListener('keydown', onKey);
field.addEventListener('blur', () => { isLeaving = false; });
field.addEventListener('input', () => {
  render();
  // It may have scrolled before the copy, which sets its height, had grown.
  field.scrollTop = 0;
  reveal(lines.children[lineAt(caret())]);
});
document.addEventListener('selectionchange', () => document.activeElement === field && followCaret());
lines.addEventListener('mousedown', onClickBelowMessage);
new ResizeObserver(followCaret).observe(scroller);
