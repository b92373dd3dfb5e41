// Programs written against the JavaScript library of commit b441148a. They share library.json with the Python package.

import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { SITE } from '../browser/harness/server.mjs';

/** @import * as Api from '../../web/engine/api.js' */

const HERE = fileURLToPath(new URL('.', import.meta.url));
const RECORDED = JSON.parse(readFileSync(join(HERE, 'library.json'), 'utf8'));
const ENTRY = join(SITE, 'engine/index.js');
const BUILT = { skip: !existsSync(ENTRY) && 'needs the library of "cargo xtask engine"' };
/** @returns {Promise<typeof Api>} */
const library = () => import(pathToFileURL(ENTRY).href);

/**
 * Allows new keys. A recorded table has the first rows of each column, and `<text>` is any wording.
 * @param {any} actual
 * @param {unknown} old
 * @param {string} path
 */
function assertContains(actual, old, path) {
  if (old === '<text>') assert.equal(typeof actual, 'string', path);
  else if (old === null || typeof old !== 'object') assert.equal(actual, old, path);
  else {
    assert.equal(typeof actual, 'object', path);
    const isTable = Array.isArray(actual) && !Array.isArray(old);
    for (const [key, value] of Object.entries(old)) {
      const name = path === '' && key === 'never_started' ? 'neverStarted' : key;
      const member = isTable ? actual.map((/** @type {any} */ row) => row[name]) : actual[name];
      assertContains(typeof member === 'function' ? member.call(actual) : member, value, `${path}.${name}`);
    }
  }
}

for (const { call, files, settings, result } of RECORDED.calls) {
  test(`${call} keeps its results for ${JSON.stringify({ ...files, ...settings })}`, BUILT, async () => {
    /** @type {any} */
    const api = await library();
    const opened = Object.entries(files).map(([key, name]) => [key, api.file(join(HERE, 'files', String(name)))]);
    let actual = await api[call]({ ...Object.fromEntries(opened), ...settings });
    if (call === 'cluster') {
      actual.advance('10min');
      actual.inject({ crash_node: 1 });
      actual.advance(120);
      actual = actual.copy();
    }
    assertContains(actual, result, '');
  });
}

test('a scheduler sees the same fields', BUILT, async () => {
  const { replay } = await library();
  /** @type {Api.Scheduler} */
  const scheduler = {
    name: 'last',
    priority: (job) => job.gpus,
    priorityIsFixed: true,
    nodeScore: (_job, node) => node.id,
    schedule(cluster) {
      for (const job of cluster.pending) {
        assertContains({ job, node: cluster.nodes[0], cluster }, RECORDED.scheduler, '');
        if (cluster.fits(job)) cluster.start(job);
      }
    },
  };
  const trace = [{ submit: 0, runtime: 60, limit: 120, gpus: 2, cpus: 1 }];
  const { policy, jobs } = await replay({ trace, nodes: 2, cpus: 8, gpus: 4, policy: 'easy', scheduler });
  assert.deepEqual([policy, jobs[0].node_list], ['easy+last', '1']);
});

test('errors keep their kinds', BUILT, async () => {
  const { replay } = await library();
  await assert.rejects(replay({ generate: 'yard:10:1', nodes: 4 }), { kind: 'setting' });
  await assert.rejects(replay({ trace: { name: 'jobs.csv', contents: 'a,b\n1,2\n' } }), { kind: 'input' });
  await assert.rejects(replay({ generate: 'yard:10:1', script: 'fn priority(job) { job.nothing }' }), { kind: 'scheduler' });
});

// The tests below, and the call with predicted.csv in library.json, are from commit 913973ea.

test('whatIf makes several changes at once', BUILT, async () => {
  const { whatIf } = await library();
  const trace = Array(6).fill({ submit: 0, runtime: 3600, nodes: 1, gpus: 8 });
  const answer = await whatIf({ trace, nodes: 2, cpus: 8, gpus: 8, seeds: 0, changes: ['nodes=+2', 'speedup=2'] });
  assertContains(answer, { headline: '<text>', change: '<text>', notes: [], summary: { baseline: [3600], changed: [600] } }, '');
  for (const column of ['metric', 'low', 'high', 'is_clear']) assert.ok(column in answer.summary[0], column);
});

test('a scheduler suspends jobs, chooses nodes and sets timers', BUILT, async () => {
  const { replay } = await library();
  /** @type {Api.Scheduler} */
  const scheduler = {
    schedule(cluster) {
      for (const name of ['now_minutes', 'nodes_of', 'preempt']) assert.notEqual(Reflect.get(cluster, name), undefined, name);
      for (const job of cluster.running) {
        assertContains(job, { is_running: true, qos: '', partition: '', attained_gpu_minutes: job.attained_minutes, submit_minutes: job.id - 1 }, '');
        if (job.running_minutes >= Number(job.columns.quantum)) cluster.suspend(job);
      }
      for (const job of cluster.pending) if (cluster.fits(job, 0)) cluster.start(job, cluster.nodes);
      for (const job of cluster.running) cluster.wake_in(Number(job.columns.quantum) - job.running_minutes);
    },
  };
  const trace = [{ submit: 0, runtime: 300, gpus: 1, quantum: 2 }, { submit: 60, runtime: 180, gpus: 1, quantum: 2 }];
  const { jobs } = await replay({ trace, nodes: 1, cpus: 8, gpus: 1, scheduler });
  assert.deepEqual(jobs.map((job) => job.start_s), [0, 240, 420, 120, 360]);
});

// The test below, and the calls with priorities.csv in library.json, have the results of the command at commit e6a25588.

test('a scheduler sees the IDs of the input table', BUILT, async () => {
  const { file, replay } = await library();
  /** @type {Api.Priority} */
  const scheduler = (job) => Number(job.input_id === 'P3');
  const { jobs } = await replay({ trace: file(join(HERE, 'files/priorities.csv')), policy: 'fcfs', scheduler });
  assert.deepEqual(jobs.map((job) => job.start_s), [0, 17, 8, 21, 26]);
});

// The test below, and the first four calls in library.json, are from commit b4471711.

test('a scheduler survives its leader', BUILT, async () => {
  const api = await library();
  const cluster = await api.cluster({ generate: 'yard:60:1', policy: 'easy', scheduler: { name: 'widest', priority: (job) => job.gpus } });
  cluster.advance('10min');
  cluster.inject({ crash_replica: cluster.state().leader });
  cluster.advance('20min');
  assert.equal(cluster.state().digest, '973a6c1a1057e128');
});
