// Prints what a first visit fetches and the size of the library, from the manifest. Fails if a first visit is too large,
// or has code that should load on demand.
// node xtask/publish/size.mjs MANIFEST

import { readFileSync } from 'node:fs';

/**
 * @typedef {{ bytes: number, gzip?: number, brotli?: number }} Sizes
 * @typedef {Required<Sizes> & { files: string[] }} Total
 * @typedef {{ version: string, first_visit: Total & { problems: string[] }, background: Total, files: Record<string, Sizes & { sha256: string }> }} Manifest
 */

const LIMITS = /** @type {const} */ ([['brotli', 4_600_000, 'with brotli'], ['bytes', 20_000_000, 'uncompressed']]);

/** @type {Manifest} */
const { first_visit: total, background, files } = JSON.parse(readFileSync(process.argv[2], 'utf8'));
console.table({ ...Object.fromEntries(total.files.map((name) => [name, files[name]])), 'first visit': total, 'later, for offline use': background }, ['bytes', 'gzip', 'brotli']);
const modules = Object.entries(files).filter(([name]) => /^engine\/.*\.wasm$/.test(name));
if (modules.length > 0) console.table(Object.fromEntries(modules), ['bytes', 'gzip', 'brotli']);
for (const problem of total.problems) {
  console.error(problem);
  process.exitCode = 1;
}
for (const [key, limit, how] of LIMITS) {
  if (total[key] < limit) continue;
  console.error(`A first visit downloads ${total[key]} bytes ${how}, but must stay below ${limit}. Run "cargo xtask size --crates" for a breakdown.`);
  process.exitCode = 1;
}
