// Builds the jobs and nodes that a scheduler sees. It may ask for millions, so the engine passes plain values instead of JSON.

/** @import { Job } from './api.js' */
/** @import * as Native from './core.js' */

/** Names that the language and common tools look for on any object. */
const PROBES = ['then', 'toJSON', 'constructor', 'inspect', 'href', 'nodeType'];

/** @type {Native.Builders['node']} */
export function node([id, rack, gpus, cpus, memory_gib, idle_gpus, idle_cpus, idle_memory_gib]) {
  return { id, rack, gpus, cpus, memory_gib, idle_gpus, idle_cpus, idle_memory_gib };
}

/** @type {Native.Builders['forTable']} */
export function forTable(names, hidden) {
  const empty = Object.fromEntries(names.map((name) => [name, null]));
  const prototype = names.length + hidden.length === 0 ? Object.prototype : missingColumns(names, hidden);
  return {
    job(numbers, team, user, qos, partition, cells) {
      const columns = /** @type {Job['columns']} */ (/** @type {object} */ ({ __proto__: prototype, ...empty }));
      for (const [index, name] of names.entries()) columns[name] = cells[index];
      const job = {
        id: numbers[0],
        gpus: numbers[1],
        cpus: numbers[2],
        memory_gib: numbers[3],
        nodes: numbers[4],
        pending_minutes: numbers[5],
        limit_minutes: numbers[6],
        remaining_minutes: numbers[7],
        attempt: numbers[8],
        submit_minutes: numbers[9],
        is_running: numbers[10] === 1,
        running_minutes: numbers[11],
        attained_minutes: numbers[12],
        attained_gpu_minutes: numbers[13],
        team,
        user,
        qos,
        partition,
        input_id: /** @type {number | string} */ (cells[names.length]),
        columns,
      };
      return names.length === 0 ? job : { ...columns, ...job };
    },
  };
}

/**
 * The prototype of `job.columns`, which throws for a name that is hidden or unknown. The job itself doesn't, because
 * schedulers may test it for a field that it lacks.
 * @param {string[]} names
 * @param {string[]} hidden
 */
function missingColumns(names, hidden) {
  return new Proxy({}, {
    get(plain, name) {
      if (typeof name === 'symbol' || name in plain || PROBES.includes(name)) return Reflect.get(plain, name);
      const start = `a job has no column "${name}"`;
      if (hidden.includes(name)) {
        throw new TypeError(`${start}; that column is hidden, because it records how the job really ran; a scheduler can't know a job's real runtime, only its limit_minutes`);
      }
      if (names.length === 0) return undefined;
      throw new TypeError(`${start}; its extra columns are ${names.join(', ')}`);
    },
  });
}
