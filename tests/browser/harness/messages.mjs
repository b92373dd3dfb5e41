// A host that talks to the page in a plain frame, the schema of their messages, and requests to try.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Ajv2020 } from 'ajv/dist/2020.js';

/** @import { Frame, Page } from 'playwright-core' */
/** @import { Figures, Playback, Problem, RunEvent } from '../../../web/embed.js' */
/** @typedef {{ type: string, id?: string | number, payload: Playback & Figures & Problem & RunEvent & { private: boolean } }} Report */

export const MANUAL = readFileSync(new URL('../../../docs/reference/messages.md', import.meta.url), 'utf8');
export const SCHEMA = JSON.parse(readFileSync(new URL('../../../docs/messages.schema.json', import.meta.url), 'utf8'));
/** @type {(message: unknown) => boolean} */
export const fitsSchema = new Ajv2020({ allowUnionTypes: true }).compile(SCHEMA);
/** Part of a host's HTML: keeps all messages that it gets. */
export const RECORDER = '<script>window.heard = []; addEventListener("message", (event) => heard.push(event.data))</script>';

/** @type {(type: string, payload?: unknown, id?: unknown) => Record<string, unknown>} */
export const request = (type, payload, id) => ({ target: 'switchyard', version: 1, type, ...(payload !== undefined && { payload }), ...(id !== undefined && { id }) });

/** Speaks from a window that has the `RECORDER` to the first frame of the tab. */
export class Conversation {
  #lastId = 0;

  /** @param {Page | Frame} window */
  constructor(window) {
    this.window = window;
  }

  /** As JSON text, which Playwright carries much faster. @param {unknown[]} messages */
  send(messages) {
    return this.window.evaluate((json) => {
      for (const message of JSON.parse(json)) top?.[0].postMessage(message, '*');
    }, JSON.stringify(messages));
  }

  /** All that was heard so far, checked against the schema. */
  async heard() {
    /** @type {Report[]} */
    const heard = JSON.parse(await this.window.evaluate('JSON.stringify(heard)'));
    assert.deepEqual(heard.filter((message) => !fitsSchema(message)), []);
    return heard;
  }

  /**
   * Waits for a message with this id, type, or kind of event.
   * @param {string | number} word
   * @returns {Promise<Report>}
   */
  async until(word) {
    const find = (/** @type {unknown} */ word) => Reflect.get(window, 'heard').find((/** @type {Report} */ { id, type, payload }) => id === word || type === word || payload.kind === word);
    return (await this.window.waitForFunction(find, word, { polling: 10 })).jsonValue();
  }

  /**
   * The payload of the answer. As a good host does, it asks again when the page is busy.
   * @param {string} type
   * @param {object} [payload]
   */
  async ask(type, payload) {
    for (;;) {
      const id = `ask ${++this.#lastId}`;
      await this.send([request(type, payload, id)]);
      const answer = (await this.until(id)).payload;
      if (answer.code !== 'busy') return answer;
    }
  }
}

/** One of each request and command. */
export const SAMPLES = [
  ...['hello', 'play', 'pause', 'getState'].map((type) => request(type, {})),
  request('seek', { t: 5 }),
  request('setSpeed', { speed: 2 }),
  request('setPolicy', { policy: 'easy' }),
  request('setState', { link: 'seed=2' }),
  request('setOptions', { theme: 'light', controls: 'none' }),
  ...Object.entries({
    'killLeader heal clearSelection resetCamera': {},
    'killReplica restartReplica': { replica: 'B' },
    'killNode restartNode drainNode resumeNode selectNode': { node: 1 },
    'killRack restartRack': { rack: 1 },
    'holdJob releaseJob cancelJob selectJob': { job: 7 },
    partition: { replicas: ['A'], nodes: [1] },
    'setBackfill setCaptions': { on: true },
    submitJob: { nodes: 1, runtime: 60, limit: 60 },
    setTimeLimit: { job: 7, limit: 60 },
    openTab: { tab: 'raft' },
    lookAt: { target: 'rack:1' },
    colorBy: { by: 'wait' },
    colourBy: { by: 'wait' },
  }).flatMap(([names, rest]) => names.split(' ').map((name) => request('command', { name, ...rest }))),
];

/** The samples with one key dropped, added or replaced. Some are still valid. */
export function mutations() {
  const bounds = [0, 1, 36_000, 1e6, 2_592_000, 31_536_000, Number.MAX_SAFE_INTEGER].flatMap((bound) => [bound, bound + 1, -bound - 1]);
  const words = ['', '1', 'a', 'AB', 'Z', '__proto__', 'constructor', 'toString', 'open_file_picker', 'export', '<img src=x onerror=alert(1)>', '"},"kill_leader', '\ud800'];
  const texts = [64, 65, 200, 201].flatMap((length) => ['x'.repeat(length), '😀'.repeat(length)]);
  /** @type {unknown[]} */
  const values = [undefined, null, true, 0.001, 0.0009, 1.5, 1e308, [], [null], [[1]], ['play'], {}, { toString: 1 }, ...bounds, ...words, ...texts];
  /** @type {(record: object, more: string[]) => object[]} */
  const changed = (record, more) => [...Object.keys(record), ...more].flatMap((key) => values.map((value) => ({ ...record, [key]: value })));
  /** @type {Record<string, unknown>[]} */
  const all = JSON.parse(JSON.stringify([
    ...[32_000, 32_001].map((length) => request('setState', { link: 'x'.repeat(length) })),
    ...[2048, 2049].map((length) => request('command', { name: 'partition', replicas: Array(length).fill('A') })),
    ...SAMPLES.flatMap((sample) => [...changed(sample, ['id']), ...changed(Object(sample.payload), ['__proto__']).map((payload) => ({ ...sample, payload }))]),
    ...changed(SAMPLES[1], ['extra', '__proto__']),
  ]));
  return all;
}
