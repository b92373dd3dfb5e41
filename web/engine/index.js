// Switchyard as a library, for browsers and Node.js. api.d.ts documents it.

import { IS_NODE, importFromNode, loadCore, loadFull } from './load.js';
import { adapt, Exceptions } from './scheduler.js';

/** @import * as Api from './api.js' */
/** @import * as Native from './core.js' */

/** @type {typeof Api.jobs} */
export function jobs(settings) {
  return run(settings, (simulation) => {
    const { table, notes } = JSON.parse(simulation.jobs());
    return { table: rows(table), notes };
  });
}

/** @type {typeof Api.replay} */
export function replay(settings) {
  return run(settings, (simulation) => {
    const [policy, metrics, jobs, neverStarted, notes] = JSON.parse(simulation.replay());
    return { policy, metrics, jobs: rows(jobs), neverStarted: rows(neverStarted), notes };
  });
}

/** @type {typeof Api.compare} */
export function compare(settings) {
  return run(settings, (simulation) => {
    const { summary, runs, notes } = JSON.parse(simulation.compare());
    return { summary: rows(summary), runs: rows(runs), notes };
  });
}

/** @type {typeof Api.whatIf} */
export function whatIf({ changes = [], ...settings }) {
  return run(settings, (simulation) => {
    const answer = JSON.parse(simulation.whatIf([changes].flat().map(String)));
    return { ...answer, summary: rows(answer.summary) };
  });
}

/** @type {typeof Api.forecast} */
export function forecast(settings) {
  return run(settings, (simulation) => {
    const { jobs, details, notes } = JSON.parse(simulation.forecast());
    return { jobs: rows(jobs), details, notes };
  });
}

/** @type {typeof Api.cluster} */
export function cluster(settings) {
  return run(settings, (simulation, exceptions) => wrap(simulation.cluster(), exceptions));
}

/** @type {typeof Api.file} */
export async function file(location) {
  const isRemote = /^(https?|blob|data):/.test(String(location));
  const name = String(location).split(/[?#]/)[0].split(/[/\\]/).pop() || 'file';
  if (IS_NODE && !isRemote) return { name, contents: await (await importFromNode('node:fs/promises')).readFile(location) };
  const response = await fetch(location);
  if (!response.ok) throw new Error(`Failed to load ${location}: HTTP ${response.status}.`);
  return { name, contents: new Uint8Array(await response.arrayBuffer()) };
}

/** @param {Native.Cluster} native @param {Exceptions} exceptions @returns {Api.Cluster} */
function wrap(native, exceptions) {
  return {
    get notes() {
      return JSON.parse(native.notes());
    },
    advance: (duration) => exceptions.rethrow(() => native.advance(toJson(duration))),
    finish: () => exceptions.rethrow(() => native.finish()),
    inject: (action) => exceptions.rethrow(() => native.inject(toJson(action))),
    copy: () => wrap(native.copy(), exceptions),
    state: () => JSON.parse(native.state()),
    jobs: () => rows(JSON.parse(exceptions.rethrow(() => native.jobs()))),
    nodes: () => rows(JSON.parse(native.nodes())),
    events: () => rows(JSON.parse(native.events())),
    free: () => native.free(),
  };
}

/**
 * Makes a call in the small module if that is enough, and otherwise in the one with the file readers.
 * @template T
 * @param {Api.Settings | Api.CompareSettings | Api.ForecastSettings} given
 * @param {(simulation: Native.Simulation, exceptions: Exceptions) => T} call
 * @returns {Promise<T>}
 */
async function run(given, call) {
  if (typeof given !== 'object' || !given) throw new TypeError("expected an object of settings, such as { generate: 'yard:100:1' }");
  const { scheduler, files: extra, ...rest } = /** @type {Api.CompareSettings} */ (given);
  /** @type {Map<string, Uint8Array>} */
  const files = new Map();
  await withPaths(extra ?? [], files);
  const settings = await Promise.all(Object.entries(rest).map(async ([key, value]) => [key, toJson(await withPaths(value, files))]));

  const callIn = (/** @type {typeof Native} */ module) => {
    const [simulation, exceptions] = [new module.Simulation(), new Exceptions()];
    try {
      for (const [key, value] of settings) simulation.set(key, value);
      for (const [path, contents] of files) simulation.file(path, contents);
      for (const one of [scheduler ?? []].flat()) simulation.scheduler(...adapt(one, exceptions));
      return exceptions.rethrow(() => call(simulation, exceptions));
    } finally {
      simulation.free();
    }
  };
  if (files.size === 0 && !rest.trace) {
    try {
      return callIn(await loadCore());
    } catch (error) {
      if (/** @type {{ kind?: string }} */ (error)?.kind !== 'no-readers') throw error;
    }
  }
  return callIn(await loadFull());
}

/**
 * Replaces each file in a setting's value with its name, and adds its contents to `files`.
 * @param {any} value
 * @param {Map<string, Uint8Array>} files
 * @returns {Promise<unknown>}
 */
async function withPaths(value, files) {
  if (Array.isArray(value)) return Promise.all(value.map((item) => withPaths(item, files)));
  if (value instanceof Promise) return withPaths(await value, files);
  const given = value instanceof Blob ? new Uint8Array(await value.arrayBuffer()) : value?.contents;
  const contents = typeof given === 'string' ? new TextEncoder().encode(given) : given instanceof ArrayBuffer ? new Uint8Array(given) : given;
  if (!(contents instanceof Uint8Array)) return value;
  const name = value.name || `file-${files.size + 1}`;
  if (files.has(name)) throw new TypeError(`two files are named ${name}`);
  files.set(name, contents);
  return name;
}

/** @param {unknown} value */
function toJson(value) {
  return JSON.stringify(value ?? null, (_, item) => {
    if (typeof item === 'function') throw new TypeError('only the scheduler setting takes a function');
    if (typeof item === 'bigint') return String(item);
    return ArrayBuffer.isView(item) ? Array.from(/** @type {Float64Array} */ (item)) : item;
  });
}

/** @param {Record<string, unknown[]>} table @returns {any[]} */
function rows(table) {
  const columns = Object.entries(table);
  return (columns[0]?.[1] ?? []).map((_, row) => Object.fromEntries(columns.map(([name, values]) => [name, values[row]])));
}
