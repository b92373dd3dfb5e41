// The JavaScript library in Node.js and in a browser, and the examples of docs/cluster/library.md with the npm package.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { CHECKOUT } from '../../xtask/publish/files.mjs';
import { newTab, useBrowser } from './harness/browser.mjs';
import { CLI } from './harness/first-yard.mjs';
import { npmTarball, ownServer, PUBLISHED, temporaryFolder } from './harness/published.mjs';
import { SITE } from './harness/server.mjs';

/** @import * as Api from '../../web/engine/api.js' */

useBrowser();

const run = promisify(execFile);
const ENTRY = join(SITE, 'engine/index.js');
const BUILT = { skip: !existsSync(ENTRY) && 'needs the library of "cargo xtask engine"' };
/** @returns {Promise<typeof Api>} */
const library = () => import(pathToFileURL(ENTRY).href);

/** On two nodes, job 2 needs both and waits for job 1 until 100 s. Job 3 fits into the gap. */
const THREE_JOBS = {
  trace: [[0, 100, 1], [10, 50, 2], [20, 30, 1]].map(([submit, runtime, nodes]) => ({ submit, runtime, limit: runtime, nodes, cpus: 4 })),
  nodes: 2,
  cpus: 4,
};

/** @param {string[]} words */
async function command(...words) {
  const [program, ...first] = CLI;
  return JSON.parse((await run(program, [...first, ...words, '--json'], { cwd: CHECKOUT })).stdout);
}

test('replays, forecasts and scenarios give the numbers of the command', BUILT, async () => {
  const { cluster, file, forecast, replay } = await library();
  const [trace, conf, snapshot, scenario] = ['sample/jobs.txt', 'sample/slurm.conf', 'snapshots/example.txt', 'scenarios/preemption.json']
    .map((name) => join(CHECKOUT, 'traces', name));

  const { metrics } = await replay({ trace: file(trace), slurm_conf: file(conf), slice: '0..100' });
  const printed = await command('replay', trace, '--slurm-conf', conf, '--slice', '0..100');
  for (const id of ['jobs', 'mean_to_last_start_s', 'slowdown_last_attempt', 'makespan_s']) assert.equal(metrics[id], printed[id], id);

  const { details } = await forecast({ snapshot: file(snapshot), draws: 2, no_remedies: true });
  assert.deepEqual(details.jobs, (await command('now', snapshot, '--draws', '2', '--no-remedies')).jobs);

  const live = await cluster({ scenario: JSON.parse(await readFile(scenario, 'utf8')) });
  live.finish();
  assert.equal(live.state().digest, (await command('run', scenario)).digest);
});

test('a what-if makes several changes at once', BUILT, async () => {
  const { whatIf } = await library();
  const { summary, change } = await whatIf({ ...THREE_JOBS, seeds: 0, changes: ['policy=fcfs', 'nodes=+1'] });
  // On three nodes, only job 3 waits, for the 40 s until job 2 ends.
  assert.deepEqual([summary[0].baseline, summary[0].changed].map((wait) => Math.round(3 * wait)), [90, 40]);
  assert.equal(change, 'nodes=+1 and policy=fcfs');
});

test('a scheduler can be a function, a script or an object', BUILT, async () => {
  const { compare, replay } = await library();
  const starts = async (/** @type {Api.Settings} */ settings) => (await replay({ generate: 'yard:60:1', ...settings })).jobs.map((job) => job.start_s);
  const expected = await starts({ order: 'shortest' });
  assert.notDeepEqual(await starts({}), expected);
  assert.deepEqual(await starts({ scheduler: (job) => -job.limit_minutes }), expected);
  assert.deepEqual(await starts({ script: 'fn priority(job) { -job.limit_minutes }' }), expected);

  /** @type {Api.Scheduler} */
  const scheduler = {
    name: 'greedy',
    nodeScore: (_, node) => node.id,
    schedule(cluster) {
      for (const job of cluster.pending) if (cluster.fits(job)) cluster.start(job);
    },
  };
  const { jobs } = await replay({ ...THREE_JOBS, policy: 'fcfs', scheduler });
  assert.deepEqual(jobs.map((job) => [job.start_s, job.node_list]), [[0, '1'], [100, '0-1'], [20, '0']]);
  const { runs } = await compare({ ...THREE_JOBS, policies: ['fcfs'], scheduler });
  assert.deepEqual(runs.map((row) => [row.policy, row.max_to_last_start_s]), [['fcfs', 130], ['fcfs+greedy', 90]]);
});

test('a scheduler can preempt jobs, wake up and choose nodes', BUILT, async () => {
  const { replay } = await library();
  const trace = [{ submit: 0, runtime: 300, gpus: 1 }, { submit: 60, runtime: 120, gpus: 1 }];
  /** @type {Api.Scheduler} */
  const scheduler = {
    priority: (job) => [job.attained_gpu_minutes < 2, -job.submit_minutes],
    schedule(cluster) {
      cluster.running.forEach(cluster.suspend);
      cluster.start(cluster.pending[0], cluster.nodes[1]);
      assert.equal(cluster.nodes_of(cluster.running[0])[0].id, 1);
      if (cluster.now_minutes < 2) cluster.wake_in(2 - cluster.now_minutes);
    },
  };
  const { jobs } = await replay({ trace, nodes: 2, cpus: 8, gpus: 1, scheduler });
  assert.deepEqual(jobs.map((job) => [job.job_id, job.start_s, job.end_s]), [[1, 0, 120], [1, 240, 420], [2, 120, 240]]);
});

test('code in a scheduler that does nothing is an error', BUILT, async () => {
  const { replay } = await library();
  /** @type {[any, RegExp][]} */
  const mistakes = [
    [{ priority: () => 0, node_score: () => 0 }, /mean nodeScore/],
    [{ schedule: (/** @type {any} */ cluster) => cluster.nowMinutes }, /mean now_minutes/],
    [{ schedule(/** @type {any} */ cluster) { cluster.pending.sort(() => 0); } }, /has no effect/],
  ];
  for (const [scheduler, message] of mistakes) await assert.rejects(replay({ ...THREE_JOBS, scheduler }), { name: 'TypeError', message });
});

test('each run of a comparison gets a fresh scheduler', BUILT, async () => {
  const { compare, replay } = await library();
  const cached = () => ({
    seen: new Map(),
    priority(/** @type {any} */ job) {
      if (!this.seen.has(job.id)) this.seen.set(job.id, -job.limit_minutes);
      return this.seen.get(job.id);
    },
  });
  const { runs } = await compare({ generate: 'yard:100:0', seeds: '0..1', policy: 'easy', scheduler: cached() });
  const { metrics } = await replay({ generate: 'yard:100:1', policy: 'easy', scheduler: cached() });
  assert.equal(runs.at(-1)?.mean_pending_s, metrics.mean_pending_s);
});

test("errors name their cause, and a scheduler's own exception propagates", BUILT, async () => {
  const { cluster, replay } = await library();
  await assert.rejects(replay({ ...THREE_JOBS, nodez: 2 }), { kind: 'setting', message: /nodez/ });
  await assert.rejects(replay({ generate: 'yard:5:1', site: 'site.json' }), { kind: 'input', message: /site.json: no file with this name/ });
  await assert.rejects(replay({ ...THREE_JOBS, script: 'fn priority(job) { job.size }' }), { kind: 'scheduler', message: /line 1/ });
  await assert.rejects(replay({ ...THREE_JOBS, scheduler: () => /** @type {any} */ ('high') }), TypeError);

  const own = new RangeError('mine');
  const scheduler = () => { throw own; };
  await assert.rejects(replay({ ...THREE_JOBS, scheduler }), (error) => error === own);
  const live = await cluster({ ...THREE_JOBS, scheduler });
  assert.throws(() => live.finish(), (error) => error === own);
  live.finish();
  assert.equal(live.state().finished, 3);
});

test('a scheduler may sort its own list', BUILT, async () => {
  const { replay } = await library();
  const scheduler = {
    pending: [2, 1],
    schedule() {
      this.pending.sort();
    },
  };
  await replay({ ...THREE_JOBS, scheduler });
  assert.deepEqual(scheduler.pending, [1, 2]);
});

test('an infinite limit is unlimited, and other nonfinite values are errors', BUILT, async () => {
  const { replay } = await library();
  const trace = [{ id: 'a', submit: '2026-03-02T09:00:00', runtime: 60, limit: Infinity, cpus: 1, gpus: NaN }];
  const { jobs: [job] } = await replay({ trace });
  assert.deepEqual([job.input_id, job.started_at, job.limit_s], ['a', trace[0].submit, 365 * 86_400]);
  await assert.rejects(replay({ trace, load: NaN }), /load is NaN/);
  await assert.rejects(replay({ trace: { submit: [0], runtime: [Infinity], cpus: [1] } }), /runtime is Infinity/);
});

test('sets, maps and iterators work as arrays and objects do', BUILT, async () => {
  const { compare } = await library();
  const plain = { ...THREE_JOBS, policies: ['slurm', 'multifactor-slurm'], param: { bf_interval: -1 } };
  /** @type {any} */
  const other = { ...plain, trace: plain.trace.values(), policies: new Set(plain.policies), param: new Map(Object.entries(plain.param)) };
  assert.deepEqual(await compare(other), await compare(plain));
});

test('files can have the same name, and any character in their paths', BUILT, async (t) => {
  const { file, replay, whatIf } = await library();
  const folder = await temporaryFolder(t);
  const [small, large] = await Promise.all([2, 4].map(async (nodes) => {
    const path = join(folder, `run #${nodes}`, 'my slurm.conf');
    await mkdir(join(path, '..'));
    await writeFile(path, `NodeName=n[1-${nodes}] CPUs=4\nPartitionName=all Nodes=ALL Default=YES\n`);
    return path;
  }));
  for (const location of [small, pathToFileURL(small)]) assert.equal((await file(location)).name, 'my slurm.conf');
  const changes = `slurm_conf=${large}`;
  const { summary: [wait] } = await whatIf({ trace: THREE_JOBS.trace, slurm_conf: file(small), files: [file(large)], seeds: 0, changes });
  assert.deepEqual([wait.baseline > 0, wait.changed], [true, 0]);
  await assert.rejects(replay({ trace: file(join(folder, 'none.txt')) }), { kind: 'input', code: 'ENOENT' });
});

test('a wrong argument or call says what is wrong', BUILT, async () => {
  /** @type {any} */
  const { cluster, replay, whatIf } = await library();
  const text = 'submit,runtime,cpus\n0,60,1\n';
  for (const trace of [text, Buffer.from(text)]) await assert.rejects(replay({ trace }), /pass file\(path\)/);
  await assert.rejects(whatIf(), /an object of settings/);

  /** @type {any} */
  let saved;
  const schedule = (/** @type {any} */ view) => {
    saved = view;
    view.start(view.pending[0].id);
  };
  await assert.rejects(replay({ ...THREE_JOBS, scheduler: { schedule } }), /expected a job/);
  assert.throws(() => saved.nodes, /schedule has returned/);

  /** @type {Api.Cluster} */
  const live = await cluster({ ...THREE_JOBS, scheduler: () => live.state().pending });
  assert.throws(() => live.finish(), /is running/);
  live.free();
  live.free();
  assert.throws(() => live.state(), /after free/);
});

test('a browser gets the same digest, and loads the readers only for a file', BUILT, async (t) => {
  const { address, requests } = await ownServer(t, { folder: SITE });
  const page = await newTab(t);
  await page.goto(`${address}engine/load.js`);
  const modules = () => requests.map(({ name }) => name.split('/').pop()).filter((name) => name?.endsWith('.wasm'));
  const digest = async (/** @type {string} */ entry) => {
    const live = await (await import(entry)).cluster({ generate: 'yard:30:1' });
    live.advance('5min');
    live.inject({ crash_replica: 'A' });
    live.advance('5min');
    return live.state().digest;
  };
  const entry = `${address}engine/index.js`;
  assert.equal(await page.evaluate(digest, entry), await digest(pathToFileURL(ENTRY).href));
  assert.deepEqual(modules(), ['core_bg.wasm']);

  const count = await page.evaluate(async (entry) => {
    const trace = new File(['submit,runtime,cpus\n0,60,1\n5,60,1\n'], 'jobs.csv');
    return (await (await import(entry)).replay({ trace })).metrics.jobs;
  }, entry);
  assert.deepEqual([count, modules()], [2, ['core_bg.wasm', 'full_bg.wasm']]);
});

test("the manual's examples type-check and run with the installed package", PUBLISHED, async (t) => {
  const cwd = await temporaryFolder(t);
  const tarball = await npmTarball();
  await writeFile(join(cwd, 'package.json'), '{ "type": "module" }');
  // `npm run` passes the checkout's settings on in variables of this kind.
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name)));
  await run('npm', ['install', '--offline', '--no-audit', '--no-fund', tarball], { cwd, env });

  const page = await readFile(join(CHECKOUT, 'docs/cluster/library.md'), 'utf8');
  const examples = [...page.matchAll(/```js\n(.*?)```\n(?:\n<!--[^\n]*\n```text\n(.*?)```)?/gs)];
  assert.ok(examples.length > 0);
  for (const [index, [, code, shown]] of examples.entries()) {
    await writeFile(join(cwd, `${index}.js`), code);
    const { stdout } = await run(process.execPath, [`${index}.js`], { cwd });
    if (shown) assert.equal(stdout, shown);
  }
  const tsc = [join(CHECKOUT, 'node_modules/typescript/bin/tsc'), '--noEmit', '--strict', '--allowJs', '--checkJs', '--skipDefaultLibCheck'];
  await run(process.execPath, [...tsc, '--module', 'nodenext', '--target', 'es2022', ...examples.map((_, index) => `${index}.js`)], { cwd });
});
