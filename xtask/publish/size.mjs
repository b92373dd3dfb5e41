// Prints what a first visit fetches and the size of the library, from the manifest. Fails if a size limit is reached,
// or if a first visit has code that should load on demand.
// node xtask/publish/size.mjs MANIFEST

import { readFileSync } from 'node:fs';
import { PUBLISHED_LIMITS, QUICK_LIMITS } from './limits.mjs';

/**
 * @typedef {{ bytes: number, gzip?: number, brotli?: number }} Sizes
 * @typedef {Required<Sizes> & { files: string[] }} Total
 * @typedef {{ version: string, quick?: boolean, minimal_bytes: number, first_visit: Total & { problems: string[] }, background: Total, files: Record<string, Sizes & { sha256: string }> }} Manifest
 */

/** @type {Manifest} */
const { quick, minimal_bytes, first_visit: total, background, files } = JSON.parse(readFileSync(process.argv[2], 'utf8'));
console.table({ ...Object.fromEntries(total.files.map((name) => [name, files[name]])), 'first visit': total, 'later, for offline use': background }, ['bytes', 'gzip', 'brotli']);
const modules = Object.entries(files).filter(([name]) => /^engine\/.*\.wasm$/.test(name));
if (modules.length > 0) console.table(Object.fromEntries(modules), ['bytes', 'gzip', 'brotli']);
for (const problem of total.problems) {
  console.error(problem);
  process.exitCode = 1;
}
if (quick) console.log('These are the sizes of a quick build. Run "cargo xtask dist" for the published ones.');
const hero = Object.entries(files).find(([name]) => /^assets\/hero-\w+\.wasm$/.test(name))?.[1];
const limits = quick ? QUICK_LIMITS : PUBLISHED_LIMITS;
for (const [what, size, limit] of /** @type {const} */ ([
  ['A first visit with brotli', total.brotli, limits.brotli],
  ['An uncompressed first visit', total.bytes, limits.bytes],
  ['The minimal folder', minimal_bytes, limits.minimal],
  ['The hero’s module with gzip', hero?.gzip ?? 0, limits.hero],
])) {
  console.log(`${what} is ${size} bytes, and must stay below ${limit}.`);
  if (size < limit) continue;
  console.error(`${what} is too large. For a breakdown, run "cargo xtask build --release" and "cargo xtask size --crates".`);
  process.exitCode = 1;
}
