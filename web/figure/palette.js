// Completes the host's palette, so that every label is readable and the kinds of jobs look different.

import { BLACK, contrast, fromHex, isDark, mix, readable, resolve, WHITE } from './color.js';
import { pageColors } from './host.js';
import { JOB_ROLES, PALETTE, ROLES } from './style.js';

/** @import { Rgb } from './color.js' */
/** @typedef {Record<string, { fill: Rgb, text: Rgb, on: Rgb, isChanged: boolean }>} Palette by role; `on` is for text on the fill */

/** Colors whose hues are closer than this many degrees look alike. */
const ALIKE = 30;

/** @param {Rgb} first @param {Rgb} second */
function hueDistance(first, second) {
  if ([first, second].some((color) => Math.max(...color) - Math.min(...color) < 0.15)) return 180;
  const [a, b] = [first, second].map(([red, green, blue]) => Math.atan2(Math.sqrt(3) * (green - blue), 2 * red - green - blue));
  return (180 / Math.PI) * Math.acos(Math.cos(a - b));
}

/**
 * @param {Element} element whose variables and background apply
 * @param {boolean} isDarkTheme
 * @param {Element} scratch holds a probe for a moment
 * @param {boolean} hasSurface false for prose, which is on the page itself
 * @returns {Palette}
 */
export function readPalette(element, isDarkTheme, scratch, hasSurface) {
  const [style, { text, page }] = [getComputedStyle(element), pageColors(element, isDarkTheme)];
  const given = Object.fromEntries(ROLES.map((role) => [role, resolve(style.getPropertyValue(`--switchyard-${role}`), scratch)]));
  const defaults = Object.fromEntries(Object.entries(PALETTE).map(([role, values]) => [role, fromHex(values[Number(isDarkTheme)])]));
  const surface = (hasSurface && given.surface) || resolve(page, scratch) || WHITE;
  defaults.ink = resolve(text, scratch) ?? BLACK;
  defaults.muted = mix(surface, given.ink ?? defaults.ink, 0.76);
  const fills = Object.fromEntries(Object.keys(defaults).map((role) => [role, given[role] ?? defaults[role]]));

  // A default gives way to a similar color that the author has chosen for another kind of job.
  for (const role of JOB_ROLES.filter((role) => !given[role])) {
    const others = JOB_ROLES.filter((other) => other !== role);
    if (!others.some((other) => given[other] && hueDistance(fills[other], fills[role]) < ALIKE)) continue;
    const room = (/** @type {Rgb} */ color) => Math.min(...others.map((other) => hueDistance(fills[other], color)));
    [fills[role]] = JOB_ROLES.map((other) => defaults[other]).sort((a, b) => room(b) - room(a));
  }

  return Object.fromEntries(Object.entries(fills).map(([role, fill]) => {
    const [text, extreme] = [readable(fill, surface), isDark(fill) ? WHITE : BLACK];
    return [role, { fill, text, on: contrast(surface, fill) >= 4.5 ? surface : extreme, isChanged: text !== (given[role] ?? defaults[role]) }];
  }));
}
