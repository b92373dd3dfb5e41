// The options in the page's query, `?embed=1&controls=minimal&theme=dark`, which a host may change later.

import { ACTIONS, readControls } from './chosen-controls.mjs';

const THEMES = /** @type {const} */ (['auto', 'dark', 'light']);

/** Some hosts drop the query when they redirect, so the element repeats it in the name of its frame. */
export const query = new URLSearchParams(location.search || (window.top !== window && window.name.match(/^switchyard(\?[^#]*)/)?.[1]) || '');
const embed = query.get('embed') === '1';
/** @type {(() => void)[]} */
const listeners = [];

export const options = {
  /** Whether the page stands in another, with or without `embed=1`. */
  framed: window.top !== window,
  hero: window.top !== window && query.get('hero') === '1',
  theme: THEMES.find((word) => word === query.get('theme')) ?? 'auto',
  controls: /** @type {'full' | 'minimal' | 'none'} */ (embed ? 'minimal' : 'full'),
  actions: Object.keys(ACTIONS),
  ...readControls(query.get('controls')),
  /** The host's colors by role, such as `running:teal;surface:ivory`. */
  colors: query.get('colors') ?? '',
  /** Whether the host is a slide deck. */
  slides: window.top !== window && query.get('slides') === '1',
  /** How much the host enlarges the frame with a CSS transform. */
  displayScale: Math.min(Math.max(Number(query.get('displayScale')) || 1, 1), 4),
};

/**
 * Changes options while the page runs. A missing or unknown word leaves its option as it is.
 * @param {{ theme?: unknown, controls?: unknown, displayScale?: unknown, colors?: unknown }} changes
 */
export function setOptions({ theme, controls, displayScale, colors }) {
  options.colors = String(colors ?? options.colors);
  options.displayScale = Number(displayScale ?? options.displayScale);
  options.theme = THEMES.find((word) => word === theme) ?? options.theme;
  Object.assign(options, readControls(controls));
  for (const listener of listeners) listener();
}

/**
 * Calls `listener` now and after each `setOptions`.
 * @param {() => void} listener
 */
export function followOptions(listener) {
  listeners.push(listener);
  listener();
}
