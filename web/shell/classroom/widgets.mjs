// The dialog, the bar and the fields that the classroom's tools are made of.

import { copyText } from '../clipboard.mjs';
import { element } from '../elements.mjs';
import { make } from '../make.mjs';
import { notify } from '../notice.mjs';
import { options } from '../options.mjs';
import { linkTo, publicAddressField } from '../public-address.mjs';
import { file } from '../save.mjs';

/** Some mail and chat programs cut longer addresses. */
const SAFE_LENGTH = 2000;

export function closeDialog() {
  const dialog = document.getElementById('classroom');
  if (!(dialog instanceof HTMLDialogElement)) return;
  dialog.onclose = null;
  // Above the class page, this returns the focus to the button that opened it.
  dialog.close();
  dialog.remove();
  if (mayTakeFocus()) element('switchyard-canvas').focus();
}

/** A frame must not take the focus from its host, which would also scroll there. */
const mayTakeFocus = () => !options.framed || document.hasFocus();

/** @param {HTMLDialogElement} dialog */
function openDialog(dialog) {
  // The app listens on the document, and would take the clipboard for its own fields.
  for (const kind of ['copy', 'cut', 'paste']) dialog.addEventListener(kind, (event) => event.stopPropagation());
  document.body.append(dialog);
  if (mayTakeFocus()) dialog.showModal();
  else dialog.open = true;
  return dialog;
}

// Such a dialog becomes modal when the focus enters the page behind it, so that the keyboard reaches it.
addEventListener('focusin', () => setTimeout(() => {
  const dialog = document.querySelector('#classroom:not(:modal)');
  if (!(dialog instanceof HTMLDialogElement) || dialog.contains(document.activeElement) || !mayTakeFocus()) return;
  dialog.open = false;
  dialog.showModal();
}), true);
addEventListener('keydown', ({ key }) => key === 'Escape' && document.querySelector('#classroom:not(:modal)') && closeDialog(), true);

/**
 * Replaces the classroom's dialog.
 * @param {string} title
 * @param {(Node | string)[]} contents
 */
export function showDialog(title, ...contents) {
  closeDialog();
  const close = make('button', { className: 'close', ariaLabel: 'Close', onclick: closeDialog });
  const status = make('p', { className: 'fine', role: 'status' });
  const card = make('div', { className: 'card' }, make('h1', { dir: 'auto' }, title), ...contents, status, close);
  return openDialog(make('dialog', { id: 'classroom', ariaLabel: title, onclose: closeDialog, oninput: clearError }, card));
}

/**
 * Asks before something is lost. A sandboxed frame can't use `confirm`.
 * @param {string} title @param {string} text @param {string} label @param {() => unknown} cancel @param {() => unknown} action
 */
export function confirmDialog(title, text, label, cancel, action, cancelLabel = 'Cancel') {
  showDialog(title, make('p', {}, text), buttons(button(cancelLabel, cancel), button(label, action)));
}

/**
 * Shows a page that covers the app, or replaces its contents. The browser's Back button closes the topmost one.
 * @param {{ id: string, title: string, subtitle: string, back: string, leave?: () => unknown }} page
 * @param {(Node | string)[]} contents
 */
export function showPage({ id, title, subtitle, back, leave }, ...contents) {
  const open = document.getElementById(id);
  const page = open instanceof HTMLDialogElement ? open : openDialog(make('dialog', { id, className: 'class-page' }));
  page.onclose = () => page.remove();
  const brand = make('b', {}, ...element('title').cloneNode(true).childNodes);
  const heading = make('h1', { tabIndex: -1 }, title);
  const exit = button(back, () => {
    page.close();
    leave?.();
  });
  page.ariaLabel = title;
  page.replaceChildren(make('header', {}, brand, exit, heading, make('p', {}, subtitle)), ...contents);
  heading.focus();
  return page;
}

/** Takes the files that are dropped while a dialog is open. @param {HTMLElement} dialog @param {(files: File[]) => unknown} take */
export function onDrop(dialog, take) {
  dialog.ondrop = (event) => {
    const files = [...event.dataTransfer?.files ?? []];
    if (files.length === 0) return;
    event.preventDefault();
    attempt(() => take(files));
  };
}

/** @param {string} sentence shown in the dialog, or else as a notice */
export function say(sentence, isError = false) {
  const status = document.querySelector('#classroom [role=status]');
  if (!status) return notify(sentence);
  status.textContent = sentence;
  status.classList.toggle('error', isError);
  status.scrollIntoView({ block: 'nearest' });
}

/** An error is about the last try, so it leaves with the next try or edit. */
function clearError() {
  const status = document.querySelector('#classroom [role=status].error');
  status?.classList.remove('error');
  status?.replaceChildren();
}

/** @param {() => unknown} action whose failure is shown to the user */
export async function attempt(action) {
  clearError();
  try {
    await action();
  } catch (error) {
    say(error instanceof Error ? error.message : String(error), true);
  }
}

/**
 * It ignores clicks while its action is under way.
 * @param {string} label
 * @param {() => unknown} action
 * @param {Partial<HTMLButtonElement>} [properties]
 */
export function button(label, action, properties) {
  const made = make('button', { ...properties }, label);
  made.onclick = async () => {
    if (made.ariaBusy) return;
    made.ariaBusy = 'true';
    await attempt(action);
    made.ariaBusy = null;
  };
  return made;
}

export const MAIN = { className: 'gold' };
export const QUIET = { className: 'plain' };

/** @param {(Node | string)[]} all */
export function buttons(...all) {
  return make('div', { className: 'buttons' }, ...all);
}

/** @param {string} text */
export function hint(text) {
  return make('p', { className: 'fine' }, text);
}

/**
 * @param {string} label
 * @param {HTMLElement} input
 */
export function field(label, input) {
  return make('label', { className: 'field' }, label, input);
}

/**
 * Shows a bar below the page, which gets shorter so that nothing is covered. Without contents, the bar goes away.
 * @param {string} name
 * @param {(Node | string)[]} contents
 */
export function showBar(name, ...contents) {
  const bars = element('bars');
  bars.querySelector(`[aria-label="${name}"]`)?.remove();
  if (contents.length > 0) bars.append(make('section', { ariaLabel: name }, ...contents));
}

new ResizeObserver(() => { element('stage').style.bottom = `${element('bars').offsetHeight}px`; }).observe(element('bars'));

/**
 * Read-only text, and the button that copies it.
 * @param {string} name @param {string} value @param {string} label of the button
 */
export function copyField(name, value, label, done = `${name} copied.`) {
  const text = make('textarea', { className: 'link', readOnly: true, rows: 3, value });
  // Otherwise the field scrolls to its end when it gets the focus.
  text.setSelectionRange(0, 0);
  const copy = button(label, async () => {
    text.select();
    // The older command comes first in a frame, which usually has no access to the clipboard.
    const isCopied = (options.framed && document.execCommand('copy')) || (await copyText(text.value)) || document.execCommand('copy');
    say(isCopied ? done : 'The browser blocked the clipboard. Copy the selected text manually.');
  }, MAIN);
  return { text, shown: field(name, text), copy };
}

/**
 * A link for other people, and the button that copies it.
 * @param {string} fragment
 */
export function linkField(fragment) {
  const url = linkTo(fragment);
  const { text, shown, copy } = copyField('Link', url, 'Copy link');
  const warning = url.length > SAFE_LENGTH ? hint('This link is long, and some chat apps may truncate it. Post it on your course page.') : '';
  const address = publicAddressField(() => { text.value = linkTo(fragment); });
  return { shown: make('div', {}, shown, warning, address), copy };
}

/**
 * @param {string} name
 * @param {string} extension
 * @param {string} text
 */
export function download(name, extension, text) {
  const words = name.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? ['switchyard'];
  file(`${words.join('-').slice(0, 80)}.${extension}`, 'application/octet-stream', new TextEncoder().encode(text));
}

/**
 * Opens the browser's file dialog.
 * @param {Partial<HTMLInputElement>} properties
 * @param {(files: File[]) => unknown} take
 */
export function pick(properties, take) {
  const input = make('input', { type: 'file', multiple: true, ...properties });
  input.onchange = () => attempt(() => take([...input.files ?? []]));
  input.click();
}
