// Keeps invisible HTML elements over the canvas, one for each control and text that the app paints. They stay from one
// update to the next, so that a screen reader keeps its place.

import { make } from './make.mjs';
import { fillRegions } from './regions.mjs';
import { setChildren } from './text/render.mjs';

/**
 * @typedef {object} Item
 * @property {string} id
 * @property {string} role an ARIA role, or `text`
 * @property {string} name
 * @property {number[]} box left, top, width and height in logical pixels
 * @property {Record<string, string>} attributes
 * @property {Item[]} children
 */

/** @type {Record<string, string>} */
const TAGS = {
  text: 'p', paragraph: 'p', heading: 'h2', button: 'button', link: 'button', switch: 'button', radio: 'button',
  slider: 'input', textbox: 'input', spinbutton: 'input',
};
const NAMED_BY_CONTENT = new Set(['p', 'h2', 'button']);
const ROLES_OF_TAGS = new Set(['text', 'paragraph', 'heading', 'button', 'slider', 'textbox']);
const TEXT_FIELD = { type: 'text', autocomplete: 'off', autocapitalize: 'off', autocorrect: 'off', spellcheck: 'false' };
/** @type {Record<string, Record<string, string>>} */
const FIXED = { slider: { type: 'range' }, textbox: TEXT_FIELD, spinbutton: TEXT_FIELD };

/** @type {WeakMap<Element, { attributes: Record<string, string>, place: string, name: string }>} */
const written = new WeakMap();
/** @type {Map<string, HTMLElement>} */
let containers = new Map();

/** @param {Item[]} regions */
export function mirrorRegions(regions) {
  const parts = regions.map((region) => ({ region, node: containers.get(region.id) ?? make('div', { className: 'mirrors' }) }));
  containers = new Map(parts.map(({ region, node }) => [region.id, node]));
  for (const { region, node } of parts) mirror(node, region.children, region.box);
  fillRegions('painted', parts);
}

/**
 * Makes the children of `parent` stand for `items`, and touches only what has changed.
 * @param {HTMLElement} parent
 * @param {Item[]} items
 * @param {number[]} origin the parent's place
 */
function mirror(parent, items, origin) {
  const kept = new Map([...parent.children].map((child) => [child.getAttribute('data-id'), child]));
  setChildren(parent, items.map((item) => {
    const [old, tag] = [kept.get(item.id), TAGS[item.role] ?? 'div'];
    const element = old instanceof HTMLElement && old.localName === tag ? old : document.createElement(tag);
    update(element, item, origin);
    return element;
  }));
}

/**
 * @param {HTMLElement} element
 * @param {Item} item
 * @param {number[]} origin
 */
function update(element, item, origin) {
  const before = written.get(element) ?? { attributes: {}, place: '', name: '' };
  /** @type {Record<string, string>} */
  const attributes = { class: 'mirror', 'data-id': item.id, ...FIXED[item.role], ...item.attributes };
  if (!ROLES_OF_TAGS.has(item.role)) attributes.role = item.role;
  if (!NAMED_BY_CONTENT.has(element.localName)) {
    if (item.name) attributes['aria-label'] = item.name;
    mirror(element, item.children, item.box);
  } else if (before.name !== item.name) {
    element.textContent = item.name;
  }
  // Until a field has been edited, its value follows the attribute, so this is read first.
  const typed = element instanceof HTMLInputElement ? element.value : '';
  for (const name of Object.keys(before.attributes)) if (!(name in attributes)) element.removeAttribute(name);
  for (const [name, value] of Object.entries(attributes)) if (before.attributes[name] !== value) element.setAttribute(name, value);
  const [left, top, width, height] = item.box;
  const place = `left:${left - origin[0]}px;top:${top - origin[1]}px;width:${width}px;height:${height}px`;
  if (place !== before.place) element.style.cssText = place;
  if (element instanceof HTMLInputElement) updateField(element, typed, attributes, before.attributes);
  written.set(element, { attributes, place, name: item.name });
}

/**
 * @param {HTMLInputElement} field
 * @param {string} typed its value before this update
 * @param {Record<string, string>} now
 * @param {Record<string, string>} before
 */
function updateField(field, typed, now, before) {
  const value = now.value ?? '';
  // The app repeats what a soft keyboard wrote here; setting it again would end the word that is being composed.
  if (typed === value && before.value !== value) return;
  if (field.value !== value) field.value = value;
  const ends = ['data-anchor', 'data-caret'];
  if (!(ends[0] in now) || ['value', ...ends].every((name) => now[name] === before[name])) return;
  const [anchor, caret] = ends.map((name) => [...value].slice(0, Number(now[name])).join('').length);
  field.setSelectionRange(Math.min(anchor, caret), Math.max(anchor, caret), caret < anchor ? 'backward' : 'forward');
}
