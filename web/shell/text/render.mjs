// Turns the elements of crates/page/panels/src/html/ into DOM nodes. An update is compared with the previous description and never
// with the DOM, because a translator may have replaced any text there.

import { make } from '../make.mjs';
import { onAttribute } from './widgets.mjs';

/** @typedef {{ tag: string, attributes: [string, string][], text: string, children: Description[] }} Description */
/** @typedef {{ node: HTMLElement | SVGElement, description: Description, children: Rendered[] }} Rendered */

const SVG = 'http://www.w3.org/2000/svg';
const SVG_TAGS = new Set(['svg', 'use', 'path', 'polyline', 'polygon', 'circle', 'rect', 'text', 'tspan']);
const NUMBER = /(\d+(?:[.,:]\d+)*)/;

/**
 * Returns `before` with its node updated, or a new node if the tag or the key differs.
 * @param {Description} description
 * @param {Rendered} [before]
 * @returns {Rendered}
 */
export function render(description, before) {
  if (before && isSame(before.description, description)) return before;
  const old = before?.description.tag === description.tag && keyOf(before.description) === keyOf(description) ? before : create(description.tag);
  const { node } = old;
  setAttributes(node, new Map(description.attributes), new Map(old.description.attributes));
  if (description.text !== old.description.text) setText(node, description.text, old.description.text);
  const children = description.children.map((child, index) => {
    const key = keyOf(child);
    return render(child, key ? old.children.find((one) => keyOf(one.description) === key) : old.children[index]);
  });
  if (!description.text) setChildren(node, children.map((child) => child.node));
  return { node, description, children };
}

/** @param {Description} description */
function keyOf({ attributes }) {
  return attributes.find(([name]) => name === 'data-key')?.[1];
}

/**
 * @param {Description} a
 * @param {Description} b
 * @returns {boolean}
 */
function isSame(a, b) {
  return a.tag === b.tag && a.text === b.text && String(a.attributes) === String(b.attributes)
    && a.children.length === b.children.length && a.children.every((child, index) => isSame(child, b.children[index]));
}

/**
 * @param {string} tag with its classes
 * @returns {Rendered}
 */
function create(tag) {
  const [name, ...classes] = tag.split('.');
  const node = SVG_TAGS.has(name) ? document.createElementNS(SVG, name) : document.createElement(name);
  node.classList.add(...classes);
  if (name === 'code') node.setAttribute('translate', 'no');
  // Otherwise, Tab skips them in Safari.
  if (name === 'button' || name === 'a') node.tabIndex = 0;
  return { node, description: { tag, attributes: [], text: '', children: [] }, children: [] };
}

/**
 * @param {HTMLElement | SVGElement} node
 * @param {Map<string, string>} now
 * @param {Map<string, string>} before
 */
export function setAttributes(node, now, before) {
  for (const name of before.keys()) if (!now.has(name)) name.startsWith('--') ? node.style.removeProperty(name) : node.removeAttribute(name);
  for (const [name, value] of now) {
    if (before.get(name) === value) continue;
    if (name.startsWith('--')) node.style.setProperty(name, value);
    else node.setAttribute(name, value);
    onAttribute(node, name);
  }
}

/**
 * Replaces only the part that differs, so that a selection survives a number that counts up.
 * @param {Element} node
 * @param {string} now
 * @param {string} before
 */
function setText(node, now, before) {
  const text = node.firstChild;
  if (!(text instanceof Text) || text.nextSibling || text.data !== before) {
    // A translator has replaced the text, unless there was none.
    if (!setNumbers(node, now, before)) node.textContent = now;
    return;
  }
  const shortest = Math.min(now.length, before.length);
  let [start, end] = [0, 0];
  while (start < shortest && now[start] === before[start]) start += 1;
  while (start + end < shortest && now.at(-1 - end) === before.at(-1 - end)) end += 1;
  text.replaceData(start, before.length - start - end, now.slice(start, now.length - end));
}

/**
 * If only numbers have changed, gives each its own element, so that the words around them stay translated from then on.
 * Returns whether it has updated the text.
 * @param {Element} node
 * @param {string} now
 * @param {string} before
 */
function setNumbers(node, now, before) {
  // Words have even indexes, and numbers have odd ones.
  const [parts, old] = [now, before].map((text) => text.split(NUMBER));
  const hasSameWords = parts.length === old.length && parts.every((part, index) => index % 2 === 1 || part === old[index]);
  if (!hasSameWords || !(node instanceof HTMLElement) || node.matches('option, textarea')) return false;
  // A translator may have reordered or copied them.
  const numbers = node.querySelectorAll('[data-number]');
  if (numbers.length === Math.floor(parts.length / 2)) {
    for (const number of numbers) number.textContent = parts[Number(number.getAttribute('data-number'))];
    return true;
  }
  const pieces = parts.map((part, index) => {
    if (index % 2 === 0) return part;
    const number = make('bdi', { translate: false }, part);
    number.dataset.number = `${index}`;
    return number;
  });
  // One wrapper keeps the sentence together in a flexbox or a grid.
  const sentence = make('span', {}, ...pieces);
  sentence.style.all = 'unset';
  node.replaceChildren(sentence);
  return true;
}

/**
 * Moves the other children around the one with the focus, because moving that one would take its focus away.
 * @param {Element} node
 * @param {Node[]} children
 */
export function setChildren(node, children) {
  const wanted = new Set(children);
  for (const child of [...node.childNodes]) if (!wanted.has(child)) child.remove();
  let next = node.firstChild;
  for (const child of children) {
    if (child === next || (child.parentNode === node && child.contains(document.activeElement))) next = child.nextSibling;
    else node.insertBefore(child, next);
  }
}
