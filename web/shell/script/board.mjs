// The scoreboard and the challenge below the editor. All numbers and sentences come from crates/view/src/script/.

import { make } from '../make.mjs';
import { withCode } from './markup.mjs';

/**
 * @typedef {{ text: string, share: number, tone: '' | 'best' | 'worst' }} Cell
 * @typedef {{ name: string, note: string, kind: string, cells: Cell[] }} Row
 * @typedef {{ title: string, columns: { name: string, about: string }[], rows: Row[] }} Board
 * @typedef {{ title: string, text: string, is_met: boolean, hints: string[] }} Footer
 */

/** @param {Board} board */
export function scoreboard({ title, columns, rows }) {
  const heads = columns.map(({ name, about }) => make('th', { scope: 'col', title: about }, name));
  const body = rows.map(({ name, note, kind, cells }) => make(
    'tr',
    { className: kind },
    make('th', { scope: 'row' }, `${name} `, make('small', {}, note)),
    ...cells.map(cell),
  ));
  return make('table', { ariaLabel: 'Scoreboard' }, make('tr', {}, make('th', { scope: 'col' }, title), ...heads), ...body);
}

/** @param {Cell} cell */
function cell({ text, share, tone }) {
  const bar = make('i', {});
  bar.style.width = `${100 * share}%`;
  const verdict = tone ? [make('span', { className: 'unseen' }, ` (${tone})`)] : [];
  return make('td', { className: tone, title: tone && `The ${tone} of the four` }, make('div', {}, make('span', {}, text, ...verdict), make('span', { className: 'bar' }, bar)));
}

const status = make('p', { role: 'status' });
const more = make('button', { type: 'button', className: 'hint', onclick: () => showHints(shown + 1) });
const list = make('ol', { ariaLive: 'polite', ariaLabel: 'Hints' });
export const footer = make('div', { className: 'footer' }, make('div', {}, status, more), list);

/** @type {string[]} */
let hints = [];
let shown = 0;

/** In a lab, the hints are next to the editor instead of in the footer. @param {{ button: Element, list: Element }} [after] */
export function moveHints(after) {
  (after?.button ?? status).after(more);
  if (after) after.list.after(list);
  else footer.append(list);
}

/** @param {Footer} next */
export function showFooter(next) {
  const isNews = status.textContent !== `${next.title} ${next.text.replaceAll('`', '')}`;
  if (isNews) status.replaceChildren(make('b', {}, next.title), ' ', ...withCode(next.text));
  status.classList.toggle('best', next.is_met);
  const isSame = next.hints.join() === hints.join();
  hints = next.hints;
  if (!isSame || shown === 0) showHints(0);
}

/** After the last hint, the button hides them all. @param {number} count */
function showHints(count) {
  shown = count % (hints.length + 1);
  if (shown === 0) list.replaceChildren();
  else list.append(make('li', {}, ...withCode(hints[shown - 1])));
  more.hidden = hints.length === 0;
  more.textContent = shown === 0 ? 'Show a hint' : shown < hints.length ? 'Another hint' : 'Hide hints';
  const [view, newest] = [footer.parentElement, list.lastElementChild];
  if (!view || !(newest instanceof HTMLElement)) return;
  if (footer.contains(list)) view.scrollTop = view.scrollHeight;
  else list.scrollTop = newest.offsetTop;
}
