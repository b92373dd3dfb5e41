// The page's checks of a host's requests against schema and manual, and its queue. These need no browser.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { RequestQueue } from '../../web/shell/messages-queue.mjs';
import { COMMANDS, readRequest, TYPES } from '../../web/shell/messages-requests.mjs';
import { fitsSchema, MANUAL, mutations, request, SAMPLES, SCHEMA } from './harness/messages.mjs';

/** @param {unknown} message */
const isTaken = (message) => 'request' in (readRequest(message) ?? {});
/** @type {(forms: { properties: Record<string, { enum?: string[], const: string }> }[], key: string) => string[]} */
const wordsOf = (forms, key) => forms.flatMap(({ properties }) => properties[key]?.enum ?? properties[key]?.const ?? []).sort();
/** @type {(type: string, line?: string) => Parameters<RequestQueue['add']>[0]} */
const entry = (type, line = type) => ({ type, payload: {}, line });

test('the page takes exactly the requests that the schema allows', () => {
  assert.ok(SAMPLES.every(isTaken));
  assert.deepEqual(mutations().filter((message) => isTaken(message) !== fitsSchema(message)), []);
  for (const [name, key] of [['openTab', 'tab'], ['colorBy', 'by'], ['colourBy', 'by']]) {
    const forms = SCHEMA.$defs.command.oneOf.filter((/** @type {Parameters<typeof wordsOf>[0][0]} */ form) => form.properties.name.const === name);
    for (const word of wordsOf(forms, key)) assert.ok(isTaken(request('command', { name, [key]: word })), word);
  }
});

test('page, schema and manual list the same words, and the examples fit', () => {
  const { request, command, state, job, event, error } = SCHEMA.$defs;
  const names = Object.keys(COMMANDS).sort();
  assert.deepEqual(wordsOf(request.oneOf, 'type'), [...TYPES].sort());
  assert.deepEqual(wordsOf(command.oneOf, 'name'), names);
  assert.deepEqual(SAMPLES.flatMap(({ payload }) => Object(payload).name ?? []).sort(), names);
  const words = [...TYPES, ...names, ...state.required, ...job.required, ...wordsOf([event, error], 'kind'), ...wordsOf([error], 'code')];
  assert.deepEqual(words.filter((word) => !MANUAL.includes(`\`${word}\``)), []);
  const examples = [...MANUAL.matchAll(/```json\n(.*?)```/gs)];
  assert.ok(examples.length > 0);
  for (const [, json] of examples) assert.ok(fitsSchema(JSON.parse(json)), json);
});

test('requests are limited to 100 at once, 30 a second and 100 waiting', () => {
  const queue = new RequestQueue();
  const admitted = (/** @type {number} */ now) => Array.from({ length: 200 }, (_, id) => queue.add(entry('play'), id, now)).filter((refused) => refused.length === 0).length;
  assert.equal(admitted(0), 100);
  queue.takeAll();
  assert.deepEqual([admitted(0), admitted(1000), admitted(60_000)], [0, 30, 70]);
  assert.deepEqual(queue.add(entry('seek'), 'seek', 60_000), []);
});

test('seeks give way to the last one, but not across an act', () => {
  const queue = new RequestQueue();
  for (const [id, type] of ['seek', 'command', 'setState', 'seek', 'setState', 'seek', 'pause', 'seek'].entries()) queue.add(entry(type), id, 0);
  assert.deepEqual(queue.entries.map(({ ids }) => ids), [[0], [1], [2, 3, 4], [6], [5, 7]]);
  queue.takeAll();
  const refused = Array.from({ length: 1002 }, (_, id) => queue.add(entry('seek', `seek ${id}`), id, 0)).flat();
  assert.deepEqual([refused, queue.take(0)?.line, queue.take(0)], [[0, 1], 'seek 1001', undefined]);
});

test('getState waits one second for a long seek', () => {
  const queue = new RequestQueue();
  for (const type of ['seek', 'pause', 'getState']) queue.add(entry(type), type, 0);
  assert.deepEqual([queue.takeOverdue(999), queue.takeOverdue(1000), queue.takeAll()], [[], ['getState'], ['seek', 'pause']]);
});

test('pause ends a seek that has had a second, but not across an act', () => {
  for (const [between, ended] of /** @type {const} */ ([['setSpeed', ['pause', ['seek']]], ['command', undefined]])) {
    const queue = new RequestQueue();
    for (const type of ['seek', between, 'pause']) queue.add(entry(type), type, 0);
    const taken = [5000, 5999, 6000].map((now) => queue.take(now)).map((one) => one && [one.line, one.ids]);
    assert.deepEqual(taken, [['seek', ['seek']], undefined, ended]);
  }
});
