// Adapts schedulers that are written in JavaScript to the engine.

import { deepCopy } from './copy.js';
import { rejectMistakes } from './mistakes.js';
import * as builders from './views.js';

/** @import { ClusterView, Job, Nodes, Priority, Scheduler } from './api.js' */
/** @import * as Native from './core.js' */

/** Carries a scheduler's exception past the engine, which only learns that there was one. */
export class Exceptions {
  /** @type {unknown[]} */
  #thrown = [];

  /** Calls a scheduler's function. @template T @param {() => T} call */
  record(call) {
    try {
      return call();
    } catch (error) {
      this.#thrown.push(error);
      throw error;
    }
  }

  /** Calls the engine, and throws what a scheduler threw meanwhile in place of the engine's own error. @template T @param {() => T} call */
  rethrow(call) {
    let result;
    try {
      result = call();
    } catch (error) {
      this.#thrown.push(error);
    }
    if (this.#thrown.length > 0) throw this.#thrown.splice(0)[0];
    return /** @type {T} */ (result);
  }
}

/**
 * @param {Scheduler | Priority} given
 * @param {Exceptions} exceptions
 * @param {boolean} repeats whether there may be several replays, each of which gets its own copy
 * @returns {[name: string, functions: Native.Functions]}
 */
export function adapt(given, exceptions, repeats) {
  // A function without a name of its own is named after the setting.
  const original = typeof given === 'function' ? { priority: given, name: given.name === 'scheduler' ? '' : given.name } : given;
  let scheduler = original;
  if (!(scheduler?.priority || scheduler?.nodeScore || scheduler?.schedule)) {
    throw new TypeError('scheduler must be a function, or an object with priority, nodeScore or schedule');
  }
  rejectMistakes(scheduler);
  return [scheduler.name || 'custom', {
    builders,
    has: (name) => Boolean(scheduler[name]),
    beginReplay: () => exceptions.record(() => {
      if (repeats) scheduler = deepCopy(original);
    }),
    priority: (job) => exceptions.record(() => numbers(scheduler.priority?.(job))),
    nodeScore: (job, node) => exceptions.record(() => number('nodeScore', scheduler.nodeScore?.(job, node))),
    schedule: (cluster) => exceptions.record(() => {
      let hasReturned = false;
      const view = viewOf(() => {
        if (hasReturned) throw new TypeError("a view of the cluster can't be used after its call of schedule has returned");
        return cluster;
      });
      try {
        const result = /** @type {unknown} */ (scheduler.schedule?.(view));
        if (!(result instanceof Promise)) return;
        // The rest of the function finds the cluster gone, which must not end the process.
        result.catch(() => {});
        throw new TypeError("schedule can't be an async function");
      } finally {
        hasReturned = true;
        cluster.free();
      }
    }),
  }];
}

/** @param {string} name @param {unknown} value */
function number(name, value) {
  if (typeof value === 'number') return value;
  throw new TypeError(`${name} must return a number, but returned ${typeof value === 'string' ? JSON.stringify(value) : String(value)}`);
}

/** @param {unknown} priority */
function numbers(priority) {
  const items = Array.isArray(priority) ? Array.from(priority, (item) => (typeof item === 'boolean' ? Number(item) : item)) : [priority];
  return items.map((item) => number('priority', item));
}

/** @param {Nodes | undefined} nodes */
function nodeIds(nodes) {
  if (nodes === undefined) return undefined;
  return Uint32Array.from([nodes].flat(), (node) => {
    const id = typeof node === 'number' ? node : node?.id;
    if (!(Number.isInteger(id) && id >= 0)) throw new TypeError(`expected a node from cluster.nodes or its id, but got ${String(node)}`);
    return id;
  });
}

/** @param {Job} job */
function jobId(job) {
  if (job?.id === undefined) throw new TypeError(`expected a job from cluster.pending or cluster.running, but got ${String(job)}`);
  return BigInt(job.id);
}

/** @param {() => Native.ClusterView} cluster @returns {ClusterView} */
function viewOf(cluster) {
  return {
    get pending() { return cluster().pending(); },
    get running() { return cluster().running(); },
    get nodes() { return cluster().nodes(); },
    get idle_gpus() { return cluster().idle_gpus(); },
    get idle_cpus() { return cluster().idle_cpus(); },
    get idle_memory_gib() { return cluster().idle_memory_gib(); },
    get now_minutes() { return cluster().now_minutes(); },
    nodes_of: (job) => cluster().nodes_of(jobId(job)),
    // `filter(cluster.fits)` and `forEach(cluster.start)` also pass an index and an array, which don't name nodes.
    fits: (job, nodes, ...more) => cluster().fits(jobId(job), more.length > 0 ? undefined : nodeIds(nodes)),
    start: (job, nodes, ...more) => cluster().start(jobId(job), more.length > 0 ? undefined : nodeIds(nodes)),
    preempt: (job) => cluster().preempt(jobId(job)),
    suspend: (job) => cluster().suspend(jobId(job)),
    wake_in: (minutes) => cluster().wake_in(minutes),
  };
}
