// The page's regions and dialogs, in reading order, which is also the tab order. Each holds visible HTML (text/main.mjs), the
// mirror of painted controls (mirror.mjs), or both. Neither of those waits for the other.

import { element } from './elements.mjs';
import { make } from './make.mjs';
import { setChildren } from './text/render.mjs';

/** @import { Item } from './mirror.mjs' */
/** @typedef {{ region: Item, node: HTMLElement }} Part */

/** These blocks come after the painted controls of their region, and the others before. */
const TRAILING = new Set(['diagram text', 'terminal', 'lab link']);

const controls = element('controls');
/** @type {Record<'html' | 'painted', Part[]>} */
const parts = { html: [], painted: [] };
/** @type {Map<string, HTMLElement>} */
let sections = new Map();

/**
 * @param {keyof typeof parts} source
 * @param {Part[]} latest replaces that source's parts
 */
export function fillRegions(source, latest) {
  parts[source] = latest;
  const trailing = parts.html.filter(({ node }) => TRAILING.has(node.dataset.block ?? ''));
  const all = [...parts.html.filter((part) => !trailing.includes(part)), ...parts.painted, ...trailing];
  const regions = [...new Map([...all, ...latest].map(({ region }) => [region.id, region])).values()].sort((a, b) => rank(a) - rank(b));
  const hasModal = regions.some((region) => 'aria-modal' in region.attributes);
  sections = new Map(regions.map(({ id, role, name, attributes, box: [left, top, width, height] }) => {
    const section = sections.get(id) ?? make('section', { tabIndex: -1 });
    const isDialog = role === 'dialog';
    assignChanged(section, { role: isDialog ? role : null, ariaLabel: name, ariaModal: attributes['aria-modal'] ?? null });
    section.toggleAttribute('inert', isDialog ? 'inert' in attributes : hasModal);
    assignChanged(section.style, { left: `${left}px`, top: `${top}px`, width: `${width}px`, height: `${height}px` });
    setChildren(section, all.filter(({ region }) => region.id === id).map(({ node }) => node));
    return [id, section];
  }));
  setChildren(controls, [...sections.values()]);
}

/** Dialogs come first, from the bottom one to the top one. The scene has no rank, and comes last. @param {Item} region */
function rank({ role, attributes }) {
  if (role === 'dialog' && 'inert' in attributes) return -3;
  if (role === 'dialog') return 'aria-modal' in attributes ? -2 : -1;
  return Number(attributes['data-rank'] ?? Number.MAX_SAFE_INTEGER);
}

/**
 * @param {object} target
 * @param {Record<string, string | null>} properties
 */
function assignChanged(target, properties) {
  for (const [name, value] of Object.entries(properties)) if (Reflect.get(target, name) !== value) Reflect.set(target, name, value);
}

export function topDialog() {
  return [...sections.values()].reverse().find((section) => section.role === 'dialog' && !section.inert);
}
