// The time slider, which lies on the line above the bar and so takes no room of its own.

import { html } from './dom.js';
import { watchDrags } from './drag.js';

/** @import { Changes, Outline } from './types.js' */

/** How many presses of an arrow key it takes to get through a figure. */
const STEPS = 60;

export class Timeline {
  // Only for the keyboard and screen readers. On iOS, a native slider ignores a touch that misses its thumb.
  #input = html('input', { class: 'unseen', type: 'range', max: `${STEPS}`, 'aria-label': 'Time' });
  #played = html('span', { class: 'played' });
  #thumb = html('span', { class: 'thumb' });
  element = html('div', { class: 'timeline' }, this.#input, this.#played, this.#thumb);

  /**
   * @param {(part: number) => void} scrub gets a part of the whole, from 0 to 1
   * @param {() => void} pause
   */
  constructor(scrub, pause) {
    watchDrags(this.element, scrub);
    this.#input.oninput = () => scrub(this.#input.valueAsNumber / STEPS);
    // A screen reader would otherwise read out every tick of the clock.
    this.#input.onfocus = pause;
  }

  /** @param {number} time @param {Outline} outline @param {Changes} changes */
  show(time, { from, until }, { clock, plot }) {
    const part = (time - from) / (until - from);
    // Below a time axis, the thumb lines up with the "now" line. The axis of a shared run starts earlier than the slider.
    const skipped = plot ? (plot.width * (from - plot.from)) / (plot.until - plot.from) : 0;
    this.element.style.transform = plot ? `translateX(${plot.left + skipped}px)` : '';
    this.element.style.width = plot ? `${plot.width - skipped}px` : '';
    // This runs in every frame. A transform only moves a layer, while touching the input would lay out and repaint the figure.
    this.#played.style.transform = `scaleX(${part})`;
    this.#thumb.style.transform = `translateX(${100 * part}%)`;
    const step = Math.round(part * STEPS);
    if (this.#input.valueAsNumber !== step) this.#input.valueAsNumber = step;
    if (this.#input.getAttribute('aria-valuetext') !== clock) this.#input.setAttribute('aria-valuetext', clock);
  }
}
