// Rejects mistakes in a scheduler that would otherwise silently do nothing.

/** @import { Scheduler } from './api.js' */

const FUNCTIONS = /** @type {const} */ (['priority', 'nodeScore', 'schedule']);
const FIELD_IN_CAMEL_CASE = /\.((?:pending|limit|remaining|submit|running|attained(?:Gpu)?|now)Minutes|idle[GC]pus|(?:idleM|m)emoryGib|isRunning|wakeIn|nodesOf)\b/;
const UNUSED_SORT = /[;{}]\s*([\w$]+)\.(pending|running|nodes)\.(?:sort|reverse)\(/g;
const FIRST_PARAMETER = /([\w$]+)\s*[,)=]/;

/** @param {Scheduler} scheduler */
export function rejectMistakes(scheduler) {
  const names = [scheduler, Object.getPrototypeOf(scheduler) ?? {}].flatMap(Object.getOwnPropertyNames);
  for (const name of FUNCTIONS) {
    const source = String(scheduler[name] ?? '');
    const misspelled = source ? undefined : names.find((other) => other !== name && typeof Reflect.get(scheduler, other) === 'function' && isClose(other.toLowerCase(), name.toLowerCase()));
    if (misspelled) throw new TypeError(`Switchyard doesn't call ${misspelled}; did you mean ${name}?`);
    const field = source.match(FIELD_IN_CAMEL_CASE)?.[1];
    // The scheduler's own objects may have a property of that name.
    if (field && isReadFromParameter(source, field)) throw new TypeError(`Switchyard has no ${field}; did you mean ${field.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)}?`);
    const cluster = source.match(FIRST_PARAMETER)?.[1];
    const list = [...source.matchAll(UNUSED_SORT)].find(([, receiver]) => receiver === cluster)?.[2];
    if (list) throw new TypeError(`cluster.${list} is a new array each time, so sorting it has no effect; loop over the result of sort instead`);
  }
}

/** @param {string} source of a function @param {string} field */
function isReadFromParameter(source, field) {
  const parameters = source.slice(0, source.search(/\)|=>/)).match(/[\w$]+/g) ?? [];
  // The items of the cluster's lists are usually named `job` and `node`.
  return [...parameters, 'job', 'node'].some((name) => source.split(/[^\w$.]/).some((path) => `${path}.`.startsWith(`${name}.${field}.`)));
}

/** Whether two words differ by at most one letter that is added, removed or replaced. @param {string} one @param {string} other */
function isClose(one, other) {
  const at = [...one].findIndex((letter, index) => letter !== other[index]);
  if (at < 0) return other.length <= one.length + 1;
  return [[1, 0], [0, 1], [1, 1]].some(([own, theirs]) => one.slice(at + own) === other.slice(at + theirs));
}
