// Serves the built site to the tests, as any static host would.

import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:http';
import { readFile } from 'node:fs/promises';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const SITE = process.env.SITE || fileURLToPath(new URL('../../../dist', import.meta.url));

/** @type {Record<string, string>} */
const TYPES = {
  '.css': 'text/css',
  '.html': 'text/html; charset=utf-8',
  '.gz': 'application/gzip',
  '.json': 'application/json',
  '.js': 'text/javascript',
  '.mjs': 'text/javascript',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.ttf': 'font/ttf',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json',
  '.webp': 'image/webp',
};

/** The site must not care where it lies. Nothing is served outside this path. */
const BASE = '/some/folder/';

/**
 * @typedef {object} Serving
 * @property {string} [folder] what is served instead of the site
 * @property {string} [base] the path at which it is served
 * @property {boolean} [cors] false leaves out `Access-Control-Allow-Origin: *`, which GitHub Pages sends
 * @property {boolean} [brotli] sends the `.br` beside a file
 * @property {boolean} [offline] lets the page save itself for offline use, which would only slow down most tests
 * @property {(name: string) => Promise<Buffer | undefined>} [read] gives the files instead of the folder
 * @property {string} [script] runs in the app's page before its own scripts
 * @property {(name: string, address: string) => Record<string, string>} [headers] more headers for a file
 */

/**
 * Starts on a free port; answers the address, the files asked for so far with their bytes, and how to stop.
 * @param {Serving} [serving]
 */
export async function serveSite({ folder = SITE, base = BASE, cors = true, brotli = false, offline = false, read = (name) => readFile(join(folder, name)), script, headers = () => ({}) } = {}) {
  if (folder === SITE && !existsSync(join(SITE, 'index.html'))) throw new Error(`${SITE} has no index.html; run "cargo xtask build", or set SITE.`);
  /** @type {{ name: string, bytes?: number }[]} */
  const requests = [];
  const server = createServer(async (request, response) => {
    const path = new URL(request.url ?? '/', address).pathname.replace(/\/$/, '/index.html');
    const name = path.startsWith(base) ? path.slice(base.length) : path;
    if (name === 'offline.json' && !offline) return response.end('{}');
    const isEncoded = brotli && existsSync(join(folder, `${name}.br`));
    const file = name === path ? undefined : await read(isEncoded ? `${name}.br` : name).catch(() => undefined);
    const body = file && script && name === 'index.html' ? Buffer.from(String(file).replace(/<meta charset.*?>/, (meta) => `${meta}<script>${script}</script>`)) : file;
    requests.push({ name, bytes: body?.length });
    if (cors) response.setHeader('Access-Control-Allow-Origin', '*');
    if (!body) return response.writeHead(name === '/favicon.ico' ? 204 : 404).end();
    if (isEncoded) response.setHeader('Content-Encoding', 'br');
    const type = TYPES[extname(name)] ?? 'application/octet-stream';
    return response.writeHead(200, { 'Content-Type': type, 'Content-Length': body.length, ...headers(name, address) }).end(body);
  });
  server.keepAliveTimeout = 0;
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  /** @type {string} */
  const address = `http://127.0.0.1:${port}${base}`;
  const stop = () => {
    server.closeAllConnections();
    server.close();
  };
  return { address, requests, stop };
}
