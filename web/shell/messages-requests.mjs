// The closed list of a host's requests: checks one, and words it for the app. docs/messages.schema.json states the same rules.

import { readControls } from './chosen-controls.mjs';
import { indexOf, NODE_LABEL, TARGET, thingOf } from './target.mjs';

/** @typedef {{ expected: string, fits: (value: unknown) => boolean }} Rule */
/** @typedef {string | number | undefined} Id */
/** @typedef {{ code: string, message: string, kind?: string }} Problem */
/** @typedef {{ rules: Record<string, Rule>, line: (payload: never) => string }} Form */
/** @typedef {{ type: string, payload: Record<string, unknown>, line: string }} Request `line` is what the app reads. */

export const VERSION = 1;
const DAY = 86_400;
const LONGEST_LIST = 2048;

/** @type {(least: number, most: number) => Rule} */
const number = (least, most) => ({ expected: `a number from ${least} to ${most}`, fits: (value) => typeof value === 'number' && value >= least && value <= most });
/** @type {(least: number, most: number) => Rule} */
const integer = (least, most) => ({ expected: `an integer from ${least} to ${most}`, fits: (value) => Number.isInteger(value) && number(least, most).fits(value) });
/** @type {(most: number) => Rule} JSON Schema counts code points. */
const text = (most) => ({ expected: `a string of up to ${most} characters`, fits: (value) => typeof value === 'string' && value.length <= 2 * most && [...value].length <= most });
/** @type {(...words: unknown[]) => Rule} */
const oneOf = (...words) => ({ expected: `one of ${words.join(', ')}`, fits: (value) => words.includes(value) });
/** @type {Rule} */
const CONTROLS = { expected: 'one of full, minimal, none, or a list of actions', fits: (value) => Boolean(readControls(value)) };
/** @type {(rule: Rule) => Rule} */
const optional = ({ expected, fits }) => ({ expected, fits: (value) => value === undefined || fits(value) });
/** @type {(rule: Rule) => Rule} The copy makes `every` visit the holes of a sparse array. */
const list = ({ expected, fits }) => ({
  expected: `an array of up to ${LONGEST_LIST} items, each ${expected}`,
  fits: (value) => Array.isArray(value) && value.length <= LONGEST_LIST && Array.from(value).every(fits),
});

const LETTERS = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'];
const replica = { ...oneOf(...LETTERS), expected: 'an uppercase letter' };
const index = integer(0, 1_000_000);
/** @type {Rule} */
const node = { expected: `${index.expected}, or a label such as n13`, fits: (value) => index.fits(value) || (typeof value === 'string' && NODE_LABEL.test(value)) };
const job = integer(0, Number.MAX_SAFE_INTEGER);
/** @type {Rule} */
const target = { expected: 'home, or an object such as rack:2, node:9, replica:A, job:7 or nvswitch:9.0', fits: (value) => typeof value === 'string' && TARGET.test(value) };
const duration = number(1, 365 * DAY);

/** @param {number} seconds */
const micros = (seconds) => Math.round(seconds * 1e6);
/** @type {(rules: Form['rules'], intent: (payload: Record<string, never>) => unknown) => Form} */
const act = (rules, intent) => ({ rules, line: (payload) => `act ${JSON.stringify(intent(payload))}` });

/** @type {Record<string, Form>} */
export const COMMANDS = {
  killLeader: act({}, () => 'kill_leader'),
  killReplica: act({ replica }, ({ replica }) => ({ kill: { replica: LETTERS.indexOf(replica) } })),
  restartReplica: act({ replica }, ({ replica }) => ({ restart: { replica: LETTERS.indexOf(replica) } })),
  killNode: act({ node }, ({ node }) => ({ kill: { node: indexOf(node) } })),
  restartNode: act({ node }, ({ node }) => ({ restart: { node: indexOf(node) } })),
  killRack: act({ rack: index }, ({ rack }) => ({ kill: { rack } })),
  restartRack: act({ rack: index }, ({ rack }) => ({ restart: { rack } })),
  drainNode: act({ node }, ({ node }) => ({ order: { drain: `n${indexOf(node)}` } })),
  resumeNode: act({ node }, ({ node }) => ({ order: { resume: `n${indexOf(node)}` } })),
  partition: act({ replicas: list(replica), nodes: optional(list(node)) }, ({ replicas, nodes }) => ({
    partition: Array.from(replicas).concat(Array.from(nodes ?? [], (/** @type {string | number} */ node) => `n${indexOf(node)}`)),
  })),
  heal: act({}, () => 'heal'),
  setBackfill: act({ on: oneOf(true, false) }, ({ on }) => ({ do: { set_backfill: on } })),
  submitJob: act({ nodes: integer(1, 1_000_000), runtime: duration, limit: duration }, ({ nodes, runtime, limit }) => ({
    do: { submit: { nodes, runs: micros(runtime), limit: micros(limit) } },
  })),
  setTimeLimit: act({ job, limit: duration }, ({ job, limit }) => ({ order: { set_limit: { job, limit: micros(limit) } } })),
  holdJob: act({ job }, ({ job }) => ({ order: { hold: job } })),
  releaseJob: act({ job }, ({ job }) => ({ order: { release: job } })),
  cancelJob: act({ job }, ({ job }) => ({ order: { cancel: job } })),
  selectJob: act({ job }, ({ job }) => ({ select: { job } })),
  selectNode: act({ node }, ({ node }) => ({ select: { node: indexOf(node) } })),
  clearSelection: act({}, () => ({ select: null })),
  openTab: act({ tab: oneOf('charts', 'gantt', 'queue', 'queues', 'inference', 'raft', 'terminal', 'events', 'invariants', 'compare', 'now', 'automation', 'policy', 'script') }, ({ tab }) => ({ open_tab: tab })),
  colorBy: act({ by: oneOf('account', 'job', 'state', 'utilization', 'wait', 'term') }, ({ by }) => ({ colour_by: by === 'utilization' ? 'utilisation' : by })),
  colourBy: act({ by: oneOf('account', 'job', 'state', 'utilisation', 'wait', 'term') }, ({ by }) => ({ colour_by: by })),
  setCaptions: { rules: { on: oneOf(true, false) }, line: ({ on }) => `captions ${on}` },
  lookAt: act({ target }, ({ target }) => ({ look_at: thingOf(target) })),
  resetCamera: act({}, () => 'home'),
};

/** @type {Record<string, Form>} */
const FORMS = {
  hello: { rules: {}, line: () => 'state' },
  play: act({}, () => 'play'),
  pause: act({}, () => 'pause'),
  seek: { rules: { t: number(0, 30 * DAY) }, line: ({ t }) => `seek ${micros(t)}` },
  setSpeed: act({ speed: number(0.001, 36_000) }, ({ speed }) => ({ set_speed: speed })),
  setPolicy: act({ policy: text(200) }, ({ policy }) => ({ set_policy: policy })),
  getState: { rules: {}, line: () => 'state' },
  setState: { rules: { link: text(32_000) }, line: ({ link }) => `open ${link}` },
  setOptions: { rules: { theme: optional(oneOf('auto', 'dark', 'light')), controls: optional(CONTROLS), displayScale: optional(number(1, 4)), colors: optional(text(2000)) }, line: () => 'state' },
};

export const TYPES = [...Object.keys(FORMS), 'command'];
const name = oneOf(...Object.keys(COMMANDS));

/** @type {Record<string, Rule>} */
const ENVELOPE = {
  target: oneOf('switchyard'),
  version: oneOf(VERSION),
  type: oneOf(...TYPES),
  id: optional({ expected: 'a safe integer or a string of up to 64 characters', fits: (value) => Number.isSafeInteger(value) || text(64).fits(value) }),
  payload: optional({ expected: 'an object', fits: isRecord }),
};

/**
 * Undefined if the message is not meant for this page. Nothing of a refused message is quoted, copied or walked in depth.
 * @param {unknown} data
 * @returns {{ id: Id, request: Request } | { id: Id, problem: Problem } | undefined}
 */
export function readRequest(data) {
  if (!isRecord(data) || data.target !== 'switchyard') return undefined;
  const id = /** @type {Id} */ (ENVELOPE.id.fits(data.id) ? data.id : undefined);
  if (data.version !== VERSION) return { id, problem: { code: 'version', message: `Unsupported message version. Set "version" to ${VERSION}.` } };
  const invalid = (/** @type {string} */ message) => ({ id, problem: { code: 'invalid', message } });
  const inEnvelope = mistake('the request', data, ENVELOPE);
  if (inEnvelope) return invalid(inEnvelope);

  const type = String(data.type);
  const payload = isRecord(data.payload) ? data.payload : {};
  const isCommand = type === 'command';
  if (isCommand && !name.fits(payload.name)) return invalid(`In a command, "name" must be ${name.expected}.`);
  const { rules, line } = isCommand ? COMMANDS[String(payload.name)] : FORMS[type];
  const inPayload = isCommand ? mistake(`the ${payload.name} command`, payload, { name, ...rules }) : mistake(`the ${type} payload`, payload, rules);
  return inPayload ? invalid(inPayload) : { id, request: { type, payload, line: line(/** @type {never} */ (payload)) } };
}

/**
 * @param {string} what
 * @param {Record<string, unknown>} record
 * @param {Record<string, Rule>} rules
 */
function mistake(what, record, rules) {
  const keys = Object.keys(rules);
  const wrong = keys.find((key) => !rules[key].fits(record[key]));
  if (wrong) return `In ${what}, "${wrong}" must be ${rules[wrong].expected}.`;
  const hasOthers = Object.keys(record).some((key) => !keys.includes(key) && record[key] !== undefined);
  return hasOthers ? `Unknown key in ${what}. Allowed keys: ${keys.join(', ') || 'none'}.` : undefined;
}

/**
 * @param {unknown} value
 * @returns {value is Record<string, unknown>}
 */
function isRecord(value) {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}
