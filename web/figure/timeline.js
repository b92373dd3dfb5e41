// The time slider, which lies on the line above the bar and so takes no room of its own.

import { html } from './dom.js';
import { watchDrags } from './drag.js';

/** @import { Changes, Outline } from './types.js' */

/** How many presses of an arrow key it takes to get through a figure. */
const STEPS = 60;

export class Timeline {
  // Only for the keyboard and screen readers. On iOS, a native slider ignores a touch that misses its thumb.
  #input = html('input', { class: 'unseen', type: 'range', max: `${STEPS}`, 'aria-label': 'Time' });
  element = html('div', { class: 'timeline' }, this.#input, html('span', { class: 'played' }), html('span', { class: 'thumb' }));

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
    this.element.style.setProperty('--part', `${part}`);
    this.#input.valueAsNumber = Math.round(part * STEPS);
    this.#input.setAttribute('aria-valuetext', clock);
  }
}
