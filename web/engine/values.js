// Converts JavaScript values to the JSON that the engine reads.

/** The settings that take files, but not a file's text. */
const FILE_SETTINGS = /^(trace|snapshot|(slurm|gres|topology).conf|events|reservations|scheduler.config|fault.trace|queues|site|fleet)$/;
/** The settings in which Slurm's `UNLIMITED` has a meaning. */
const TAKE_UNLIMITED = /^(param|time.limit)$/;
/** The columns of a table that may be its time limit. The reader rejects `UNLIMITED` in the others. */
const LIMIT_COLUMN = /limit|wall|requested.?time|^h.?rt$/i;

/**
 * Whether a value is an array, a set, an iterator or the like. An object with its own JSON isn't.
 * @param {any} value
 * @returns {value is Iterable<unknown>}
 */
export function isList(value) {
  if (Array.isArray(value)) return true;
  return typeof value === 'object' && Boolean(value?.[Symbol.iterator]) && !(value.toJSON || value instanceof Map || value instanceof String || ArrayBuffer.isView(value));
}

/** @param {string} name the setting or the argument @param {unknown} value */
export function toJson(name, value) {
  if (FILE_SETTINGS.test(name) && [value].flat().some(isContents)) {
    throw new TypeError(`${name} can't be a file's contents alone; pass file(path) or { name, contents }`);
  }
  let field = name;
  return JSON.stringify(value ?? null, function (key, item) {
    if (key && !Array.isArray(this)) field = key;
    if (typeof item === 'function') throw new TypeError('only the scheduler setting takes a function');
    if (typeof item === 'bigint') return String(item);
    if (item === Infinity && (name === 'trace' ? LIMIT_COLUMN.test(field) : TAKE_UNLIMITED.test(name))) return 'UNLIMITED';
    // JSON has null for these numbers. In a table, NaN is the usual way to leave a cell empty.
    if (item === Infinity || item === -Infinity || (Number.isNaN(item) && name !== 'trace')) {
      throw new TypeError(`${field} is ${item}; give a finite number, or null to leave it unset`);
    }
    if (item instanceof Map) return Object.fromEntries(item);
    return isList(item) || ArrayBuffer.isView(item) ? Array.from(/** @type {Iterable<unknown>} */ (item)) : item;
  });
}

/** @param {unknown} value */
function isContents(value) {
  return value instanceof Uint8Array || value instanceof ArrayBuffer || (typeof value === 'string' && value.includes('\n'));
}
