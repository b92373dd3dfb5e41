// Shows each scene below the tag that embeds it.

import { SCENES } from '../embed/scenes.js';

/** @param {string} tag @param {string} textContent */
const text = (tag, textContent) => Object.assign(document.createElement(tag), { textContent });

for (const { title, link } of SCENES) {
  const yard = document.createElement('switch-yard');
  yard.setAttribute('state', link);
  document.getElementById('scenes')?.append(text('h3', title), text('pre', yard.outerHTML), yard);
}
