// Saves a build. A page is written after all of its files, so a saved page is always complete, and an interrupted save can resume.

import { downloadModule } from '../download.mjs';
import { APP, copyOf, EDITABLE, fetchPage, hashOf } from './files.mjs';
import { builds, read, readNewest, remove, write } from './store.mjs';

/** @import { Order } from './types.js' */

/** @param {Order} order */
export async function save(order) {
  try {
    for (const page of Object.keys(order.pages)) await savePage(order, page);
  } catch (error) {
    // Half a copy would only take the remaining space from the rest of the site.
    if (Object(error).name === 'QuotaExceededError' && !(await read(order.build, APP))) await remove(order.build);
    throw error;
  }
}

/**
 * Keeps the builds of open pages, and one complete build to start from.
 * @param {Order} order
 * @param {Set<string>} used
 */
export async function removeUnused({ build: current, pages }, used) {
  let hasComplete = await hasPages(current, Object.keys(pages));
  for (const build of await builds()) {
    if (!hasComplete && build !== current && (await read(build, APP))) hasComplete = true;
    else if (build !== current && !used.has(build)) await remove(build);
  }
}

/** @param {string} build @param {string[]} pages */
async function hasPages(build, pages) {
  return (await Promise.all(pages.map((page) => read(build, page)))).every(Boolean);
}

/** Downloads one file at a time, so the page's own requests aren't slowed down. @param {Order} order @param {string} page */
async function savePage({ build, pages, modules }, page) {
  await fetchPage(build, page);
  /** @type {Map<string, Response>} */
  const edited = new Map();
  for (const [name, hash] of Object.entries(pages[page])) {
    if (hashOf(await read(build, name)) === hash) continue;
    const earlier = await readNewest(name);
    const response = earlier && hashOf(earlier) === hash ? earlier : await download(name, modules.get(name));
    if (EDITABLE.test(name) && [403, 404].includes(response.status)) continue;
    if (!response.ok) throw new Error(`${name}: HTTP ${response.status}`);
    const copy = await copyOf(response);
    if (hashOf(copy) === hash) await write(build, name, copy);
    else if (EDITABLE.test(name)) edited.set(name, copy);
    else throw new Error(`${name} is from another build`);
  }
  // The differences are the host's own edits only if nothing was deployed in the meantime.
  const html = await copyOf(await fetchPage(build, page));
  for (const [name, copy] of edited) await write(build, name, copy);
  await write(build, page, html);
}

/** @param {string} path @param {Blob} [module] if the page has already downloaded it */
function download(path, module) {
  if (module) return new Response(module);
  if (!/\.wasm(\.gz)?$/.test(path)) return fetch(path, { cache: 'no-cache', priority: 'low' });
  return downloadModule({ path, gzip: path.endsWith('.gz') ? undefined : `${path}.gz` }, { cache: 'no-cache', priority: 'low' });
}
