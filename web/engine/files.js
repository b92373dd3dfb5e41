// Loads files, and finds those among a call's settings.

import { IS_NODE, importFromNode } from './load.js';
import { isList } from './values.js';

/** @import * as Api from './api.js' */

/** Where `file` got each of its results. @type {WeakMap<object, string>} */
const paths = new WeakMap();

/** @type {typeof Api.file} */
export async function file(location) {
  try {
    const isOnDisk = IS_NODE && !/^(https?|blob|data):/.test(String(location));
    const { path, contents } = await (isOnDisk ? read(location) : download(location));
    const parts = path.split(/[/\\]/);
    const loaded = { name: parts.at(-1) || 'file', contents };
    paths.set(loaded, parts.join('/'));
    return loaded;
  } catch (error) {
    throw Object.assign(/** @type {Error} */ (error), { kind: 'input' });
  }
}

/** @param {string | URL} location @returns {Promise<{ path: string, contents: Uint8Array }>} */
async function read(location) {
  const path = location instanceof URL ? (await importFromNode('node:url')).fileURLToPath(location) : String(location);
  return { path, contents: await (await importFromNode('node:fs/promises')).readFile(location) };
}

/** @param {string | URL} location */
async function download(location) {
  const response = await fetch(location);
  if (!response.ok) throw new Error(`Failed to load ${location}: HTTP ${response.status}.`);
  return { path: String(location).split(/[?#]/)[0], contents: new Uint8Array(await response.arrayBuffer()) };
}

/** The files of one call. */
export class Files {
  /** @type {{ name: string, path?: string, contents: Uint8Array }[]} */
  #found = [];

  /**
   * Replaces each file in a setting's value with an object whose JSON is the file's name.
   * @param {any} value
   * @returns {Promise<unknown>}
   */
  async collect(value) {
    if (isList(value)) return Promise.all(Array.from(value, (item) => this.collect(item)));
    if (value instanceof Promise) return this.collect(await value);
    const given = value instanceof Blob ? new Uint8Array(await value.arrayBuffer()) : value?.contents;
    const contents = typeof given === 'string' ? new TextEncoder().encode(given) : given instanceof ArrayBuffer ? new Uint8Array(given) : given;
    if (!(contents instanceof Uint8Array)) return value;
    const found = { name: value.name || `file-${this.#found.length + 1}`, path: paths.get(value), contents };
    this.#found.push(found);
    return { toJSON: () => found.name };
  }

  /** Settles the names. If two are the same, all files go by their paths, so that those from one folder still find each other. */
  named() {
    const repeated = () => this.#found.map(({ name }) => name).find((name, index, names) => names.indexOf(name) < index);
    if (repeated()) for (const found of this.#found) found.name = found.path ?? found.name;
    if (repeated()) throw new TypeError(`two files are named ${repeated()}`);
    return this.#found;
  }
}
