// Without a graphics card, drawing is nearly all that a frame costs. So draw calls are recorded, and run only for a screenshot.
// smoke.test.mjs checks that this gives the same pixels as drawing every frame.

/** @typedef {{ gl: WebGL2RenderingContext, name: string, run: () => unknown }} Call */

/**
 * An init script. Uploads and changes of state reach WebGL as usual; `window.deferredDrawing.draw()` repeats the last frame
 * with its draw calls, and throws if WebGL reports an error. The app takes no part in that, so a page at rest stays at rest.
 * @param {number} [quality] from 0 for the lowest level to 4 for the highest
 */
export function deferDrawing(quality = 4) {
  const DRAWS = /^(clear$|clearBuffer|blitFramebuffer|draw(Arrays|Elements|RangeElements))/;
  const SETS_STATE = /^((en|dis)able$|activeTexture|bind(?!Attrib)|blend|clear|colorMask|cullFace|depth|frontFace|polygonOffset|scissor|stencil|uniform|useProgram|viewport)/;
  /** @type {Call[]} */
  let frame = [];
  let inFrame = false;
  // Tests skip time, which the app would take for slow frames.
  Reflect.set(self, 'switchyardQuality', quality);

  /** @param {Call} call */
  function record(call) {
    if (!inFrame) {
      frame = [];
      inFrame = true;
      queueMicrotask(() => { inFrame = false; });
    }
    frame.push(call);
  }

  const { prototype } = WebGL2RenderingContext;
  for (const name of Object.keys(prototype).filter((name) => DRAWS.test(name) || SETS_STATE.test(name))) {
    const native = Reflect.get(prototype, name);
    const draws = DRAWS.test(name);
    Object.defineProperty(prototype, name, {
      /** @param {unknown[]} args */
      value(...args) {
        const run = () => native.apply(this, args);
        record({ gl: this, name, run });
        if (!draws) run();
      },
    });
  }

  /** @param {string} [omitted] the name of a WebGL function */
  function draw(omitted) {
    for (const { name, run } of frame) if (name !== omitted) run();
    const gl = frame[0]?.gl;
    const error = gl?.getError();
    if (error && error !== gl.CONTEXT_LOST_WEBGL) throw new Error(`WebGL reported error 0x${error.toString(16)}.`);
  }

  /** The share of the canvas that the racks and jobs cover. Only they are drawn with instancing. */
  function sceneCoverage() {
    if (frame.length === 0) return 0;
    const SIZE = 64;
    const [empty, whole] = ['drawArraysInstanced', undefined].map((omitted) => {
      draw(omitted);
      const copy = /** @type {OffscreenCanvasRenderingContext2D} */ (new OffscreenCanvas(SIZE, SIZE).getContext('2d', { willReadFrequently: true }));
      copy.drawImage(frame[0].gl.canvas, 0, 0, SIZE, SIZE);
      return new Uint32Array(copy.getImageData(0, 0, SIZE, SIZE).data.buffer);
    });
    return whole.filter((pixel, index) => pixel !== empty[index]).length / whole.length;
  }

  self.deferredDrawing = { draw, sceneCoverage };
}
