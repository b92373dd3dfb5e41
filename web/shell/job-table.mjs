// Typing, pasting and keys in the table of Jobs by hand. The app checks every value: see crates/interaction/exercises/src/job_table/.

import { focusCanvas } from './focus.mjs';
import { options } from './options.mjs';
import { topDialog } from './regions.mjs';
import { blockNamed } from './text/main.mjs';

const table = blockNamed('jobs').element;

export function watchJobTable() {
  table.addEventListener('input', ({ target }) => target instanceof HTMLInputElement && report(target));
  table.addEventListener('focusout', ({ target }) => {
    if (!(target instanceof HTMLInputElement)) return;
    window.wasmBindings.switchyard_html('value', 'JobTableField', '');
    send({ job_table: 'leave' });
  });
  table.addEventListener('keydown', onFieldKey);
  table.addEventListener('click', ({ target }) => target instanceof Element && target.matches('[data-adds]') && revealNewRow());
  addEventListener('paste', onPaste, true);
  addEventListener('keydown', onShortcut, true);
}

/** @param {unknown} intent */
function send(intent) {
  window.wasmBindings.switchyard_html('intents', '', JSON.stringify([intent]));
}

/** @param {HTMLInputElement} input */
function report({ dataset: { field }, value }) {
  window.wasmBindings.switchyard_html('value', 'JobTableField', `${field}=${value}`);
  send({ job_table: { type: [field, value] } });
}

/** Whether the table can be edited, and no dialog or other field has the keyboard. */
function isActive() {
  return table.isConnected && table.querySelector('input') && !topDialog() && !document.querySelector('body > dialog[open]')
    && !document.activeElement?.matches('textarea, input:not([data-field])');
}

function revealNewRow() {
  const rows = table.querySelector('tbody');
  if (!rows) return;
  new MutationObserver((_, observer) => {
    observer.disconnect();
    const scroller = rows.closest('.scroller');
    if (scroller && rows.parentElement) scroller.scrollTop = rows.parentElement.offsetHeight - scroller.clientHeight;
  }).observe(rows, { childList: true });
}

/** @param {ClipboardEvent} event */
function onPaste(event) {
  const text = event.clipboardData?.getData('text/plain') ?? '';
  const field = document.activeElement?.getAttribute('data-field') ?? '';
  // A single value goes into the field as usual.
  if (!text || !isActive() || (field && !/[\s;|]|,.*,/.test(text.trim()))) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  // A field would keep its old text for as long as it has the focus.
  focusCanvas();
  send({ job_table: { paste: [field, text] } });
}

/** @param {KeyboardEvent} event */
function onShortcut(event) {
  if (!(event.ctrlKey || event.metaKey) || !['v', 'z'].includes(event.key) || !isActive()) return;
  // The canvas would cancel the key, and with it the paste.
  event.stopImmediatePropagation();
  if (event.key === 'v') return;
  event.preventDefault();
  if (document.activeElement?.matches('input')) focusCanvas();
  send('undo');
}

/** The arrows step a number, Enter moves down its column, and a clicker still works. @param {KeyboardEvent} event */
function onFieldKey(event) {
  const { target, key } = event;
  if (!(target instanceof HTMLInputElement)) return;
  if (key === 'ArrowUp' || key === 'ArrowDown') {
    const stepped = Number(target.value.replace(',', '.')) + (key === 'ArrowUp' ? 1 : -1);
    if (stepped >= 0) target.value = String(Math.round(100 * stepped) / 100);
    report(target);
  } else if (key === 'Enter') {
    const column = [...table.querySelectorAll('input')].filter(({ dataset }) => dataset.field?.slice(1) === target.dataset.field?.slice(1));
    column.at((column.indexOf(target) + (event.shiftKey ? -1 : 1)) % column.length)?.focus();
  } else if (key === 'Escape') {
    focusCanvas();
  } else if ((key === 'PageDown' || key === 'PageUp') && !options.framed) {
    send({ job_table: key === 'PageDown' ? 'next_event' : 'previous_event' });
  } else {
    return;
  }
  event.preventDefault();
}
