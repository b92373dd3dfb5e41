// Without a graphics card, drawing is nearly all that a frame costs. So draw calls are recorded, and run only for a screenshot.
// smoke.test.mjs checks that this gives the same pixels as drawing every frame.

/**
 * An init script. Uploads and changes of state reach WebGL as usual; `window.deferredDrawing.draw()` repeats the last frame
 * with its draw calls. The app takes no part in that, so a page at rest stays at rest.
 * @param {number} [quality] from 0 for the lowest level to 4 for the highest
 */
export function deferDrawing(quality = 4) {
  const DRAWS = /^(clear$|clearBuffer|blitFramebuffer|draw(Arrays|Elements|RangeElements))/;
  const SETS_STATE = /^((en|dis)able$|activeTexture|bind(?!Attrib)|blend|clear|colorMask|cullFace|depth|frontFace|polygonOffset|scissor|stencil|uniform|useProgram|viewport)/;
  /** @type {(() => unknown)[]} */
  let frame = [];
  let inFrame = false;
  // Tests skip time, which the app would take for slow frames.
  Reflect.set(self, 'switchyardQuality', quality);

  /** @param {() => unknown} call */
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
        record(run);
        if (!draws) run();
      },
    });
  }

  self.deferredDrawing = {
    draw() {
      for (const run of frame) run();
    },
  };
}
