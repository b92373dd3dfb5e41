// Keeps an SVG element in step with the engine's shapes, with a button over each part that can be clicked.

import { html, svg } from './dom.js';
import { watchDrags } from './drag.js';

/** @import { Changes, Plot, Shape, Target } from './types.js' */

/** @type {Record<string, number>} */
const ARROWS = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 };

export class Drawing {
  #svg = svg('svg', { role: 'img' });
  #targets = html('div', { class: 'targets', role: 'toolbar', hidden: '' });
  #dragArea = html('div', { class: 'plot', hidden: '' });
  element = html('div', { class: 'stage' }, this.#svg, this.#dragArea, this.#targets);
  /** @type {Plot | null} */
  #plot = null;
  /** @type {Map<string, { element: SVGElement, shape: Shape }>} */
  #drawn = new Map();

  /**
   * @param {(action: string) => void} act
   * @param {(time: number) => void} scrub moves the clock, in a drawing that has a time axis
   */
  constructor(act, scrub) {
    watchDrags(this.#dragArea, (part) => this.#plot && scrub(this.#plot.from + part * (this.#plot.until - this.#plot.from)));
    this.#targets.onclick = ({ target }) => target instanceof HTMLButtonElement && act(target.dataset.action ?? '');
    this.#targets.onkeydown = (event) => {
      const direction = ARROWS[event.key];
      if (!direction || event.altKey || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      this.#moveFocus(direction, /Up|Down/.test(event.key));
    };
  }

  /** @param {Changes} changes @param {boolean} ringsChanges marks what has changed, where nothing is animated */
  apply({ shapes, order, targets, plot, alt, killable }, ringsChanges) {
    if (this.#svg.getAttribute('aria-label') !== alt) this.#svg.setAttribute('aria-label', alt);
    if (shapes.length > 0) for (const element of this.#svg.querySelectorAll('.changed')) element.classList.remove('changed');
    for (const shape of shapes) {
      const element = this.#draw(shape);
      if (ringsChanges && shape.name === 'rect' && /job-|yours/.test(shape.attributes['data-tags'] ?? '')) element.classList.add('changed');
    }
    if (order) this.#arrange(order);
    if (targets) {
      this.#targets.setAttribute('aria-label', killable ? 'Kill or restart' : 'Choose one');
      this.#placeTargets(targets);
    }
    this.#plot = plot;
    this.#dragArea.toggleAttribute('hidden', !plot);
    if (plot) Object.assign(this.#dragArea.style, { transform: `translateX(${plot.left}px)`, width: `${plot.width}px`, height: `${plot.bottom}px` });
  }

  /** Tiles glide only while time passes, and not when the figure is resized or starts over. @param {boolean} isMoving */
  setMoving(isMoving) {
    this.#svg.classList.toggle('moving', isMoving);
  }

  /** @param {string} selector */
  has(selector) {
    return this.#svg.querySelector(selector) !== null;
  }

  clear() {
    this.#arrange([]);
    this.#placeTargets([]);
  }

  /** @param {Shape} shape */
  #draw(shape) {
    let old = this.#drawn.get(shape.key);
    if (old && old.shape.name !== shape.name) {
      old.element.remove();
      old = undefined;
    }
    const element = old?.element ?? svg(shape.name);
    const before = old?.shape.attributes ?? {};
    for (const name in before) if (!(name in shape.attributes)) element.removeAttribute(name);
    for (const [name, value] of Object.entries(shape.attributes)) {
      if (value === before[name]) continue;
      // Safari doesn't animate the attribute.
      if (name === 'transform') element.style.transform = value.replace(/[,)]/g, 'px$&');
      else element.setAttribute(name, value);
    }
    if (shape.attributes.transform) element.classList.add('tile');
    if (`${shape.spans}` !== `${old?.shape.spans ?? ''}`) element.replaceChildren(...shape.spans.map(([name, text]) => svg('tspan', { class: name }, text)));
    this.#drawn.set(shape.key, { element, shape });
    return element;
  }

  /** Moves as few elements as it can, because moving one ends its animation. @param {string[]} order */
  #arrange(order) {
    const kept = new Set(order);
    for (const [key, { element }] of this.#drawn) {
      if (kept.has(key)) continue;
      element.remove();
      this.#drawn.delete(key);
    }
    let next = this.#svg.firstChild;
    for (const key of order) {
      const element = this.#drawn.get(key)?.element;
      if (element === next) next = next?.nextSibling ?? null;
      else if (element) this.#svg.insertBefore(element, next);
    }
  }

  get #buttons() {
    return [...this.#targets.querySelectorAll('button')];
  }

  /** @param {Target[]} targets */
  #placeTargets(targets) {
    this.#targets.hidden = targets.length === 0;
    const buttons = this.#buttons;
    for (const extra of buttons.slice(targets.length)) extra.remove();
    targets.forEach(({ rect: [left, top, width, height], state, action }, index) => {
      const button = buttons[index] ?? this.#targets.appendChild(html('button', { type: 'button', tabindex: index ? '-1' : '0' }));
      button.setAttribute('aria-label', `${action}. ${state}`);
      button.dataset.action = action;
      // Unlike left and top, a transform doesn't count as a layout shift.
      Object.assign(button.style, { transform: `translate(${left}px, ${top}px)`, width: `${width}px`, height: `${height}px` });
    });
  }

  /** @param {number} direction @param {boolean} isVertical */
  #moveFocus(direction, isVertical) {
    const buttons = this.#buttons;
    const current = buttons.findIndex((button) => button.matches(':focus'));
    const columns = buttons.filter((button) => button.getBoundingClientRect().top === buttons[0].getBoundingClientRect().top).length;
    const next = buttons[current + direction * (isVertical && columns < buttons.length ? columns : 1)];
    if (!next) return;
    for (const button of buttons) button.tabIndex = button === next ? 0 : -1;
    next.focus();
  }
}
