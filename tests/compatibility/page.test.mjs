// The functions and intents that a script around the page can rely on. If a test here fails, change the page.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser } from '../browser/harness/browser.mjs';
import { opened } from '../browser/harness/links.mjs';
import { assertNoErrors, visit, visitReady } from '../browser/harness/visit.mjs';

useBrowser();

const KEPT_RUN = '{"seed":7,"nodes":null,"interventions":[{"at":"300 s","do":{"crash_replica":"A"}},{"at":"300 s","do":{"crash_node":"n3"}},{"at":"400 s","do":{"partition":["B","n1"]}},{"at":"500 s","do":"heal"},{"at":"600 s","do":{"set_backfill":false}}],"at_micros":900000000,"paused":true}';
const KEPT_DIGEST = '174ab63f0eac2e44';
const TRACE = '; MaxProcs: 4\n1 0 -1 10 1 -1 -1 1 60 -1 1 1 1 -1 -1 -1 -1 -1\n';

/** Keys by the type of their values. */
const STATE_KEYS = {
  string: 'scenario digest leader policy policy_asked notice',
  number: 'seed now_micros speed reached term pending running finished requeued backfilled jobs submitted accepted unanswered busy units partitions frames',
  boolean: 'playing backfill done',
  object: 'replicas nodes violations waiting import selected',
};
const REPLICA_KEYS = { string: 'name role', number: 'term commit last applied', boolean: 'up' };
const NODE_KEYS = { string: 'name state', number: 'running', boolean: 'up fenced' };

const THINGS = [{ node: 5 }, { slot: [5, 1] }, { replica: 1 }, { job: 1 }, { rack: 1 }, { leaf: 1 }, { spine: 0 }, 'signal', 'storage', 'accounting'];
const CAUSES = ['busy', 'scattered', 'priority', 'limit', 'dependency', 'held', 'nodes_away', 'never', 'undecided'];
const PLAIN_INTENTS = [
  'play_pause', 'play', 'pause', 'go_live', 'faster', 'slower', 'kill_leader', 'kill_or_restart_selected', 'cut_selected', 'heal', 'toggle_backfill',
  'open_menu', 'open_file_picker', 'close_import', 'home', 'frame', 'toggle_help', 'toggle_theme', 'toggle_dock', 'dismiss',
];
/** `do`, `break_rule` and `mend_rule` take the words of scenario files. */
const INTENT_VALUES = {
  run_to: ['event', 'message', 'word', 'pass', 'start', 'election', 'trouble'],
  seek: [{ secs: 1.5 }],
  switch_branch: [0],
  bound_history: [{ mb: 64 }],
  set_speed: [0.5, 60],
  kill: [{ node: 5 }, { replica: 1 }, { rack: 2 }],
  restart: [{ node: 5 }, { replica: 1 }, { rack: 2 }],
  partition: [['A', 'n1', 'login']],
  set_policy: ['fcfs'],
  order: [{ drain: 'n1' }, { resume: 'n1' }, { hold: 1 }, { release: 1 }, { requeue: 1 }, { cancel: 1 }, { remove_replica: 'E' }, { add_replica: 'E' }, { replace_replica: 'D' }],
  do: ['heal', { crash_node: 'n3' }],
  enter: ['squeue'],
  complete: ['sq'],
  show_policies: [true, false],
  colour_by: ['account', 'job', 'state', 'utilisation', 'wait', 'term'],
  select: [...THINGS, null],
  select_also: [{ node: 6 }],
  show_menu: [{ on: { node: 5 }, at: [300, 200] }, { on: null, at: [300, 200] }, null],
  take_pen: ['both', 'out', null],
  run_imported: [{ fleet: 'described' }, { fleet: 'derived' }, { fleet: 'yard' }],
  show: [{ rack: 1 }],
  open_tab: ['selected', 'charts', 'gantt', 'queue', 'raft', 'terminal', 'events', 'invariants'],
  break_rule: ['requeue_waits_for_the_lease'],
  mend_rule: ['requeue_waits_for_the_lease'],
  read_message: [1, null],
  filter_events: ['all', 'faults', 'raft', 'jobs'],
  gantt_by: ['node', 'job'],
  sort_queue: ['place', 'job', 'account', 'size', 'limit', 'wait', 'start'],
  filter_queue: ['all', 'by_account', 'by_reason', { account: 0 }, ...CAUSES.map((cause) => ({ cause }))],
  take_up: [JSON.parse(KEPT_RUN), { seed: 1, nodes: 16, interventions: [], at_micros: 0 }],
  new_run: [{ seed: 8 }, { seed: 9, nodes: 64 }],
};

/** The intents of each scene. */
const SCENE_INTENTS = {
  cluster: [
    ...['add', { resize: { nodes: 2 } }, { resize: { gpus: 1 } }, { set_limit: 30 }, 'follow', 'cancel', { add_for: 'vision' }].map((intent) => ({ your_job: intent })),
    { do: { set_arrival_rate: 150 } }, 'kill_node', 'repair_all', { edit_setting: { key: 'checkpoint', value: '10min' } },
    'partition_network', 'undo', 'partition_during_write', 'go_to_busiest', { show_new_cluster: false },
  ],
  raft: [
    { example: 'figure-8' }, 'next', 'back', { start: '1 1; 1 1; 1' }, { do: 'timeout:A' }, { select_replica: 0 }, { select_message: 0 }, { edit_logs: false },
  ].map((intent) => ({ raft: intent })),
  jobs: [{ example: 2 }, 'add', { remove: 0 }, 'leave', 'next_event', 'previous_event'].map((intent) => ({ job_table: intent })),
};

/**
 * @param {object} value
 * @param {Record<string, string>} keysByType
 */
function assertKeys(value, keysByType) {
  for (const [type, keys] of Object.entries(keysByType)) {
    for (const key of keys.split(' ')) assert.equal(typeof Reflect.get(value, key), type, key);
  }
}

test('a run that the release kept comes back with its digest, state and report', async (t) => {
  const visited = await visitReady(t, { prepare: (page) => page.addInitScript((run) => sessionStorage.setItem('switchyard-run', run), KEPT_RUN) });
  const { page } = visited;
  const state = await visited.until('the kept moment', (now) => !now.playing && now.now_micros === 900e6);
  assert.equal(state.digest, KEPT_DIGEST);
  assertKeys(state, STATE_KEYS);
  assertKeys(state.replicas[1], REPLICA_KEYS);
  assertKeys(state.nodes[0], NODE_KEYS);
  assert.deepEqual(new Set(state.replicas.map(({ role }) => role)), new Set([null, 'follower', 'leader']));
  assert.deepEqual([state.nodes[0].state, state.nodes[3].state], ['up', 'down']);
  assert.deepEqual(state.waiting[0].map((part) => typeof part), ['number', 'string']);

  await visited.settle();
  const run = JSON.parse(await page.evaluate(() => window.wasmBindings.switchyard_run()));
  assert.deepEqual(run, { ...run, ...JSON.parse(KEPT_RUN), paused: false });
  assert.match(await page.evaluate(() => window.wasmBindings.switchyard_report()), /^version .+\nscenario .*"seed":7.*\ninterventions .*crash_replica/);

  await page.evaluate(() => {
    window.wasmBindings.switchyard_act('{"set_speed":0.01}');
    window.wasmBindings.switchyard_stop_at(1000e6);
    window.wasmBindings.switchyard_seek(2000e6);
    window.wasmBindings.switchyard_act('"play"');
  });
  await visited.until('the stop', (now) => !now.playing && now.now_micros === 1000e6);
  assertNoErrors(visited);
});

test('every intent of the release is understood', async (t) => {
  const visited = await visitReady(t);
  visited.page.on('filechooser', () => {});
  await visited.seek(60);
  const withValues = Object.entries(INTENT_VALUES).flatMap(([word, values]) => values.map((value) => ({ [word]: value })));
  for (const intent of [...PLAIN_INTENTS, ...withValues]) assert.equal(await visited.act(intent), undefined);
  await visited.until('the last one is carried out', (state) => state.seed === 9 && state.nodes.length === 64);
  assert.equal(typeof (await visited.act('no_such_intent')), 'string');
  assertNoErrors(visited);
});

for (const [scene, intents] of Object.entries(SCENE_INTENTS)) {
  test(`the intents of the ${scene} scene are understood`, async (t) => {
    const visited = await visitReady(t, { hash: `v=1&scene=${scene}&paused=1` });
    for (const intent of intents) {
      assert.equal(await visited.act(intent), undefined, JSON.stringify(intent));
      await opened(visited);
    }
    assertNoErrors(visited);
  });
}

test('TrunkApplicationStarted says that the functions are there, and a script can open files', async (t) => {
  const visited = await visitReady(t, {
    prepare: (page) => page.addInitScript((trace) => {
      addEventListener('TrunkApplicationStarted', (event) => {
        if (!(event instanceof CustomEvent && event.detail.wasm.memory instanceof WebAssembly.Memory)) throw new Error('no detail.wasm');
        window.wasmBindings.switchyard_open_file('one.swf', new TextEncoder().encode(trace));
      });
    }, TRACE),
  });
  const { page } = visited;
  await visited.until('the file is read', (state) => state.import?.Read);
  await visited.settle();
  assertKeys((await visited.state()).import?.Read ?? {}, { string: 'file headline unused', object: 'skipped changed fleets' });
  await visited.act({ run_imported: { fleet: 'derived' } });
  await visited.until('the trace has run', (state) => state.scenario === 'one.swf' && state.done && state.finished === 1);
  await page.evaluate(() => window.wasmBindings.switchyard_open_file('empty.swf', new Uint8Array()));
  await visited.until('the file is refused', (state) => state.import?.Failed);
  await visited.settle();
  assertKeys((await visited.state()).import?.Failed ?? {}, { string: 'file sentence' });
  assert.equal(await page.evaluate(() => window.wasmBindings.switchyard_run()), '');
  assertNoErrors(visited);
});

test('the functions of switchyardShell', async (t) => {
  const { page } = await visit(t, { prepare: (page) => page.route('**/*.wasm', () => {}) });
  await page.evaluate(() => window.switchyardShell.loading.progress({ current: 1, total: 4 }));
  assert.equal(await page.getAttribute('#progress', 'value'), '0.25');
  const chooser = page.waitForEvent('filechooser');
  await page.evaluate(() => window.switchyardShell.loading.starting());
  assert.equal(await page.getAttribute('#progress', 'value'), null);
  assert.ok(await page.evaluate(() => window.switchyardShell.loading.whenReady instanceof Promise));
  await page.evaluate(() => window.switchyardShell.pickFile());
  await chooser;
  const titles = new Set();
  for (const kind of ['no-webgl2', 'context-lost', 'panic', 'start']) {
    await page.reload();
    assert.equal(await page.evaluate(() => window.switchyardShell.mayStart()), true);
    await page.evaluate((kind) => window.switchyardShell.fail(kind, 'a detail'), kind);
    assert.equal(await page.getAttribute(':root', 'data-failed'), kind);
    assert.match((await page.textContent('#report')) ?? '', /a detail/);
    assert.equal(await page.evaluate(() => window.switchyardShell.mayStart()), false);
    titles.add(await page.textContent('#failure-title'));
  }
  assert.equal(titles.size, 4);
});
