// The browser's address bar, title and history. src/link/history.rs decides what gets an entry.

import { withAssignment } from './classroom/address.mjs';
import { fragmentOf, hasStarted } from './link.mjs';
import { notify } from './notice.mjs';
import { options } from './options.mjs';

const OWN_TITLE = document.title;

/** Each entry stores the run that it describes. Going back to the run that is still shown needn't start it again. */
let run = '';

/** @param {string} number the run's number, counted since the page loaded */
export function setRun(number) {
  run = `${performance.timeOrigin} ${number}`;
}

/** @param {string} title */
export function setTitle(title) {
  const full = title ? `${title} – Switchyard` : OWN_TITLE;
  if (document.title !== full) document.title = full;
}

/** @param {string} fragment */
export function setAddress(fragment) {
  write('replaceState', fragment);
}

/** A demonstration's address stays at the moment before it, so only its slide changes. @param {number} index */
export function setSlide(index) {
  setAddress(location.hash.slice(1).replace(/&slide=[^&]*/, '') + (index > 0 ? `&slide=${index + 1}` : ''));
}

/** @param {string} fragment */
export function pushAddress(fragment) {
  write('pushState', fragment);
}

/**
 * @param {'pushState' | 'replaceState'} method
 * @param {string} fragment
 */
function write(method, fragment) {
  // A frame shares its history with its host, which may also rely on the address that it gave.
  if (options.framed) return;
  const address = Object.assign(new URL(location.href), { hash: withAssignment(fragment) }).href;
  if (method === 'replaceState' && address === location.href && history.state?.run === run) return;
  try {
    history[method]({ run }, '', address);
  } catch {
    // A sandbox denies this, but Share still has the link.
  }
}

export function watchHistory() {
  // Back and Forward fire both events, and an edited address fires the first one without a state.
  let isOwnEntry = false;
  addEventListener('popstate', ({ state }) => {
    isOwnEntry = state?.run !== undefined;
    if (!isOwnEntry || !hasStarted()) return;
    const isSameRun = state.run === run;
    // The address of a run with the visitor's files is empty, so the best that it can do is lead to those files.
    const fragment = location.hash.slice(1) || (isSameRun ? '' : 'v=1&page=files');
    notify(window.wasmBindings?.switchyard_navigate(fragment, isSameRun) ?? '');
  });
  addEventListener('hashchange', ({ oldURL, newURL }) => {
    const fragment = fragmentOf(newURL);
    if (isOwnEntry || !hasStarted() || fragment === undefined || (fragment === '' && !fragmentOf(oldURL))) return;
    const problem = window.wasmBindings?.switchyard_navigate(fragment, false);
    if (!problem) return;
    notify(problem);
    setAddress(fragmentOf(oldURL) ?? '');
  });
}
