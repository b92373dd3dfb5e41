// Clocks of a page under test: one that stands still until it is told to go on, one that times the frames, one that can be put forward.

/** @import { Page } from 'playwright-core' */

/**
 * Before anything is loaded: frames come only when `tick` asks for them, and time passes only then.
 * @param {Page} page
 */
export async function holdClock(page) {
  await page.addInitScript(() => {
    let now = performance.now();
    let next = 1;
    let waiting = new Map();
    Performance.prototype.now = () => now;
    window.requestAnimationFrame = (callback) => {
      waiting.set(next, callback);
      return next++;
    };
    window.cancelAnimationFrame = (id) => waiting.delete(id);
    window.heldClock = {
      tick(milliseconds) {
        now += milliseconds;
        const due = waiting;
        waiting = new Map();
        for (const callback of due.values()) callback(now);
      },
    };
  });
}

/**
 * Lets a held page draw so many frames, each after so many milliseconds.
 * @param {Page} page
 * @param {number} frames
 * @param {number} milliseconds
 */
export function tick(page, frames, milliseconds) {
  return page.evaluate(
    async ({ frames, milliseconds }) => {
      for (let frame = 0; frame < frames; frame += 1) {
        window.heldClock.tick(milliseconds);
        // What waits for a promise gets its turn.
        await new Promise((resolve) => setTimeout(resolve));
      }
    },
    { frames, milliseconds },
  );
}

/**
 * Before anything is loaded: nothing is drawn, but counted, and each frame is timed. So a frame costs what the app itself costs. Without
 * a graphics card even clearing a canvas would take the processor from the app.
 * @param {Page} page
 */
export async function timeFrames(page) {
  await page.addInitScript(() => {
    const drawn = { calls: 0 };
    for (const name of /** @type {const} */ (['drawArrays', 'drawElements', 'drawArraysInstanced', 'drawElementsInstanced'])) {
      WebGL2RenderingContext.prototype[name] = () => { drawn.calls += 1; };
    }
    for (const name of /** @type {const} */ (['clear', 'blitFramebuffer'])) WebGL2RenderingContext.prototype[name] = () => {};
    const ask = window.requestAnimationFrame.bind(window);
    window.timedFrames = [];
    window.requestAnimationFrame = (callback) => ask((now) => {
      const begun = performance.now();
      drawn.calls = 0;
      callback(now);
      window.timedFrames.push({ ms: performance.now() - begun, calls: drawn.calls });
    });
  });
}

/** An init script: `window.skipTime` puts the clock of the page forward. */
export function allowSkippingTime() {
  const now = performance.now.bind(performance);
  let skipped = 0;
  Performance.prototype.now = () => now() + skipped;
  window.skipTime = (milliseconds) => { skipped += milliseconds; };
}

/**
 * An init script: `window.nextFrame()` runs the next frame at once, instead of waiting for the screen. While nothing calls
 * it, frames come at the usual rate, so that the page doesn't take the processor from the test.
 */
export function allowHurryingFrames() {
  const { port1, port2 } = new MessageChannel();
  /** @type {Map<number, FrameRequestCallback>} */
  let waiting = new Map();
  let next = 1;
  let timer = 0;
  function runFrame() {
    clearTimeout(timer);
    const due = waiting;
    waiting = new Map();
    for (const callback of due.values()) callback(performance.now());
  }
  port1.onmessage = runFrame;
  window.requestAnimationFrame = (callback) => {
    if (waiting.size === 0) timer = window.setTimeout(runFrame, 16);
    waiting.set(next, callback);
    return next++;
  };
  window.cancelAnimationFrame = (id) => waiting.delete(id);
  window.nextFrame = () => new Promise((resolve) => {
    requestAnimationFrame(resolve);
    port2.postMessage(null);
  });
}

/**
 * An init script that gives the page about 12 frames per second, unless a test is waiting for one with
 * `new Promise(requestAnimationFrame)`. At the full rate, a page uses most of a core while its test waits for something else.
 */
export function slowUnwatchedFrames() {
  const PAUSE_MS = 60;
  const request = window.requestAnimationFrame.bind(window);
  const later = window.setTimeout.bind(window);
  /** @type {Map<number, FrameRequestCallback>} */
  const waiting = new Map();
  let [next, timer, isRequested] = [1, 0, false];
  function requestFrame() {
    clearTimeout(timer);
    timer = 0;
    if (isRequested) return;
    isRequested = true;
    request((now) => {
      isRequested = false;
      for (const id of [...waiting.keys()]) {
        const callback = waiting.get(id);
        waiting.delete(id);
        try {
          callback?.(now);
        } catch (error) {
          reportError(error);
        }
      }
    });
  }
  window.requestAnimationFrame = (callback, /** @type {unknown} */ reject = undefined) => {
    waiting.set(next, callback);
    // Only a promise passes a second argument.
    if (reject) requestFrame();
    else if (!isRequested) timer ||= later(requestFrame, PAUSE_MS);
    return next++;
  };
  window.cancelAnimationFrame = (id) => waiting.delete(id);
  // An embedded page wraps `requestAnimationFrame`, which hides who is asking.
  window.endFramePause = requestFrame;
}
