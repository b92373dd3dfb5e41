// Character shortcuts. The visitor can turn them off, and they work on layouts without Latin letters.

const STORAGE_KEY = 'switchyard-shortcuts';
const FIELDS = 'input:not([type="range"], [type="checkbox"], [type="radio"]), textarea, select';
const OTHER_ALPHABET = /^(?!\p{sc=Latin})[\p{L}\p{M}]+$/u;
/** Other alphabets also have letters on these keys. */
const PUNCTUATION = new Map([['BracketLeft', '['], ['BracketRight', ']'], ['Comma', ','], ['Period', '.']]);

let areOn = readSetting();

function readSetting() {
  try {
    return localStorage.getItem(STORAGE_KEY) !== 'off';
  } catch {
    // Storage is denied.
    return true;
  }
}

/** Shows the setting on its switch. @param {Element} control */
export function showShortcutSetting(control) {
  control.setAttribute('aria-checked', `${areOn}`);
}

/** @param {Element} control */
export function toggleShortcuts(control) {
  areOn = !areOn;
  showShortcutSetting(control);
  try {
    localStorage.setItem(STORAGE_KEY, areOn ? 'on' : 'off');
  } catch {
    // Storage is denied or full, so the setting lasts as long as the page.
  }
}

/** Call this before adding any listener that handles a shortcut. */
export function filterShortcuts() {
  for (const type of /** @type {const} */ (['keydown', 'keyup'])) addEventListener(type, filter, true);
}

/** @param {KeyboardEvent} event */
function filter(event) {
  const { key, code, target } = event;
  const isCommand = (event.ctrlKey || event.metaKey) && !event.altKey;
  // The copies that controls.mjs sends to the canvas don't bubble, and their originals have already passed here.
  if (!event.bubbles || (!isCommand && target instanceof Element && target.matches(FIELDS))) return;
  // Like other applications, use the key's position on a US keyboard.
  const latin = OTHER_ALPHABET.test(key) && (code.match(/^Key([A-Z])$/)?.[1].toLowerCase() ?? PUNCTUATION.get(code));
  if (latin) Object.defineProperty(event, 'key', { value: latin });
  if (!areOn && !isCommand && event.type === 'keydown' && /^\S$/u.test(event.key)) event.stopImmediatePropagation();
}
