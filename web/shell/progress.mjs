// Which labs the visitor has started and finished, and where they left off.
// A frame stores nothing on its host's behalf, so there the lists last as long as the page.

import { assignmentIn } from './classroom/address.mjs';
import { closeDialog, confirmDialog } from './classroom/widgets.mjs';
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
  confirmDialog('Reset your progress?', 'Learn will forget which labs you have finished, and your place in the others.', 'Reset', closeDialog, () => {
    save('started', '');
    save('done', '');
    savePlaces('lab', {});
    closeDialog();
    window.wasmBindings.switchyard_html('intents', '', JSON.stringify([{ lab: 'show_list' }]));
  });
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

/** @typedef {'lab' | 'incident' | 'tab'} Kind */

/** A lab can be resumed on another day. The rest only has to survive a reload. @param {Kind} kind */
const storageFor = (kind) => (kind === 'lab' ? localStorage : sessionStorage);

/** @param {Kind} kind @returns {Record<string, unknown>} */
function places(kind) {
  try {
    return options.framed ? {} : { ...JSON.parse(storageFor(kind).getItem(`switchyard-places-${kind}`) ?? '{}') };
  } catch {
    // Storage is denied or damaged.
    return {};
  }
}

/** @param {Kind} kind @param {Record<string, unknown>} all */
function savePlaces(kind, all) {
  try {
    if (!options.framed) storageFor(kind).setItem(`switchyard-places-${kind}`, JSON.stringify(all));
  } catch {
    // Storage is denied or full, so the visitor will start over.
  }
}

/** Where the visitor left off, or an empty string. @param {Kind} kind @param {string} name */
export function savedPlace(kind, name) {
  const place = places(kind)[name];
  // On a shared computer, someone else's moves must not end up in an assignment.
  return typeof place === 'string' && !(kind === 'lab' && assignmentIn(location.hash)) ? place : '';
}

/** @param {Kind} kind @param {string} name @param {string} place empty to forget it */
export function savePlace(kind, name, place) {
  savePlaces(kind, { ...places(kind), [name]: place || undefined });
}
