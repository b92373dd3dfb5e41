// <switch-yard hero> shows a still picture at once, and fades to the running app after the page has loaded. The app's frame gets
// no input, so the wheel and the keyboard always stay with the page. The frame holds the small app of hero.html, or the full one if
// that asks for it. web/shell/hero/ is the other end.

import { readColors, ROLES } from './colors.js';
import { Pins } from './pins.js';
import { loadLayers, paintStill } from './still.js';

/** @import { Status, SwitchYardElement } from '../embed.js' */
/** @import { AddOn, Parts } from './types.js' */

const LINK = 'v=1&scene=cluster&speed=20';
/** The link keys that crates/simulation/actions/src/fragment/simple.rs may accept. Any other goes straight to the full app, which saves a download. */
const SIMPLE_KEYS = /^(scene=cluster|hardware=dgx-h100|nic_failover=off|(v|seed|i|t|speed|paused)=.*)$/;
const FADE_MS = 500;
/** The scene keeps the shape of its still picture, in the middle of the element. */
const STYLE = `
  :host > div { container-type: size; overflow: visible; font: inherit; color: inherit; color-scheme: inherit !important }
  p { color: var(--ink); font: 14px/1.3 system-ui, sans-serif }
  div > div, figure { position: absolute; inset: 0; margin: auto; width: min(100cqw, 100cqh * 4 / 3); height: min(100cqh, 75cqw) }
  figure { container-type: size; --sy-stem: min(32px, 6cqh) }
  .live + figure ::slotted(*), .live + figure u { will-change: translate }
  iframe { color-scheme: only light; opacity: 0; transition: opacity ${FADE_MS / 2}ms }
  canvas, figure img { position: absolute; inset: 0; width: 100%; height: 100%; object-fit: contain }
  .live iframe { opacity: 1 }
  .live + figure :is(canvas, img) { opacity: 0; transition: opacity ${FADE_MS}ms ease-in }
  .live + figure canvas { cursor: pointer; pointer-events: auto; -webkit-tap-highlight-color: transparent }
  figure button { inset: auto 0 0; width: fit-content; height: auto; margin: auto; padding: 6px 10px; font: inherit; font-size: 13px; color: inherit; background: none; opacity: 0; visibility: hidden; transition: opacity ${FADE_MS}ms }
  .live + figure button { opacity: .75; visibility: inherit; pointer-events: auto }
  figure .start { padding: 10px 20px; border: 1px solid; border-radius: 99px; font-size: 15px; opacity: 1; visibility: inherit; pointer-events: auto }
  figure:has(.start) canvas { cursor: pointer; pointer-events: auto }
  .live + figure .used:not(:focus-visible) { opacity: 0; pointer-events: none }
  ::slotted(*), u { position: absolute; left: 0; top: 0; visibility: hidden }
  ::slotted(*) { margin: 0 !important; pointer-events: auto; translate: clamp(0px, var(--sy-x) - 50%, 100cqw - 100%) max(0px, var(--sy-y) - 100% - var(--sy-stem)) }
  u { width: 2px; height: var(--sy-stem); background: var(--switchyard-running, #795acf); translate: calc(var(--sy-x) - 50%) calc(var(--sy-y) - 100%) }
  u::after { content: ""; position: absolute; inset: auto -5px -6px; height: 8px; border: 2px solid #fff; border-radius: 50%; background: inherit }`;

/** @type {<K extends keyof HTMLElementTagNameMap>(tag: K, properties?: Partial<HTMLElementTagNameMap[K]>) => HTMLElementTagNameMap[K]} */
const make = (tag, properties) => Object.assign(document.createElement(tag), properties);

/** Creating a context blocks the page, so this is only asked before loading the full app. */
function hasWebGl2() {
  const context = make('canvas').getContext('webgl2');
  context?.getExtension('WEBGL_lose_context')?.loseContext();
  return Boolean(context);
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
  #needsApp = false;
  /** @type {boolean | undefined} */
  #hasWebGl2;
  /** The author's `hint`, and whether the hero waits for a click. */
  #prompt = { hint: '', isManual: false };
  /** The look that the frame already has. Sending it again would wake a paused hero. */
  #sent = '';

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
      if (data?.source === 'switchyard-hero' && source === parts.stage.querySelector('iframe')?.contentWindow) this.#receive(data);
    }, { signal });
  }

  /** @param {Record<string, string>} settings */
  update(settings) {
    const { theme, label, hint, poster } = settings;
    settings.state ||= LINK;
    this.#prompt = { hint, isManual: settings.start === 'click' };
    this.#showPrompt();
    const keys = settings.state.replace(/^[^#]*#/, '').split('&');
    // A sandboxed frame can't start a worker from a URL.
    const isSimple = !this.#needsApp && !settings.sandbox && !settings.lab && !settings.policy && keys.every((key) => SIMPLE_KEYS.test(key));
    if (isSimple) settings.page = new URL('hero.html', settings.site).href;
    if (document.readyState !== 'complete' || !(isSimple || this.#canDraw())) settings.start = 'click';
    this.#still.ariaLabel = label;
    const { colors, problem } = readColors(this.#host, this.#probes, theme);
    this.#report('color', problem);
    this.#report('pin', this.#pins.read());
    const look = [{ colors }, { pins: this.#pins.targets }, { theme, displayScale: +settings.displayScale }];
    if (JSON.stringify(look) !== this.#sent) for (const message of look) this.#send(message);
    this.#sent = JSON.stringify(look);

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
    this.#setLive(false);
    if (status === 'ready') this.#introduce();
  }

  remove() {
    const { root, stage } = this.#parts;
    clearTimeout(this.#timer);
    this.#removal.abort();
    this.#children.disconnect();
    this.#figure.remove();
    stage.classList.remove('live');
    root.adoptedStyleSheets = root.adoptedStyleSheets.slice(0, -2);
  }

  get #isLive() {
    return this.#parts.stage.classList.contains('live');
  }

  #canDraw() {
    this.#hasWebGl2 ??= hasWebGl2();
    return this.#hasWebGl2;
  }

  /** Gives a new frame the page's look. */
  #introduce() {
    this.#sent = '';
    this.#parts.update();
    // The small app says when it has drawn a frame in those colors. The full one has done so by the time of its answer.
    if (!this.#parts.stage.querySelector('[src*="/hero.html"]')) this.#host.getState().then(() => this.#setLive(true), () => {});
  }

  /** @param {{ places?: (number[] | null)[], isDrawn?: true, isLost?: true, needsApp?: true }} message */
  #receive({ places, isDrawn, isLost, needsApp }) {
    if (places) return this.#report('place', this.#pins.place(places));
    if (isDrawn) this.#setLive(true);
    if (isLost || needsApp) this.#setLive(false);
    if (isLost) this.#introduce();
    if (!needsApp) return;
    this.#needsApp = true;
    // Without WebGL2, the still picture stays, unless a caller is waiting to learn of the failure.
    if (!this.#canDraw() && !this.#parts.requests.size && this.#host.status !== 'ready') return void this.#host.unload();
    this.#parts.update();
    this.#parts.reopen();
    if (this.#host.status === 'ready') this.#host.getState().then(() => this.#introduce(), () => {});
  }

  /** Fades between the still picture and the frame. @param {boolean} isLive */
  #setLive(isLive) {
    clearTimeout(this.#timer);
    this.#parts.stage.classList.toggle('live', isLive);
    if (isLive) this.#timer = window.setTimeout(() => this.#send('start'), FADE_MS);
    else this.#pins.placeOnStill();
    this.#showPrompt();
  }

  /** One button starts the hero and then kills nodes, so that it keeps the focus. */
  #showPrompt() {
    const [{ hint, isManual }, { status }] = [this.#prompt, this.#host];
    const isStart = isManual && !this.#isLive && status !== 'failed';
    this.#hint.classList.toggle('start', isStart);
    this.#hint.hidden = hint === 'none' && !isStart;
    if (isStart) this.#hint.textContent = status === 'idle' ? 'Start the simulation' : 'Loading…';
    else this.#hint.textContent = hint || `${matchMedia('(pointer: coarse)').matches ? 'Tap' : 'Click'} a node to kill it`;
  }

  /** @param {number[] | null} at in shares of the scene, or null for any busy node */
  #click(at) {
    if (!this.#isLive) return void this.#host.play().catch(() => {});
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
