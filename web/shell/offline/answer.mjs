// Chooses between the server and the saved copy. Without working storage, everything comes from the server.

import { APP, copyOf, EDITABLE, fetchPage, hashOf } from './files.mjs';
import { pinned } from './pages.mjs';
import { read, readNewest, write } from './store.mjs';

/** A network that is connected but doesn't answer counts as offline after this long. */
const PATIENCE_MS = 3000;
const FULL_ENGINE = 'engine/full_bg.wasm';

/** The server comes first, so that nobody is stuck on an old build. @param {Request} request @param {string} name */
export async function answerPage(request, name) {
  const saved = await readNewest(name).catch(() => undefined);
  return saved ? orSaved(fetch(request).then(confirmRedirect), saved) : fetch(request);
}

/** A redirect that drops the trailing slash leads out of the worker's scope, and may be cached. Offline, this rejects. @param {Response} page */
async function confirmRedirect(page) {
  if (page.type === 'opaqueredirect') await fetch('offline.json', { method: 'HEAD', cache: 'no-store', redirect: 'manual' });
  return page;
}

/** A page gets the files of its own build. @param {Request} request @param {string} name @param {string} client */
export async function answerFile(request, name, client) {
  // These are named by their content, so any build's copy is the right one.
  if (name.startsWith('assets/')) return (await readNewest(name).catch(() => undefined)) ?? fetch(request);
  const build = await pinned(client).catch(() => undefined);
  if (!build) return fetch(request);
  const saved = await (name === FULL_ENGINE ? readEngine(build) : read(build, name)).catch(() => undefined);
  // Code that wasn't saved may come from the server only while that has the same build.
  if (!saved && /^(embed|engine|figure)\b/.test(name)) await fetchPage(build, APP);
  if (!EDITABLE.test(name)) return saved ?? fetch(request);
  const latest = withEdits(request, name, build, saved);
  return saved ? orSaved(latest, saved) : latest;
}

/** The app's workers run the same module as the second essay, so it is only saved under their name for it. @param {string} build */
async function readEngine(build) {
  const name = (await (await read(build, APP))?.text())?.match(/data-engine-module=["']?([^"'\s>]+)/)?.[1];
  const module = name && (await read(build, name));
  return module ? new Response(module.body, { headers: { 'Content-Type': 'application/wasm' } }) : undefined;
}

/**
 * A lab that the host has added or changed shows up right away. Rejects if the change came with another build.
 * @param {Request} request
 * @param {string} name
 * @param {string} build
 * @param {Response} [saved]
 */
async function withEdits(request, name, build, saved) {
  const response = await fetch(request);
  const copy = response.ok ? await copyOf(response) : undefined;
  if (copy && hashOf(copy) === hashOf(saved)) return copy;
  await fetchPage(build, APP);
  if (copy) await write(build, name, copy.clone()).catch(() => {});
  return copy ?? response;
}

/** @param {Promise<Response>} fetched @param {Response} saved @returns {Promise<Response>} */
function orSaved(fetched, saved) {
  return new Promise((resolve) => {
    setTimeout(resolve, PATIENCE_MS, saved);
    fetched.then((response) => resolve(response.status < 500 ? response : saved), () => resolve(saved));
  });
}
