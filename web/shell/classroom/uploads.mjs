// Turns the files and zips that a teacher gives into a list of possible submissions.

import { listZip } from './zip.mjs';

/** @import { Entry } from './zip.mjs' */
/** @typedef {{ name: string, file: Blob }} Named */

export const MOST_HAND_INS = 2000;
/** As in crates/interaction/classroom/src/submission.rs. */
export const MOST_BYTES = 4 * 2 ** 20;
const HEAD_BYTES = 16 * 2 ** 10;
const MOST_TOTAL_BYTES = 512 * 2 ** 20;
export const LIMITS = 'You can check up to 2,000 files at a time, with 4 MiB each and 512 MiB in total after unpacking.';

/** Folders, hidden files, and the CSV of an earlier check. */
const IGNORED = /\/$|(^|\/)(\.[^./]|__MACOSX\/)|\.csv$/i;

export const isZip = (/** @type {{ name: string }} */ { name }) => /\.zip$/i.test(name);

/** @param {string} name @param {string} problem @returns {Entry} */
const unreadable = (name, problem) => ({ name, size: 0, read: () => Promise.reject(new Error(problem)) });

/** @param {Named} given @param {typeof listZip} unzip @returns {Promise<Entry[]>} */
async function entriesOf({ name, file }, unzip) {
  if (!isZip({ name })) return [{ name, size: file.size, read: async () => new Blob([await file.arrayBuffer()]) }];
  try {
    return (await unzip(file)).map((entry) => (isZip(entry) ? unreadable(entry.name, 'This is a zip inside a zip. Extract it, and add it separately.') : entry));
  } catch (error) {
    return [unreadable(name, Object(error).message)];
  }
}

/**
 * Rejects if the files are over the limits. A problem with one file only shows when it is read.
 * @param {Named[]} files
 */
export async function listUploads(files, unzip = listZip) {
  /** @type {Entry[]} */
  const entries = [];
  let bytes = 0;
  for (const file of files) {
    for (const entry of (await entriesOf(file, unzip)).filter(({ name }) => !IGNORED.test(name))) {
      const kept = entry.size > MOST_BYTES ? unreadable(entry.name, 'The file is larger than 4 MiB, the limit for a submission.') : entry;
      bytes += kept.size;
      if (Math.max(entries.push(kept), files.length) > MOST_HAND_INS || bytes > MOST_TOTAL_BYTES) throw new Error(`${LIMITS} For more, use the command line.`);
    }
  }
  return entries;
}

/**
 * Unlike `Blob.text()`, a `FileReader` follows the byte order mark of UTF-16.
 * @param {Blob} file
 * @returns {Promise<string>}
 */
function textOf(file) {
  return new Promise((resolve, reject) => {
    const reader = Object.assign(new FileReader(), { onload: () => resolve(String(reader.result)), onerror: reject });
    reader.readAsText(file);
  });
}

/** Whether dropped files are for the class page. So is a lone zip that can't be read, since that page says why. @param {Named[]} files */
export async function hasHandIn(files) {
  const isOne = async (/** @type {Blob} */ file) => /data-switchyard-hand-in|BEGIN-SWITCHYARD-SUBMISSION/.test(await textOf(file.slice(0, HEAD_BYTES)));
  for (const { file } of files) if (await isOne(file).catch(() => false)) return true;
  const entries = await listUploads(files.filter(isZip)).catch(() => undefined);
  if (!entries || entries[0]?.name === files[0].name) return files.length === 1;
  for (const entry of entries) if (await entry.read().then(isOne, () => /\.html$/i.test(entry.name))) return true;
  return false;
}
