// Starts and stops web workers for the app (src/worker/), and keeps their replies until a frame takes them.

import { options } from './options.mjs';
import { bindings, build, fetchFile, isOpaque } from './site.mjs';
import * as stored from './stored.mjs';

/** In a frame a worker is only so many requests ahead of the app, so that it stops with it out of view. */
const MOST_AHEAD = options.framed ? 3 : Infinity;

/** @type {Map<number, { worker: Promise<Worker | undefined>, replies: string[], chunks: Uint8Array[], shares: number[], open: object[], wake?: () => void }>} */
const running = new Map();
let lastId = 0;

/** @type {string | undefined} */
let blob;

/** A worker's script must be of the page's origin, and only a blob is of an opaque one. */
async function script() {
  const file = build.worker ?? 'shell/worker.mjs';
  if (!isOpaque) return file;
  if (blob) return blob;
  const response = await fetchFile(file);
  if (!response.ok) throw new Error(`${file}: ${response.status}`);
  blob = URL.createObjectURL(new Blob([await response.text()], { type: 'text/javascript' }));
  return blob;
}

/** How many workers can run at the same time. */
export function cores() {
  return navigator.hardwareConcurrency || 1;
}

/** @param {(Uint8Array | number)[]} files bytes, or the number of a stored file */
function attached(files) {
  return files.map((file) => (typeof file === 'number' ? stored.get(file) : file));
}

/**
 * The worker gets the compiled module, so that it is fetched and compiled once.
 * @param {WebAssembly.Module} module
 * @param {string} service
 * @param {string} text
 * @param {(Uint8Array | number)[]} files
 */
export function start(module, service, text, files) {
  /** @type {string[]} */
  const replies = [];
  const id = ++lastId;
  /** @param {string} text */
  const answer = (text) => {
    replies.push(text);
    running.get(id)?.wake?.();
  };
  const fail = () => answer(JSON.stringify({ Err: 'the browser couldn’t start a web worker' }));
  /** @type {Uint8Array[]} */
  const chunks = [];
  /** @type {number[]} */
  const shares = [];
  const first = { bindings, module, service, text, files: attached(files) };
  const worker = script().then((address) => {
    const worker = new Worker(address, { name: service });
    worker.onmessage = ({ data }) => {
      if (typeof data === 'string') answer(data);
      else if (typeof data === 'number') shares.push(data);
      else chunks.push(data);
    };
    worker.onerror = (event) => {
      // Or it would reach the window and count as a crash of the page.
      event.preventDefault();
      fail();
    };
    worker.postMessage(first);
    return worker;
  }).catch(() => void fail());
  running.set(id, { worker, replies, chunks, shares, open: [] });
  return id;
}

/**
 * @param {number} id
 * @param {string} text
 * @param {(Uint8Array | number)[]} files
 */
export function send(id, text, files) {
  const request = { text, files: attached(files) };
  const one = running.get(id);
  if (one && one.open.push(request) <= MOST_AHEAD) one.worker.then((worker) => worker?.postMessage(request));
}

/** @param {number} id */
export function receive(id) {
  const one = running.get(id);
  if (!one?.replies.length) return undefined;
  const next = one.open[MOST_AHEAD];
  one.open.shift();
  if (next !== undefined) one.worker.then((worker) => worker?.postMessage(next));
  return one.replies.shift();
}

/**
 * Waits for the next reply, for a caller that has no frames.
 * @param {number} id
 */
export async function reply(id) {
  const one = running.get(id);
  if (one?.replies.length === 0) await new Promise((resolve) => { one.wake = () => resolve(undefined); });
  return receive(id) ?? '';
}

/**
 * The oldest piece of bytes that the worker has sent ahead of its reply.
 * @param {number} id
 */
export function chunk(id) {
  return running.get(id)?.chunks.shift();
}

/**
 * How much of its request the worker has done, if it has said so since the last call.
 * @param {number} id
 */
export function progress(id) {
  return running.get(id)?.shares.splice(0).pop();
}

/** @param {number} id */
export function stop(id) {
  running.get(id)?.worker.then((worker) => worker?.terminate());
  running.delete(id);
}
