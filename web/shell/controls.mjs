// Connects the elements of mirror.mjs with the app: their clicks, values and keys go to it, and the browser's focus follows the app's.

import { element } from './elements.mjs';
import { mirror } from './mirror.mjs';
import { options } from './options.mjs';
import * as text from './text/main.mjs';

/** @import { Item } from './mirror.mjs' */

const stage = element('stage');
const canvas = element('switchyard-canvas');
const controls = element('controls');
const CONTROL = 'button, input, a';
const CLIPBOARD_KEYS = new Set(['c', 'v', 'x']);

/** Whether the focus moves because the app's has. */
let following = false;
/** Whether the app has yet to learn where the focus is. */
let focusPending = false;
/** Who works with a pointer keeps the focus on the canvas. */
let usesPointer = false;
/** In a frame, Tab has reached the canvas, the last stop: a menu must not pull the focus back. */
let isLeaving = false;
/** @type {Element | null} where the focus was before a dialog took it */
let opener = null;

/** Whether a lab was open at the last update. */
let hadLab = false;

/**
 * Updates the visible HTML. If that removes the focused control, its region keeps the focus until the app moves it.
 * @param {string} json
 */
export function showText(json) {
  const active = document.activeElement;
  const region = active?.closest('#controls > *');
  following = true;
  text.show(json);
  if (region instanceof HTMLElement && !active?.isConnected && document.hasFocus()) region.focus({ preventScroll: true });
  following = false;
}

/**
 * Takes the app's regions, and the id of its focused control.
 * @param {string} json
 */
export function showControls(json) {
  /** @type {{ focus: string, regions: Item[] }} */
  const { focus, regions } = JSON.parse(json);
  // For one pass before a modal dialog shows and after it closes, nothing could hold the focus.
  if (regions.every((region) => 'inert' in region.attributes)) return;
  const active = document.activeElement;
  const hadFocus = stage.contains(active) && document.hasFocus();
  const before = { region: active?.closest('#controls > *'), dialog: topDialog(), lab: hadLab };
  following = true;
  mirror(controls, regions);
  const [dialog, lab] = [topDialog(), labCaption()];
  if (!dialog) hadLab = Boolean(lab);
  if (dialog && !before.dialog) opener = active;
  const focused = controls.querySelector(`[data-id="${focus}"]`);
  const places = usesPointer ? [focused, canvas] : [
    dialog !== before.dialog && !dialog?.contains(focused) && dialog,
    !dialog && !before.lab && lab,
    focused,
    // A block that scrolls can have the focus too, which the app doesn't know.
    active?.matches('.text') && active,
    !dialog && before.dialog && opener,
    // A control that has gone hands the focus to its region, where a screen reader can read on.
    active === canvas ? canvas : before.region,
    dialog,
    controls.querySelector('section'),
    canvas,
  ];
  const place = places.find((one) => one instanceof Element && one.isConnected && !one.closest('[inert]'));
  // Focusing a field would clear the reader's selection. Keys reach the app from anywhere.
  const moves = hadFocus && !isLeaving && !hasSelection() && place instanceof HTMLElement && place !== document.activeElement;
  if (moves) place.focus({ preventScroll: options.framed || !place.closest('.text') });
  following = false;
  focusPending = false;
  // Where the browser's focus has gone its own way, the app's follows.
  if (moves && place !== focused && (focused || place.matches(CONTROL))) request('focus', place);
}

/** The region with a lab's text, while a lab is open. */
function labCaption() {
  const [steps, caption] = ['steps', 'caption'].map((name) => text.blockNamed(name).element);
  return steps.isConnected && options.controls === 'full' ? caption.closest('section') : null;
}

function topDialog() {
  return [...controls.querySelectorAll(':scope > [role="dialog"]:not([inert])')].at(-1);
}

/** Hands what is done to the elements on to the app. */
export function watchControls() {
  controls.addEventListener('click', onClick);
  // As with a painted button, a click leaves the focus on the canvas, so that Space still pauses.
  controls.addEventListener('mousedown', (event) => {
    if (!(event.target instanceof Element) || !event.target.closest('.text :is(button, a)')) return;
    event.preventDefault();
    usePointer();
    canvas.focus();
  });
  // The app listens on the document, and would copy its own selection instead.
  stage.addEventListener('copy', (event) => hasSelection() && event.stopPropagation());
  controls.addEventListener('input', ({ target }) => {
    if (target instanceof HTMLInputElement) request(target.type === 'range' ? 'number' : 'text', target, target.value);
  });
  for (const kind of /** @type {const} */ (['keydown', 'keyup'])) controls.addEventListener(kind, forwardKey);
  // The app hears these on the document and edits the text itself.
  for (const kind of ['cut', 'paste']) controls.addEventListener(kind, (event) => event.preventDefault());
  canvas.addEventListener('pointerdown', usePointer);
  canvas.addEventListener('keydown', () => { [usesPointer, isLeaving] = [false, false]; });
  for (const kind of /** @type {const} */ (['focus', 'blur'])) stage.addEventListener(kind, onFocusChange, true);
}

function usePointer() {
  [usesPointer, isLeaving] = [true, false];
  clearSelection();
}

function clearSelection() {
  if (hasSelection()) getSelection()?.removeAllRanges();
}

function hasSelection() {
  const selection = getSelection();
  return selection?.isCollapsed === false && !document.activeElement?.matches('input, textarea');
}

/** @param {MouseEvent} event */
function onClick(event) {
  const target = event.target instanceof Element && event.target.closest('button, a, .terminal');
  if (!(target instanceof HTMLElement)) return;
  // The browser opens links in a new tab or window itself.
  if (target instanceof HTMLAnchorElement && (target.target || event.ctrlKey || event.metaKey || event.shiftKey)) return;
  event.preventDefault();
  if (event.detail === 0) usesPointer = false;
  request('click', target);
}

/**
 * For the app the canvas has the focus as long as it or any of the controls has.
 * @param {FocusEvent} event
 */
function onFocusChange(event) {
  if (!event.isTrusted || !(event.target instanceof HTMLElement)) return;
  const within = following || (event.relatedTarget instanceof Node && stage.contains(event.relatedTarget));
  isLeaving = options.framed && event.target === canvas && event.type === 'focus' && within && !following && !usesPointer;
  if (event.target === canvas) {
    if (within) event.stopPropagation();
    if (within && !following && event.type === 'focus') request('focus', canvas);
    return;
  }
  if (!within) canvas.dispatchEvent(new FocusEvent(event.type));
  if (event.type === 'focus' && !following) {
    usesPointer = false;
    focusPending = true;
    request('focus', event.target);
  }
}

/**
 * All keys take one way, through the canvas, so that they keep their order while the focus moves.
 * @param {KeyboardEvent} event
 */
function forwardKey(event) {
  event.stopPropagation();
  // What a soft keyboard or an input method writes comes as an input event.
  if (event.isComposing || ['Unidentified', 'Process', 'Dead'].includes(event.key)) return;
  if (event.type === 'keydown' && !event.ctrlKey && !event.metaKey && event.key !== 'Shift') clearSelection();
  // The browser follows links and selects text.
  const selectsAll = (event.ctrlKey || event.metaKey) && event.key === 'a' && !(event.target instanceof HTMLInputElement);
  if (selectsAll || (event.key === 'Enter' && event.target instanceof HTMLAnchorElement)) return;
  // The app would take this space for Pause.
  if (focusPending && event.key === ' ' && event.target instanceof HTMLButtonElement) {
    event.preventDefault();
    if (event.type === 'keydown') event.target.click();
    return;
  }
  if (!((event.ctrlKey || event.metaKey) && CLIPBOARD_KEYS.has(event.key.toLowerCase()))) event.preventDefault();
  if (event.type === 'keydown' && event.key === 'Escape' && !topDialog()) {
    following = true;
    canvas.focus();
    following = false;
  }
  const { key, code, location, repeat, shiftKey, ctrlKey, altKey, metaKey } = event;
  const modifierAltGraph = event.getModifierState('AltGraph');
  canvas.dispatchEvent(new KeyboardEvent(event.type, { key, code, location, repeat, shiftKey, ctrlKey, altKey, metaKey, modifierAltGraph }));
}

/**
 * @param {Parameters<Window['wasmBindings']['switchyard_control']>[0]} action
 * @param {HTMLElement} target
 */
function request(action, target, value = '') {
  const isControl = target.matches(CONTROL);
  window.wasmBindings.switchyard_control(action === 'focus' && !isControl ? 'blur' : action, target.dataset.id ?? '', value);
}
