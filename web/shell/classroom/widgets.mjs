// The dialog, the bar and the fields that the classroom's tools are made of.

import { element } from '../elements.mjs';
import { make } from '../make.mjs';
import { notify } from '../notice.mjs';
import { linkTo, publicAddressField } from '../public-address.mjs';
import { copyText } from '../report.mjs';
import { file } from '../save.mjs';

/** Some mail and chat programs cut longer addresses. */
const SAFE_LENGTH = 2000;

export function closeDialog() {
  document.getElementById('classroom')?.remove();
  element('switchyard-canvas').focus();
}

/**
 * Replaces the classroom's dialog.
 * @param {string} title
 * @param {(Node | string)[]} contents
 */
export function showDialog(title, ...contents) {
  closeDialog();
  const close = make('button', { className: 'close', ariaLabel: 'Close', onclick: closeDialog }, '×');
  const status = make('p', { className: 'fine', role: 'status' });
  const card = make('div', { className: 'card' }, make('h1', {}, title), ...contents, status, close);
  const dialog = make('dialog', { id: 'classroom', ariaLabel: title, onclose: closeDialog }, card);
  // The app listens on the document, and would take the clipboard for its own fields.
  for (const kind of ['copy', 'cut', 'paste']) dialog.addEventListener(kind, (event) => event.stopPropagation());
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

/** @param {string} sentence shown in the dialog, or else as a notice */
export function say(sentence) {
  const status = document.querySelector('#classroom [role=status]');
  if (!status) return notify(sentence);
  status.textContent = sentence;
  status.scrollIntoView({ block: 'nearest' });
}

/** @param {() => unknown} action whose failure is shown to the user */
export async function attempt(action) {
  try {
    await action();
  } catch (error) {
    say(error instanceof Error ? error.message : String(error));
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

export const MAIN = { className: 'first' };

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
 * A link as text, and the button that copies it.
 * @param {string} fragment
 */
export function linkField(fragment) {
  const url = linkTo(fragment);
  const text = make('textarea', { className: 'link', readOnly: true, rows: 3, value: url });
  // Otherwise the field scrolls to its end when it gets the focus.
  text.setSelectionRange(0, 0);
  const copy = button('Copy link', async () => {
    text.select();
    say((await copyText(text.value)) || document.execCommand('copy') ? 'Link copied.' : 'Copy the selected link manually.');
  }, MAIN);
  const warning = url.length > SAFE_LENGTH ? hint('This link is long, and some chat apps may truncate it. Post it on your course page.') : '';
  const address = publicAddressField(() => { text.value = linkTo(fragment); });
  return { shown: make('div', {}, field('Link', text), warning, address), copy };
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
