// The teacher's class. It lasts until the tab closes or the teacher starts a new one.

import { keep, load } from './service.mjs';

/**
 * @typedef {object} Kept
 * @property {string[]} results of each file as JSON, so that a file that is added twice counts once
 * @property {{ title: string }[]} rubrics of the assignments that the teacher gave
 * @property {string} source the name of the zip, while all results come from it
 * @property {string} warning says that checking was stopped
 */

/** @returns {Kept} */
export const emptyClass = () => ({ results: [], rubrics: [], source: '', warning: '' });

/** @param {BlobPart} data @param {CompressionStream | DecompressionStream} stream */
const through = (data, stream) => new Response(new Blob([data]).stream().pipeThrough(stream));

/** Returns whether the browser stored it. A large class only fits if it is compressed. @param {Kept} kept */
export async function keepClass(kept) {
  const bytes = new Uint8Array(await through(JSON.stringify(kept), new CompressionStream('gzip')).arrayBuffer());
  if (keep('sessionStorage', 'class', btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')))) return true;
  // An earlier state would look like the whole class after a reload.
  keep('sessionStorage', 'class', null);
  return false;
}

/** @returns {Promise<Kept>} */
export async function loadClass() {
  const packed = load('sessionStorage', 'class');
  if (!packed) return emptyClass();
  return through(Uint8Array.from(atob(packed), (letter) => letter.charCodeAt(0)), new DecompressionStream('gzip')).json();
}
