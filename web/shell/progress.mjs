// Which labs the visitor has finished. A frame stores nothing on its host's behalf, so there the list lasts as long as the page.

import { options } from './options.mjs';

const KEY = 'switchyard-labs-done';
let names = '';

/** The names of the finished labs, separated by spaces. Another tab may have added to them. */
export function finishedLabs() {
  try {
    if (!options.framed) names = localStorage.getItem(KEY) ?? names;
  } catch {
    // The browser denies storage.
  }
  return names;
}

/** @param {string} name */
export function finishLab(name) {
  save([...new Set([...finishedLabs().split(' '), name])].join(' ').trim());
}

export function resetProgress() {
  save('');
}

/** @param {string} list */
function save(list) {
  names = list;
  try {
    if (!options.framed) localStorage.setItem(KEY, list);
  } catch {
    // Denied or full: the list lasts as long as the page.
  }
}
