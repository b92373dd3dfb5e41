// Downloads a WebAssembly module in as few bytes as the server allows.

import { fetchFile } from './site.mjs';

/** @typedef {{ path: string, gzip?: string, bytes?: string }} ModuleFile a module, its gzipped copy, and its uncompressed size */

const GZIP_FIRST_BYTE = 0x1f;

/**
 * The module as a response that can be compiled while it arrives.
 * @param {ModuleFile} file
 * @param {RequestInit & { onProgress?: (bytes: { current: number, total: number }) => void, onComplete?: () => void }} options
 */
export async function downloadModule(file, { onProgress, onComplete, ...init }) {
  const response = await smallest(file, init);
  if (!response.ok || !response.body) throw new Error(`${file.path}: ${response.status} ${response.statusText}`);
  const length = Number(response.headers.get('Content-Length'));
  // Only a packaged site states the module's size. Otherwise, the length gives it, unless the response may be compressed.
  const mayBeCompressed = response.type === 'cors' || response.headers.has('Content-Encoding');
  const bytes = Number(file.bytes) || (mayBeCompressed ? 0 : length);
  const total = length || bytes;
  let unpacked = 0;
  const count = new TransformStream({
    transform(chunk, controller) {
      unpacked += chunk.byteLength;
      onProgress?.(bytes ? { current: (total * unpacked) / bytes, total } : { current: unpacked, total: 0 });
      controller.enqueue(chunk);
    },
    // Safari rejects `flush: undefined`.
    flush: () => onComplete?.(),
  });
  return new Response((await unpack(response.body)).pipeThrough(count), { headers: { 'Content-Type': 'application/wasm' } });
}

/**
 * Asks for the module itself, which a server may send with brotli. If it comes uncompressed, breaks off and takes the `.gz`.
 * @param {ModuleFile} file
 * @param {RequestInit} init
 */
async function smallest({ path, gzip, bytes }, init) {
  const first = new AbortController();
  init.signal?.addEventListener('abort', () => first.abort());
  const response = await fetchFile(path, { ...init, signal: first.signal }, gzip);
  if (!gzip || !('DecompressionStream' in self) || !isUncompressed(response, bytes)) return response;
  first.abort();
  const packed = await fetch(gzip, init).catch(() => undefined);
  // Some servers answer a missing file with their front page.
  const isThere = packed?.ok && !packed.headers.get('Content-Type')?.startsWith('text/html');
  return isThere ? packed : fetch(path, init);
}

/**
 * Across origins `Content-Encoding` is hidden, and only the length tells.
 * @param {Response} response
 * @param {string} [bytes]
 */
function isUncompressed({ ok, type, headers }, bytes) {
  return ok && (type === 'basic' ? !headers.has('Content-Encoding') : headers.get('Content-Length') === bytes);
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
