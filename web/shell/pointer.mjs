// When a mouse button is released, WebKit ends the pointer capture with a `pointerout` even though the pointer has not moved.
// The app would then forget the cursor's position in the frame of the release, and so miss the click.

/** @param {HTMLCanvasElement} canvas */
export function ignoreFalsePointerOut(canvas) {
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
