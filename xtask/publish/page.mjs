// Turns the ordinary build into the published page: one script, one style sheet, and names that follow the content.

import { posix } from 'node:path';
import { transform } from 'esbuild';
import { bundle, splitBundle } from './bundle.mjs';
import { readFolder, sha256 } from './files.mjs';
import { withoutNames } from './names.mjs';
import { misplacedCode } from './on-demand.mjs';

/** @import { Compressor } from './compress.mjs' */
/** @import { Files } from './files.mjs' */

/** The font of the loading screen. The others come with the app, or are fetched when they are needed. */
const FIRST_FONTS = /sans-condensed-600/;
/** web/shell/classroom/loader.mjs loads this on demand. */
const CLASSROOM = { module: 'shell/classroom/main.mjs', globalName: 'switchyardClassroom' };

/**
 * Answers the files, and the names of those that a first visit fetches.
 * @param {string} site the folder of the ordinary build
 * @param {Compressor} compressor
 * @param {URL} [address] where the folder will be published
 */
export async function publishedPage(site, compressor, address) {
  const files = readFolder(site);
  const html = String(take(files, 'index.html'));
  const bindings = find(html, /rel="modulepreload" href="\.\/(.*?)"/);
  const [appWasm, engineWasm] = [take(files, find(html, /data-module="\.\/(.*?)"/)), take(files, 'worker/full_bg.wasm')];
  const app = addModule(files, 'switchyard-app.wasm', appWasm, compressor);
  // The library in engine/ has the same module. This copy has a hashed name, so a page never gets that of another build.
  const engine = addModule(files, 'engine.wasm', engineWasm, compressor);
  const icon = addAsset(files, 'icon.svg', take(files, find(html, /rel="icon" href="\.\/(.*?)"/)));
  const [pageCode, classroomCode] = await splitBundle(site, ['shell/main.mjs', 'shell/start.mjs'], bindings, CLASSROOM);
  const [script, classroom] = [addAsset(files, 'page.js', pageCode), addAsset(files, 'classroom.js', classroomCode)];
  const worker = addWorker(files, 'worker.js', await bundle(site, ['shell/worker.mjs'], bindings));
  const engineWorker = addWorker(files, 'engine-worker.js', await bundle(site, ['shell/worker.mjs'], 'worker/full.js'));
  await addHero(files, site, compressor);
  // Its name must stay the same, and its place sets its scope.
  files.set('service-worker.js', Buffer.from(await bundle(site, ['shell/offline/worker.mjs'], bindings)));
  const style = addAsset(files, 'page.css', await styleSheet(html, files));
  for (const name of files.keys()) if (name === bindings || /^(shell|fonts|worker)\//.test(name)) files.delete(name);

  const fetched = [...files].filter(([name]) => /^(labs|incidents|snapshots|sample)\//.test(name));
  for (const [name, bytes] of fetched) files.set(`${name}.data.js`, asScript(bytes));
  const version = sha256([app.path, ...fetched.sort()].join()).slice(0, 16);

  const head = [
    '<meta charset="utf-8">',
    // First and urgent, because it starts the module's download. A preload link could not be broken off in favour of the .gz.
    `<script id="app" defer fetchpriority="high" src="${script}" data-module="${app.path}" data-bytes="${app.bytes}" ` +
      `data-gzip="${app.path}.gz" data-worker="${worker}" data-version="${version}" ` +
      `data-engine-module="${engine.path}" data-engine-bytes="${engine.bytes}" data-engine-gzip="${engine.path}.gz" ` +
      `data-engine-worker="${engineWorker}" data-classroom="${classroom}"></script>`,
    `<link rel="stylesheet" href="${style}">`,
    `<link rel="icon" href="${icon}">`,
    '<link rel="license" href="licenses.txt">',
    ...(files.has('manual/index.html') ? ['<link rel="help" href="manual/index.html">'] : []),
    ...openGraph(html, address),
  ];
  const page = html
    .replace(/<style>.*?<\/style>|<script type="module".*?<\/script>|<link rel="(icon|modulepreload)".*?>/gs, '')
    .replace(find(html, /(<meta charset.*?>)/), () => head.join('\n  '))
    .replace(/\n\s*\n/g, '\n');
  files.set('index.html', Buffer.from(page));
  const fonts = [...files.keys()].filter((name) => name.startsWith('assets/') && FIRST_FONTS.test(name));
  const problems = misplacedCode(appWasm, engineWasm);
  return { files, problems, firstVisit: ['index.html', script, style, icon, ...fonts, app.path], version: find(html, /name="version" content="(.*?)"/) };
}

/**
 * Publishes hero.html. A hero that can't fetch runs the full app, so these files need no copies as scripts.
 * @param {Files} files
 * @param {string} site
 * @param {Compressor} compressor
 */
async function addHero(files, site, compressor) {
  const wasm = withoutNames(take(files, 'worker/hero_bg.wasm'));
  const module = addAsset(files, 'hero.wasm', wasm);
  files.set(`${module}.gz`, compressor.gzip(wasm));
  const addScript = async (/** @type {string} */ name) => addAsset(files, `hero-${name}.js`, await bundle(site, [`shell/hero/${name}.mjs`], 'worker/hero.js'));
  const script = `<script id="app" defer src="${await addScript('frame')}" data-worker="${await addScript('worker')}" ` +
    `data-module="${module}" data-bytes="${wasm.length}" data-gzip="${module}.gz">`;
  files.set('hero.html', Buffer.from(String(take(files, 'hero.html')).replace(/<script.*?>/, script)));
}

/**
 * All `<style>` elements as one file, so that a content security policy need not allow inline styles.
 * @param {string} html
 * @param {Files} files
 */
async function styleSheet(html, files) {
  const css = [...html.matchAll(/<style>(.*?)<\/style>/gs)].map(([, rules]) => rules).join('\n')
    .replace(/url\(fonts\/(.*?)\)/g, (_, font) => `url(${posix.basename(addAsset(files, font, take(files, `fonts/${font}`)))})`);
  return (await transform(css, { loader: 'css', minifyWhitespace: true, target: ['chrome123', 'firefox128', 'safari17.6'] })).code;
}

/** @param {string} html @param {URL} [address] */
export function openGraph(html, address) {
  const folder = address?.href.replaceAll('&', '&amp;') ?? '';
  const tags = {
    type: 'website',
    title: find(html, /<title>(.*?)</),
    description: find(html, /name="description" content="(.*?)"/),
    image: `${folder}opengraph.png`,
    'image:width': 1200,
    'image:height': 630,
    'image:alt': 'Racks of GPUs, five Raft replicas, and a queue of jobs',
  };
  // No og:url: a service would put it in place of the link that was sent, and lose the state in the fragment.
  const lines = Object.entries(tags).map(([name, content]) => `<meta property="og:${name}" content="${content}">`);
  return [...lines, '<meta name="twitter:card" content="summary_large_image">'];
}

/**
 * Adds a WebAssembly module, with a gzipped copy for hosts that don't compress, and a script for pages that can't fetch.
 * @param {Files} files
 * @param {string} plainName
 * @param {Buffer} named the module with its function names
 * @param {Compressor} compressor
 */
function addModule(files, plainName, named, compressor) {
  const wasm = withoutNames(named);
  const [path, gzip] = [addAsset(files, plainName, wasm), compressor.gzip(wasm)];
  files.set(`${path}.gz`, gzip).set(`${path}.gz.data.js`, asScript(gzip));
  return { path, bytes: wasm.length };
}

/** @param {Files} files @param {string} plainName @param {string} code */
function addWorker(files, plainName, code) {
  const path = addAsset(files, plainName, code);
  files.set(`${path}.data.js`, asScript(Buffer.from(code)));
  return path;
}

/**
 * For `readScript` of web/shell/site.mjs.
 * @param {Buffer} bytes
 */
function asScript(bytes) {
  return Buffer.from(`document.currentScript.base64="${bytes.toString('base64')}";\n`);
}

/** @param {Files} files @param {string} plainName @param {Buffer | string} content */
function addAsset(files, plainName, content) {
  const { name, ext } = posix.parse(plainName);
  const path = `assets/${name}-${sha256(content).slice(0, 16)}${ext}`;
  files.set(path, Buffer.from(content));
  return path;
}

/** @param {Files} files @param {string} name */
function take(files, name) {
  const bytes = files.get(name);
  if (!bytes) throw new Error(`The site has no ${name}. Build it with "cargo xtask build".`);
  files.delete(name);
  return bytes;
}

/** @param {string} html @param {RegExp} pattern */
function find(html, pattern) {
  const found = html.match(pattern)?.[1];
  if (!found) throw new Error(`index.html doesn't match ${pattern}. Build it with "cargo xtask build".`);
  return found;
}
