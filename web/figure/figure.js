// <switch-yard figure="…">. embed.js loads this module once a page has such an element. The engine lays out every frame.

import { Bar } from './bar.js';
import { toHex } from './color.js';
import { html } from './dom.js';
import { Drawing } from './drawing.js';
import { DescriptionError, describe, openFigure } from './engine.js';
import { fontStretch, pageColors } from './host.js';
import { shareKeys } from './keys.js';
import { readPalette } from './palette.js';
import { JOB_ROLES, STYLE } from './style.js';
import { Timeline } from './timeline.js';
import { colorWords, watchWords } from './words.js';

/** @import { State, Status } from '../embed.js' */
/** @import { LiveFigure } from '../engine/core.js' */
/** @import { Changes, Outline } from './types.js' */

/** How long the last frame stays before the figure repeats. */
const HOLD_SECONDS = 4;
/** When more figures than this are running, they take turns, so that the page stays responsive. */
const DRAWN_PER_FRAME = 3;
/** A sentence with more characters than this gets a smaller font, because its box can't grow. */
const LONG_SENTENCE = 125;

const style = new CSSStyleSheet();
style.replaceSync(STYLE);
const reducedMotion = matchMedia('(prefers-reduced-motion)');
/** @type {Set<Figure>} */
const figures = new Set();
/** The figures that are playing and at least half visible. @type {Set<Figure>} */
const running = new Set();
let lastFrame = 0;
let request = 0;

/** One loop drives all figures, and stops when none is running. @param {number} now */
function tick(now) {
  const seconds = lastFrame ? Math.min((now - lastFrame) / 1000, 0.1) : 0;
  for (const [index, figure] of [...running].entries()) {
    const isDrawn = index < DRAWN_PER_FRAME;
    // A set keeps its order, so this sends the figure to the back of the line.
    if (isDrawn && running.delete(figure)) running.add(figure);
    try {
      figure.advance(seconds, isDrawn);
    } catch (error) {
      // The other figures keep running.
      running.delete(figure);
      reportError(error);
    }
  }
  lastFrame = running.size > 0 ? now : 0;
  request = running.size > 0 ? requestAnimationFrame(tick) : 0;
}

watchWords((selector) => { for (const figure of figures) figure.highlight(selector); });
reducedMotion.addEventListener('change', () => { if (reducedMotion.matches) for (const figure of figures) figure.setPlaying(false); });

export class Figure {
  #sentence = html('div', { class: 'sentence' });
  #live = html('div', { class: 'unseen', role: 'status' });
  #drawing = new Drawing((action) => this.#act(action), (time) => this.#scrub(time));
  #timeline = new Timeline((part) => this.#scrub((1 - part) * this.#outline.from + part * this.#outline.until), () => this.setPlaying(false));
  #bar = new Bar({
    toggle: () => this.#toggle(),
    choose: (control, option) => this.#choose(control, option),
    act: (action) => this.#act(action),
    link: () => `${this.#site}#${this.#engine?.link(this.#time) ?? ''}`,
  });
  #card = html('div', { class: 'card loading', role: 'group' });
  #probe = html('div', { class: 'probe' });
  /** Its size changes when the host's font arrives. Safari has no event for that. */
  #fontSample = html('span', { class: 'font-sample', 'aria-hidden': 'true' }, 'Pending');
  #dimming = new CSSStyleSheet();
  #observers = [
    new IntersectionObserver((entries) => { if (entries.some((entry) => entry.isIntersecting)) this.#approach(); }, { rootMargin: '100%' }),
    new IntersectionObserver((entries) => this.#see(entries), { threshold: [0, 0.25, 0.5] }),
  ];
  #resizing = new ResizeObserver(() => this.measure());

  /** @type {LiveFigure | undefined} */
  #engine;
  /** @type {Outline} */
  #outline = { from: 0, until: 0, pictured: 0, speed: 1, settle: 0, controls: [] };
  /** @type {Promise<void> | undefined} */
  #opening;
  #description = '';
  #site = '';
  #text = '';
  #size = { width: 0, height: 0, stretch: 1 };
  #time = 0;
  #held = 0;
  #announcement = 0;
  #nextWork = 0;
  #isNear = false;
  #isVisible = false;
  #isPlaying = false;
  /** After any input, the figure no longer repeats. */
  #isTouched = false;
  #host;
  #section;
  #showStatus;

  /**
   * @param {HTMLElement} host the element
   * @param {HTMLElement} section the part of it whose height embed.js has reserved
   * @param {(status: Status) => void} showStatus
   */
  constructor(host, section, showStatus) {
    this.#host = host;
    this.#section = section;
    this.#showStatus = showStatus;
    const root = section.attachShadow({ mode: 'open' });
    root.adoptedStyleSheets = [style, this.#dimming];
    root.append(html('div', { class: 'scaled' }, this.#card), this.#probe, this.#fontSample);
    this.#probe.ontransitionend = () => this.#recolor();
    shareKeys(root);
  }

  /** Follows the element's attributes and the page's theme. @param {Record<string, string>} settings */
  update({ site, theme, controls }) {
    if (!this.#host.isConnected) return;
    if (!figures.has(this)) {
      figures.add(this);
      for (const observer of this.#observers) observer.observe(this.#host);
      for (const part of [this.#drawing.element, this.#fontSample]) this.#resizing.observe(part);
    }
    this.#site = site.replace(/\/$/, '/index.html');
    this.#card.classList.toggle('dark', theme === 'dark');
    for (const [name, color] of Object.entries(pageColors(this.#host, theme === 'dark'))) this.#card.style.setProperty(`--${name}`, color);
    this.#card.setAttribute('aria-label', this.#host.getAttribute('label') || 'A simulated GPU cluster');
    this.#recolor();
    const description = describe(this.#host, controls);
    if (description === this.#description) return;
    this.#close();
    this.#description = description;
    if (this.#isNear) this.#approach();
  }

  #recolor() {
    const [{ style, classList }, prose] = [this.#card, this.#host.parentElement];
    const isDark = classList.contains('dark');
    for (const [role, { fill, text, on }] of Object.entries(readPalette(this.#host, isDark, this.#probe, true))) {
      if (JOB_ROLES.includes(role)) style.setProperty(`--${role}`, `var(--switchyard-${role}, ${toHex(fill)})`);
      style.setProperty(`--${role}-text`, toHex(text));
      style.setProperty(`--on-${role}`, toHex(on));
    }
    if (prose && !/^(dark|light)$/.test(this.#host.getAttribute('theme') ?? '')) colorWords(readPalette(prose, isDark, this.#probe, false));
  }

  /** Frees the engine's memory. The next `update` starts over. */
  remove() {
    figures.delete(this);
    for (const observer of [...this.#observers, this.#resizing]) observer.disconnect();
    this.#close();
    this.#description = '';
    this.#isNear = this.#isVisible = false;
  }

  /**
   * Carries out one of the element's methods.
   * @param {string} type
   * @param {{ t?: number }} [payload]
   * @returns {Promise<State>}
   */
  async call(type, { t } = {}) {
    const refuse = (/** @type {string} */ code, /** @type {string} */ message) => Object.assign(new Error(message), { code });
    if (!['getState', 'play', 'pause', 'seek'].includes(type)) throw refuse('refused', 'A figure only supports load, play, pause, seek and getState.');
    if (type === 'seek' && !Number.isFinite(t)) throw refuse('invalid', 'seek needs a number of seconds.');
    this.#opening ??= this.#open();
    await this.#opening;
    if (!this.#engine) throw refuse('unloaded', 'The figure was removed or changed.');
    if (type === 'seek') this.#seek(Number(t));
    if (type === 'play' || type === 'pause') this.setPlaying(type === 'play');
    return this.#state();
  }

  /** @param {number} seconds of real time @param {boolean} isDrawn */
  advance(seconds, isDrawn) {
    const { from, until, speed } = this.#outline;
    if (this.#time < until) {
      this.#time = Math.min(this.#time + seconds * speed, until);
      if (isDrawn || this.#time === until) this.#draw({ isMoving: true });
    } else if (this.#isTouched) {
      this.setPlaying(false);
    } else {
      this.#held += seconds;
      if (this.#held >= HOLD_SECONDS) this.#seek(from);
    }
  }

  /** @param {boolean} isPlaying */
  setPlaying(isPlaying) {
    this.#isPlaying = isPlaying && this.#outline.speed > 0;
    this.#bar.showPlaying(this.#isPlaying);
    if (this.#isPlaying && this.#isVisible && this.#engine) {
      running.add(this);
      if (!request) request = requestAnimationFrame(tick);
    } else {
      running.delete(this);
    }
  }

  /** Dims every shape that doesn't match. @param {string} selector */
  highlight(selector) {
    this.#dimming.replaceSync(selector && this.#drawing.has(selector) ? `[data-tags]:not(${selector}) { opacity: .2 }` : '');
  }

  measure() {
    if (!this.#engine) return;
    const { clientWidth: width, clientHeight: height } = this.#drawing.element;
    this.#size = { width, height, stretch: fontStretch(this.#host) };
    this.#draw();
  }

  #approach() {
    this.#isNear = true;
    this.#opening ??= this.#open();
    // The figure itself shows the error.
    this.#opening.catch(() => {});
  }

  /** @param {IntersectionObserverEntry[]} entries */
  #see(entries) {
    for (const { intersectionRatio, intersectionRect } of entries) this.#isVisible = intersectionRatio >= 0.5 || intersectionRect.height > innerHeight / 2;
    this.setPlaying(this.#isPlaying);
  }

  async #open() {
    const description = this.#description;
    this.#showStatus('loading');
    const engine = await openFigure(description).catch((error) => {
      throw description === this.#description ? this.#fail(error) : error;
    });
    if (description !== this.#description || this.#engine) return engine.free();
    this.#engine = engine;
    this.#outline = JSON.parse(engine.outline());
    this.#time = reducedMotion.matches ? this.#outline.pictured : this.#outline.from;
    this.#bar.build(this.#outline.controls, this.#site);
    this.#bar.showControls(this.#outline.controls);
    this.#card.classList.toggle('timeless', this.#outline.speed === 0);
    this.#card.replaceChildren(this.#sentence, this.#drawing.element, this.#timeline.element, this.#bar.element, this.#live);
    this.setPlaying(!reducedMotion.matches);
    this.measure();
    this.#card.classList.remove('loading');
    this.#showStatus('ready');
    this.#host.dispatchEvent(new CustomEvent('ready', { detail: this.#state() }));
    this.#work();
  }

  /** Runs the replays that a figure still needs, each in its own task so that the page stays responsive. */
  #work() {
    clearTimeout(this.#nextWork);
    try {
      if (!this.#engine?.work()) return;
      this.#draw();
      if (this.#isTouched) this.#announce();
      this.#nextWork = window.setTimeout(() => this.#work());
    } catch (error) {
      this.#close();
      this.#fail(Object(error));
    }
  }

  #close() {
    this.#engine?.free();
    this.#engine = this.#opening = undefined;
    this.#isTouched = false;
    this.#card.classList.add('loading');
    this.#drawing.clear();
    this.setPlaying(false);
    this.#showStatus('idle');
  }

  /** Shows a mistake in the description, or the author's still picture if the engine didn't load. @param {Error} error */
  #fail(error) {
    const isMistake = error instanceof DescriptionError;
    const title = isMistake ? 'This figure’s description has a mistake.' : 'This figure couldn’t be loaded.';
    if (!isMistake && this.#host.childElementCount > 0) {
      this.#section.replaceChildren(html('slot'));
      this.#card.replaceChildren(html('slot'));
    } else {
      this.#card.replaceChildren(html('p', { class: 'error', role: 'alert' }, html('b', {}, title), error.message));
    }
    this.#card.classList.remove('loading');
    const problem = Object.assign(new Error(error.message), { code: isMistake ? 'attribute' : 'site' });
    this.#showStatus('failed');
    this.#host.dispatchEvent(new CustomEvent('error', { detail: problem }));
    return problem;
  }

  /** @returns {State} */
  #state() {
    return { private: true, t: this.#time, playing: this.#isPlaying, speed: this.#outline.speed, link: this.#engine?.link(this.#time) ?? '' };
  }

  #draw({ isMoving = false, isInput = false } = {}) {
    if (!this.#engine || this.#size.width === 0) return;
    const { width, height, stretch } = this.#size;
    /** @type {Changes} */
    const changes = JSON.parse(this.#engine.frame(this.#time, width, height, stretch));
    this.#drawing.setMoving(isMoving || isInput);
    this.#drawing.apply(changes, isInput && reducedMotion.matches);
    this.#bar.apply(changes);
    if (this.#outline.speed > 0) this.#timeline.show(this.#time, this.#outline, changes);
    const { headline, detail } = changes;
    if (`${headline} ${detail}` === this.#text) return;
    this.#text = `${headline} ${detail}`;
    const bold = html('b', headline.endsWith('.') ? { class: 'stop' } : {}, headline);
    this.#sentence.replaceChildren(html('p', this.#text.length > LONG_SENTENCE ? { class: 'long' } : {}, bold, ` ${detail}`));
  }

  /** @param {number} time */
  #seek(time) {
    this.#time = Math.max(this.#outline.from, Math.min(time, this.#outline.until));
    this.#held = 0;
    this.#draw();
  }

  /** Shows the result of the reader's input, and announces it once it has had its effect. @param {number} [delay] in seconds */
  #respond(delay = 0) {
    if (!this.#engine) return;
    this.#isTouched = true;
    this.#outline = JSON.parse(this.#engine.outline());
    this.#bar.showControls(this.#outline.controls);
    this.#draw({ isInput: true });
    this.#announce(delay);
  }

  /** @param {number} [delay] in seconds */
  #announce(delay = 0) {
    clearTimeout(this.#announcement);
    this.#announcement = window.setTimeout(() => { this.#live.textContent = this.#text; }, 300 + 1000 * delay);
  }

  #toggle() {
    if (!this.#isPlaying && this.#time >= this.#outline.until) {
      this.#engine?.reset();
      this.#seek(this.#outline.from);
    }
    this.setPlaying(!this.#isPlaying);
    this.#respond();
  }

  /** Pauses at the time that the reader has chosen. @param {number} time */
  #scrub(time) {
    this.#isTouched = true;
    if (this.#isPlaying) this.setPlaying(false);
    this.#seek(time);
    this.#announce();
  }

  /** @param {number} control @param {number} option */
  #choose(control, option) {
    try {
      this.#engine?.choose(control, option);
      this.#respond();
      this.#work();
    } catch (error) {
      this.#close();
      this.#fail(new DescriptionError(Object(error).message));
    }
  }

  /** @param {string} action */
  #act(action) {
    const { until, settle, speed } = this.#outline;
    if (!this.#engine?.act(this.#time, action)) return;
    // A figure that has merely played to its end goes on. One that was paused skips to the effect.
    if (this.#time >= until && !reducedMotion.matches) this.setPlaying(true);
    if (!this.#isPlaying) this.#time += settle;
    this.#respond(this.#isPlaying ? Math.min(settle / speed, 6) : 0);
  }
}
