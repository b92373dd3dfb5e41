// The service worker. It belongs to no build: one worker serves old and new pages side by side, each from its own cache.

import { answerFile, answerPage } from './answer.mjs';
import { APP, buildOf } from './files.mjs';
import { buildsInUse, pin } from './pages.mjs';
import { removeUnused, save } from './save.mjs';
import { FOLDER, removeAll } from './store.mjs';

/** @import { FetchEvent, Order, Scope } from './types.js' */

const SAVED_PAGES = [APP, 'essay/index.html', 'essay/beliefs/index.html'];

const scope = /** @type {Scope} */ (/** @type {unknown} */ (self));
/** Tabs take turns, so that a file is downloaded once. */
let saving = Promise.resolve('');
/** The outcome of each tab's order, since a tab repeats it while it waits. @type {Map<string, Promise<string>>} */
const outcomes = new Map();

scope.addEventListener('install', () => scope.skipWaiting());

scope.addEventListener('fetch', (event) => {
  const { request, clientId } = event;
  if (request.method !== 'GET' || !request.url.startsWith(FOLDER)) return;
  const name = request.url.replace(/[?#].*/, '').replace(/\/$/, `/${APP}`).slice(FOLDER.length);
  if (request.mode !== 'navigate') event.respondWith(answerFile(request, name, clientId));
  else if (SAVED_PAGES.includes(name)) event.respondWith(openPage(event, name));
});

scope.addEventListener('message', (event) => {
  const { data, source, ports: [port] } = event;
  let outcome = outcomes.get(source.id);
  if (!outcome) {
    saving = saving.then(() => saveFor(source.id, data)).then(() => '', String).finally(() => outcomes.delete(source.id));
    outcome = saving;
    outcomes.set(source.id, outcome);
  }
  event.waitUntil(outcome.then((problem) => port.postMessage(problem)));
});

/** @param {FetchEvent} event @param {string} name */
async function openPage(event, name) {
  const page = await answerPage(event.request, name);
  const build = await buildOf(page);
  if (build && event.resultingClientId) await pin(event.resultingClientId, build).catch(() => {});
  if (!build && name === APP && (page.ok || page.status === 404)) event.waitUntil(removeIfGone());
  return page;
}

/** A maintenance page or a deployment can hide the app for a while, so only a missing list shows that the folder is gone. */
async function removeIfGone() {
  const { status } = await fetch('offline.json', { cache: 'no-cache' });
  if ([404, 410].includes(status)) await scope.registration.unregister().then(removeAll);
}

/** @param {string} client @param {Order} order */
async function saveFor(client, order) {
  try {
    // On a first visit, the page was opened without this worker.
    await pin(client, order.build);
    await scope.clients.claim();
    await save(order);
  } finally {
    await removeUnused(order, await buildsInUse(scope.clients));
  }
}
