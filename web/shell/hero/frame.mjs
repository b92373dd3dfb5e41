// The script of hero.html. It gives a canvas to worker.mjs, and passes messages between that and the host.
//
// The frame lets the worker come from another origin than the host, and keeps the host's content security policy from applying
// to it. It has nothing of the visitor's, so it talks to any parent. It reads no query, which some servers drop in a redirect.

import { build } from '../site.mjs';

/** @import { ToWorker } from './types.js' */

/** How long to wait before replacing a lost context. The wait doubles each time, in case the GPU keeps failing. */
const RETRY_MS = { first: 500, longest: 30_000 };

const link = location.hash.slice(1);
const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
let retryMs = RETRY_MS.first;
let intersects = false;

/** @param {object} message */
const toHost = (message) => parent.postMessage(message, '*');
const fallBack = () => toHost({ source: 'switchyard-hero', needsApp: true });
/** @param {string} path */
const absolute = (path) => new URL(path, location.href).href;

function newCanvas() {
  const canvas = document.createElement('canvas');
  canvas.style.cssText = 'position: fixed; inset: 0; width: 100%; height: 100%';
  document.body.replaceChildren(canvas);
  return canvas.transferControlToOffscreen();
}

function start() {
  const canvas = newCanvas();
  const worker = new Worker(build.worker ?? '', { type: 'module' });
  /** @param {ToWorker} message */
  const send = (message) => worker.postMessage(message, message.canvas ? [message.canvas] : []);
  const sendView = () => send({ view: { width: innerWidth, height: innerHeight, density: devicePixelRatio, isInSight: intersects && !document.hidden, reducesMotion: reducedMotion.matches } });
  const followDensity = () => {
    matchMedia(`(resolution: ${devicePixelRatio}dppx)`).addEventListener('change', followDensity, { once: true });
    sendView();
  };

  worker.onerror = fallBack;
  worker.onmessage = ({ data }) => {
    toHost(data);
    if (!data.isLost) return;
    // Browsers don't always restore a context, but a new canvas gets a new one.
    setTimeout(() => send({ canvas: newCanvas() }), retryMs);
    retryMs = Math.min(2 * retryMs, RETRY_MS.longest);
  };
  addEventListener('message', ({ source, data }) => source === parent && send({ fromHost: data }));
  addEventListener('resize', sendView);
  document.addEventListener('visibilitychange', sendView);
  reducedMotion.addEventListener('change', sendView);
  document.body.style.cssText = 'margin: 0; height: 100vh';
  new IntersectionObserver((entries) => {
    intersects = entries.at(-1)?.isIntersecting ?? intersects;
    sendView();
  }).observe(document.body);
  followDensity();

  const file = { path: absolute(build.module ?? ''), gzip: build.gzip && absolute(build.gzip), bytes: build.bytes };
  send({ canvas, open: { file, link, start: window.name.match(/#(.*)/s)?.[1] ?? link } });
  toHost({ source: 'switchyard', version: 1, type: 'event', payload: { kind: 'loading', t: 0, text: 'Switchyard is loading.' } });
}

try {
  if (parent !== window) start();
} catch {
  fallBack();
}
