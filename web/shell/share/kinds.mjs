// The ways in which a run can be embedded.

import { build } from '../site.mjs';

/** As in crates/interaction/figure/src/shared.rs. */
const FIGURE_NODES = 256;
/** A hero has no controls with which a reader could undo these. */
const NOT_FOR_HERO = /^(paused|event|end|tab|sel|open|cam)=/;

/**
 * @typedef {object} Kind
 * @property {string} name
 * @property {Record<string, string>} attributes
 * @property {Record<string, string>} colors the label of each role
 * @property {string} [note] what the author may not expect
 */

/** @typedef {Pick<import('../share.mjs').Options, 'standaloneScene' | 'ownFiles' | 'caption' | 'actions' | 'firstChange'>} Run */

/** A hero only takes the hue of this color, so its swatch starts out as dark as the racks. */
export const RACKS = '#2b2b2b';

const JOBS = { running: 'Jobs 1', reserved: 'Jobs 2', yours: 'Jobs 3' };
const HERO = { ...JOBS, surface: 'Rack tint' };
const CARD = { surface: 'Background' };

/** The scenes that load the engine as soon as they open. web/embed.js has the same list. */
const USES_ENGINE = /(scene|tab)=(compare|forecast|now|scheduler|script)/;

/** What an embed costs its readers, with gzip. xtask/publish/downloads.mjs measures it. @param {Kind['attributes']} attributes */
export function downloadOf(attributes) {
  const sizes = JSON.parse(build.megabytes ?? '{}');
  const size = (/** @type {string} */ name) => (name in sizes ? `about ${sizes[name]} MB` : 'several MB');
  const app = size(USES_ENGINE.test(attributes.state ?? '') ? 'appWithEngine' : 'app');
  if (attributes.figure) return `Readers download ${size('engine')} as the figure nears the screen. Figures with a list of jobs use a separate download of ${size('figures')}.`;
  if (!('hero' in attributes)) return `Readers download ${app} when they press Start.`;
  return `Readers download ${attributes.state ? `up to ${app.replace('about ', '')}` : size('hero')} after your page has loaded.`;
}

/**
 * @param {string} state the fragment of the run's link
 * @param {Run} [run]
 * @returns {Kind[]}
 */
export function kindsFor(state, { standaloneScene, ownFiles, caption } = {}) {
  // A caption may name things in files that the link leaves out. A standalone scene has a title and a picture of its own.
  const label = ownFiles !== 'needed' && !standaloneScene && caption;
  /** @type {Kind[]} */
  const always = [
    { name: '3D cluster', attributes: { state, ...(label && { label }) }, colors: { ...JOBS, ...CARD } },
    { name: 'Hero for a front page', attributes: { hero: '' }, colors: HERO, note: 'This hero shows the default cluster, not your run.' },
  ];
  // Only the app can ask its reader for files, or show a standalone scene or a very large cluster.
  const keys = new URLSearchParams(state);
  if (standaloneScene) return [{ ...always[0], name: standaloneScene }];
  if (ownFiles === 'needed' || [...keys.keys()].some((key) => /^(trace|incident)/.test(key)) || Number(keys.get('nodes')) > FIGURE_NODES) return always;
  return [
    ...always,
    { name: 'Hero of this run', attributes: { hero: '', state: state.split('&').filter((pair) => !NOT_FOR_HERO.test(pair)).join('&') }, colors: HERO },
    { name: 'Light figure: nodes', attributes: { figure: 'nodes', height: '520', state }, colors: { running: 'Running', failed: 'Failed', ...CARD } },
    { name: 'Light figure: Gantt chart', attributes: { figure: 'gantt', height: '520', state }, colors: { running: 'Running', reserved: 'Reserved', backfilled: 'Backfilled', ...CARD } },
    { name: 'Light figure: pending jobs', attributes: { figure: 'chart', height: '420', state }, colors: { backfilled: 'Line', ...CARD } },
    { name: 'Light figure: Raft logs', attributes: { figure: 'raft', height: '420', state }, colors: { running: 'Entries', leader: 'Leader', ...CARD } },
  ];
}
