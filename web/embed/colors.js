// Reads a hero's colors from the CSS variables of its host page.

import { pageColors } from '../figure/host.js';

/** @typedef {{ jobs: number[][], tint: number[] }} Colors in sRGB, from 0 to 1 */

export const ROLES = ['running', 'reserved', 'yours', 'surface'];
const DEFAULTS = ['#8160dc', '#429cec', '#e567ad'];

const context = document.createElement('canvas').getContext('2d', { willReadFrequently: true });

/** @param {string} color */
function rgb(color) {
  if (!context) return [0, 0, 0];
  context.clearRect(0, 0, 1, 1);
  context.fillStyle = color;
  context.fillRect(0, 0, 1, 1);
  return [...context.getImageData(0, 0, 1, 1).data].slice(0, 3).map((byte) => byte / 255);
}

/**
 * @param {HTMLElement} host
 * @param {Element[]} probes one for each role, which has that variable as its text color
 * @param {string} theme
 * @returns {{ colors: Colors, problem: string }}
 */
export function readColors(host, probes, theme) {
  let problem = '';
  const given = ROLES.map((role, index) => {
    const value = getComputedStyle(host).getPropertyValue(`--switchyard-${role}`).trim();
    if (CSS.supports('color', value)) return rgb(getComputedStyle(probes[index]).color);
    if (value) problem = `--switchyard-${role}: ${value.slice(0, 80)} must be a CSS color.`;
    return undefined;
  });
  // With `running` alone, the other two are lighter shades of it.
  const jobs = DEFAULTS.map((color, index) => given[index] ?? given[0]?.map((part) => part + 0.3 * index * (1 - part)) ?? rgb(color));
  // The racks take on some of the surface's hue, but keep their brightness.
  const surface = (given[3] ?? rgb(pageColors(host, theme === 'dark').page)).map((part) => part + 0.05);
  const mean = (surface[0] + surface[1] + surface[2]) / 3;
  return { colors: { jobs, tint: surface.map((part) => Math.min(0.6 + (0.4 * part) / mean, 1.4)) }, problem };
}
