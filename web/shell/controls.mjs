// Connects the elements of mirror.mjs with the controls that egui paints, and passes keyboard shortcuts on to the app.

import { element } from './elements.mjs';
import { clearSelection, escapeToCanvas, hasSelection, isFocusPending, keepFocus } from './focus.mjs';
import { countUpdate } from './keys.mjs';
import { mirrorRegions } from './mirror.mjs';
import { topDialog } from './regions.mjs';

const canvas = element('switchyard-canvas');
const controls = element('controls');
const CLIPBOARD_KEYS = new Set(['c', 'v', 'x']);
const SLIDER_KEYS = new Set(['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown', 'Home', 'End']);

/**
 * Takes the painted regions, and the IDs of egui's focused and clicked widgets.
 * @param {string} json
 */
export function showControls(json) {
  const { focus, clicked, regions } = JSON.parse(json);
  // A click on a painted control goes to the canvas, so this is how the browser tests tell which control took it.
  if (clicked) controls.querySelector(`[data-id="${clicked}"]`)?.dispatchEvent(new Event('paintedclick'));
  keepFocus(() => mirrorRegions(regions), focus);
  countUpdate();
}

export function watchControls() {
  controls.addEventListener('click', ({ target }) => request('click', target, 'button'));
  controls.addEventListener('input', ({ target }) => {
    if (!(target instanceof HTMLInputElement)) return;
    if (target.type === 'range') return request('number', target, 'input', target.value);
    const caret = target.selectionEnd ?? target.value.length;
    request('text', target, 'input', target.value.slice(0, caret));
    request('text_after_caret', target, 'input', target.value.slice(caret));
  });
  for (const kind of /** @type {const} */ (['keydown', 'keyup'])) controls.addEventListener(kind, forwardKey);
  // The app hears these on the document, and applies them to its own fields.
  for (const kind of ['copy', 'cut', 'paste']) {
    element('stage').addEventListener(kind, (event) => {
      if (document.activeElement?.matches('.text :is(input, textarea)') || hasSelection()) event.stopPropagation();
      else if (kind !== 'copy') event.preventDefault();
    });
  }
}

/**
 * The app's keys all go through the canvas, so that they keep their order while the focus moves.
 * @param {KeyboardEvent} event
 */
function forwardKey(event) {
  event.stopPropagation();
  const { type, target, key, code, location, repeat, shiftKey, ctrlKey, altKey, metaKey } = event;
  // What a soft keyboard or an input method writes comes as an input event.
  if (!(target instanceof HTMLElement) || event.isComposing || ['Unidentified', 'Process', 'Dead'].includes(key)) return;
  const [isDown, isCommand] = [type === 'keydown', ctrlKey || metaKey];
  if (isDown && !isCommand && key !== 'Shift') clearSelection();
  // The shortcuts still work after a drag has left the focus on a scene's slider.
  const isTyping = target.matches('[data-releases]') ? SLIDER_KEYS.has(key) : target.matches('.text :is(input, textarea)');
  const isNative = isTyping || (target.matches('.text :is(button, a)') && (key === 'Enter' || key === ' '))
    || (isCommand && key === 'a' && !target.matches('input'));
  // The app still gets the release, because it may have had the press before the focus moved.
  if (isNative && isDown) return;
  if (!isNative && !(isCommand && CLIPBOARD_KEYS.has(key.toLowerCase()))) event.preventDefault();
  // The app would take this space for Pause.
  if (isDown && key === ' ' && target.matches('button') && isFocusPending(target)) return target.click();
  if (isDown && key === 'Escape' && !topDialog()) escapeToCanvas();
  const modifierAltGraph = event.getModifierState('AltGraph');
  canvas.dispatchEvent(new KeyboardEvent(type, { key, code, location, repeat, shiftKey, ctrlKey, altKey, metaKey, modifierAltGraph }));
}

/**
 * @param {'click' | 'number' | 'text' | 'text_after_caret'} action
 * @param {EventTarget | null} target
 * @param {string} tag the kind of element that takes this action
 */
function request(action, target, tag, value = '') {
  const id = target instanceof Element && target.closest(`${tag}.mirror`)?.getAttribute('data-id');
  if (id) window.wasmBindings.switchyard_control(action, id, value);
}
