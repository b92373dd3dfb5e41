// Downloads the WebAssembly module in as few bytes as the server allows, and shows the progress.

import { progress, starting } from './loading.mjs';
import { build, fetchFile } from './site.mjs';

const GZIP_FIRST_BYTE = 0x1f;

/**
 * The module as a response that can be compiled while it arrives.
 * @param {string} path
 * @param {AbortSignal} signal
 */
export async function downloadModule(path, signal) {
  const response = await smallest(path, signal);
  if (!response.ok || !response.body) throw new Error(`${path}: ${response.status} ${response.statusText}`);
  const bytes = Number(build.bytes);
  const total = Number(response.headers.get('Content-Length')) || bytes;
  let unpacked = 0;
  const count = new TransformStream({
    transform(chunk, controller) {
      unpacked += chunk.byteLength;
      progress({ current: (total * unpacked) / bytes, total });
      controller.enqueue(chunk);
    },
    flush: starting,
  });
  return new Response((await unpack(response.body)).pipeThrough(count), { headers: { 'Content-Type': 'application/wasm' } });
}

/**
 * Asks for the module itself, which a server may send with brotli. If it comes uncompressed, breaks off and takes the `.gz`.
 * @param {string} path
 * @param {AbortSignal} signal
 */
async function smallest(path, signal) {
  const first = new AbortController();
  signal.addEventListener('abort', () => first.abort());
  const response = await fetchFile(path, { signal: first.signal }, build.gzip);
  if (!build.gzip || !('DecompressionStream' in window) || !isUncompressed(response)) return response;
  first.abort();
  const packed = await fetch(build.gzip, { signal }).catch(() => undefined);
  // Some servers answer a missing file with their front page.
  const isThere = packed?.ok && !packed.headers.get('Content-Type')?.startsWith('text/html');
  return isThere ? packed : fetch(path, { signal });
}

/**
 * Across origins `Content-Encoding` is hidden, and only the length tells.
 * @param {Response} response
 */
function isUncompressed({ ok, type, headers }) {
  return ok && (type === 'basic' ? !headers.has('Content-Encoding') : headers.get('Content-Length') === build.bytes);
}

/**
 * Looks at the bytes and not at the name: some servers send a `.gz` so that the browser has unpacked it already.
 * @param {ReadableStream<Uint8Array<ArrayBuffer>>} body
 */
async function unpack(body) {
  const [probe, whole] = body.tee();
  const reader = probe.getReader();
  const { value } = await reader.read();
  reader.cancel().catch(() => {});
  return value?.[0] === GZIP_FIRST_BYTE ? whole.pipeThrough(new DecompressionStream('gzip')) : whole;
}
