// Sends the app what the visible HTML controls carry: their intents, or a named value. See crates/page/panels/src/html/.

import { element } from '../elements.mjs';
import { escapeToCanvas, focusCanvas, focusOpener } from '../focus.mjs';
import { topDialog } from '../regions.mjs';
import { watchWidgets } from './widgets.mjs';

/** The canvas acts on pointer events, which have no click count, so these limits define a double-click there. */
const DOUBLE_CLICK = { milliseconds: 500, pixels: 5 };
const PRESSABLE = '.text :is(button, a, .backdrop), :is(#classroom, #bars) button';

const controls = element('controls');
const canvas = element('switchyard-canvas');

/**
 * @param {Event} event
 * @param {string} selector
 */
function closest({ target }, selector) {
  const found = target instanceof Element && target.closest(selector);
  return found instanceof HTMLElement ? found : null;
}

/** Call this before anything else listens for keys or pointers on the window. */
export function watchInput() {
  ignoreSecondClicks();
  watchWidgets(controls);
  controls.addEventListener('click', onClick);
  controls.addEventListener('input', ({ target }) => (target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement) && send(target, target.value));
  controls.addEventListener('change', ({ target }) => target instanceof HTMLInputElement && target.dataset.releases
    && window.wasmBindings.switchyard_html('value', target.dataset.releases, target.value));
  // As with a painted button, a click leaves the focus on the canvas, so that Space still pauses.
  controls.addEventListener('mousedown', (event) => {
    if (!closest(event, PRESSABLE)) return;
    event.preventDefault();
    focusCanvas();
  });
  controls.addEventListener('contextmenu', (event) => closest(event, '.backdrop, .popup') && event.preventDefault());
  controls.addEventListener('auxclick', (event) => closest(event, '.backdrop')?.click());
  addEventListener('keydown', onDialogKey, true);
  controls.addEventListener('keydown', onSearchKey);
  controls.addEventListener('focusin', closeLeftMenus);
  addEventListener('pointerover', pinOffers, true);
}

/** A caption's buttons follow its centered text, so new words would slide them from under the pointer. @param {Event} event */
function pinOffers(event) {
  const [body, offers] = [controls.querySelector('.caption .body'), closest(event, '.caption [dir="ltr"] > .offers')];
  if (!(body instanceof HTMLElement) || (!offers && !body.style.cssText)) return;
  const isCentered = getComputedStyle(body).flexDirection === 'row';
  body.style.cssText = offers && isCentered ? `justify-content:end;padding-right:${body.offsetWidth - offers.offsetLeft - offers.offsetWidth}px` : '';
}

/** The first click of a double-click often puts another control under the pointer, which must not get the second one. */
function ignoreSecondClicks() {
  /** @type {{ control: HTMLElement | null, label?: string, isSecond: boolean, event: PointerEvent }[]} the last two presses, latest first */
  let presses = [];
  addEventListener('pointerdown', (event) => {
    if (!event.isTrusted) return;
    const [first] = presses;
    const control = closest(event, PRESSABLE);
    const isSecond = Boolean(first?.control) && event.timeStamp - first.event.timeStamp < DOUBLE_CLICK.milliseconds
      && Math.hypot(event.x - first.event.x, event.y - first.event.y) < DOUBLE_CLICK.pixels;
    presses = [{ control, label: control?.textContent, isSecond, event }, first];
    if (isSecond && event.target === canvas) event.stopImmediatePropagation();
  }, true);
  for (const kind of /** @type {const} */ (['mousedown', 'click'])) {
    addEventListener(kind, (event) => {
      const [second, first] = presses;
      // Two taps each count as a first click, and in a lab, the second could skip a step that hasn't been seen.
      const isReplaced = event.detail === 1 && second?.isSecond && second.control?.matches('[data-takes-focus]') && second.label !== first.label;
      if ((event.detail !== 2 && !isReplaced) || !first) return;
      const involvesControl = first.control || second.control || first.event.target === canvas;
      const repeats = second.control === first.control && second.control?.closest('[data-repeats]');
      if (!involvesControl || repeats) return;
      event.preventDefault();
      event.stopPropagation();
    }, true);
  }
}

/** @param {MouseEvent} event */
function onClick(event) {
  const control = closest(event, '[data-intents], [data-sets]:not(input, textarea)');
  // With a modifier, the browser opens a link in a new tab or window.
  if (!control || (control.matches('a') && (event.ctrlKey || event.metaKey || event.shiftKey))) return;
  event.preventDefault();
  // This closes a menu, so a dialog that it opens must return the focus to the menu's button.
  if (control.matches('.popup [data-sets]:not([aria-expanded]):focus')) focusOpener();
  send(control, control.getAttribute('value') ?? '');
}

/**
 * @param {HTMLElement} control
 * @param {string} value
 */
function send({ dataset: { sets, intents } }, value) {
  const app = window.wasmBindings;
  if (sets) app.switchyard_html('value', sets, value);
  if (intents && !app.switchyard_html('intents', '', intents)) console.error(`A control has invalid intents: ${intents}`);
}

/** A menu closes when the focus goes to something else on the page. @param {Event} event */
function closeLeftMenus({ target }) {
  for (const backdrop of controls.querySelectorAll('.overlay:has(> .popup, > .anchored) > .backdrop')) {
    const isLeft = target instanceof Node && !backdrop.closest('.region')?.contains(target);
    // The focus may have moved during a frame of the app.
    if (isLeft && backdrop instanceof HTMLElement) queueMicrotask(() => backdrop.click());
  }
}

/** Enter selects what a search has found, and Escape returns to the scene. @param {KeyboardEvent} event */
function onSearchKey(event) {
  const field = closest(event, '.search-field');
  if (event.key === 'Enter') field?.querySelector('button')?.click();
  if (event.key === 'Escape' && field) escapeToCanvas();
}

/** Escape closes a dialog, Enter submits its form, and the arrows move within a menu. @param {KeyboardEvent} event */
function onDialogKey(event) {
  const dialog = topDialog();
  const close = dialog?.querySelector('[data-closes]');
  if (!dialog || !(close instanceof HTMLElement) || document.querySelector('body > dialog[open], #stage[inert]')) return;
  const items = [...dialog.querySelectorAll('.popup :is(button, input)')];
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const submit = (closest(event, '[data-form]') ?? dialog).querySelector('[type="submit"]');
  if (event.key === 'Escape') {
    if (!event.repeat) close.click();
  } else if (event.key === 'Enter' && closest(event, 'input') && submit instanceof HTMLElement) {
    submit.click();
  } else if (step && items.length > 0) {
    // The arrows start from the chosen option, as in a native list.
    const current = items.find((item) => item.matches(':focus')) ?? items.find((item) => item.matches('[aria-pressed="true"]'));
    const next = items.at(current ? (items.indexOf(current) + step) % items.length : Math.min(step, 0));
    if (next instanceof HTMLElement) next.focus();
  } else if (['Home', 'End'].includes(event.key) && closest(event, '.popup button')) {
    const end = items.at(event.key === 'Home' ? 0 : -1);
    if (end instanceof HTMLElement) end.focus();
  } else {
    return;
  }
  event.preventDefault();
  event.stopImmediatePropagation();
}
