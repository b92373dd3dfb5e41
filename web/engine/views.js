// Gives a scheduler's jobs the extra columns of their table.

/** @import { Job } from './api.js' */

/** Names that the language and common tools look for on any object. */
const PROBES = ['then', 'toJSON', 'constructor', 'inspect', 'href', 'nodeType'];

/**
 * Makes `job.name` stand for `job.columns.name`. Schedulers may test a job for a field that it lacks, so only `job.columns` throws
 * for a name that is hidden or unknown.
 * @param {Job & { hidden: string[] }} given
 * @returns {Job}
 */
export function toJob({ hidden, ...job }) {
  const { columns } = job;
  const names = Object.keys(columns);
  if (names.length + hidden.length === 0) return job;
  Object.setPrototypeOf(job, { ...columns });
  // Only a name that an object lacks reaches its prototype.
  Object.setPrototypeOf(columns, new Proxy({}, {
    get(plain, name) {
      if (typeof name === 'symbol' || name in plain || PROBES.includes(name)) return Reflect.get(plain, name);
      const start = `a job has no column "${name}"`;
      if (hidden.includes(name)) {
        throw new TypeError(`${start}; that column is hidden, because it records how the job really ran; a scheduler can't know a job's real runtime, only its limit_minutes`);
      }
      if (names.length === 0) return undefined;
      throw new TypeError(`${start}; its extra columns are ${names.join(', ')}`);
    },
  }));
  return job;
}
