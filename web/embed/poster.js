// Finds the title and the picture for the poster of a scene, a lab or an incident. They are those of its card in the app.

import { SCENES } from './scenes.js';

/** Links can name these scenes as tabs. @type {Record<string, string>} */
const TABS = { compare: 'compare', automation: 'operations', now: 'forecast', script: 'scheduler' };
/** The colors of web/page.css that the pictures use, in the light and the dark theme. */
const COLORS = {
  background: ['#f6f7f9', '#090c13'], raised: ['#eceff4', '#1f2b3f'], line: ['#d9dde5', '#2a374d'], muted: ['#565f6e', '#a2afc4'], comment: ['#5f6877', '#8492ab'],
  accent: ['#e0a310', '#f4c550'], info: ['#1f5fbf', '#8ec3ff'], good: ['#167a4f', '#7fe0b0'], bad: ['#be2f1a', '#ff7a66'],
};

/** @param {string} path */
const inSite = (path) => new URL(`../${path}`, import.meta.url).href;

/**
 * @param {string} link
 * @param {string} theme
 * @returns {Promise<{ title: string, picture: Element } | undefined>}
 */
export async function posterOf(link, theme) {
  const card = await cardOf(new URLSearchParams(link));
  return card && { title: card.title, picture: await draw(card.name, theme) };
}

/** @param {URLSearchParams} link @returns {Promise<{ title: string, name: string } | undefined>} */
async function cardOf(link) {
  // An incident's own title could give away its cause.
  if (link.has('incident')) return { title: 'Diagnose an incident', name: 'Operations' };
  if (!link.has('lab')) return SCENES.find(({ name }) => name === (TABS[link.get('tab') ?? ''] ?? link.get('scene')));
  /** @type {{ name: string, title: string, chapter?: string }[]} */
  const labs = await (await fetch(inSite('labs/index.json'))).json();
  const lab = labs.find(({ name }) => name === link.get('lab')?.replace(/\.\d+$/, ''));
  return lab && { title: `${lab.title} (lab)`, name: lab.chapter ?? '' };
}

/** @param {string} name @param {string} theme */
async function draw(name, theme) {
  const pictures = new DOMParser().parseFromString(await (await fetch(inSite('pictures.svg'))).text(), 'image/svg+xml');
  const symbol = pictures.getElementById(`picture-${name}`);
  // The other scenes have screenshots, and a lab in a chapter of its own gets the default cluster's.
  const screenshot = `scenes/${SCENES.some((scene) => scene.name === name) ? name : 'cluster'}-${theme}.webp`;
  if (!symbol) return Object.assign(document.createElement('img'), { src: inSite(screenshot), alt: '' });
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  svg.setAttribute('viewBox', symbol.getAttribute('viewBox') ?? '');
  svg.ariaHidden = 'true';
  svg.style.cssText = 'position: absolute; inset: 84px 8% 16px; width: 84%; height: calc(100% - 100px); font-stretch: condensed';
  for (const [color, [light, dark]] of Object.entries(COLORS)) svg.style.setProperty(`--${color}`, theme === 'dark' ? dark : light);
  svg.append(...symbol.children);
  return svg;
}
