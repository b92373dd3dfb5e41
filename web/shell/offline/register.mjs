// The page's part of offline use. It reports the outcome in the root element's `data-offline`: `ready`, `off` or `incomplete`.

import { make } from '../make.mjs';
import { options } from '../options.mjs';
import { isOpaque } from '../site.mjs';
import { FOLDER, read, removeAll } from './store.mjs';

/** Lets a link's lab, and whatever that needs, download first. */
const DELAY_MS = 2000;
/** Firefox stops a service worker that has had no event for a minute, even during a download. */
const REPEAT_MS = 20_000;

const { dataset } = document.documentElement;
/** Only the published page names its build. */
const build = dataset.switchyardBuild;
const isEmbedded = options.framed || new URLSearchParams(location.search).get('embed') === '1';
const isPossible = Boolean(build) && !isEmbedded && !isOpaque && location.protocol !== 'file:' && 'serviceWorker' in navigator;
/** Installing the app counts as asking for the download. */
const savesData = Object(navigator).connection?.saveData && !matchMedia('(display-mode: standalone)').matches;

/** @type {Map<string, Promise<Blob | undefined>>} */
const downloads = new Map();

/**
 * Keeps a module for the service worker, since the HTTP cache may not hold a file this large.
 * @param {string} path
 * @param {Response} response
 */
export function keepModule(path, response) {
  if (isPossible && !savesData && !dataset.offline) downloads.set(path, response.clone().blob().catch(() => undefined));
  return response;
}

/** Call after the first picture. A failure leaves the page working online, and the next visit tries again. */
export async function prepareOffline() {
  dataset.offline = await prepare().catch((error) => {
    console.info(`Switchyard couldn’t update its offline copy. ${error}`);
    return 'incomplete';
  });
  downloads.clear();
}

async function prepare() {
  if (!isPossible) return 'off';
  await new Promise((resolve) => setTimeout(resolve, DELAY_MS));
  const response = await fetch('offline.json', { cache: 'no-cache' }).catch(async (error) => {
    if (!(await read(build ?? '', 'index.html'))) throw error;
  });
  // The page was opened from its saved copy.
  if (!response) return 'ready';
  if (response.redirected) throw new Error('offline.json was redirected');
  // Some servers answer a missing file with 403, or with their front page.
  if ([403, 404, 410].includes(response.status) || (response.ok && response.headers.get('Content-Type')?.startsWith('text/html'))) return turnOff();
  /** @type {import('./types.js').List} */
  const list = await response.json();
  if (list.build !== build) throw new Error('offline.json is from another build');
  // Some hosts serve only the folder's URL and some only index.html, so the installed app starts at the one that works here.
  const manifest = location.pathname.endsWith('/index.html') ? 'index.webmanifest' : 'app.webmanifest';
  // Without credentials, a site behind a login would refuse the manifest.
  document.head.append(make('link', { rel: 'manifest', href: manifest, crossOrigin: 'use-credentials' }), make('link', { rel: 'apple-touch-icon', href: 'icons/maskable.png' }));
  if (savesData) return 'off';

  const registration = await navigator.serviceWorker.register('service-worker.js');
  const modules = new Map();
  for (const [path, blob] of downloads) modules.set(path, await blob);
  const problem = await orderSave(await activeWorker(registration), { ...list, modules });
  if (problem) throw problem;
  return 'ready';
}

/**
 * Repeating the order keeps the worker alive, or has it resume if it was stopped anyway.
 * @param {ServiceWorker} worker
 * @param {import('./types.js').Order} order
 */
function orderSave(worker, order) {
  let timer = 0;
  return new Promise((resolve) => {
    const send = () => {
      if (worker.state === 'redundant') return resolve('The service worker was replaced');
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = ({ data }) => resolve(data);
      worker.postMessage(order, [port2]);
    };
    timer = window.setInterval(send, REPEAT_MS);
    send();
  }).finally(() => clearInterval(timer));
}

/** `serviceWorker.ready` could give the worker of a site around this folder. @param {ServiceWorkerRegistration} registration */
async function activeWorker({ active, waiting, installing }) {
  const worker = active ?? waiting ?? installing;
  while (worker?.state !== 'activated') {
    if (!worker || worker.state === 'redundant') throw new Error('The service worker didn’t start');
    await new Promise((resolve) => { worker.onstatechange = resolve; });
  }
  return worker;
}

async function turnOff() {
  const registration = await navigator.serviceWorker.getRegistration();
  if (registration?.active?.scriptURL === `${FOLDER}service-worker.js`) await registration.unregister();
  await removeAll();
  return 'off';
}
