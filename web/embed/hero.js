// <switch-yard hero> shows a still picture at once, and fades to the running app after the page has loaded. The app's frame gets
// no input, so the wheel and the keyboard always stay with the page. src/hero.rs is the other end.

import { readColors, ROLES } from './colors.js';
import { Pins } from './pins.js';
import { loadLayers, paintStill } from './still.js';

/** @import { Status, SwitchYardElement } from '../embed.js' */
/** @import { AddOn, Parts } from './types.js' */

const LINK = 'v=1&scene=cluster&speed=20';
const FADE_MS = 500;
/** The scene keeps the shape of its still picture, in the middle of the element. */
const STYLE = `
  :host > div { container-type: size; overflow: visible; font: inherit; color: inherit; color-scheme: inherit !important }
  p { color: var(--ink); font: 14px/1.3 system-ui, sans-serif }
  div > div, figure { position: absolute; inset: 0; margin: auto; width: min(100cqw, 100cqh * 4 / 3); height: min(100cqh, 75cqw) }
  figure { container-type: size }
  iframe { color-scheme: only light; opacity: 0; transition: opacity ${FADE_MS / 2}ms }
  canvas, figure img { position: absolute; inset: 0; width: 100%; height: 100%; object-fit: contain }
  .live iframe { opacity: 1 }
  .live + figure :is(canvas, img) { opacity: 0; transition: opacity ${FADE_MS}ms ease-in }
  .live + figure canvas { cursor: pointer; pointer-events: auto; -webkit-tap-highlight-color: transparent }
  figure button { inset: auto 0 0; width: fit-content; height: auto; margin: auto; padding: 6px 10px; font: inherit; font-size: 13px; color: inherit; background: none; opacity: 0; visibility: hidden; transition: opacity ${FADE_MS}ms }
  .live + figure button { opacity: .75; visibility: inherit; pointer-events: auto }
  .live + figure .used:not(:focus-visible) { opacity: 0; pointer-events: none }
  ::slotted(*), u { position: absolute; left: 0; top: 0; visibility: hidden }
  ::slotted(*) { margin: 0 !important; pointer-events: auto; translate: clamp(0px, var(--sy-x) - 50%, 100cqw - 100%) calc(var(--sy-y) - 100% - 32px) }
  u { width: 2px; height: 32px; background: var(--switchyard-running, #8160dc); translate: calc(var(--sy-x) - 50%) calc(var(--sy-y) - 100%) }
  u::after { content: ""; position: absolute; inset: auto -5px -6px; height: 8px; border: 2px solid #fff; border-radius: 50%; background: inherit }`;

/** @type {<K extends keyof HTMLElementTagNameMap>(tag: K, properties?: Partial<HTMLElementTagNameMap[K]>) => HTMLElementTagNameMap[K]} */
const make = (tag, properties) => Object.assign(document.createElement(tag), properties);

/** @type {boolean | undefined} */
let hasWebGl2;

function canStart() {
  if (document.readyState !== 'complete') return false;
  hasWebGl2 ??= Boolean(make('canvas').getContext('webgl2'));
  return hasWebGl2;
}

/** @implements {AddOn} */
export default class Hero {
  #host;
  #parts;
  #pins = new Pins();
  #figure = make('figure', { role: 'none' });
  #still = make('canvas', { role: 'img', onclick: (event) => this.#click([event.offsetX / this.#still.clientWidth, event.offsetY / this.#still.clientHeight]) });
  #poster = make('img', { alt: '', hidden: true });
  #hint = make('button', { onclick: () => this.#click(null) });
  /** Their transitions report each change of a color variable. */
  #probes = ROLES.map(() => make('i', { ontransitionend: () => this.#parts.update() }));
  #children = new MutationObserver(() => this.#parts.update());
  #removal = new AbortController();
  /** What the still picture shows. */
  #painted = '';
  #problems = { color: '', pin: '', place: '' };
  #timer = 0;

  /** @param {SwitchYardElement} host @param {Parts} parts */
  constructor(host, parts) {
    this.#host = host;
    this.#parts = parts;
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(STYLE);
    parts.root.adoptedStyleSheets = [...parts.root.adoptedStyleSheets, sheet, this.#pins.sheet];
    for (const [index, role] of ROLES.entries()) this.#probes[index].style.color = `var(--switchyard-${role})`;
    this.#figure.append(this.#poster, this.#still, this.#pins.stems, this.#pins.slot, this.#hint, ...this.#probes);
    parts.stage.after(this.#figure);
    this.#children.observe(host, { childList: true, subtree: true, attributeFilter: ['slot', 'data-target'] });
    const { signal } = this.#removal;
    // A frame that is added during the load event would still delay it.
    addEventListener('load', () => setTimeout(parts.update), { signal });
    addEventListener('transitionend', ({ propertyName, target }) => propertyName === 'background-color' && target instanceof Node && target.contains(host) && parts.update(), { signal });
    addEventListener('message', ({ source, data }) => {
      if (data?.source === 'switchyard-hero' && source === parts.stage.querySelector('iframe')?.contentWindow) this.#report('place', this.#pins.place(data.places));
    }, { signal });
  }

  /** @param {Record<string, string>} settings */
  update(settings) {
    const { theme, label, hint, poster } = settings;
    settings.state ||= LINK;
    if (!canStart()) settings.start = 'click';
    this.#still.ariaLabel = label;
    this.#hint.textContent = hint || `${matchMedia('(pointer: coarse)').matches ? 'Tap' : 'Click'} a node to kill it`;
    this.#hint.hidden = hint === 'none';
    const { colors, problem } = readColors(this.#host, this.#probes, theme);
    this.#report('color', problem);
    this.#report('pin', this.#pins.read());
    this.#send({ colors });
    this.#send({ pins: this.#pins.targets });

    const wanted = JSON.stringify([theme, colors, poster]);
    if (wanted === this.#painted) return;
    this.#painted = wanted;
    this.#poster.hidden = !poster;
    if (poster) [this.#poster.src, this.#still.width] = [poster, 1];
    // Without its still picture, the hero is only empty until the app has loaded.
    else loadLayers(theme).then((layers) => layers && wanted === this.#painted && paintStill(this.#still, layers, colors), () => {});
  }

  /** @param {Status} status */
  onStatus(status) {
    clearTimeout(this.#timer);
    const { stage, update } = this.#parts;
    if (status !== 'ready') {
      stage.classList.remove('live');
      return this.#pins.placeOnStill();
    }
    update();
    // By the time of its answer, the app has drawn a frame in the page's colors.
    this.#host.getState().then(() => {
      stage.classList.add('live');
      this.#timer = window.setTimeout(() => this.#send('start'), FADE_MS);
    }, () => {});
  }

  remove() {
    const { root, stage } = this.#parts;
    this.#removal.abort();
    this.#children.disconnect();
    this.#figure.remove();
    stage.classList.remove('live');
    root.adoptedStyleSheets = root.adoptedStyleSheets.slice(0, -2);
  }

  /** @param {number[] | null} at in shares of the scene, or null for any busy node */
  #click(at) {
    this.#hint.className = 'used';
    this.#send({ click: at });
  }

  /** @param {unknown} message */
  #send(message) {
    if (this.#host.status === 'ready') this.#parts.post({ target: 'switchyard-hero', message });
  }

  /** @param {'color' | 'pin' | 'place'} kind @param {string} problem */
  #report(kind, problem) {
    if (this.#problems[kind] === problem) return;
    this.#problems[kind] = problem;
    this.#parts.report(Object.values(this.#problems).filter(Boolean).join(' '));
  }
}
