// Shows the scripts that a link leaves out while the visitor's files are open, and offers to include them.

import { make } from '../make.mjs';

/**
 * @typedef {object} Withheld
 * @property {string[]} scripts
 * @property {string[]} names those from the run's files that the scripts contain
 * @property {string | null} fragment the link with the scripts, if they fit
 */

/**
 * @param {Withheld} withheld
 * @param {(fragment: string | null) => void} choose gets the link with the scripts, or null for the one without
 */
export function scriptChoice({ scripts, names, fragment }, choose) {
  const box = make('input', { type: 'checkbox', onchange: () => choose(box.checked ? fragment : null) });
  const warning = names.length > 0
    ? `Your script contains these names from your files: ${names.join(', ')}.`
    : 'Check your script for names from your files before you share it.';
  return make('div', { className: 'script' },
    make('p', { className: 'note' }, warning),
    make('textarea', { readOnly: true, rows: 5, ariaLabel: 'Your script', value: scripts.join('\n\n') }),
    fragment ? make('label', {}, box, 'Include the script in the link') : make('p', { className: 'fine' }, 'It is too long for a link.'));
}
