// A run outlives a page that failed: it is put away before the reload, and taken up again after it.

const PLACE = 'switchyard-run';
const LINK_PLACE = 'switchyard-link';

/**
 * Puts the run away. After a fault of the app's own it is to stand still where it was: it would only fail again.
 * @param {{ paused: boolean }} options
 */
export function keepRun({ paused }) {
  try {
    const link = window.wasmBindings?.switchyard_link?.();
    if (link) {
      sessionStorage.setItem(LINK_PLACE, JSON.stringify({ address: location.href, link: paused ? `${link}&paused=1` : link }));
      return;
    }
    const run = JSON.parse(window.wasmBindings?.switchyard_run?.() || 'null');
    if (run !== null) sessionStorage.setItem(PLACE, JSON.stringify({ ...run, paused }));
  } catch {
    // A browser may deny the storage, and a broken app its run: then a new run begins.
  }
}

/**
 * The link that was put away, once: it is newer than the address. Empty if a run was put away in its place.
 * @returns {string | undefined}
 */
export function keptLink() {
  try {
    const kept = JSON.parse(sessionStorage.getItem(LINK_PLACE) ?? 'null');
    // The frames of one page share their storage.
    if (kept?.address !== location.href) return sessionStorage.getItem(PLACE) === null ? undefined : '';
    sessionStorage.removeItem(LINK_PLACE);
    return String(kept.link);
  } catch {
    return undefined;
  }
}

/** Takes a run up again that was put away, once. */
export function takeUpRun() {
  try {
    const run = sessionStorage.getItem(PLACE);
    sessionStorage.removeItem(PLACE);
    if (run !== null) window.wasmBindings.switchyard_act(`{"take_up":${run}}`);
  } catch {
    // Denied, as above.
  }
}
