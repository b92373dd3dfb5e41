// index.html shows the figure that its fragment describes. Anyone can write that URL, so no key may load a file or add markup.

import { isDark, resolve } from './color.js';
import { html } from './dom.js';
import { ROLES } from './style.js';

const ATTRIBUTES = [
  'figure', 'plot', 'nodes', 'gpus', 'replicas', 'jobs', 'events', 'settings', 'controls', 'from', 'until', 't',
  'seed', 'policy', 'state', 'lab', 'label', 'theme', 'scale', 'width', 'height',
];
const COLORS = ROLES.map((role) => `color-${role}`);
const TITLE = document.title;

/** @param {URLSearchParams} keys */
function findMistake(keys) {
  for (const [key, value] of keys) {
    if (![...ATTRIBUTES, ...COLORS].includes(key)) return `${key.slice(0, 40)}: unknown key; use ${[...ATTRIBUTES, ...COLORS].join(', ')}`;
    if (keys.getAll(key).length > 1) return `${key}: this key is repeated; give it once, and separate any lines with semicolons`;
    // Every property accepts var() and inherit.
    if (COLORS.includes(key) && (!CSS.supports('color', value) || CSS.supports('width', value))) {
      return `${key}: "${value.slice(0, 40)}" is not valid; expected a CSS color, such as teal or %23008080`;
    }
  }
  return keys.get('figure') ? '' : 'figure: it is missing; end the URL with a description, such as #figure=raft';
}

/** The theme that is readable on this background. @param {string} surface */
function themeOn(surface) {
  const color = resolve(surface, document.body);
  if (!color) return 'auto';
  return isDark(color) ? 'dark' : 'light';
}

function show() {
  const keys = new URLSearchParams(location.hash.slice(1));
  const mistake = findMistake(keys);
  if (mistake) return document.body.replaceChildren(html('p', { role: 'alert' }, html('b', {}, 'This figure’s URL has a mistake.'), html('br'), mistake));
  for (const role of ROLES) document.body.style.setProperty(`--switchyard-${role}`, keys.get(`color-${role}`));
  const attributes = Object.fromEntries([...keys].filter(([key]) => ATTRIBUTES.includes(key)));
  const surface = keys.get('color-surface');
  if (surface && (attributes.theme || 'auto') === 'auto') attributes.theme = themeOn(surface);
  document.title = attributes.label || TITLE;
  document.body.replaceChildren(html('switch-yard', { ...attributes, width: '100%', height: '100%' }));
}

show();
addEventListener('hashchange', show);
// Keys don't leave a frame, so a click gives the focus back to the deck, unless the reader has selected text to copy.
addEventListener('click', ({ detail }) => detail > 0 && !String(getSelection()) && setTimeout(() => parent.focus()));
