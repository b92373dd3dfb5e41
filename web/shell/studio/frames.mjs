// Gets the frames of a picture or a clip from src/features/export/capture.rs.

import { element, find } from '../elements.mjs';
import { paintText } from '../text/paint.mjs';
import { isContextLost } from '../webgl.mjs';

/** @typedef {{ width: number, height: number, is_transparent: boolean, has_captions: boolean, frame_ms: number }} Settings */

let onFrame = () => {};

/** For the app. */
export function frameDrawn() {
  onFrame();
}

/** @param {unknown} request */
function send(request) {
  window.wasmBindings.switchyard_studio(JSON.stringify(request));
}

/**
 * Draws `count` frames onto `canvas`, and waits for `take` after each one.
 * @param {HTMLCanvasElement} canvas
 * @param {Settings} settings
 * @param {{ count: number, signal: AbortSignal, take?: (index: number) => Promise<void> }} job
 */
export async function drawFrames(canvas, settings, { count, signal, take }) {
  const { width, height } = settings;
  const [stage, source, context] = [element('stage'), find('#switchyard-canvas', HTMLCanvasElement), canvas.getContext('2d')];
  if (!context) throw new Error('The browser can’t draw a picture this large. Choose a smaller size.');
  // The app lays itself out for the size of its stage.
  Object.assign(stage.style, { width: `${width / devicePixelRatio}px`, height: `${height / devicePixelRatio}px`, opacity: '0' });
  send({ start: settings });
  try {
    for (let index = 0; index < count; index += 1) {
      signal.throwIfAborted();
      // This resumes in the task that has drawn the frame, while WebGL still has it.
      await new Promise((resolve, reject) => {
        onFrame = () => resolve(undefined);
        signal.onabort = () => reject(signal.reason);
        send('frame');
      });
      if (isContextLost()) throw new Error('The browser lost its connection to the graphics card. Try again, or choose a smaller size.');
      context.resetTransform();
      context.clearRect(0, 0, width, height);
      context.drawImage(source, 0, 0);
      context.scale(width / source.clientWidth, height / source.clientHeight);
      paintText(context);
      await take?.(index);
    }
  } finally {
    send('stop');
    Object.assign(stage.style, { width: '', height: '', opacity: '' });
  }
}
