// The bar below a drawing: pause, the clock, the author's controls, and Open in 3D.

import { html, icon, setText } from './dom.js';
import { watchDrags } from './drag.js';

/** @import { Changes, Control } from './types.js' */

const PLAY = 'M4 2v12l10-6z';
const PAUSE = 'M3 2h3.5v12H3zM9.5 2H13v12H9.5z';
const CUBE = 'M8 1l6 3.5v7L8 15l-6-3.5v-7zM2 4.5L8 8l6-3.5M8 8v7';
/** The width of a slider's thumb, as in style.js. */
const THUMB = 20;
const touchScreen = matchMedia('(hover: none)');

/**
 * @typedef {object} Handlers
 * @property {() => void} toggle plays or pauses
 * @property {(control: number, option: number) => void} choose
 * @property {(action: string) => void} act
 * @property {() => string} link the URL of this moment in the app
 */

export class Bar {
  #play = html('button', { class: 'play', type: 'button' });
  #clock = html('span', { class: 'clock', translate: 'no' });
  #controls = html('div', { class: 'controls' });
  #label = html('span');
  #button = html('button', { class: 'action', type: 'button', hidden: '' }, this.#label);
  #secondLabel = html('span');
  #second = html('button', { class: 'action second', type: 'button', hidden: '' }, this.#secondLabel);
  #hint = html('span', { class: 'hint' });
  #open = html('a', { class: 'open', target: '_blank', rel: 'noopener' }, icon(CUBE), 'Open in 3D');
  element = html('div', { class: 'bar' }, this.#play, this.#clock, this.#controls, this.#button, this.#second, this.#hint, this.#open);
  /** @type {((control: Control) => void)[]} */
  #updaters = [];
  #action = '';
  #secondAction = '';
  #handlers;

  /** @param {Handlers} handlers */
  constructor(handlers) {
    this.#handlers = handlers;
    this.#play.onclick = handlers.toggle;
    // A button that breaks something then offers the repair, so a double-click would undo itself.
    this.#button.onclick = ({ detail }) => detail !== 2 && handlers.act(this.#action);
    this.#second.onclick = ({ detail }) => detail !== 2 && handlers.act(this.#secondAction);
    // Writing the link takes too long for every frame.
    for (const type of ['focus', 'pointerdown', 'click']) this.#open.addEventListener(type, () => { this.#open.href = handlers.link(); });
  }

  /** @param {Control[]} controls @param {string} site */
  build(controls, site) {
    const parts = controls.map((control, index) => BUILDERS[control.style](control, (option) => this.#handlers.choose(index, option)));
    this.#controls.replaceChildren(...parts.map(([element]) => element));
    this.#controls.hidden = parts.length === 0;
    this.#updaters = parts.map(([, update]) => update);
    this.#open.href = site;
  }

  /** @param {Control[]} controls */
  showControls(controls) {
    for (const [index, control] of controls.entries()) this.#updaters[index](control);
  }

  /** @param {boolean} isPlaying */
  showPlaying(isPlaying) {
    this.#play.setAttribute('aria-label', isPlaying ? 'Pause' : 'Play');
    this.#play.replaceChildren(icon(isPlaying ? PAUSE : PLAY));
  }

  /** @param {Changes} changes */
  apply({ clock, button, secondButton, killable }) {
    setText(this.#clock, clock);
    if ((secondButton ?? '') !== this.#secondAction) {
      this.#secondAction = secondButton ?? '';
      this.#second.hidden = !secondButton;
      this.#secondLabel.textContent = secondButton;
    }
    if ((button ?? '') !== this.#action) {
      if (!button && this.#button.matches(':focus')) this.#play.focus({ preventScroll: true });
      this.#action = button ?? '';
      this.#button.hidden = !button;
      this.#label.textContent = button;
      // The hint moves with the button's width. A new element isn't a layout shift.
      const hint = html('span', { class: 'hint' });
      this.#hint.replaceWith(hint);
      this.#hint = hint;
    }
    setText(this.#hint, killable && `${touchScreen.matches ? 'Tap' : 'Click'} a ${killable} to kill it.`);
  }
}

let groups = 0;

/** @type {Record<Control['style'], (control: Control, choose: (option: number) => void) => [HTMLElement, (control: Control) => void]>} */
const BUILDERS = {
  switch({ label }, choose) {
    const input = html('input', { type: 'checkbox', role: 'switch' });
    input.onchange = () => choose(Number(input.checked));
    return [html('label', { class: 'control switch' }, html('div', {}, label), input), ({ chosen }) => { input.checked = chosen === 1; }];
  },

  choice({ label, options }, choose) {
    const name = `choice-${++groups}`;
    const inputs = options.map((_, option) => Object.assign(html('input', { type: 'radio', name }), { onchange: () => choose(option) }));
    const labels = inputs.map((input, option) => html('label', {}, input, html('span', {}, options[option])));
    const group = html('div', { class: 'control', role: 'radiogroup', 'aria-label': label }, html('span', {}, label), html('div', { class: 'options' }, ...labels));
    return [group, ({ chosen }) => { inputs[chosen].checked = true; }];
  },

  slider({ label, options }, choose) {
    const last = options.length - 1;
    const input = html('input', { type: 'range', min: '0', max: `${last}`, 'aria-label': label });
    const band = html('span', { class: 'fits', 'aria-hidden': 'true' });
    const track = html('span', { class: 'track' }, band, input);
    const output = html('output', { 'aria-hidden': 'true' });
    output.style.minWidth = `${Math.max(...options.map(({ length }) => length)) * 0.55}em`;
    input.oninput = () => choose(input.valueAsNumber);
    // The native slider only takes keys. It would jump to a finger that is about to scroll the page.
    watchDrags(track, (part) => {
      const { clientWidth } = track;
      const option = Math.round(last * Math.min(Math.max((part * clientWidth - THUMB / 2) / (clientWidth - THUMB), 0), 1));
      input.focus({ preventScroll: true });
      if (option !== input.valueAsNumber) choose(option);
    });
    /** @param {Control} control */
    const update = ({ chosen, fits }) => {
      input.valueAsNumber = chosen;
      output.textContent = options[chosen];
      input.setAttribute('aria-valuetext', options[chosen] + (fits && chosen >= fits[0] && chosen <= fits[1] ? ', fits' : ''));
      band.hidden = !fits;
      for (const [name, option] of Object.entries({ part: chosen, first: fits?.[0], last: fits?.[1] })) track.style.setProperty(`--${name}`, `${(option ?? 0) / last}`);
    };
    return [html('div', { class: 'control slider' }, html('span', {}, label), track, output), update];
  },
};
