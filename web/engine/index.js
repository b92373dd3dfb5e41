// Switchyard as a library, for browsers and Node.js. api.d.ts documents it.

import { Files } from './files.js';
import { loadCore, loadFull } from './load.js';
import { adapt, Exceptions } from './scheduler.js';
import { isList, toJson } from './values.js';

export { file } from './files.js';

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
  }, mayCalibrate(settings));
}

/** @type {typeof Api.compare} */
export function compare(settings) {
  return run(settings, (simulation) => {
    const { summary, runs, notes } = JSON.parse(simulation.compare());
    return { summary: rows(summary), runs: rows(runs), notes };
  }, true);
}

/** @type {typeof Api.whatIf} */
export async function whatIf(given) {
  const { changes = [], ...settings } = checked(given);
  const listed = Array.from(isList(changes) ? changes : [changes], String);
  return run(settings, (simulation) => {
    const answer = JSON.parse(simulation.whatIf(listed));
    return { ...answer, summary: rows(answer.summary) };
  }, true);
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

/** @param {Native.Cluster} native @param {Exceptions} exceptions @returns {Api.Cluster} */
function wrap(native, exceptions) {
  let [isFreed, isRunning] = [false, false];
  /** @template T @param {() => T} call */
  const use = (call) => {
    if (isFreed) throw new TypeError("the cluster can't be used after free()");
    if (isRunning) throw new TypeError("the cluster is running, so its own scheduler can't use it");
    isRunning = true;
    try {
      return exceptions.rethrow(call);
    } finally {
      isRunning = false;
    }
  };
  return {
    get notes() {
      return JSON.parse(use(() => native.notes()));
    },
    advance: (duration) => use(() => native.advance(toJson('duration', duration))),
    finish: () => use(() => native.finish()),
    inject: (action) => use(() => native.inject(toJson('action', action))),
    copy: () => wrap(use(() => native.copy()), exceptions),
    state: () => JSON.parse(use(() => native.state())),
    jobs: () => rows(JSON.parse(use(() => native.jobs()))),
    nodes: () => rows(JSON.parse(use(() => native.nodes()))),
    events: () => rows(JSON.parse(use(() => native.events()))),
    free() {
      if (!isFreed) use(() => native.free());
      isFreed = true;
    },
  };
}

/** @template T @param {T} settings */
function checked(settings) {
  if (typeof settings !== 'object' || !settings) throw new TypeError("expected an object of settings, such as { generate: 'yard:100:1' }");
  return settings;
}

/** A replay is run twice if it is calibrated. @param {Api.Settings} settings */
function mayCalibrate(settings) {
  const { calibrate, slurm_conf, site } = checked(settings);
  return calibrate !== 'off' && Boolean(calibrate ?? slurm_conf ?? site);
}

/**
 * Makes a call in the small module if that is enough, and otherwise in the one with the file readers.
 * @template T
 * @param {Api.Settings | Api.CompareSettings | Api.ForecastSettings} given
 * @param {(simulation: Native.Simulation, exceptions: Exceptions) => T} call
 * @param {boolean} [repeats] whether the call may run several replays
 * @returns {Promise<T>}
 */
async function run(given, call, repeats = false) {
  const { scheduler, files: extra, ...rest } = /** @type {Api.CompareSettings} */ (checked(given));
  const found = new Files();
  const [, ...values] = await Promise.all([extra, ...Object.values(rest)].map((value) => found.collect(value)));
  const files = found.named();
  const settings = Object.keys(rest).map((key, index) => [key, toJson(key, values[index])]);

  const callIn = (/** @type {typeof Native} */ module) => {
    const [simulation, exceptions] = [new module.Simulation(), new Exceptions()];
    try {
      for (const [key, value] of settings) simulation.set(key, value);
      for (const { name, contents } of files) simulation.file(name, contents);
      for (const one of [scheduler ?? []].flat()) simulation.scheduler(...adapt(one, exceptions, repeats));
      return exceptions.rethrow(() => call(simulation, exceptions));
    } finally {
      simulation.free();
    }
  };
  if (files.length === 0 && !rest.trace) {
    try {
      return callIn(await loadCore());
    } catch (error) {
      if (/** @type {{ kind?: string }} */ (error)?.kind !== 'no-readers') throw error;
    }
  }
  return callIn(await loadFull());
}

/** @param {Record<string, unknown[]>} table @returns {any[]} */
function rows(table) {
  const columns = Object.entries(table);
  // Copying an object that already has the keys is several times as fast as adding them to each row.
  return (columns[0]?.[1] ?? []).map((_, index) => {
    const row = /** @type {Record<string, unknown>} */ ({ ...table });
    for (const [name, values] of columns) row[name] = values[index];
    return row;
  });
}
