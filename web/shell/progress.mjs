// Which labs the visitor has started and finished. A frame stores nothing on its host's behalf, so there the lists last as long as the page.

import { options } from './options.mjs';

/** @typedef {'started' | 'done'} Stage */

const names = { started: '', done: '' };

/**
 * The names of the labs at this stage, separated by spaces. Another tab may have added to them.
 * @param {Stage} stage
 */
export function labs(stage) {
  try {
    if (!options.framed) names[stage] = localStorage.getItem(`switchyard-labs-${stage}`) ?? names[stage];
  } catch {
    // The browser denies storage.
  }
  return names[stage];
}

/** @param {string} name @param {Stage} stage */
export function markLab(name, stage) {
  save(stage, [...new Set([...labs(stage).split(' '), name])].join(' ').trim());
}

export function resetProgress() {
  save('started', '');
  save('done', '');
}

/** @param {Stage} stage @param {string} list */
function save(stage, list) {
  names[stage] = list;
  try {
    if (!options.framed) localStorage.setItem(`switchyard-labs-${stage}`, list);
  } catch {
    // Storage is denied or full, so the list lasts as long as the page.
  }
}
