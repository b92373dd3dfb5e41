// The author's choice of what an embedded cluster plays, and of the actions that its reader gets.

import { ACTIONS } from '../chosen-controls.mjs';
import { make } from '../make.mjs';
import { choice } from './widgets.mjs';

/** How long the reader watches before the first change, in seconds of play. */
const LEAD_SECS = 2.5;
/** As in crates/interaction/link/src/lib.rs. */
const DEFAULT_SPEED = 60;

/**
 * A link that starts a little before the first change, and ends at the moment of this one.
 * @param {string} fragment
 * @param {number} firstChange
 */
function fromBefore(fragment, firstChange) {
  const keys = new URLSearchParams(fragment);
  const start = Math.max(Math.floor(firstChange - LEAD_SECS * Number(keys.get('speed') ?? DEFAULT_SPEED)), 0);
  const others = fragment.split('&').filter((pair) => !/^(t|end|event|paused)=/.test(pair));
  return [...others, `t=${start}`, `end=${keys.get('t')}`, 'replay=1'].join('&');
}

/**
 * @param {string} fragment
 * @param {import('./kinds.mjs').Run} run
 * @param {() => void} onchange
 */
export function excerptOptions(fragment, { actions, firstChange }, onchange) {
  const start = choice('Start', { before: 'Before my first change', now: 'Now' }, onchange);
  // An author who has only watched offers everything.
  const boxes = Object.keys(ACTIONS).map((value) => make('input', { type: 'checkbox', value, checked: firstChange == null || actions?.includes(value), onchange }));
  const labels = Object.values(ACTIONS).map((label, index) => make('label', {}, boxes[index], label));
  const element = make('div', { className: 'options' },
    firstChange == null ? '' : make('div', {}, make('h2', {}, 'Start'), start.element),
    actions == null ? '' : make('div', {}, make('h2', {}, 'Readers can use'), make('div', { className: 'ticks', role: 'group', ariaLabel: 'Readers can use' }, ...labels)));
  function attributes() {
    const ticked = boxes.filter(({ checked }) => checked).map(({ value }) => value);
    return {
      state: firstChange != null && start.value === 'before' ? fromBefore(fragment, firstChange) : fragment,
      ...(actions && ticked.length < boxes.length && { controls: ticked.join(' ') || 'playback' }),
    };
  }
  return { element, attributes };
}
