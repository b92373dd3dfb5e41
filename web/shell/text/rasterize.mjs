// Draws text that the app's own fonts don't cover. See crates/page/panels/src/system_text.rs.

import { canReadPixels } from '../../figure/pixels.js';
import { notify } from '../notice.mjs';
import { directionOf } from './direction.mjs';

/**
 * @typedef {object} TextImage
 * @property {string} text
 * @property {number} size
 * @property {number} weight
 * @property {boolean} is_monospace
 * @property {string} color
 * @property {number} align
 * @property {boolean} is_elided
 * @property {number[]} baselines
 * @property {number} scale
 * @property {[number, number]} pixels
 */

/** A line may break after white space, and around any character of a script that is written without spaces. */
const WORDS = /\n|[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}][\p{M}\p{P}]*|(?:[^\s\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]\p{M}*){1,30} *|\s/gu;
/** No line of the page has room for more characters. */
const LONGEST_LINE = 600;

let hasWarned = false;

/**
 * Returns RGBA pixels.
 * @param {string} json a {@link TextImage}
 */
export function rasterize(json) {
  /** @type {TextImage} */
  const image = JSON.parse(json);
  const [width, height] = image.pixels;
  const context = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d', { willReadFrequently: true });
  if (!context || !canReadPixels()) {
    if (!hasWarned) notify('Names in some alphabets are hidden by your browser’s fingerprinting protection. To see them, allow canvas access for this site and reload.');
    hasWarned = true;
    return new Uint8Array(4 * width * height);
  }
  const family = image.is_monospace ? '"Switchyard Mono", monospace' : '"Switchyard Sans Condensed", system-ui, sans-serif';
  context.font = `${image.weight} ${image.size * image.scale}px ${family}`;
  context.fillStyle = image.color;
  context.direction = directionOf(image.text);
  context.textAlign = 'left';
  const measure = (/** @type {string} */ text) => context.measureText(text).width;
  const lines = fitLines(image, width, measure);
  const align = context.direction === 'rtl' && image.align === 0 && lines.length > 1 ? 1 : image.align;
  lines.forEach((line, index) => {
    // The app has only estimated the width, so a line that is too long gets condensed.
    context.fillText(line, align * Math.max(width - measure(line), 0), Math.round(image.baselines[index] * image.scale), width);
  });
  const { data } = context.getImageData(0, 0, width, height);
  // egui strengthens the edges of its glyphs in the same way, so the two match in weight.
  for (let alpha = 3; alpha < data.length; alpha += 4) data[alpha] *= 2 - data[alpha] / 255;
  return new Uint8Array(data.buffer);
}

/**
 * Breaks the text into as many lines as the app has made room for.
 * @param {TextImage} image
 * @param {number} width
 * @param {(text: string) => number} measure
 */
function fitLines({ text, baselines: { length: count }, is_elided }, width, measure) {
  const words = text.slice(0, count * LONGEST_LINE).match(WORDS) ?? [];
  let lines = wrap(words, width, measure);
  for (let room = width; !is_elided && lines.length > count && room < 2 * width; room *= 1.05) lines = wrap(words, room, measure);
  const last = [...lines.splice(count - 1).join('').trimEnd()];
  if (is_elided && measure(last.join('')) > width) {
    while (last.length > 0 && measure(`${last.join('')}…`) > width) last.pop();
    last.push('…');
  }
  return [...lines, last.join('')].map((line) => line.trimEnd()).slice(0, last.length > 0 ? undefined : -1);
}

/**
 * @param {string[]} words
 * @param {number} width
 * @param {(text: string) => number} measure
 */
function wrap(words, width, measure) {
  const lines = [''];
  for (const word of words) {
    const line = lines[lines.length - 1];
    if (line.endsWith('\n') || (line && measure((line + word).trimEnd()) > width)) lines.push(word);
    else lines[lines.length - 1] += word;
  }
  return lines;
}
