// <switch-yard story="SELECTOR"> follows the reader through paragraphs with `data-t`, `data-camera` and `data-action`.
// All actions are part of the run from the start, so going to any step, in either direction, is only a seek and a camera move.

/** @import { Problem, Status, SwitchYardElement } from '../embed.js' */
/** @import { AddOn, Parts } from './types.js' */
/** @typedef {{ element: HTMLElement, t: number, camera: string, action?: string }} Step */

const ATTRIBUTES = ['data-t', 'data-camera', 'data-action'];
/** A step begins when its top passes this share of the window's height. */
const READING_LINE = 0.7;
const UNITS = { '': 1, s: 1, min: 60, h: 3600, d: 86_400 };

/**
 * An action in the syntax of links, whose format 1 has a node's index where format 2 has its name.
 * @param {string} action
 * @param {boolean} hasNames
 */
function intervention(action, hasNames) {
  const [verb, ...names] = action.trim().split(/[\s,]+/);
  const withIndexes = (/** @type {string} */ text) => text.replace(/\bn(\d+)\b/g, (_, label) => `${hasNames ? '' : 'n'}${label - 1}`);
  if (!['kill', 'restart', 'partition'].includes(verb) || names.length === 0) return hasNames ? action : withIndexes(action);
  // As in a figure's events, `n2` also stands for `n02`.
  const hosts = withIndexes(names.map((name) => (name === 'client' ? 'login' : name)).join('.'));
  if (verb === 'partition') return `partition:${hosts}`;
  return `${verb === 'kill' ? 'crash' : verb}_${/^[A-Z]$/.test(hosts) ? 'replica' : 'node'}:${hosts}`;
}

/**
 * A step keeps the time and the camera of the one before, unless it sets its own.
 * @param {Element} story
 * @param {number} start
 */
function readSteps(story, start) {
  /** @type {Step[]} */
  const steps = [];
  for (const element of story.querySelectorAll(ATTRIBUTES.map((name) => `[${name}]`).join())) {
    if (!(element instanceof HTMLElement)) continue;
    const before = steps.at(-1);
    const { t: time, camera = before?.camera ?? 'home', action } = element.dataset;
    const [, number, unit = ''] = time?.trim().match(/^(\d+(?:\.\d+)?) ?(s|min|h|d)?$/) ?? [];
    const t = time === undefined ? (before?.t ?? start) + (action ? 1 : 0) : Number(number) * Object(UNITS)[unit];
    if (!(t <= 30 * UNITS.d)) throw new Error(`data-t="${time}" must be a time of up to 30 days, such as 600 or 10min.`);
    if (action && steps.some((earlier) => earlier.t >= t)) throw new Error(`data-action="${action}" needs a data-t that is later than that of every step before it.`);
    steps.push({ element, t, camera, action });
  }
  return steps;
}

/** @implements {AddOn} */
export default class Story {
  #host;
  #parts;
  /** @type {Step[]} */
  #steps = [];
  /** @type {Step | undefined} */
  #current;
  /** The time and the camera that the app was last sent to. */
  #shown = { t: -1, camera: '' };
  #isBusy = false;
  #run = '';
  #problem = '';
  #changes = new MutationObserver(() => this.#parts.update());
  #removal = new AbortController();

  /** @param {SwitchYardElement} host @param {Parts} parts */
  constructor(host, parts) {
    this.#host = host;
    this.#parts = parts;
    const { signal } = this.#removal;
    // Capturing also notices a story that scrolls inside another element.
    for (const kind of ['scroll', 'resize']) addEventListener(kind, () => this.#follow(), { signal, capture: true, passive: true });
    addEventListener('DOMContentLoaded', parts.update, { signal });
  }

  /** @param {Record<string, string>} settings */
  update(settings) {
    // The paragraphs may not have been parsed yet.
    if (document.readyState === 'loading') return void Object.assign(settings, { start: 'click' });
    const link = new URLSearchParams(settings.state.replace(/^[^#]*#|^https?:.*/, '') || (settings.lab ? '' : 'scene=cluster'));
    this.#read(settings.story, Number(settings.t || link.get('t') || 600) || 0);
    if (!['i', 'path', 'z'].some((key) => link.has(key))) link.set('v', '2');
    const actions = this.#steps.flatMap(({ t, action }) => (action ? `${t}:${intervention(action, link.get('v') === '2')}` : []));
    if (actions.length > 0) link.set('i', [link.get('i') ?? [], actions].flat().join());
    if (this.#steps.length > 0) link.set('t', `${this.#steps[0].t}`);
    link.set('paused', '1');
    settings.state = `${link}`;
    const run = ['state', 'lab', 'seed', 'policy', 't'].map((name) => settings[name]).join();
    if (run !== this.#run) [this.#run, this.#shown] = [run, { t: -1, camera: '' }];
    // This waits until the element has opened the link.
    queueMicrotask(() => this.#follow());
  }

  /** @param {Status} status */
  onStatus(status) {
    this.#shown = { t: -1, camera: '' };
    if (status !== 'ready') return;
    // The paragraphs take the place of the captions.
    this.#host.command({ name: 'setCaptions', on: false }).catch(() => {});
    this.#follow();
  }

  /** @param {Problem} problem */
  explain(problem) {
    // The app names an action by its time in the link, which the author never sees.
    const { t: at = Number.NaN, reason: why } = problem.action ?? {};
    const step = this.#steps.find(({ t, action }) => action && Math.abs(t - at) < 1e-6);
    if (!step) return problem;
    return { code: 'attribute', message: `data-action="${step.action}" ${why ? `was rejected: ${why}` : 'must be an action, such as kill n10'}.` };
  }

  remove() {
    this.#removal.abort();
    this.#changes.disconnect();
    this.#current?.element.removeAttribute('aria-current');
  }

  /** @param {string} selector @param {number} start */
  #read(selector, start) {
    let problem = '';
    try {
      const story = CSS.supports(`selector(${selector})`) && document.querySelector(selector);
      if (story) this.#changes.observe(story, { subtree: true, childList: true, attributeFilter: ATTRIBUTES });
      this.#steps = story ? readSteps(story, start) : [];
      if (this.#steps.length === 0) problem = `story="${selector}" must select an element that contains steps, such as <p data-camera="rack:2">.`;
    } catch (error) {
      [this.#steps, problem] = [[], Object(error).message];
    }
    if (problem !== this.#problem) this.#parts.report(problem);
    this.#problem = problem;
  }

  /** Only one request is under way at a time, so fast scrolling skips the steps in between. */
  async #follow() {
    const step = this.#steps.filter(({ element }) => element.getBoundingClientRect().top < READING_LINE * innerHeight).at(-1) ?? this.#steps[0];
    if (step?.element !== this.#current?.element) {
      this.#current?.element.removeAttribute('aria-current');
      step?.element.setAttribute('aria-current', 'step');
    }
    this.#current = step;
    const before = this.#shown;
    if (!step || this.#isBusy || this.#host.status !== 'ready' || (step.t === before.t && step.camera === before.camera)) return;
    [this.#isBusy, this.#shown] = [true, step];
    let attribute = `data-t="${step.t}"`;
    try {
      if (step.t !== before.t) await this.#host.seek(step.t);
      attribute = `data-camera="${step.camera}"`;
      await this.#host.command({ name: 'lookAt', target: step.camera });
    } catch (error) {
      const { code, message } = Object(error);
      if (/invalid|refused/.test(code)) this.#parts.report(`${attribute} can’t be shown. ${code === 'invalid' ? 'It must be home, queue, or an object such as rack:2, node:n10, replica:A, job:7 or nvswitch:n10.0.' : message}`);
    }
    this.#isBusy = false;
    this.#follow();
  }
}
