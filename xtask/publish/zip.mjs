// Writes a ZIP archive. The same files always give the same bytes.

import { Uint8ArrayReader, Uint8ArrayWriter, ZipWriter } from '@zip.js/zip.js';

/**
 * @param {import('./files.mjs').Files} files
 * @param {string} folder the name of the folder that the archive unpacks to
 */
export async function zip(files, folder) {
  // The earliest date that the format allows.
  const options = { lastModDate: new Date(1980, 0, 1), extendedTimestamp: false, dataDescriptor: false, useWebWorkers: false };
  const archive = new ZipWriter(new Uint8ArrayWriter(), options);
  for (const [path, bytes] of [...files].sort(([a], [b]) => (a < b ? -1 : 1))) {
    await archive.add(`${folder}/${path}`, new Uint8ArrayReader(new Uint8Array(bytes)));
  }
  return Buffer.from(await archive.close());
}
