// The hero's first frame in any colors. tests/browser/tools/hero-still.mjs makes its image, which has three layers from top to
// bottom: the scene with black jobs, how much each of the three job colors adds, and the opacity. The first two are premultiplied.

import { canReadPixels } from '../figure/pixels.js';
import { paintWithFilter } from './still-filter.js';

/** @param {string} theme */
export async function loadLayers(theme) {
  const image = Object.assign(new Image(), { crossOrigin: 'anonymous', src: new URL(`still-${theme}.webp`, import.meta.url).href });
  await image.decode();
  if (!canReadPixels()) return image;
  const { width, height } = image;
  const context = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d', { willReadFrequently: true });
  context?.drawImage(image, 0, 0);
  return context?.getImageData(0, 0, width, height);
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
  const pixels = still.data;
  for (let at = 0; at < pixels.length; at += 4) {
    const [weights, alpha] = [at + pixels.length, data[at + 2 * pixels.length]];
    // Compression leaves faint noise where the picture is empty.
    if (alpha < 3) continue;
    const isMetal = data[at] < 128 && data[weights] + data[weights + 1] + data[weights + 2] < 100;
    for (let part = 0; part < 3; part += 1) {
      const job = data[weights] * first[part] + data[weights + 1] * second[part] + data[weights + 2] * third[part];
      pixels[at + part] = ((data[at + part] * (isMetal ? tint[part] : 1) + job) * 255) / alpha;
    }
    pixels[at + 3] = alpha;
  }
  Object.assign(canvas, { width, height: still.height }).getContext('2d')?.putImageData(still, 0, 0);
}
