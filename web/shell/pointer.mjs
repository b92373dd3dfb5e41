// Corrects the pointer events that the app's window library would misread.

import { IS_APPLE } from './platform.mjs';

/** Browsers report a trackpad pinch as Ctrl + wheel, with a delta of this many pixels times the logarithm of its scale. */
const PINCH_PIXELS = -100;
/** A notch of a mouse wheel is larger than this. A frame without the focus has no other way to tell it from a pinch. */
const LARGEST_PINCH_DELTA = 80;

/** @param {HTMLCanvasElement} canvas */
export function correctPointerEvents(canvas) {
  ignoreFalsePointerOut(canvas);
  forwardPinches(canvas);
  if (IS_APPLE) treatControlClickAsRightClick(canvas);
}

/** @param {HTMLCanvasElement} canvas */
function forwardPinches(canvas) {
  let isControlDown = false;
  for (const type of /** @type {const} */ (['keydown', 'keyup', 'pointermove'])) addEventListener(type, ({ ctrlKey }) => { isControlDown = ctrlKey; }, true);
  addEventListener('wheel', (event) => {
    const isPinch = event.ctrlKey && !isControlDown && event.deltaMode === WheelEvent.DOM_DELTA_PIXEL && Math.abs(event.deltaY) < LARGEST_PINCH_DELTA;
    if (!isPinch || event.target !== canvas || !document.documentElement.dataset.ready) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    window.wasmBindings.switchyard_pinch(Math.exp(event.deltaY / PINCH_PIXELS));
  }, { capture: true, passive: false });
}

/** Browsers report it as the left button, and don't always report its release. @param {HTMLCanvasElement} canvas */
function treatControlClickAsRightClick(canvas) {
  addEventListener('pointerdown', (event) => {
    if (event.target !== canvas || event.button !== 0 || !event.ctrlKey) return;
    event.stopImmediatePropagation();
    const { clientX, clientY, pointerId, pointerType } = event;
    const click = { clientX, clientY, pointerId, pointerType, button: 2, bubbles: true };
    canvas.dispatchEvent(new PointerEvent('pointerdown', { ...click, buttons: 2 }));
    canvas.dispatchEvent(new PointerEvent('pointerup', click));
  }, true);
}

/**
 * When a mouse button is released, WebKit ends the pointer capture with a `pointerout` even though the pointer has not moved.
 * The app would then forget the cursor's position in the frame of the release, and so miss the click.
 * @param {HTMLCanvasElement} canvas
 */
function ignoreFalsePointerOut(canvas) {
  let justReleased = false;
  addEventListener('lostpointercapture', () => {
    justReleased = true;
    setTimeout(() => { justReleased = false; });
  }, true);
  addEventListener('pointerout', (event) => {
    const isStillOnCanvas = justReleased && event.pointerType === 'mouse' && document.elementFromPoint(event.x, event.y) === canvas;
    if (isStillOnCanvas) event.stopImmediatePropagation();
  }, true);
}
