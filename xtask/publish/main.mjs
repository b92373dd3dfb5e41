// Packages a built site as the folder that is published. `cargo xtask dist` runs it.
// --quick is for a development build: it compresses less, and selects the size limits for such a build.

import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { withoutComments } from './bundle.mjs';
import { BEST_QUALITY, Compressor, QUICK_QUALITY } from './compress.mjs';
import { stateDownloads } from './downloads.mjs';
import { CHECKOUT, readFolder, sha256, writeFolder } from './files.mjs';
import { bundleLibraries, libraryLicenses } from './libraries.mjs';
import { licenses } from './licenses.mjs';
import { MINIMAL_ZIP, minimalFolder } from './minimal.mjs';
import { withoutNames } from './names.mjs';
import { addOfflineList, OFFLINE_LIST } from './offline.mjs';
import { publishedPage } from './page.mjs';
import { surviveMissingSlash } from './trailing-slash.mjs';
import { zip } from './zip.mjs';

const USAGE = 'node xtask/publish/main.mjs SITE NEW_FOLDER [--url URL] [--quality 0..11] [--quick] [--minimal FOLDER]';
const COMPRESSED = /\.(html|css|m?js|json|svg|ttf|txt|wasm)$/;
/** A compressed copy would hide an owner's change to a lab or removal of offline.json, and copies of the fallback scripts would be a fifth of the folder. */
const LEFT_PLAIN = /^(labs|incidents|hugo)\/|^offline\.json$|\.data\.js$/;
/** The scripts that pages with an embed download as they are, without bundling. */
const EMBED_SCRIPTS = /^(embed|(embed|figure)\/[\w-]+)\.js$/;

async function main() {
  const { values, positionals } = parseArgs({ allowPositionals: true, options: { url: { type: 'string' }, quality: { type: 'string' }, quick: { type: 'boolean' }, minimal: { type: 'string' } } });
  const [site, folder] = positionals;
  const quality = Number(values.quality ?? (values.quick ? QUICK_QUALITY : BEST_QUALITY));
  if (positionals.length !== 2 || !(quality >= 0 && quality <= BEST_QUALITY)) throw new Error(`Usage: ${USAGE}`);
  if (existsSync(folder)) throw new Error(`${folder} already exists. Remove it, or choose a new folder.`);
  const address = values.url === undefined ? undefined : new URL(values.url.replace(/\/?$/, '/'));
  const compressor = new Compressor(resolve(CHECKOUT, process.env.CARGO_TARGET_DIR ?? 'target', 'compressed'), values.quick ? 4 : 12);

  const { files, problems, firstVisit, version } = await publishedPage(site, compressor, address);
  for (const [name, bytes] of files) if (/^engine\/.*\.wasm$/.test(name)) files.set(name, withoutNames(bytes));
  stateDownloads(files, firstVisit, compressor);
  for (const [name, bytes] of readFolder(join(CHECKOUT, 'web/hugo'), 'hugo/')) files.set(name, bytes);
  for (const [name, bytes] of files) if (EMBED_SCRIPTS.test(name)) files.set(name, Buffer.from(withoutComments(String(bytes))));
  files.set('opengraph.png', readFileSync(join(CHECKOUT, 'assets/poster/opengraph.png')));
  for (const [name, bytes] of await bundleLibraries()) files.set(name, bytes);
  const notices = [licenses('switchyard-app', 'wasm32-unknown-unknown'), ...libraryLicenses(), files.get('manual/notices.txt')];
  files.set('licenses.txt', Buffer.from(notices.join('\n\n')));
  const installed = readFolder(join(CHECKOUT, 'assets/icons/installed'), 'icons/').set('app.webmanifest', readFileSync(join(CHECKOUT, 'web/app.webmanifest')));
  for (const [name, bytes] of installed) files.set(name, bytes);
  files.set('index.webmanifest', Buffer.from(String(files.get('app.webmanifest')).replace('"start_url": "./', '$&index.html')));
  surviveMissingSlash(files);
  const background = [OFFLINE_LIST, 'service-worker.js', ...installed.keys(), ...addOfflineList(files)].filter((name) => !firstVisit.includes(name));
  const minimal = minimalFolder(files);
  if (values.minimal) writeFolder(values.minimal, minimal);
  files.set(MINIMAL_ZIP, await zip(minimal, 'switchyard'));
  files.set('examples/index.html', Buffer.from(String(files.get('examples/index.html')).replace('id="download" hidden', 'id="download"')));

  /** @type {import('./size.mjs').Manifest['files']} */
  const sizes = {};
  for (const [name, bytes] of [...files].sort(([a], [b]) => (a < b ? -1 : 1))) {
    if (name.endsWith('.wasm.gz')) continue;
    sizes[name] = { sha256: sha256(bytes), bytes: bytes.length };
    if (!COMPRESSED.test(name) || LEFT_PLAIN.test(name)) continue;
    const [gzip, brotli] = [compressor.gzip(bytes), compressor.brotli(bytes, quality)];
    files.set(`${name}.gz`, gzip).set(`${name}.br`, brotli);
    Object.assign(sizes[name], { gzip: gzip.length, brotli: brotli.length });
  }
  const total = (/** @type {string[]} */ names) => {
    const sum = (/** @type {'bytes' | 'gzip' | 'brotli'} */ key) => names.reduce((sum, name) => sum + (sizes[name][key] ?? sizes[name].bytes), 0);
    return { files: names, bytes: sum('bytes'), gzip: sum('gzip'), brotli: sum('brotli') };
  };
  const minimal_bytes = [...minimal.values()].reduce((sum, { length }) => sum + length, 0);
  const manifest = { version, quick: values.quick, minimal_bytes, first_visit: { ...total(firstVisit), problems }, background: total(background), files: sizes };
  files.set('manifest.json', Buffer.from(`${JSON.stringify(manifest, null, 2)}\n`));
  writeFolder(folder, files);
}

await main().catch((error) => {
  console.error(error.message);
  process.exitCode = 1;
});
