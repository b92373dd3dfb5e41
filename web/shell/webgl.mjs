// Creates the WebGL2 context that the app draws with, and restores it when the browser takes it away.

import { fail } from './failure.mjs';
import { options } from './options.mjs';
import { SceneBuffer } from './scene-buffer.mjs';
import { isInSight } from './sight.mjs';

/** The longest edges of the canvas and of the scene, as in `crates/scene/cluster3d/src/render/webgl/gl.rs`. */
const [MAX_CANVAS_EDGE, MAX_SCENE_EDGE] = [6144, 3840];
/** After this many seconds in view without a context, the page offers to reload. `restoreContext()` only works after a simulated loss. */
const RESTORE_ATTEMPTS = 10;

/** @type {WebGL2RenderingContext | null | undefined} */
let context;
let restores = 0;
/** @type {SceneBuffer | undefined} */
let buffer;
let isBuffered = false;
let isMultisampled = true;
/** @type {((gl: WebGL2RenderingContext, quality: number) => void)[]} */
const listeners = [];

/**
 * Returns whether the browser has WebGL2. Allocating a multisampled canvas blocks the page, and so does each resize, so this
 * allocates it at its final size while the app is still downloading.
 * @param {HTMLCanvasElement} canvas
 */
export function openWebGl2(canvas) {
  if (context === undefined) {
    const [width, height] = [canvas.clientWidth, canvas.clientHeight].map((length) => Math.max(1, Math.round(length * devicePixelRatio)));
    const longest = Math.max(width, height);
    [canvas.width, canvas.height] = [width, height].map((pixels) => Math.max(1, Math.floor((pixels * Math.min(longest, MAX_CANVAS_EDGE)) / longest)));
    // On a larger screen, the scene has a multisampled buffer of its own, and the panels don't need one.
    isMultisampled = longest <= MAX_SCENE_EDGE;
    context = canvas.getContext('webgl2', { antialias: isMultisampled, powerPreference: options.hero ? 'low-power' : 'default' });
    recoverFromLoss(canvas);
  }
  return context !== null;
}

/** The simulation doesn't depend on the context, so only the picture is interrupted. @param {HTMLCanvasElement} canvas */
function recoverFromLoss(canvas) {
  // A lost context hands out no extensions.
  const extension = context?.getExtension('WEBGL_lose_context');
  let timer = 0;
  canvas.addEventListener('webglcontextlost', (event) => {
    event.preventDefault();
    // Chrome paints a lost canvas white.
    canvas.style.opacity = '0';
    let attempts = 0;
    timer = window.setInterval(() => {
      if (!isInSight()) return;
      attempts += 1;
      if (attempts <= RESTORE_ATTEMPTS) return extension?.restoreContext();
      clearInterval(timer);
      fail('context-lost');
    }, 1000);
  });
  canvas.addEventListener('webglcontextrestored', () => {
    clearInterval(timer);
    canvas.style.opacity = '';
    buffer = undefined;
    restores += 1;
  });
}

/** For the app, which creates its renderers again when this changes. */
export function contextNumber() {
  return restores;
}

export function isContextLost() {
  return Boolean(context?.isContextLost());
}

/** For the app, before it draws the scene with this many pixels. @param {number} width @param {number} height */
export function beginScene(width, height) {
  isBuffered = (width !== context?.canvas.width || !isMultisampled) && !isContextLost();
  if (!context || !isBuffered) return;
  buffer ??= new SceneBuffer(context);
  buffer.bind(width, height);
}

/** For the app, before it draws the panels. @param {number} quality from 0 to 4 */
export function endScene(quality) {
  if (isBuffered) buffer?.show();
  if (context && !isContextLost()) for (const listener of listeners.splice(0)) listener(context, quality);
}

/** For web/check: calls back once, while the canvas holds the next scene without the panels. @param {typeof listeners[0]} listener */
export function afterNextScene(listener) {
  listeners.push(listener);
}
