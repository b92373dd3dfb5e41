// The table that compares a script with the built-in policies. All numbers and sentences come from crates/page/view/src/script/.

import { make } from '../make.mjs';

/**
 * @typedef {{ text: string, share: number, tone: '' | 'best' | 'worst' }} Cell
 * @typedef {{ name: string, note: string, kind: string, cells: Cell[] }} Row
 * @typedef {{ title: string, columns: { name: string, about: string }[], rows: Row[] }} Board
 */

/** @param {Board} board */
export function scoreboard({ title, columns, rows }) {
  const heads = columns.map(({ name, about }) => make('th', { scope: 'col', title: about }, name));
  const body = rows.map(({ name, note, kind, cells }) => make(
    'tr',
    { className: kind },
    make('th', { scope: 'row' }, note ? `${name} (${note.toLowerCase()})` : name),
    ...cells.map(cell),
  ));
  return make('table', { ariaLabel: 'Scoreboard' }, make('tr', {}, make('th', { scope: 'col' }, title), ...heads), ...body);
}

/** @param {Cell} cell */
function cell({ text, tone }) {
  const verdict = tone ? [make('span', { className: 'unseen' }, ` (${tone})`)] : [];
  return make('td', { className: tone, title: tone && `The ${tone} of the four` }, text, ...verdict);
}
