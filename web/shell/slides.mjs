// On a slide, the deck gets the focus back after each click, so that a clicker's keys reach it as they would without the frame.

import { leave } from './guest.mjs';
import { options } from './options.mjs';

/** By then, the app has opened a dialog or focused a field in response to the click. */
const SETTLE_FRAMES = 6;

export function returnFocusToDeck() {
  if (!options.slides) return;
  let request = 0;
  /** @param {number} frames */
  const leaveAfter = (frames) => {
    cancelAnimationFrame(request);
    if (frames > 0) request = requestAnimationFrame(() => leaveAfter(frames - 1));
    else if (!needsKeys()) leave();
  };
  addEventListener('pointerdown', () => cancelAnimationFrame(request), true);
  for (const kind of ['pointerup', 'pointercancel']) addEventListener(kind, () => leaveAfter(SETTLE_FRAMES), true);
}

function needsKeys() {
  return document.activeElement?.matches('input:not([type="range"], [type="checkbox"], [type="radio"]), textarea, select')
    || document.querySelector('dialog[open], #controls > [role="dialog"]:not([inert])')
    || getSelection()?.isCollapsed === false;
}
