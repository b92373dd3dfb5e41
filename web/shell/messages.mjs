// The conversation with a host page, as docs/reference/messages.md describes it. src/host/requests.rs is the app's side.

import { element } from './elements.mjs';
import { setFigureStart } from './link.mjs';
import { admit, hasHost, postToHost } from './messages-origin.mjs';
import { rateLimit, RequestQueue } from './messages-queue.mjs';
import { readRequest, VERSION } from './messages-requests.mjs';
import { options, setOptions } from './options.mjs';
import { runWhile } from './sight.mjs';

/** @import { Id, Problem } from './messages-requests.mjs' */

const STATE_EVERY_MS = options.hero ? 1000 : 100;
const BUSY = { code: 'busy', message: 'Too many requests. Wait for responses, and send at most 30 requests per second.' };
const SHELL_EVENTS = { leave: 'The user moved focus out of the simulation.', loading: 'Switchyard is loading.' };

const root = document.documentElement;
const queue = new RequestQueue();
const mayComplain = rateLimit(10, 1);
const isAwaited = () => !failure && (!isReady || queue.entries.length > 0);
let isReady = false;
/** @type {Problem | undefined} */
let failure;
/** The last state that the host was told, and when the app last reported. */
const last = { json: '', t: 0, reported: -Infinity };

export function watchMessages() {
  if (!options.framed) return;
  if (hasHost()) runWhile(isAwaited);
  addEventListener('message', receive);
  new MutationObserver(reportFailure).observe(root, { attributeFilter: ['data-failed'] });
  // Starting the app may keep this thread from answering `hello` for seconds.
  tell('loading');
}

/**
 * Tells the host of an event of the shell.
 * @param {keyof typeof SHELL_EVENTS} kind
 */
export function tell(kind) {
  post('event', { kind, t: last.t, text: SHELL_EVENTS[kind] });
}

/** For the app, with each frame: the next request. It replaces one that is under way. */
export function takeRequest() {
  const entry = isReady ? queue.take(performance.now()) : undefined;
  if (entry?.type === 'setOptions') setOptions(entry.payload);
  return entry?.line;
}

/** For the app, with each frame: whether to report unasked. */
export function isReportDue() {
  return hasHost() && root.dataset.ready === '1' && performance.now() - last.reported >= STATE_EVERY_MS;
}

/**
 * For the app: the state, and the events since the last report, both as JSON.
 * @param {string} json
 * @param {string} events
 * @param {boolean} isAnswer whether the request has taken effect
 */
export function report(json, events, isAnswer) {
  if (failure) return;
  const state = JSON.parse(json);
  const now = performance.now();
  const send = (/** @type {string} */ type, /** @type {Id} */ id = undefined) => {
    Object.assign(last, { json, t: state.t });
    post(type, state, id);
  };
  if (!isReady) {
    last.reported = now;
    isReady = !state.seeking;
    if (!isReady) return;
    // A `hello` without an id asks for no more than this.
    queue.entries = queue.entries.filter((entry) => entry.type !== 'hello' || entry.ids.length > 0);
    send('ready');
    return;
  }
  for (const event of JSON.parse(events)) post('event', event);
  const answered = isAnswer ? queue.finish() : undefined;
  if (answered?.type === 'setState') setFigureStart(String(answered.payload.link));
  if (answered?.type === 'hello') send('ready', answered.ids[0]);
  else for (const id of answered?.ids ?? []) send('state', id);
  for (const id of queue.takeOverdue(now)) send('state', id);
  if (!isReportDue()) return;
  last.reported = now;
  if (json !== last.json) send('state');
}

/**
 * For the app: the request can't be carried out; without one, the link in the address can't.
 * @param {string} code
 * @param {string} message
 * @param {number} [t] the time of the link's action that is at fault
 * @param {string} [reason] why the cluster rejected it
 */
export function refuse(code, message, t, reason) {
  const ids = queue.finish()?.ids ?? [];
  complain({ code, message, ...(t !== undefined && { action: { t, reason: reason ?? null } }) }, ids.length > 0 ? ids : [undefined]);
}

/** @param {MessageEvent} event */
function receive(event) {
  const read = admit(event) ? readRequest(event.data) : undefined;
  if (!read) return;
  if ('problem' in read) complain(read.problem, [read.id]);
  else if (failure) complain(failure, [read.id]);
  else {
    const refused = queue.add(read.request, read.id, performance.now());
    complain(BUSY, refused);
    if (!isReady && read.request.type === 'hello' && refused.length === 0) tell('loading');
    runWhile(isAwaited);
  }
}

/** The title only: the details of a failure may quote a visitor's file. */
function reportFailure() {
  if (failure || !root.dataset.failed) return;
  failure = { code: 'failed', kind: root.dataset.failed, message: element('failure-title').textContent };
  post('error', failure);
  complain(failure, queue.takeAll());
}

/**
 * @param {Problem} problem
 * @param {Id[]} ids
 */
function complain(problem, ids) {
  for (const id of ids) if (id !== undefined || mayComplain(performance.now())) post('error', problem, id);
}

/**
 * @param {string} type
 * @param {unknown} payload
 * @param {Id} [id]
 */
function post(type, payload, id) {
  postToHost({ source: 'switchyard', version: VERSION, type, ...(id !== undefined && { id }), payload });
}
