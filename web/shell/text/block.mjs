// One block of HTML over the canvas: its place, and the size and direction of its text.

import { make } from '../make.mjs';
import { directionOf } from './direction.mjs';
import { render, setChildren } from './render.mjs';
import { attachLeads, reveal } from './scrolling.mjs';
import { squeezeCells, watchSpacing } from './squeeze.mjs';

/** @import { Item } from '../mirror.mjs' */
/** @import { Description, Rendered } from './render.mjs' */
/** @typedef {{ name: string, key: string, box: number[], holes: number[][], content: Description, region: Item }} Update in logical pixels */

/** These blocks have a fixed height, so their text shrinks to the first of `SIZES` that fits. */
const FITTED = new Set(['caption', 'steps', 'verdict']);
const SIZES = [1, 0.94, 0.88, 0.81, 0.75, 0.65, 0.55, 0.45];
/** The app makes room for these according to their height. */
const MEASURED = new Set(['worksheet', 'terminal']);
const DIRECTED = 'h2, h3, p, a, button, th, dd, table, .body, .verdict, .goal, .setting, .answers';

export class Block {
  element = make('div', { className: 'text' });
  /** @type {Item | undefined} */
  region;
  #name;
  #key = '';
  /** The terminal shows its newest output until the reader scrolls up. */
  #followsEnd = false;
  /** @type {Map<string, number>} How far each page was scrolled, so that going back returns there. */
  #offsets = new Map();
  /** @type {Rendered | undefined} */
  #content;
  /** @type {string | undefined} The last request to scroll to an element. */
  #revealed;
  #sizes = new ResizeObserver(() => this.#measure());

  /** @param {string} name */
  constructor(name) {
    this.#name = name;
    this.element.dataset.block = name;
    // These observers also notice what a translator or a late font changes.
    new MutationObserver(() => this.#adapt()).observe(this.element, { subtree: true, childList: true, characterData: true });
    new ResizeObserver(() => {
      // A block can't scroll until it is back in the document.
      if (name === 'page') this.#restoreScroll();
      this.#follow();
      this.#fit();
    }).observe(this.element, { box: 'border-box' });
    this.element.addEventListener('scroll', () => {
      if (name === 'page') this.#offsets.set(this.#key, this.element.scrollTop);
      this.#followsEnd &&= this.element.scrollTop + this.element.clientHeight >= this.element.scrollHeight - 2;
    });
    this.element.addEventListener('scroll', () => attachLeads(this.element), true);
    document.fonts.addEventListener('loadingdone', () => this.#fit());
    watchSpacing(() => this.#fit());
  }

  /**
   * @param {Update} update
   * @param {number} scale CSS pixels for each logical one
   */
  update({ key, box: [left, top, width, height], holes, content, region }, scale) {
    this.region = region;
    const cuts = holes.map(([x, y, w, h]) => `M${x - left} ${y - top}h${w}v${h}h${-w}Z`).join('');
    Object.assign(this.element.style, {
      left: `${Math.round(left * scale)}px`,
      top: `${Math.round(top * scale)}px`,
      width: `${width}px`,
      height: `${height}px`,
      scale: scale === 1 ? '' : scale,
      clipPath: cuts && `path(evenodd, "M0 0h${width}v${height}H0Z${cuts}")`,
    });
    const before = this.#content;
    this.#content = render(content, before);
    this.#followsEnd ||= this.#name === 'terminal' && this.#content !== before;
    setChildren(this.element, [this.#content.node]);
    this.#follow();
    if (key === this.#key) return;
    this.#key = key;
    this.#restoreScroll();
    this.#sizes.disconnect();
    if (MEASURED.has(this.#name)) this.#sizes.observe(this.#content.node);
  }

  /** Empties the block, so that a search doesn't find its text. */
  clear() {
    this.element.remove();
    this.element.replaceChildren();
    [this.#content, this.#key, this.#revealed] = [undefined, '', undefined];
  }

  #follow() {
    this.#revealed = reveal(this.element, this.#revealed);
    attachLeads(this.element);
  }

  #restoreScroll() {
    this.element.scrollTop = this.#offsets.get(this.#key) ?? 0;
  }

  #adapt() {
    for (const part of this.element.querySelectorAll(DIRECTED)) {
      const direction = directionOf(part.textContent);
      if (part.getAttribute('dir') !== direction) part.setAttribute('dir', direction);
    }
    this.#fit();
  }

  #fit() {
    const { element } = this;
    const fits = () => element.scrollHeight <= element.clientHeight + 1 && element.scrollWidth <= element.clientWidth + 1;
    for (const size of FITTED.has(this.#name) ? SIZES : []) {
      element.style.setProperty('--fit', String(size));
      if (fits()) break;
    }
    squeezeCells(element);
    if (fits()) element.removeAttribute('tabindex');
    else element.tabIndex = 0;
    if (this.#followsEnd) element.scrollTop = element.scrollHeight;
  }

  #measure() {
    const { element } = this;
    const height = this.#content?.node.clientHeight;
    // A horizontal scroll bar needs room too.
    if (height) window.wasmBindings.switchyard_html('height', this.#key, String(height + element.offsetHeight - element.clientHeight));
  }
}
