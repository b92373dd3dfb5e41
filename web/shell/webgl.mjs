// Creates the WebGL2 context that the app draws with.

/** The longest edge that the app draws, as in `crates/scene/src/render/webgl/gl.rs`. */
const MOST_PIXELS = 3840;

/** @type {WebGL2RenderingContext | null | undefined} */
let context;

/**
 * Returns whether the browser has WebGL2. Allocating a multisampled canvas blocks the page, and so does each resize, so this
 * allocates it at its final size while the app is still downloading.
 * @param {HTMLCanvasElement} canvas
 */
export function openWebGl2(canvas) {
  if (context === undefined) {
    const [width, height] = [canvas.clientWidth, canvas.clientHeight].map((length) => Math.max(1, Math.round(length * devicePixelRatio)));
    const longest = Math.max(width, height);
    [canvas.width, canvas.height] = [width, height].map((pixels) => Math.max(1, Math.floor((pixels * Math.min(longest, MOST_PIXELS)) / longest)));
    context = canvas.getContext('webgl2', { antialias: true, powerPreference: 'high-performance' });
  }
  return context !== null;
}
