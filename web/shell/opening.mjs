// The card of a link that takes long to open, or needs something from the visitor.

import { element } from './elements.mjs';
import { pickFile } from './files.mjs';
import { make } from './make.mjs';
import { options } from './options.mjs';
import { blockStage } from './regions.mjs';

/** @type {Record<string, { title: string, about?: string, buttons: Record<string, string> }>} */
const CARDS = {
  fetch: { title: 'Opening link', buttons: { cancel: 'Cancel' } },
  reading: { title: 'Opening link', about: 'Your files stay in this browser.', buttons: { cancel: 'Cancel' } },
  replay: { title: 'Opening link', about: 'This simulation starts partway through a workload.', buttons: { cancel: 'Cancel' } },
  progress: { title: 'Starting the simulation', about: 'Fast-forwarding to the moment at which it opens.', buttons: { stop: 'Stop here', cancel: 'Cancel' } },
  trace: {
    title: 'This link needs the original files',
    about: 'Links don’t contain traces or cluster files. Open the same files to continue. They stay in this browser.',
    buttons: { pick: 'Choose file', cancel: 'Cancel' },
  },
};

/** @type {{ kind: string, veil: HTMLElement, status: HTMLElement, bar: HTMLProgressElement } | undefined} */
let shown;
let pressed = '';

/** @param {string} kind */
function build(kind) {
  const { title, about = '', buttons } = CARDS[kind];
  // Progress changes too often to be read aloud.
  const status = make('p', { role: kind === 'progress' ? null : 'status' });
  const bar = make('progress', { hidden: kind === 'fetch' || kind === 'trace', ariaLabel: kind === 'reading' ? 'File reading progress' : 'Simulation progress' });
  const row = Object.entries(buttons).map(([name, words]) => {
    const onclick = name === 'pick' ? () => pickFile() : () => { pressed = name; };
    return make('button', { onclick, className: name === 'pick' ? 'gold' : '' }, words);
  });
  const card = make('div', { className: 'card', role: 'dialog', ariaLabel: title }, make('h1', {}, title), make('p', { className: 'fine' }, about), bar, status, make('div', { className: 'buttons' }, ...row));
  card.onkeydown = (event) => { if (event.key === 'Escape') pressed = 'cancel'; };
  const veil = make('div', { id: 'opening' }, card);
  document.body.append(veil);
  blockStage(true);
  if (!options.framed) row[0].focus();
  return { kind, veil, status, bar };
}

/**
 * Returns the name of the button that was pressed since the last call.
 * @param {string} kind
 * @param {string} words
 * @param {number} share
 * @param {boolean} covers hides the page below
 */
export function showOpening(kind, words, share, covers) {
  if (shown?.kind !== kind) {
    hideOpening();
    shown = build(kind);
  }
  shown.veil.classList.toggle('covers', covers);
  if (shown.status.textContent !== words) shown.status.textContent = words;
  shown.bar.value = share;
  const answer = pressed;
  pressed = '';
  return answer;
}

export function hideOpening() {
  if (!shown) return;
  const hadFocus = shown.veil.contains(document.activeElement);
  shown.veil.remove();
  blockStage(false);
  if (hadFocus) element('switchyard-canvas').focus();
  shown = undefined;
  pressed = '';
}
