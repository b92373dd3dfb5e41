// Keys and focus: what belongs to the browser or the page stays there, although the app's window library would take it.

import { listScrolls, pageScrolls } from './claims.mjs';
import { leave } from './guest.mjs';
import { options } from './options.mjs';
import { IS_APPLE } from './platform.mjs';
import { topDialog } from './regions.mjs';
import { isInSight } from './sight.mjs';
import { scrollText } from './text/main.mjs';

/** With these, text fields of the app copy, cut, paste, select all and undo. */
const EDITING = new Set(['a', 'c', 'v', 'x', 'z']);
/** After this many updates of the mirror, the app has acted on a key. */
const UPDATES_PER_KEY = 3;
const INPUT_METHOD_KEY_CODE = 229;

let updatesDue = 0;

export function countUpdate() {
  updatesDue -= 1;
}

/**
 * Whether a key is the browser's: the function keys and its shortcuts.
 * @param {KeyboardEvent} event
 */
export function isBrowserKey(event) {
  if (/^F\d{1,2}$/.test(event.key)) return true;
  if (typesWithAlt(event)) return false;
  if (event.ctrlKey || event.metaKey) return !isModifier(event.key) && !EDITING.has(event.key.toLowerCase());
  return event.altKey && !isModifier(event.key);
}

/** Many layouts type brackets and other characters with AltGr, or with Option on a Mac. @param {KeyboardEvent} event */
function typesWithAlt(event) {
  return IS_APPLE ? event.altKey && !event.ctrlKey && !event.metaKey && event.key.length === 1 : event.getModifierState('AltGraph');
}

/**
 * Keeps typing from being mistaken for shortcuts. This must be the first key listener.
 * @param {HTMLCanvasElement} canvas
 */
export function protectTyping(canvas) {
  addEventListener('keydown', (event) => {
    // Safari ends a composition before it reports the Enter or Escape that ended it, so only the key code tells.
    if (event.isComposing || event.keyCode === INPUT_METHOD_KEY_CODE) return event.stopImmediatePropagation();
    // Windows reports a press of Ctrl before AltGr, and the app types nothing while Ctrl is down.
    if (event.bubbles && typesWithAlt(event)) canvas.dispatchEvent(new KeyboardEvent('keyup', { key: 'Control', code: 'ControlLeft' }));
  }, true);
}

/** Hides the browser's keys from the app, which would call preventDefault on them. The browser moves the focus. */
export function keepBrowserKeys() {
  let last = '';
  // A key that was typed somewhere else has no bearing on Tab.
  for (const kind of ['focusin', 'pointerdown']) addEventListener(kind, () => { last = ''; }, true);
  /** @param {KeyboardEvent} event */
  const filter = (event) => {
    // The copies that controls.mjs sends to the canvas have passed here as originals.
    if (!event.isTrusted && !event.bubbles) return;
    if (document.querySelector('body > dialog[open]')) return;
    if (event.target instanceof Element && event.target.closest('#script')) return;
    // The app still gets the key, because it may come from a presenter's clicker.
    if (event.type === 'keydown' && event.isTrusted && isInSight() && !isBrowserKey(event) && scrollText(event.key)) event.preventDefault();
    const isDown = event.type === 'keydown';
    let isKept = options.framed ? isHostKey(event) : event.key.startsWith('Page') && !event.defaultPrevented && pageScrolls() && isHostKey(event);
    isKept ||= isDown && event.key === 'Tab' && !isAppTab(event, last);
    if (isDown && !isModifier(event.key)) [last, updatesDue] = [event.key, UPDATES_PER_KEY];
    // A presenter who has typed something can return to the deck with the clicker.
    if (isKept && options.framed && (event.key === 'Escape' || (options.slides && event.key.startsWith('Page')))) leave();
    if (isKept || isBrowserKey(event)) event.stopImmediatePropagation();
  };
  addEventListener('keydown', filter, true);
  addEventListener('keyup', filter, true);
}

/**
 * Whether Tab completes a command, or must stay behind letters that egui has yet to put into a painted field.
 * @param {KeyboardEvent} event
 * @param {string} last the key before it
 */
function isAppTab({ target, shiftKey }, last) {
  if (shiftKey || !(target instanceof Element)) return false;
  const completes = target instanceof HTMLInputElement && target.hasAttribute('aria-autocomplete');
  // A frame must not trap the focus, so a second Tab moves on.
  if (options.framed) return completes && last.length === 1;
  const wasForApp = last.length === 1 && !target.matches(last === ' ' ? '.text *' : '.text :is(input, textarea)');
  return (completes && target.value !== '') || (wasForApp && updatesDue > 0);
}

/**
 * Whether a framed page has no use for a key, so that it scrolls the host.
 * @param {KeyboardEvent} event
 */
function isHostKey({ type, key, target, shiftKey }) {
  if (type === 'keyup' || !(target instanceof Element)) return false;
  if (!isInSight() || !document.documentElement.matches('[data-ready]:not([data-failed])')) return true;
  const isField = target instanceof HTMLInputElement;
  const dialog = topDialog();
  if (key === 'PageUp' || key === 'PageDown') {
    const { x, y, width, height } = (dialog ?? target.closest('.region') ?? target).getBoundingClientRect();
    return !listScrolls({ x: x + width / 2, y: y + height / 2 }, key === 'PageUp' ? -1 : 1);
  }
  if (isField || dialog) return false;
  // Up and Down scroll the host; with Shift they tilt the camera.
  if (key === 'ArrowUp' || key === 'ArrowDown') return !shiftKey;
  return key === 'End' || (key === ' ' && options.controls === 'none' && !(target instanceof HTMLButtonElement));
}

/**
 * A focused canvas must not scroll the page that it stands in.
 * @param {HTMLCanvasElement} canvas
 */
export function keepPageStill(canvas) {
  const focus = canvas.focus.bind(canvas);
  canvas.focus = () => focus({ preventScroll: true });
}

/** @param {string} key */
function isModifier(key) {
  return ['Control', 'Meta', 'Alt', 'Shift'].includes(key);
}
