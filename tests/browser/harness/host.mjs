// Somebody else's page, on an origin of its own, that embeds the site.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { extname } from 'node:path';
import { siteAddress } from './browser.mjs';
import { preparedTab, Visit } from './visit.mjs';

/** @import { TestContext } from 'node:test' */
/** @import { Page } from 'playwright-core' */
/** @import { VisitOptions } from './visit.mjs' */

/**
 * @typedef {object} Served
 * @property {Record<string, string>} [files] more files of the host by path, such as `/main.js`
 * @property {Record<string, string>} [headers] sent with the host's own files
 */

/** The host's own copy of the site, for embedding from the same origin. */
const COPY = '/switchyard/';
/** @type {Record<string, string>} */
const TYPES = { '.css': 'text/css', '.js': 'text/javascript', '.mjs': 'text/javascript', '.svg': 'image/svg+xml' };

/**
 * Serves `html` until test `t` ends, and answers the origin.
 * In all texts `{{site}}` stands for the site's folder on its other origin, and `{{host}}` for this origin.
 * @param {TestContext} t
 * @param {string} html
 * @param {Served} [served]
 */
export async function serveHost(t, html, { files = {}, headers = {} } = {}) {
  const site = await siteAddress();
  const filled = (/** @type {string} */ text) => text.replaceAll('{{site}}', site).replaceAll('{{host}}', origin);
  /** @type {Record<string, string>} */
  const texts = { '/': /^<!doctype/i.test(html) ? html : `<!doctype html>${html}`, '/favicon.ico': '', ...files };
  const server = createServer((request, response) => {
    const path = new URL(request.url ?? '/', origin).pathname;
    if (path.startsWith(COPY)) return relay(site + path.slice(COPY.length), response).catch(() => response.destroy());
    if (!(path in texts)) return response.writeHead(404, { 'Content-Type': 'text/plain' }).end('Not found');
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, filled(value));
    return response.writeHead(200, { 'Content-Type': `${TYPES[extname(path)] ?? 'text/html'}; charset=utf-8` }).end(filled(texts[path]));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  /** @type {string} */
  const origin = `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (server.address()).port}`;
  t.after(() => {
    server.closeAllConnections();
    server.close();
  });
  return origin;
}

/**
 * @param {string} address
 * @param {import('node:http').ServerResponse} response
 */
async function relay(address, response) {
  const answer = await fetch(address);
  for (const [name, value] of answer.headers) if (/^(content-type|access-control-)/.test(name)) response.setHeader(name, value);
  response.writeHead(answer.status).end(Buffer.from(await answer.arrayBuffer()));
}

/**
 * Opens `html`, served as by `serveHost`, in a fresh tab.
 * @param {TestContext} t
 * @param {string} html
 * @param {Served & VisitOptions & { path?: string }} [options]
 */
export async function visitHost(t, html, options = {}) {
  const { page, errors } = await preparedTab(t, options);
  const origin = await serveHost(t, html, options);
  await page.goto(origin + (options.path ?? '/'));
  return new Host(page, errors, origin);
}

export class Host {
  /**
   * @param {Page} page
   * @param {string[]} errors of the host and of its frames
   * @param {string} origin
   */
  constructor(page, errors, origin) {
    this.page = page;
    this.errors = errors;
    this.origin = origin;
  }

  /** Waits for a frame, also inside a `<switch-yard>`, and for the first picture of the app in it. */
  async embedded(selector = 'iframe') {
    const frame = await (await this.page.waitForSelector(selector, { state: 'attached' })).contentFrame();
    assert.ok(frame, `${selector} is not a frame`);
    const visited = new Visit(this.page, this.errors, frame);
    await visited.ready();
    return visited;
  }

  /** @param {string} name */
  shot(name) {
    return new Visit(this.page, this.errors).shot(name);
  }
}
