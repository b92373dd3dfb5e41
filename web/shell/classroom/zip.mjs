// Loads the zip reader when the first zip is opened.

import { make } from '../make.mjs';

/** @typedef {import('../../unzip/main.mjs').Entry} Entry */

/** Rejects with a sentence for the user. @param {Blob} zip */
export async function listZip(zip) {
  if (!window.switchyardUnzip) {
    await new Promise((done) => document.head.append(make('script', { src: 'unzip.js', className: 'data', onload: done, onerror: done })));
  }
  if (!window.switchyardUnzip) throw new Error('Couldn’t download unzip.js. Try again, or extract the zip and drop its folder.');
  return window.switchyardUnzip.listZip(zip);
}
