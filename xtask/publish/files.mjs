// A folder held in memory: the bytes of each file by its relative path, with `/` on every system.

import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** @typedef {Map<string, Buffer>} Files */

export const CHECKOUT = fileURLToPath(new URL('../../', import.meta.url));

/**
 * Leaves out hidden files, such as `.DS_Store` and Trunk's lock.
 * @param {string} folder
 * @returns {Files}
 */
export function readFolder(folder, prefix = '') {
  return new Map(readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !name.startsWith('.')).flatMap((entry) => {
    const [path, name] = [join(folder, entry.name), prefix + entry.name];
    return entry.isDirectory() ? [...readFolder(path, `${name}/`)] : [[name, readFileSync(path)]];
  }));
}

/** @param {string} folder @param {Files} files */
export function writeFolder(folder, files) {
  for (const [name, bytes] of files) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), bytes);
  }
}

/** @param {Buffer | string} content */
export function sha256(content) {
  return createHash('sha256').update(content).digest('hex');
}
