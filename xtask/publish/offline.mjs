// Lists the files that the service worker saves, and names the build in the pages that use them.

import { gunzipSync } from 'node:zlib';
import { sha256 } from './files.mjs';

/** @import { Files } from './files.mjs' */

export const OFFLINE_LIST = 'offline.json';
const APP = 'index.html';
const ESSAYS = ['essay/index.html', 'essay/beliefs/index.html'];
const FOR_ESSAY = /^(essay\/|figure\/|embed\.js$|embed\/story\.js$|poster\.svg$|engine\/(load\.js|figures\.js|full\.js|figures_bg\.wasm))/;
/** The app gets everything else, so a new folder needs no entry here. */
const NOT_FOR_APP = /^(check|manual|examples|hugo|embed|engine|icons)\/|^assets\/hero-|^(hero\.html|licenses\.txt|opengraph\.png|(manifest|offline)\.json|service-worker\.js|\w+\.webmanifest)$/;
const NEVER = /\.(br|zip|d\.ts|data\.js)$|(^|\/)(index\.html$|\.)/;
const STAMP = /<html( data-switchyard-build="\w+")?/;

/**
 * Replaces the list if the folder has one. Returns the names of all files that are saved.
 * @param {Files} files
 */
export function addOfflineList(files) {
  const isCopy = (/** @type {string} */ name) => name.endsWith('.gz') && files.has(name.slice(0, -3));
  const hashes = [...files].filter(([name]) => !NEVER.test(name) && !isCopy(name)).sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, bytes]) => [name, sha256(name.endsWith('.wasm.gz') ? gunzipSync(bytes) : bytes)]);
  /** @type {import('../../web/shell/offline/types.js').List['pages']} */
  const pages = { [APP]: Object.fromEntries(hashes.filter(([name]) => !FOR_ESSAY.test(name) && !NOT_FOR_APP.test(name))) };
  for (const essay of ESSAYS.filter((name) => files.has(name))) pages[essay] = Object.fromEntries(hashes.filter(([name]) => FOR_ESSAY.test(name)));

  const texts = Object.keys(pages).map((name) => [name, String(files.get(name)).replace(STAMP, '<html')]);
  const build = sha256(JSON.stringify([pages, texts])).slice(0, 16);
  for (const [name, html] of texts) files.set(name, Buffer.from(html.replace(STAMP, `<html data-switchyard-build="${build}"`)));
  files.set(OFFLINE_LIST, Buffer.from(`${JSON.stringify({ build, pages })}\n`));
  return [...new Set(Object.entries(pages).flatMap(([page, needed]) => [page, ...Object.keys(needed)]))];
}
