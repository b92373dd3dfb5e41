// Creates the WebGL2 context that the app draws with.

/** @type {WebGL2RenderingContext | null | undefined} */
let context;

/**
 * Returns whether the browser has WebGL2. Allocating a multisampled canvas blocks the page, and so does each resize, so this
 * allocates it at its final size while the app is still downloading.
 * @param {HTMLCanvasElement} canvas
 */
export function openWebGl2(canvas) {
  if (context === undefined) {
    canvas.width = Math.max(1, Math.round(canvas.clientWidth * devicePixelRatio));
    canvas.height = Math.max(1, Math.round(canvas.clientHeight * devicePixelRatio));
    context = canvas.getContext('webgl2', { antialias: true, powerPreference: 'high-performance' });
  }
  return context !== null;
}
