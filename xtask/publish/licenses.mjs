// The license texts of all that is linked into a program, from the crates' own files.
// node xtask/publish/licenses.mjs PACKAGE TARGET [FEATURES] prints them.

import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { CHECKOUT } from './files.mjs';

/** @typedef {{ name: string, version: string, license: string | null, authors: string[], repository: string | null, manifest_path: string }} Crate */

const LICENSE_FILE = /(^|\/)((un)?licen[cs]e|copying|copyright|notice)(?!.*\.rs$)|^fonts\/.*\.txt$/i;
const NOT_LINKED = /^(tests?|examples|benches)\//;
/** Crates that were packaged without a license file, each with another from the same repository that has it. */
const LICENSED_WITH = new Map([['alloc-stdlib', 'alloc-no-stdlib']]);
const RULE = '='.repeat(80);

/** @param {string[]} parts */
const read = (...parts) => readFileSync(join(...parts), 'utf8').replaceAll('\r\n', '\n').trimEnd();
/** @param {string[]} words */
const cargo = (...words) => execFileSync('cargo', [...words, '--locked', '--quiet'], { cwd: CHECKOUT, encoding: 'utf8', maxBuffer: Infinity });

/**
 * `cargo tree` knows the features of this one build, `cargo metadata` where the sources lie.
 * @param {string} name
 * @param {string} target
 * @param {string} features
 */
function linkedCrates(name, target, features) {
  const tree = cargo('tree', '--package', name, '--target', target, '--features', features, '--edges', 'normal,no-proc-macro', '--prefix', 'none');
  /** @type {Crate[]} */
  const known = JSON.parse(cargo('metadata', '--format-version', '1', '--all-features', '--filter-platform', target)).packages;
  return [...new Set(tree.match(/^\S+ v\S+/gm))].sort().map((line) => {
    const crate = known.find(({ name, version }) => line === `${name} v${version}`);
    if (!crate) throw new Error(`"cargo metadata" does not list ${line}, so its license can't be found.`);
    return crate;
  });
}

/**
 * The crate's license files, and the standard text if it was packaged without its own.
 * @param {Pick<Crate, 'name' | 'license' | 'authors' | 'manifest_path'>} crate
 */
export function textsOf({ name, license, authors, manifest_path }) {
  const folder = dirname(manifest_path);
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) => file.replaceAll('\\', '/'))
    .filter((file) => LICENSE_FILE.test(file) && !NOT_LINKED.test(file) && statSync(join(folder, file)).isFile());
  const texts = files.sort().map((file) => read(folder, file));
  if (files.some((file) => LICENSE_FILE.test(file.split('/')[0]))) return texts;
  if (license?.includes('Apache-2.0')) return [...texts, read(CHECKOUT, 'LICENSE-APACHE')];
  const holders = authors.join(', ') || `The ${name} authors`;
  if (license === 'MIT') return [...texts, read(CHECKOUT, 'LICENSE-MIT').replace(/^Copyright.*/m, () => `Copyright (c) ${holders}`)];
  throw new Error(`The crate ${name} (${license}) has no license file. Add its text to xtask/publish/licenses.mjs.`);
}

/**
 * A list of the parts, then each distinct text once, under the names of the parts that it covers.
 * @param {string} name a package of the workspace
 * @param {string} target
 */
export function licenses(name, target, features = '') {
  const crates = linkedCrates(name, target, features);
  const [mit, apache] = [read(CHECKOUT, 'LICENSE-MIT'), read(CHECKOUT, 'LICENSE-APACHE')];
  const fonts = { part: 'Fonts (renamed subsets of IBM Plex)', terms: 'OFL-1.1', texts: [read(CHECKOUT, 'crates/page/panels/fonts/OFL.txt')] };
  const parts = [
    { part: 'Switchyard', terms: 'MIT OR Apache-2.0', texts: [mit, apache] },
    ...(crates.some((crate) => crate.name === 'switchyard-panels') ? [fonts] : []),
    { part: 'The Rust standard library', terms: 'MIT OR Apache-2.0', texts: [apache] },
    ...crates.filter((crate) => !crate.name.startsWith('switchyard')).map((crate) => ({
      part: `${crate.name} ${crate.version}`,
      terms: [crate.license, crate.repository].filter(Boolean).join(', source: '),
      texts: textsOf(crates.find((other) => other.name === LICENSED_WITH.get(crate.name)) ?? crate),
    })),
  ];
  /** @type {Map<string, { text: string, covered: Set<string> }>} */
  const distinct = new Map();
  for (const { part, texts } of parts) {
    // Most copies of the Apache license differ only in the notice after its terms, so the two are listed separately.
    for (const text of texts.flatMap((whole) => whole.split(/(?<=END OF TERMS AND CONDITIONS)\n+/))) {
      const words = text.replace(/\s+/g, '');
      distinct.set(words, { text, covered: (distinct.get(words)?.covered ?? new Set()).add(part) });
    }
  }
  const list = parts.map(({ part, terms }) => `${part}: ${terms}`);
  const texts = [...distinct.values()].map(({ text, covered }) => `\n${RULE}\n${[...covered].join('\n')}\n${RULE}\n\n${text}`);
  return ['Switchyard contains the following software. The license texts follow the list.\n', ...list, ...texts, ''].join('\n');
}

if (process.argv[1] === fileURLToPath(import.meta.url)) process.stdout.write(licenses(process.argv[2], process.argv[3], process.argv[4]));
