// Keeps the editor's text across reloads. A script from a link or a lab never replaces the visitor's own draft.

import { keep, load } from '../classroom/service.mjs';
import { options } from '../options.mjs';

/** @typedef {{ base: string, text: string }} Draft `base` is the script that `text` was derived from. */

/** @param {'localStorage' | 'sessionStorage'} storage @param {string} key @returns {Draft | undefined} */
function read(storage, key) {
  const draft = options.framed ? undefined : load(storage, key);
  return typeof draft?.text === 'string' ? draft : undefined;
}

export const ownDraft = () => read('sessionStorage', 'script') ?? read('localStorage', 'script');

/** The text to show for a script that a link or a lab has opened, or nothing if it is the visitor's own. @param {string} base */
export function givenText(base) {
  const edited = read('sessionStorage', 'given-script');
  if (edited?.base === base) return edited.text;
  return base && read('sessionStorage', 'script')?.base !== base ? base : undefined;
}

/** @param {Draft} draft @param {boolean} isOwn */
export function saveDraft(draft, isOwn) {
  if (options.framed) return;
  keep('sessionStorage', isOwn ? 'script' : 'given-script', draft);
  if (isOwn) keep('localStorage', 'script', draft);
}
