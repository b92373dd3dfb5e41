// Starts and stops web workers for the app (src/platform/worker.rs), and keeps their replies until a frame takes them.

import { engineBindings, loadEngine } from './engine.mjs';
import { options } from './options.mjs';
import { bindings, build, fetchFile, isOpaque } from './site.mjs';
import * as stored from './stored.mjs';

/** In a frame a worker is only so many requests ahead of the app, so that it stops with it out of view. */
const MOST_AHEAD = options.framed ? 3 : Infinity;

const NO_WORKER = 'the browser couldn’t start a web worker';

/**
 * @typedef {object} Connection
 * @property {WebAssembly.Module | undefined} module the page's module, or none to use the engine module
 * @property {{ service: string, text: string, files: ReturnType<typeof attached> }} first the message that starts the service
 * @property {Promise<Worker>} [worker] unset until the first request, and again after it has failed to start
 * @property {AbortController} stopped
 * @property {object[]} open the requests whose replies haven't been taken
 * @property {string[]} replies
 * @property {Uint8Array[]} chunks
 * @property {number[]} shares
 * @property {() => void} [wake]
 */

/** @type {Map<number, Connection>} */
const running = new Map();
let lastId = 0;

/** The blob URL of each worker script. @type {Map<string, string>} */
const blobs = new Map();

/** A worker's script must have the page's origin. If that origin is opaque, only a blob does. */
async function scriptUrl(file = 'shell/worker.mjs') {
  if (isOpaque && !blobs.has(file)) {
    const response = await fetchFile(file).catch(() => undefined);
    if (!response?.ok) throw new Error(NO_WORKER);
    blobs.set(file, URL.createObjectURL(new Blob([await response.text()], { type: 'text/javascript' })));
  }
  return blobs.get(file) ?? file;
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
 * Returns the ID of a new worker, which starts with its first request.
 * @param {WebAssembly.Module | undefined} module the page's module, or none to use the engine module
 * @param {string} service
 * @param {string} text
 * @param {(Uint8Array | number)[]} files
 */
export function start(module, service, text, files) {
  const first = { service, text, files: attached(files) };
  running.set(++lastId, { module, first, stopped: new AbortController(), open: [], replies: [], chunks: [], shares: [] });
  return lastId;
}

/**
 * The worker gets a compiled module, so that each module is downloaded and compiled only once.
 * @param {Connection} connection
 */
async function spawn(connection) {
  const { first, stopped: { signal } } = connection;
  const module = connection.module ?? (await loadEngine(signal));
  const url = await scriptUrl(connection.module ? build.worker : build.engineWorker);
  signal.throwIfAborted();
  const worker = new Worker(url, { name: first.service });
  signal.addEventListener('abort', () => worker.terminate());
  worker.onmessage = ({ data }) => {
    if (typeof data === 'string') answer(connection, data);
    else if (typeof data === 'number') connection.shares.push(data);
    else connection.chunks.push(data);
  };
  worker.onerror = (event) => {
    // Otherwise it would reach the window and count as a crash of the page.
    event.preventDefault();
    fail(connection, NO_WORKER);
  };
  worker.postMessage({ ...first, module, bindings: connection.module ? bindings : engineBindings });
  return worker;
}

/** @param {Connection} connection @param {string} text */
function answer(connection, text) {
  connection.replies.push(text);
  connection.wake?.();
}

/** The next request starts a new worker. @param {Connection} connection @param {string} reason */
function fail(connection, reason) {
  connection.worker = undefined;
  answer(connection, JSON.stringify({ Err: reason }));
}

/** @param {Connection} connection @param {object} request */
function post(connection, request) {
  connection.worker ??= spawn(connection);
  connection.worker.then((worker) => worker.postMessage(request)).catch((error) => fail(connection, error.message));
}

/**
 * @param {number} id
 * @param {string} text
 * @param {(Uint8Array | number)[]} files
 */
export function send(id, text, files) {
  const request = { text, files: attached(files) };
  const one = running.get(id);
  if (one && one.open.push(request) <= MOST_AHEAD) post(one, request);
}

/** @param {number} id */
export function receive(id) {
  const one = running.get(id);
  if (!one?.replies.length) return undefined;
  const next = one.open[MOST_AHEAD];
  one.open.shift();
  if (next !== undefined) post(one, next);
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
  running.get(id)?.stopped.abort();
  running.delete(id);
}
