// A host's requests between arrival and answer: their order, the limits of rate, and seeks that give way to later ones.

/** @import { Id, Request } from './messages-requests.mjs' */
/** @typedef {Request & { ids: Id[], since: number, taken?: boolean }} Entry `ids` wait for its answer. */

const MOST_WAITING = 100;
const MOST_IDS = 1000;
/** How long `getState` waits for earlier requests, and `pause` for a seek. */
const PATIENCE_MS = 1000;

/** An act needs the moment and the run that were asked for before it. @param {Entry} entry */
const isAct = (entry) => entry.type === 'command' || entry.type === 'setPolicy';

/**
 * A token bucket: the function tells whether one more is allowed at a time in milliseconds.
 * @param {number} burst
 * @param {number} perSecond
 */
export function rateLimit(burst, perSecond) {
  let [tokens, last] = [burst, 0];
  return (/** @type {number} */ now) => {
    [tokens, last] = [Math.min(burst, tokens + ((now - last) * perSecond) / 1000), now];
    if (tokens < 1) return false;
    tokens -= 1;
    return true;
  };
}

export class RequestQueue {
  /** @type {Entry[]} The app works on the first. */
  entries = [];
  #allows = rateLimit(100, 30);

  /**
   * @param {Request} request
   * @param {Id} id
   * @param {number} now
   * @returns {Id[]} the requests that are over a limit
   */
  add(request, id, now) {
    if (request.type !== 'seek' && (this.entries.length >= MOST_WAITING || !this.#allows(now))) return [id];
    const ids = [...this.#takeReplaced(request.type), id].filter((one) => one !== undefined);
    this.entries.push({ ...request, ids: ids.slice(-MOST_IDS), since: now });
    return ids.slice(0, -MOST_IDS);
  }

  /** The next request for the app, unless it still works on one. @param {number} now */
  take(now) {
    this.#endOverdueSeek(now);
    const [first] = this.entries;
    if (!first || first.taken) return undefined;
    return Object.assign(first, { taken: true, since: now });
  }

  /**
   * Turns a seek under way into the `pause` that it holds up. Not at once: a near seek and a pause are to stand at that moment.
   * @param {number} now
   */
  #endOverdueSeek(now) {
    const [first] = this.entries;
    if (first?.type !== 'seek' || !first.taken) return;
    const next = this.entries.find((entry) => entry.type === 'pause' || isAct(entry));
    if (next?.type === 'pause' && now - Math.max(next.since, first.since) >= PATIENCE_MS) this.entries[0] = { ...next, ids: first.ids };
  }

  /** Removes the request that the app has worked on. */
  finish() {
    return this.entries[0]?.taken ? this.entries.shift() : undefined;
  }

  /** @param {number} now */
  takeOverdue(now) {
    return this.#remove((entry) => entry.type === 'getState' && !entry.taken && now - entry.since >= PATIENCE_MS);
  }

  takeAll() {
    return this.#remove(() => true);
  }

  /** @param {string} type */
  #takeReplaced(type) {
    if (type !== 'seek' && type !== 'setState') return [];
    const lastAct = this.entries.map(isAct).lastIndexOf(true);
    return this.#remove((entry, place) => place > lastAct && (entry.type === 'seek' || entry.type === type));
  }

  /** @param {(entry: Entry, place: number) => boolean} matches */
  #remove(matches) {
    const removed = this.entries.filter(matches);
    this.entries = this.entries.filter((entry) => !removed.includes(entry));
    return removed.flatMap((entry) => entry.ids);
  }
}
