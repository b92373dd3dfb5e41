// The app places a cell for its English text, so a longer translation or a reader's wider spacing has to get smaller.

import { make } from '../make.mjs';

const SMALLEST = 0.75;
/** Labels are at least this many pixels apart. */
const SLACK = 4;
const STEPS = [1, 0.9, 0.8, 0.7];

/** Changes its size along with the spacing of all text. */
const sample = make('p', { ariaHidden: 'true', translate: false }, 'a a');
// One of our own fonts would be downloaded before the app.
sample.style.cssText = 'position:fixed;top:0;visibility:hidden;font-family:serif';
document.body.append(sample);

/** @param {() => void} listener called when a style sheet changes the spacing of text */
export function watchSpacing(listener) {
  new ResizeObserver(listener).observe(sample);
}

/** @param {HTMLElement} block */
export function squeezeCells(block) {
  const all = (/** @type {string} */ selector) => /** @type {NodeListOf<HTMLElement>} */ (block.querySelectorAll(selector));
  all('.cells > .picture-text').forEach(squeezeLine);
  // The blank space below a large number may reach past its cell.
  for (const figure of all('.cells > .figure')) squeezeBox(figure, 8);
  for (const box of all('.cells .control, .cells > :is(.footnote, .other-run)')) squeezeBox(box, 2);
}

/** @param {HTMLElement} label */
function squeezeLine(label) {
  const [text, before] = [new Range(), Number(label.style.getPropertyValue('--squeeze') || 1)];
  text.selectNodeContents(label);
  const needed = text.getBoundingClientRect().width / before;
  const squeeze = Math.max(SMALLEST, Math.min(1, (label.getBoundingClientRect().width + SLACK) / needed));
  if (Math.abs(squeeze - before) > 0.01) label.style.setProperty('--squeeze', String(squeeze));
}

/**
 * @param {HTMLElement} box
 * @param {number} overhang how many pixels its text may reach below it
 */
function squeezeBox(box, overhang) {
  for (const step of STEPS) {
    box.style.setProperty('--squeeze', String(step));
    if (box.scrollHeight <= box.clientHeight + overhang) return;
  }
}
