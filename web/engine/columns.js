// Gives a scheduler's jobs the extra columns of their table.

/** @import { Job } from './api.js' */

/** Names that the language and common tools look for on any object. */
const PROBES = ['then', 'toJSON', 'constructor', 'inspect', 'href', 'nodeType'];

/**
 * Makes `job.name` stand for `job.columns.name`. A hidden column is an error, and so is an unknown name if the table has extra
 * columns. Otherwise, that stays undefined, as on any object.
 * @param {Job & { hidden: string[] }} given
 * @returns {Job}
 */
export function toJob({ hidden, ...job }) {
  const { columns } = job;
  const names = Object.keys(columns);
  if (names.length + hidden.length === 0) return job;
  // Only a name that an object lacks reaches its prototype, so the fields stay as fast as they were.
  const fallback = new Proxy({}, {
    get(plain, name) {
      if (typeof name === 'string' && names.includes(name)) return columns[name];
      if (typeof name === 'symbol' || name in plain || PROBES.includes(name)) return Reflect.get(plain, name);
      const start = `a job has no field "${name}"`;
      if (hidden.includes(name)) {
        throw new TypeError(`${start}; that column is hidden, because it records how the job really ran; a scheduler can't know a job's real runtime, only its limit_minutes`);
      }
      if (names.length === 0) return undefined;
      throw new TypeError(`${start}; its extra columns are ${names.join(', ')}, and its fields are ${Object.keys(job).join(', ')}`);
    },
  });
  Object.setPrototypeOf(columns, fallback);
  return Object.setPrototypeOf(job, fallback);
}
