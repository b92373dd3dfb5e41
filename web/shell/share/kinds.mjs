// The ways in which a run can be embedded.

/** As in crates/figure/src/shared.rs. */
const FIGURE_NODES = 256;
/** A hero has no controls with which a reader could undo these. */
const NOT_FOR_HERO = /^(paused|event|end|tab|sel|open|cam)=/;

/** @typedef {{ name: string, attributes: Record<string, string>, colors: Record<string, string> }} Kind `colors` has the label of each role. */

const HERO = { running: 'Jobs 1', reserved: 'Jobs 2', yours: 'Jobs 3', surface: 'Racks' };
const CARD = { surface: 'Background' };

/** @param {string} state the fragment of the run's link @returns {Kind[]} */
export function kindsFor(state) {
  /** @type {Kind[]} */
  const always = [
    { name: '3D cluster', attributes: { state }, colors: {} },
    { name: 'Hero for a front page', attributes: { hero: '' }, colors: HERO },
  ];
  // Only the app can ask its reader for files, or show a very large cluster.
  const keys = new URLSearchParams(state);
  if ([...keys.keys()].some((key) => /^(trace|incident)/.test(key)) || Number(keys.get('nodes')) > FIGURE_NODES) return always;
  return [
    ...always,
    { name: 'Hero of this run', attributes: { hero: '', state: state.split('&').filter((pair) => !NOT_FOR_HERO.test(pair)).join('&') }, colors: HERO },
    { name: 'Light figure: nodes', attributes: { figure: 'nodes', height: '520', state }, colors: { running: 'Running', failed: 'Failed', ...CARD } },
    { name: 'Light figure: Gantt chart', attributes: { figure: 'gantt', height: '520', state }, colors: { running: 'Running', reserved: 'Reserved', backfilled: 'Backfilled', ...CARD } },
    { name: 'Light figure: pending jobs', attributes: { figure: 'chart', state }, colors: { backfilled: 'Line', ...CARD } },
    { name: 'Light figure: Raft logs', attributes: { figure: 'raft', state }, colors: { running: 'Entries', leader: 'Leader', ...CARD } },
  ];
}
