// Writes a ZIP archive. The same files always give the same bytes.

import { gzipSync } from 'node:zlib';

const DEFLATE = 8;
const VERSION_NEEDED = 20;
const UTF8_NAMES = 0x800;
/** January 1, 1980, the earliest date that the format allows. */
const DATE = 0x21;

/** @param {number[]} values */
const u16 = (...values) => Buffer.from(values.flatMap((value) => [value, value >>> 8]));
/** @param {number[]} values */
const u32 = (...values) => u16(...values.flatMap((value) => [value, value >>> 16]));

/**
 * @param {import('./files.mjs').Files} files
 * @param {string} folder the name of the folder that the archive unpacks to
 */
export function zip(files, folder) {
  const entries = [];
  const directory = [];
  let offset = 0;
  for (const [path, bytes] of [...files].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const name = Buffer.from(`${folder}/${path}`);
    // Node.js 18 has no crc32, but gzip is a 10-byte header, the deflated data, its CRC-32, and its length.
    const gzip = gzipSync(bytes);
    const [deflated, crc] = [gzip.subarray(10, -8), gzip.subarray(-8, -4)];
    const header = Buffer.concat([u16(VERSION_NEEDED, UTF8_NAMES, DEFLATE, 0, DATE), crc, u32(deflated.length, bytes.length), u16(name.length, 0)]);
    const entry = Buffer.concat([u32(0x04034b50), header, name, deflated]);
    directory.push(u32(0x02014b50), u16(VERSION_NEEDED), header, u16(0, 0, 0), u32(0, offset), name);
    entries.push(entry);
    offset += entry.length;
  }
  const listing = Buffer.concat(directory);
  return Buffer.concat([...entries, listing, u32(0x06054b50), u16(0, 0, files.size, files.size), u32(listing.length, offset), u16(0)]);
}
