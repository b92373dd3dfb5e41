// Color arithmetic for everything that takes the colors of a host page.

/** @typedef {number[]} Rgb red, green and blue in sRGB, from 0 to 1 */

export const BLACK = [0, 0, 0];
export const WHITE = [1, 1, 1];
/** WCAG asks for 4.5. The rest allows for the faint bands and hatching behind some labels. */
const TEXT_CONTRAST = 5;

/**
 * Resolves any CSS color, unless it is invalid or mostly transparent. A canvas could too, but some browsers fake its pixels.
 * @param {string | null | undefined} color
 * @param {Element} parent where `currentcolor` and `light-dark()` are looked up
 * @returns {Rgb | undefined}
 */
export function resolve(color, parent) {
  const mixed = `color-mix(in srgb, ${color}, ${color})`;
  if (!color || !CSS.supports('color', mixed)) return undefined;
  const probe = parent.appendChild(document.createElement('span'));
  Object.assign(probe.style, { display: 'none', forcedColorAdjust: 'none', color: mixed });
  const parts = getComputedStyle(probe).color.match(/none|-?\d[\d.e+-]*/g)?.map((part) => Math.min(Math.max(Number(part) || 0, 0), 1));
  probe.remove();
  return (parts?.[3] ?? 1) < 0.5 ? undefined : parts?.slice(0, 3);
}

/** @type {(color: Rgb) => number} */
export const toNumber = (color) => color.reduce((all, part) => 256 * all + Math.round(255 * part), 0);
/** @type {(color: Rgb) => string} */
export const toHex = (color) => `#${toNumber(color).toString(16).padStart(6, '0')}`;
/** @type {(hex: string) => Rgb} */
export const fromHex = (hex) => [1, 3, 5].map((at) => Number.parseInt(hex.slice(at, at + 2), 16) / 255);
/** @type {(from: Rgb, to: Rgb, share: number) => Rgb} */
export const mix = (from, to, share) => from.map((part, index) => part + share * (to[index] - part));
/** @type {(color: Rgb) => boolean} */
export const isDark = (color) => contrast(color, WHITE) > contrast(color, BLACK);

/** The WCAG contrast ratio, from 1 to 21. @param {Rgb} first @param {Rgb} second */
export function contrast(first, second) {
  const [a, b] = [first, second].map((color) => {
    const [red, green, blue] = color.map((part) => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4));
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05;
  });
  return Math.max(a / b, b / a);
}

/**
 * Darkens or lightens a color just enough to stand out. If it already does, this returns the same array.
 * @param {Rgb} color
 * @param {Rgb} background
 */
export function readable(color, background, ratio = TEXT_CONTRAST) {
  const extreme = isDark(background) ? WHITE : BLACK;
  let result = color;
  for (let step = 1; step <= 50 && contrast(result, background) < ratio; step += 1) result = mix(color, extreme, step / 50);
  return result;
}

/** The factors by which the racks take on some of a surface's hue, but keep their brightness. @param {Rgb} surface */
export function rackTint(surface) {
  const mean = (surface[0] + surface[1] + surface[2]) / 3 + 0.05;
  return surface.map((part) => Math.min(0.6 + (0.4 * (part + 0.05)) / mean, 1.4));
}
