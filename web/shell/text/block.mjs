// One block of HTML in a region of the page: its contents, how far it is scrolled, and the direction of its text.

import { make } from '../make.mjs';
import { directionOf } from './direction.mjs';
import { render, setChildren } from './render.mjs';
import { measureSoon } from './rooms.mjs';
import { attachLeads, reveal } from './scrolling.mjs';

/** @import { Item } from '../mirror.mjs' */
/** @import { Description, Rendered } from './render.mjs' */
/** @typedef {{ name: string, key: string, content: Description, region: Item }} Update */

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
  /** It also notices what a late font or a reader's text spacing changes. */
  #sizes = new ResizeObserver(() => {
    // A block can't scroll until it is back in the document.
    if (this.#name === 'page') this.#restoreScroll();
    this.#follow();
    this.#checkOverflow();
  });

  /** @param {string} name */
  constructor(name) {
    this.#name = name;
    this.element.dataset.block = name;
    // This also notices what a translator changes.
    new MutationObserver(() => this.#adapt()).observe(this.element, { subtree: true, childList: true, characterData: true });
    this.#sizes.observe(this.element, { box: 'border-box' });
    this.element.addEventListener('scroll', () => {
      const { scrollTop, clientHeight, scrollHeight } = this.#viewport();
      if (name === 'page') this.#offsets.set(this.#key, scrollTop);
      this.#followsEnd &&= scrollTop + clientHeight >= scrollHeight - 2;
      attachLeads(this.element);
    }, true);
  }

  /** @param {Update} update */
  update({ key, content, region }) {
    this.region = region;
    const before = this.#content;
    this.#content = render(content, before);
    this.#followsEnd ||= this.#name === 'terminal' && this.#content !== before;
    if (this.#content.node !== before?.node) {
      if (before) this.#sizes.unobserve(before.node);
      setChildren(this.element, [this.#content.node]);
      this.#sizes.observe(this.#content.node);
    }
    this.#follow();
    if (key === this.#key) return;
    this.#key = key;
    this.#restoreScroll();
  }

  /** Empties the block, so that a search doesn't find its text. */
  clear() {
    if (!this.#content) return;
    this.#sizes.unobserve(this.#content.node);
    this.element.remove();
    this.element.replaceChildren();
    [this.#content, this.#key, this.#revealed] = [undefined, '', undefined];
  }

  /** The element that scrolls. The terminal's output has its own, at its place in Details. */
  #viewport() {
    return this.#name === 'terminal' && this.#content ? this.#content.node : this.element;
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
    this.#checkOverflow();
  }

  /** A block that scrolls needs the focus, so that the keyboard can scroll it. */
  #checkOverflow() {
    measureSoon();
    const viewport = this.#viewport();
    const overflows = viewport.scrollHeight > viewport.clientHeight + 1 || viewport.scrollWidth > viewport.clientWidth + 1;
    if (overflows && !['visible', 'clip'].includes(getComputedStyle(viewport).overflowY)) viewport.tabIndex = 0;
    else viewport.removeAttribute('tabindex');
    if (this.#followsEnd) viewport.scrollTop = viewport.scrollHeight;
  }
}
