// The browser's address bar, title and history. src/navigation/history/ decides what gets an entry.

import { withAssignment } from './classroom/address.mjs';
import { fragmentOf, hasStarted } from './link.mjs';
import { notify } from './notice.mjs';
import { options } from './options.mjs';
import { version } from './report.mjs';

const OWN_TITLE = document.title;
const saved = takeSaved();
/** Identifies the page load that began this history. Safari computes the value anew for each read, and it moves while the device sleeps. */
const LOAD = saved ? history.state.load : performance.timeOrigin;

/** The app remembers each entry's location by this number. */
let entry = saved ? history.state.entry : 0;
/** The app has dialogs too, which aren't children of the body. @type {HTMLDialogElement[]} */
let dialogs = [];

/** Another version of the app might not be able to read the history. @param {number} load */
function storageKey(load) {
  return `switchyard-history-${version()}-${load}`;
}

/** It is only read once, because it would be out of date after a crash. */
function takeSaved(load = history.state?.load) {
  try {
    const text = sessionStorage.getItem(storageKey(load));
    sessionStorage.removeItem(storageKey(load));
    return text;
  } catch {
    // Storage is denied, so a reload opens the address.
    return null;
  }
}

function save() {
  try {
    const text = hasStarted() ? window.wasmBindings?.switchyard_history() : saved;
    if (text) sessionStorage.setItem(storageKey(LOAD), text);
  } catch {
    // Storage is denied or full, or the app has failed.
  }
}

export function savedHistory() {
  return saved ? `[${entry},${saved}]` : '';
}

export function openDialogs() {
  return dialogs.length;
}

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
  attempt(() => history[method]({ load: LOAD, entry }, '', address));
}

/** @param {() => void} change */
function attempt(change) {
  try {
    change();
  } catch {
    // A sandbox denies changes to the history, but Share still has the link.
  }
}

/**
 * The number of an entry that the app knows.
 * @param {{ load?: number, entry?: number } | null} state
 */
function ownEntry(state) {
  return state?.load === LOAD ? state?.entry : undefined;
}

/** Each dialog gets an entry, so that Back closes it. */
function watchDialogs() {
  const observer = new MutationObserver(() => {
    const before = dialogs.length;
    dialogs = [...document.querySelectorAll('body > dialog[open]')].filter((dialog) => dialog instanceof HTMLDialogElement);
    if (dialogs.length !== before && hasStarted()) window.wasmBindings?.switchyard_dialogs_changed();
  });
  observer.observe(document.body, { childList: true });
  observer.observe(document.documentElement, { subtree: true, attributeFilter: ['open'] });
  addEventListener('popstate', ({ state }) => {
    // A link that was pasted has no state. It may belong to the assignment whose dialog is open.
    if (state || dialogs.at(-1)?.id !== 'classroom') dialogs.at(-1)?.close();
  });
}

export function watchHistory() {
  if (!options.framed) {
    watchDialogs();
    if (!saved) attempt(() => history.replaceState({ load: LOAD, entry }, ''));
    // A browser may discard a hidden tab without any further event.
    addEventListener('pagehide', save);
    document.addEventListener('visibilitychange', () => (document.hidden ? save() : takeSaved(LOAD)));
  }
  // Back and Forward fire both events, and an edited address fires the first one without a state.
  let isOwnEntry = false;
  addEventListener('popstate', ({ state }) => {
    isOwnEntry = state?.load !== undefined;
    if (!isOwnEntry || !hasStarted()) return;
    const [app, index, fragment] = [window.wasmBindings, ownEntry(state), location.hash.slice(1)];
    // The address of a run with the visitor's files is empty, so without the history, the best that it can do is lead to Your files.
    notify((index === undefined ? app?.switchyard_navigate(fragment || 'v=2&page=files') : app?.switchyard_revisit(fragment, index)) ?? '');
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
