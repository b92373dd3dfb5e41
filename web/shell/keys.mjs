// Keys and focus: what belongs to the browser or the page stays there, although the app's window library would take it.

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
 * app; after Escape it leaves it, and in a page that frames this one it always does.
 */
export function keepBrowserKeys(framed = window.top !== window) {
  let leaves = framed;
  // Who comes back goes from control to control again.
  addEventListener('focusin', () => { leaves = framed; });
  /** @param {KeyboardEvent} event */
  const isKept = (event) => {
    if (event.key === 'Tab') return leaves;
    if (event.type === 'keydown' && !isModifier(event.key)) leaves = framed || event.key === 'Escape';
    return isBrowserKey(event);
  };
  for (const kind of /** @type {const} */ (['keydown', 'keyup'])) {
    addEventListener(kind, (event) => isKept(event) && event.stopImmediatePropagation(), true);
  }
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
