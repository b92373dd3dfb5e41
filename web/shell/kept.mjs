// A run outlives a page that failed: it is put away before the reload, and taken up again after it.

const PLACE = 'switchyard-run';

/**
 * Puts the run away. After a fault of the app's own it is to stand still where it was: it would only fail again.
 * @param {{ paused: boolean }} options
 */
export function keepRun({ paused }) {
  try {
    const run = JSON.parse(window.wasmBindings?.switchyard_run?.() || 'null');
    if (run !== null) sessionStorage.setItem(PLACE, JSON.stringify({ ...run, paused }));
  } catch {
    // A browser may deny the storage, and a broken app its run: then a new run begins.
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
