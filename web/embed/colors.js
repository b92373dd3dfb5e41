// Reads a hero's colors from the CSS variables of its host page.

import { BLACK, rackTint, resolve } from '../figure/color.js';
import { pageColors } from '../figure/host.js';

/** @typedef {{ jobs: number[][], tint: number[] }} Colors in sRGB, from 0 to 1 */

export const ROLES = ['running', 'reserved', 'yours', 'surface'];
const DEFAULTS = ['#795acf', '#4da2ed', '#e773b4'];

/**
 * @param {HTMLElement} host
 * @param {Element[]} probes one for each role, which has that variable as its text color
 * @param {string} theme
 * @returns {{ colors: Colors, problem: string }}
 */
export function readColors(host, probes, theme) {
  let problem = '';
  const rgb = (/** @type {string} */ color) => resolve(color, probes[0]) ?? BLACK;
  const given = ROLES.map((role, index) => {
    const value = getComputedStyle(host).getPropertyValue(`--switchyard-${role}`).trim();
    if (CSS.supports('color', value)) return rgb(getComputedStyle(probes[index]).color);
    if (value) problem = `--switchyard-${role}: ${value.slice(0, 80)} must be a CSS color.`;
    return undefined;
  });
  // With `running` alone, the other two are lighter shades of it.
  const jobs = DEFAULTS.map((color, index) => given[index] ?? given[0]?.map((part) => part + 0.3 * index * (1 - part)) ?? rgb(color));
  return { colors: { jobs, tint: rackTint(given[3] ?? rgb(pageColors(host, theme === 'dark').page)) }, problem };
}
