// Compares screenshots, also of different densities.

import { PNG } from 'pngjs';

/** Tiles across and down. */
const TILES = 32;
/** Of 255: more than smoother edges and letters make of a tile. */
const TOLERANCE = 12;

/**
 * The share of the area in which two PNG files differ in brightness.
 * @param {Buffer} first
 * @param {Buffer} second
 */
export function difference(first, second) {
  const [a, b] = [first, second].map(tileBrightness);
  return a.filter((value, tile) => Math.abs(value - b[tile]) > TOLERANCE).length / a.length;
}

/** @param {Buffer} png */
function tileBrightness(png) {
  const { width, height, data } = PNG.sync.read(png);
  const sums = new Float64Array(TILES * TILES);
  const counts = new Uint32Array(TILES * TILES);
  for (let y = 0; y < height; y += 1) {
    for (let x = 0; x < width; x += 1) {
      const tile = Math.floor((y * TILES) / height) * TILES + Math.floor((x * TILES) / width);
      const at = 4 * (y * width + x);
      sums[tile] += data[at] + data[at + 1] + data[at + 2];
      counts[tile] += 3;
    }
  }
  return sums.map((sum, tile) => sum / counts[tile]);
}
