// Remembers which build each open page runs. The browser stops an idle service worker, so this is kept in a cache.

import { FOLDER, PAGES } from './store.mjs';

/** @type {Map<string, string>} A copy for when storage is full. */
const recent = new Map();

/** @param {string} client @param {string} build */
export async function pin(client, build) {
  recent.set(client, build);
  await (await caches.open(PAGES)).put(`${FOLDER}?${client}`, new Response(build));
}

/** @param {string} client */
export async function pinned(client) {
  return recent.get(client) ?? (await caches.match(`${FOLDER}?${client}`, { cacheName: PAGES }))?.text();
}

/** Also forgets the pages that were closed. @param {import('./types.js').Scope['clients']} clients */
export async function buildsInUse(clients) {
  const [cache, used] = [await caches.open(PAGES), new Set()];
  for (const request of await cache.keys()) {
    const client = new URL(request.url).search.slice(1);
    if (await clients.get(client)) used.add(await pinned(client));
    else await cache.delete(request);
  }
  return used;
}
