// Gives winit the pixel density at which the canvas is really displayed.

import { options } from './options.mjs';

const POLL_MS = 200;

/** A deck enlarges its slides with a CSS transform, which the browser leaves out of a frame's `devicePixelRatio`. */
export function includeDisplayScale() {
  const native = Object.getOwnPropertyDescriptor(window, 'devicePixelRatio')?.get;
  if (native && options.framed) Object.defineProperty(window, 'devicePixelRatio', { get: () => native.call(window) * options.displayScale });
}

/**
 * Makes the size in device pixels that a ResizeObserver reports for this canvas agree with `devicePixelRatio`.
 * They differ under device emulation and on a scaled slide, and winit divides one by the other to get the size of the window.
 * winit observes the canvas again whenever that ratio changes.
 * @param {HTMLCanvasElement} canvas
 */
export function correctDevicePixelSize(canvas) {
  const { prototype } = ResizeObserverEntry;
  const native = Object.getOwnPropertyDescriptor(prototype, 'devicePixelContentBoxSize')?.get;
  // In Safari, which lacks the property, winit multiplies the CSS size itself.
  if (native === undefined) return;
  Object.defineProperty(prototype, 'devicePixelContentBoxSize', {
    /** @this {ResizeObserverEntry} */
    get() {
      const reported = native.call(this);
      if (this.target !== canvas) return reported;
      return this.contentBoxSize.map((css, index) => ({
        inlineSize: devicePixels(css.inlineSize, reported[index].inlineSize),
        blockSize: devicePixels(css.blockSize, reported[index].blockSize),
      }));
    },
  });
}

/**
 * Keeps the reported length if it differs by rounding alone: only the browser knows which way it rounded the edges.
 * @param {number} css
 * @param {number} reported
 */
function devicePixels(css, reported) {
  const expected = Math.round(css * devicePixelRatio);
  return Math.abs(reported - expected) <= 1 ? reported : expected;
}

/**
 * winit learns of a new density from a media query for the old one. Browsers send no event when only the emulated density or the
 * display scale changes. So this polls the density, and sends the query's event if the browser has not.
 */
export function reportDensityChanges() {
  const native = window.matchMedia.bind(window);
  window.matchMedia = (query) => {
    const list = native(query);
    const density = devicePixelRatio;
    if (!list.media.includes('-webkit-device-pixel-ratio')) return list;
    Object.defineProperty(list, 'matches', { get: () => devicePixelRatio === density });
    const timer = setInterval(() => {
      if (list.matches) return;
      list.dispatchEvent(new MediaQueryListEvent('change', { media: list.media, matches: false }));
    }, POLL_MS);
    list.addEventListener('change', () => clearInterval(timer), { once: true });
    return list;
  };
}
