// The hints above the editor, which appear one at a time.
import { make } from '../make.mjs';
import { withCode } from './markup.mjs';

export const hintButton = make('button', { type: 'button', className: 'quiet hint', onclick: nextHint });
export const hintList = make('ol', { ariaLive: 'polite', ariaLabel: 'Hints' });
/** @type {string[]} */
let hints = [];
let shown = 0;

/** @param {string[]} next */
export function setHints(next) {
  const isSame = next.join() === hints.join();
  hints = next;
  if (!isSame || shown === 0) showHints(0);
}

/** After the last hint, this hides them all. */
export function nextHint() {
  showHints((shown + 1) % (hints.length + 1));
}

/** @param {number} count */
function showHints(count) {
  shown = count;
  if (shown === 0) hintList.replaceChildren();
  else hintList.scrollTop = hintList.appendChild(make('li', {}, ...withCode(hints[shown - 1]))).offsetTop;
  hintButton.hidden = hints.length === 0;
  hintButton.textContent = shown === 0 ? 'Show a hint' : shown < hints.length ? 'Another hint' : 'Hide hints';
}
