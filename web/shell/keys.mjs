// Keys and focus: what belongs to the browser or the page stays there, although the app's window library would take it.

import { listScrolls } from './claims.mjs';
import { leave } from './guest.mjs';
import { options } from './options.mjs';
import { isInSight } from './sight.mjs';
import { scrollText } from './text/main.mjs';

/** With these, text fields of the app copy, cut, paste, select all and undo. */
const EDITING = new Set(['a', 'c', 'v', 'x', 'z']);

/**
 * Whether a key is the browser's: the function keys and its shortcuts.
 * @param {KeyboardEvent} event
 */
export function isBrowserKey(event) {
  if (/^F\d{1,2}$/.test(event.key)) return true;
  // Some layouts write letters with AltGr, which also counts as Ctrl + Alt.
  if (event.getModifierState('AltGraph')) return false;
  if (event.ctrlKey || event.metaKey) return !isModifier(event.key) && !EDITING.has(event.key.toLowerCase());
  return event.altKey && !isModifier(event.key);
}

/**
 * Hides the browser's keys from the app, which would call preventDefault on them. Tab goes from control to control within the
 * app; after Escape it leaves it. In a frame the browser moves the focus, so that it goes on into the host.
 */
export function keepBrowserKeys() {
  let last = '';
  // Coming back, or clicking in the page, cancels "Escape, then Tab leaves".
  for (const kind of ['focusin', 'pointerdown']) addEventListener(kind, () => { last = ''; }, true);
  /** @param {KeyboardEvent} event */
  const filter = (event) => {
    // The copies that controls.mjs sends to the canvas have passed here as originals.
    if (options.framed && !event.isTrusted) return;
    if (document.querySelector('dialog[open]')) return;
    if (event.target instanceof Element && event.target.closest('#script')) return;
    // The app still gets the key, because it may come from a presenter's clicker.
    if (event.type === 'keydown' && event.isTrusted && isInSight() && !isBrowserKey(event) && scrollText(event.key)) event.preventDefault();
    const isKept = options.framed ? isHostKey(event, last) : event.key === 'Tab' && last === 'Escape';
    const counts = event.type === 'keydown' && !isModifier(event.key) && (options.framed || event.key !== 'Tab');
    if (counts) last = event.key;
    // A presenter who has typed something can return to the deck with the clicker.
    if (isKept && (event.key === 'Escape' || (options.slides && event.key.startsWith('Page')))) leave();
    if (isKept || isBrowserKey(event)) event.stopImmediatePropagation();
  };
  addEventListener('keydown', filter, true);
  addEventListener('keyup', filter, true);
}

/**
 * Whether a framed page has no use for a key, so that it scrolls the host or moves the focus.
 * @param {KeyboardEvent} event
 * @param {string} last the key before it
 */
function isHostKey({ type, key, target, shiftKey }, last) {
  if (type === 'keyup' || !(target instanceof Element)) return false;
  if (!isInSight() || !document.documentElement.matches('[data-ready]:not([data-failed])')) return true;
  const isField = target instanceof HTMLInputElement;
  // Right after a letter it completes a command; the next one moves on.
  if (key === 'Tab') return shiftKey || last.length !== 1 || target.ariaLabel !== 'Command line';
  const dialog = document.querySelector('#controls > [role="dialog"]:not([inert])');
  if (key === 'PageUp' || key === 'PageDown') {
    const { x, y, width, height } = (dialog ?? target.closest('#controls > *') ?? target).getBoundingClientRect();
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
