// The browser's address bar, title and history. src/navigation/link/history.rs decides what gets an entry.

import { withAssignment } from './classroom/address.mjs';
import { fragmentOf, hasStarted } from './link.mjs';
import { notify } from './notice.mjs';
import { options } from './options.mjs';

const OWN_TITLE = document.title;

/** Each entry stores the run that it describes. Going back to the run that is still shown needn't start it again. */
let run = '';

/**
 * A stay in one place has an entry for each level of its breadcrumb. They are pushed when the visitor zooms in, because
 * browsers skip entries that are pushed in response to Back. Entries that are left over after zooming out are reused or skipped.
 * @type {{ stay: number, depth: number }}
 */
let entry = { stay: history.state?.stay ?? Math.random(), depth: history.state?.depth ?? 0 };
/** The intents that lead to each level. The deeper ones are kept for Forward. @type {unknown[][]} */
let levels = [];
/** The level that the app shows. */
let depth = 0;
/** The latest address of this stay. Its other entries may be from before an action. */
let latest = location.hash.slice(1);

/** @param {string} json the intents of each level, starting with the place itself */
export function setLevels(json) {
  const shown = JSON.parse(json);
  if (JSON.stringify(levels.slice(0, shown.length)) !== json) levels = shown;
  depth = Math.max(0, shown.length - 1);
  // The first entry has no state until it is written.
  if (entry.depth < depth) setAddress(latest);
  while (entry.depth < depth) {
    entry.depth += 1;
    write('pushState', latest);
  }
}

/** Follows Back or Forward within one stay. @param {number} by how many entries the browser has moved */
function changeLevel(by) {
  setAddress(latest);
  const intents = levels[Math.max(0, depth + by)];
  if (intents && (by > 0 || depth > 0)) {
    depth = Math.max(0, depth + by);
    window.wasmBindings.switchyard_html('intents', '', JSON.stringify(intents));
  } else {
    history.go(Math.sign(by));
  }
}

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
  entry = { stay: Math.random(), depth: 0 };
  write('pushState', fragment);
}

/**
 * @param {'pushState' | 'replaceState'} method
 * @param {string} fragment
 */
function write(method, fragment) {
  // A frame shares its history with its host, which may also rely on the address that it gave.
  if (options.framed) return;
  latest = fragment;
  const address = Object.assign(new URL(location.href), { hash: withAssignment(fragment) }).href;
  if (method === 'replaceState' && address === location.href && history.state?.run === run) return;
  try {
    history[method]({ run, ...entry }, '', address);
  } catch {
    // A sandbox denies this, but Share still has the link.
  }
}

export function watchHistory() {
  // Back and Forward fire both events, and an edited address fires the first one without a state.
  let isOwnEntry = false;
  addEventListener('popstate', ({ state }) => {
    isOwnEntry = state?.run !== undefined;
    const left = entry;
    entry = { stay: state?.stay ?? Math.random(), depth: state?.depth ?? 0 };
    if (entry.stay === left.stay && entry.depth !== left.depth && hasStarted()) return changeLevel(entry.depth - left.depth);
    latest = location.hash.slice(1);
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
