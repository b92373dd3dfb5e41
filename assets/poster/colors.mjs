// The poster's colors, which follow crates/scene/cluster3d/src/palette.rs. Each pair is for the dark and the light theme.

/** By the initial of the account. @type {Record<string, string>} */
export const ACCOUNTS = { c: '#4da2ed', f: '#8adaef', g: '#2a8973', l: '#795acf', m: '#e6aa98', r: '#c1d66e', s: '#cc6a25', v: '#e773b4' };

export const PAGE = { background: ['#090c13', '#f6f7f9'], ink: ['#e9eef6', '#1a2230'] };

const THEMED = {
  background: PAGE.background,
  shadow: ['#010205', '#1b2540'],
  track: ['#4d5463', '#a3acbc'],
  rack: ['#222732', '#2d3340'],
  'rack-top': ['#363e4e', '#485166'],
  'rack-side': ['#1c2029', '#262b37'],
  case: ['#323a49', '#97a0af'],
  'case-top': ['#4e5a72', '#bcc5d6'],
  'case-side': ['#262c38', '#7f8794'],
};

/** The theme is the browser's, unless the page has `data-theme` or the file is asked for as `poster.svg#dark` or `#light`. */
const THEME =
  '.poster{--light:0%}@media(prefers-color-scheme:light){.poster{--light:100%}}' +
  '[data-theme=dark] .poster,#dark:target{--light:0%}[data-theme=light] .poster,#light:target{--light:100%}';

export const RULES = THEME + Object.entries(THEMED).map(([name, [dark, light]]) => `.p-${name}{fill:color-mix(in srgb,${dark},${light} var(--light))}`).join('');

/** @param {string} color @param {number} factor @param {number} white what is added to each channel */
export function shaded(color, factor, white = 0) {
  const channel = (/** @type {number} */ at) => Math.min(255, Math.round(factor * Number.parseInt(color.slice(at, at + 2), 16) + white));
  return `#${[1, 3, 5].map((at) => channel(at).toString(16).padStart(2, '0')).join('')}`;
}
