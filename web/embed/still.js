// The hero's first frame in any colors. tests/browser/tools/hero-still.mjs makes its image, which has three layers from top to
// bottom: the scene with black jobs, how much each of the three job colors adds, and the opacity. The first two are premultiplied.

import { canReadPixels } from '../figure/pixels.js';
import { paintWithFilter } from './still-filter.js';

/** @param {URL} url */
async function loadImage(url) {
  const image = Object.assign(new Image(), { crossOrigin: 'anonymous', src: url.href });
  await image.decode();
  return image;
}

/** Unlike an image element, this is decoded off the main thread. @param {URL} url */
async function loadBitmap(url) {
  return createImageBitmap(await (await fetch(url)).blob());
}

/** @param {string} theme */
export async function loadLayers(theme) {
  const url = new URL(`still-${theme}.webp`, import.meta.url);
  if (!canReadPixels()) return loadImage(url);
  // A host's content security policy may allow our images, but no requests to our origin.
  const image = await (url.origin === location.origin ? loadBitmap(url).catch(() => loadImage(url)) : loadImage(url));
  const { width, height } = image;
  const context = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d', { willReadFrequently: true });
  context?.drawImage(image, 0, 0);
  const layers = context?.getImageData(0, 0, width, height);
  // Decoding and painting in one task would block the page for too long.
  await new Promise((resolve) => setTimeout(resolve));
  return layers;
}

/**
 * @param {HTMLCanvasElement} canvas
 * @param {ImageData | HTMLImageElement} layers
 * @param {import('./colors.js').Colors} colors
 */
export function paintStill(canvas, layers, { jobs, tint }) {
  if (layers instanceof HTMLImageElement) return paintWithFilter(canvas, layers, jobs);
  const [{ data, width, height }, [first, second, third]] = [layers, jobs];
  const still = new ImageData(width, height / 3);
  const [pixels, size] = [still.data, still.data.length];
  const [[r1, g1, b1], [r2, g2, b2], [r3, g3, b3], [tintR, tintG, tintB]] = [first, second, third, tint];
  // This runs half a million times on the host's main thread, so it allocates nothing.
  for (let at = 0; at < size; at += 4) {
    const alpha = data[at + 2 * size];
    // Compression leaves faint noise where the picture is empty.
    if (alpha < 3) continue;
    const w1 = data[at + size], w2 = data[at + size + 1], w3 = data[at + size + 2];
    const isMetal = data[at] < 128 && w1 + w2 + w3 < 100;
    const scale = 255 / alpha;
    pixels[at] = (data[at] * (isMetal ? tintR : 1) + w1 * r1 + w2 * r2 + w3 * r3) * scale;
    pixels[at + 1] = (data[at + 1] * (isMetal ? tintG : 1) + w1 * g1 + w2 * g2 + w3 * g3) * scale;
    pixels[at + 2] = (data[at + 2] * (isMetal ? tintB : 1) + w1 * b1 + w2 * b2 + w3 * b3) * scale;
    pixels[at + 3] = alpha;
  }
  Object.assign(canvas, { width, height: still.height }).getContext('2d')?.putImageData(still, 0, 0);
}
