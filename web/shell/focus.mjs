// The browser owns the focus. This tells egui when a painted control gets it, and moves it when a dialog, a lab or a step changes.

import { pageScrolls } from './claims.mjs';
import { element } from './elements.mjs';
import { options } from './options.mjs';
import { topDialog } from './regions.mjs';

const stage = element('stage');
const canvas = element('switchyard-canvas');
const controls = element('controls');
const PAINTED = '.mirror[tabindex="0"]';

/** Whether the app is in the middle of a frame, which no event may enter. */
let isUpdating = false;
/** A visitor who uses a pointer keeps the focus on the canvas, except to type. */
let usesPointer = false;
/** @type {Element | null} where the focus was before a dialog took it */
let opener = null;
/** @type {Element | null} the painted control that has egui's focus */
let painted = null;
let hadLab = false;

export function watchFocus() {
  canvas.addEventListener('pointerdown', usePointer);
  stage.addEventListener('keydown', () => { usesPointer = false; }, true);
  for (const kind of /** @type {const} */ (['focus', 'blur'])) stage.addEventListener(kind, onFocusChange, true);
}

/**
 * Runs an update of the page, and then moves the focus if that calls for it.
 * @param {() => void} update
 * @param {string} [paintedId] the id of egui's focused widget, if the update tells it
 */
export function keepFocus(update, paintedId) {
  const active = document.activeElement;
  const hadFocus = stage.contains(active) && document.hasFocus();
  const group = active?.closest('[data-focus-group]')?.getAttribute('data-focus-group');
  const successor = () => (group ? controls.querySelector(`[data-focus-group="${group}"] [data-takes-focus]`) : null);
  const mark = () => successor()?.getAttribute('data-takes-focus');
  const before = { region: active?.closest('.region'), dialog: topDialog(), mark: mark(), painted, hadLab };
  const menu = before.dialog?.querySelector('[data-menu]')?.getAttribute('data-menu');
  isUpdating = true;
  update();
  const dialog = topDialog();
  if (paintedId) painted = controls.querySelector(`[data-id="${paintedId}"]`);
  if (!dialog) hadLab = options.controls === 'full' && Boolean(controls.querySelector('[data-block="steps"]'));
  else if (!before.dialog) opener = active;

  function destination() {
    // egui moves its own focus when a field is clicked, or an arrow key goes down a list.
    if (paintedId && isUsable(painted) && (painted !== before.painted || active === canvas)) return painted;
    const kept = isUsable(active) && (painted || active !== before.painted) ? active : null;
    if (usesPointer) return kept ?? canvas;
    const menuButton = menu && dialog !== before.dialog && dialog?.querySelector(`[data-opens="${CSS.escape(menu)}"]`);
    if (menuButton) return menuButton;
    if (dialog && dialog !== before.dialog) {
      const first = dialog.querySelector('.popup button, [data-autofocus]');
      // A menu of options opens at the chosen one.
      const chosen = first?.hasAttribute('aria-pressed') && dialog.querySelector('.popup [aria-pressed="true"]');
      return chosen || (first ?? dialog);
    }
    if (hadLab && !before.hadLab) return controls.querySelector('section:has([data-block="caption"])');
    if (!dialog && before.dialog && !kept) return opener;
    // A control that has gone leaves the focus to its region, where a screen reader can read on.
    return (mark() !== before.mark && successor()) || kept || before.region;
  }
  const place = [destination(), dialog].find(isUsable) ?? canvas;
  // Focusing a field would clear the reader's selection.
  if (hadFocus && place !== document.activeElement && !hasSelection()) {
    place.focus({ preventScroll: options.framed || !place.closest('.text') });
    if (place !== painted) tellApp(place);
  }
  // A menu opens next to its button, which must stay under the pointer.
  if (dialog && dialog !== before.dialog && pageScrolls() && !dialog.querySelector('.popup')) reveal(dialog.querySelector('.dialog') ?? dialog);
  isUpdating = false;
}

/** A dialog that is taller than the window is read from its top. @param {Element} dialog */
function reveal(dialog) {
  dialog.scrollIntoView({ block: dialog.getBoundingClientRect().height > innerHeight ? 'start' : 'nearest' });
}

/**
 * @param {Element | null | undefined} place
 * @returns {place is HTMLElement}
 */
function isUsable(place) {
  return place instanceof HTMLElement && place.isConnected && !place.closest('[inert]');
}

export function focusOpener() {
  (isUsable(opener) ? opener : canvas).focus({ preventScroll: true });
}

/** Call this for a press of the pointer. */
export function focusCanvas() {
  usePointer();
  canvas.focus();
}

/** Returns to the canvas without telling egui, which gets the same Escape after the keys that were typed before it. */
export function escapeToCanvas() {
  isUpdating = true;
  canvas.focus();
  isUpdating = false;
}

function usePointer() {
  usesPointer = true;
  clearSelection();
}

export function clearSelection() {
  if (hasSelection()) getSelection()?.removeAllRanges();
}

export function hasSelection() {
  return getSelection()?.isCollapsed === false && !document.activeElement?.matches('input, textarea');
}

/**
 * For the app, the canvas has the focus as long as it or any of the controls has.
 * @param {FocusEvent} event
 */
function onFocusChange(event) {
  const { target, relatedTarget, type } = event;
  if (!event.isTrusted || !(target instanceof HTMLElement)) return;
  const isWithin = isUpdating || (relatedTarget instanceof Node && stage.contains(relatedTarget));
  if (target === canvas && isWithin) event.stopPropagation();
  if (target !== canvas && !isWithin) canvas.dispatchEvent(new FocusEvent(type));
  if (type !== 'focus' || isUpdating) return;
  if (target !== canvas) usesPointer = false;
  if (target !== canvas || isWithin) tellApp(target);
}

/** @param {HTMLElement} focused */
function tellApp(focused) {
  window.wasmBindings.switchyard_control(focused.matches(PAINTED) ? 'focus' : 'blur', focused.dataset.id ?? '', '');
}

/** Whether egui has yet to learn that this painted control has the focus. @param {EventTarget | null} control */
export function isFocusPending(control) {
  return control !== painted;
}
