// The browser's address bar, title and history. src/navigation/history.rs decides what gets an entry.

import { withAssignment } from './classroom/address.mjs';
import { fragmentOf, hasStarted } from './link.mjs';
import { notify } from './notice.mjs';
import { options } from './options.mjs';

const OWN_TITLE = document.title;
/** Identifies this page load. Safari computes the value anew for each read, and it moves while the device sleeps. */
const LOAD = performance.timeOrigin;

/** The app remembers each entry's location by this number, until the page is loaded again. */
let entry = 0;

/** @param {number} index */
export function setEntry(index) {
  entry = index;
}

/** @param {boolean} isBack */
export function skipEntry(isBack) {
  history.go(isBack ? -1 : 1);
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
  if (method === 'replaceState' && address === location.href && ownEntry(history.state) === entry) return;
  try {
    history[method]({ load: LOAD, entry }, '', address);
  } catch {
    // A sandbox denies this, but Share still has the link.
  }
}

/**
 * The number of an entry that was made since the page loaded.
 * @param {{ load?: number, entry?: number } | null} state
 */
function ownEntry(state) {
  return state?.load === LOAD ? state.entry : undefined;
}

export function watchHistory() {
  // Back and Forward fire both events, and an edited address fires the first one without a state.
  let isOwnEntry = false;
  addEventListener('popstate', ({ state }) => {
    isOwnEntry = state?.load !== undefined;
    if (!isOwnEntry || !hasStarted()) return;
    const [app, index, fragment] = [window.wasmBindings, ownEntry(state), location.hash.slice(1)];
    // The address of a run with the visitor's files is empty, so after a reload, the best that it can do is lead to Your files.
    notify((index === undefined ? app?.switchyard_navigate(fragment || 'v=1&page=files') : app?.switchyard_revisit(fragment, index)) ?? '');
  });
  addEventListener('hashchange', ({ oldURL, newURL }) => {
    const fragment = fragmentOf(newURL);
    if (isOwnEntry || !hasStarted() || fragment === undefined || (fragment === '' && !fragmentOf(oldURL))) return;
    const problem = window.wasmBindings?.switchyard_navigate(fragment);
    if (!problem) return;
    notify(problem);
    setAddress(fragmentOf(oldURL) ?? '');
  });
}
