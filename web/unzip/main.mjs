// Lists a ZIP archive and unpacks one file at a time. xtask/publish/libraries.mjs bundles this with zip.js.

import { BlobReader, BlobWriter, configure, ZipReader } from '@zip.js/zip.js/lib/zip-core-custom.js';

/** @typedef {{ name: string, size: number, read: () => Promise<Blob> }} Entry */

const [STORED, DEFLATED] = [0, 8];
const MOST_LISTING_BYTES = 4 * 2 ** 20;

// Small chunks, because each one is inflated at once and can grow a thousandfold.
configure({ useWebWorkers: false, chunkSize: 2 ** 14 });

class TooManyFiles extends Error {}

/** The listing is the only part that zip.js reads all at once. */
class LimitedReader extends BlobReader {
  /** @param {number} offset @param {number} length */
  readUint8Array(offset, length) {
    if (length > MOST_LISTING_BYTES) throw new TooManyFiles('The zip has too many files.');
    return super.readUint8Array(offset, length);
  }
}

/** Rejects with a sentence for the user. @param {Blob} zip @returns {Promise<Entry[]>} */
export async function listZip(zip) {
  // Names are only displayed, so an odd one is no reason to refuse a whole class.
  const reader = new ZipReader(new LimitedReader(zip), { strictness: 'tolerant', filenameValidation: 'tolerant' });
  const entries = await reader.getEntries().catch((cause) => {
    throw cause instanceof TooManyFiles ? cause : new Error('The zip is damaged or incomplete. Download it again.', { cause });
  });
  return entries.filter((entry) => !entry.directory)
    .map((entry) => ({ name: entry.filename.replaceAll('\\', '/'), size: entry.uncompressedSize, read: () => unpack(entry) }));
}

/** zip.js stops as soon as there is more data than the listing says. @param {import('@zip.js/zip.js').FileEntry} entry */
async function unpack(entry) {
  if (entry.encrypted || ![STORED, DEFLATED].includes(entry.compressionMethod)) {
    throw new Error('The file is encrypted, or compressed in an unusual way. Extract the zip, and drop its folder.');
  }
  return entry.getData(new BlobWriter()).catch((cause) => {
    throw new Error('The file is damaged inside the zip.', { cause });
  });
}
