// New cluster and What if, used as a cluster engineer would.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { useBrowser } from './harness/browser.mjs';
import { CHECKOUT, CLI } from './harness/first-yard.mjs';
import { linkOf, openLink } from './harness/links.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';
import { assertLaidOut } from './harness/workspace.mjs';

/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

/** @param {Visit} visited @param {string} question */
async function answerTo(visited, question) {
  const { planner } = await visited.until(`the answer to ${question}`, ({ planner }) => planner?.question === question && planner.stage === 'done');
  return planner ?? assert.fail();
}

test('an engineer describes 64 DGX H100 nodes and answers three questions', async (t) => {
  const visited = await visitReady(t);
  await visited.press(/^Cluster:/);
  await visited.press('Build a cluster');
  await visited.untilText(/Hardware: NVIDIA DGX H100/);
  await visited.press(/^Workload:/);
  // Escape closes the list, and not the form.
  await visited.key('Escape');
  await visited.press(/^Workload:/);
  await visited.press('Large training run');
  await visited.fill('Nodes', '6400');
  await visited.untilText(/Enter a whole number from 1 to 2,048/);
  await visited.fill('Nodes', '64');
  await visited.press(/^Failure rate:/);
  await visited.press('Meta\'s RSC-1 rate');
  await visited.press('Checkpoints: 4 h');

  assert.match((await answerTo(visited, 'nodes=+8')).words, /^With 8 more nodes \(\+\d+% GPUs\), the mean wait drops from/);
  await visited.press('No failures');
  const failures = await answerTo(visited, 'failure-rate=0');
  assert.match(failures.words, /^Failures add .* to the training run\.$/);
  const [program, ...args] = [...CLI, ...failures.command.split(' ').slice(1).map((word) => word.replaceAll('\'', '')), '--json'];
  const { stdout } = await promisify(execFile)(program, args, { cwd: CHECKOUT });
  assert.deepEqual(JSON.parse(stdout).headline, failures.words);

  // In one frame, or a fast machine would have the answer before the click on Cancel.
  await visited.page.evaluate(() => {
    for (const planner of [{ ask: 'checkpoint=best' }, 'cancel']) window.wasmBindings.switchyard_act(JSON.stringify({ planner }));
  });
  await visited.press('Run again');
  assert.match((await answerTo(visited, 'checkpoint=best')).words, /^Checkpoint every [1-3] h /);
  await visited.untilText(/Training time by checkpoint interval/);
  await visited.press(/^Use [1-3] h$/);

  await visited.press('Start cluster');
  await visited.until('the new run', (state) => state.nodes.length === 64 && state.now_micros >= 600e6 && !state.planner);
  await visited.act('pause');
  const { digest } = await visited.until('a pause', (state) => !state.playing);
  const link = await linkOf(visited);
  assert.match(link, /^v=2&hardware=dgx-h100&nodes=64&workload=training&load=90&failure_rate=6.5&checkpoint=[1-3]h&/);
  await openLink(visited, 'v=1&nodes=1&t=0');
  assert.equal((await openLink(visited, link)).digest, digest);
  assertNoErrors(visited);
});

test('the keyboard works the lists and sliders, and fields follow the form', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&hardware=pcie&nodes=4&workload=small&paused=1&what_if=more-nodes:8' });
  const { page } = visited;
  const field = (/** @type {string} */ name) => page.getByRole('textbox', { name, exact: true });
  await visited.fill('Nodes', '5');
  await visited.press('Use 13 nodes');
  assert.equal(await field('Nodes').inputValue(), '13');
  await page.getByRole('slider', { name: 'Nodes slider' }).focus();
  await visited.key('Home');
  await visited.untilText(/1 rack, 1 node,/);
  await visited.fill('Nodes', '8');

  await page.getByRole('button', { name: 'Scheduler: Slurm' }).focus();
  for (const key of ['Enter', 'ArrowDown', 'ArrowDown', 'Enter']) await visited.key(key);
  await page.waitForSelector('[aria-label="Scheduler: Kueue"][aria-expanded="false"]:focus');
  await visited.press('Add teams');
  await visited.fill('Team 1: Name', 'ocean');
  await visited.press('More settings');
  await visited.until('the answer', ({ planner }) => planner?.stage === 'done' && planner.command.includes('ocean='));
  await assertLaidOut(visited);
  const second = await field('Team 2: Name').inputValue();
  await visited.press('Remove team 1');
  assert.equal(await field('Team 1: Name').inputValue(), second);

  await visited.press('Share');
  await visited.press('Copy the command');
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /^switchyard compare .*kueue/);
  await visited.key('Escape');
  await visited.until('the scene', ({ planner }) => !planner);
  assertNoErrors(visited);
});

test('a slurm.conf without a trace gets generated jobs', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&t=0&paused=1' });
  await visited.dropBytes('slurm.conf', 'ClusterName=c\nNodeName=gpu[1-6] CPUs=32 Gres=gpu:4\nPartitionName=batch Nodes=gpu[1-6]\n');
  await visited.press('Generate jobs');
  await visited.untilText(/Policy: From slurm.conf/);
  await visited.press('Start cluster');
  const state = await visited.until('the new run', (state) => state.nodes.length === 6 && state.running > 0);
  assert.deepEqual([state.nodes[0].name, state.policy], ['gpu1', 'slurm-conf']);
  assertNoErrors(visited);
});

test('a kept run and a link with a question bring the form back', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&hardware=pcie&nodes=4&workload=small&failure_rate=900&paused=1&what_if=checkpoint:1h' });
  assert.equal((await answerTo(visited, 'checkpoint=1h')).cluster, '1 rack, 4 nodes, 32 GPUs');
  await visited.key('Escape');
  await visited.settle();
  const { digest } = await visited.state();
  const kept = JSON.parse(await visited.page.evaluate(() => window.wasmBindings.switchyard_run()));
  await openLink(visited, 'v=1&nodes=1&t=0');
  await visited.act({ take_up: { ...kept, paused: true } });
  await visited.until('the kept run', (state) => state.digest === digest);
  assertNoErrors(visited);
});

/** Runs in the page. It claims three cores, and keeps the replies of what-if workers until `release` lets that many through. */
function holdReplays() {
  Object.defineProperty(navigator, 'hardwareConcurrency', { value: 3 });
  /** @type {{ index: number, deliver: () => void }[]} */
  let held = [];
  let allowed = 0;
  const release = (count = allowed) => {
    allowed = count;
    for (const { index, deliver } of held) if (index < allowed) deliver();
    held = held.filter(({ index }) => index >= allowed);
  };
  Object.assign(window, { release });
  window.Worker = class extends Worker {
    /** @param {(event: MessageEvent) => void} receive */
    set onmessage(receive) {
      this.addEventListener('message', (event) => {
        const index = typeof event.data === 'string' ? JSON.parse(event.data).Ok?.Replayed?.index : undefined;
        held.push({ index: index ?? -1, deliver: () => receive(event) });
        release();
      });
    }
  };
}

test('an answer is preliminary until all runs are in, and Cancel ends all workers', FULL, async (t) => {
  const hash = 'v=1&hardware=pcie&nodes=4&workload=training&run_days=2&load=90&failure_rate=200&checkpoint=4h&price=2.5&what_if=checkpoint:1h';
  const visited = await visitReady(t, { hash, prepare: (page) => page.addInitScript(holdReplays) });
  /** @param {number} count */
  const release = (count) => visited.page.evaluate(`release(${count})`);
  // Each run is one replay for each side.
  await release(5);
  await visited.untilText(/Preliminary answer, based on 2 of 10 runs/);
  await visited.keepPicture('what-if-preliminary');
  assert.equal(visited.page.workers().length, 4);
  await visited.press('Cancel');
  await visited.until('no workers', ({ planner }) => planner?.stage === 'canceled' && !planner.preliminary && visited.page.workers().length === 0);

  await release(Infinity);
  await visited.press('Run again');
  const planner = await answerTo(visited, 'checkpoint=1h');
  assert.equal(planner.preliminary, null);
  await visited.untilText(/At \$2\.50 per GPU-hour, the cluster costs \$1,920 a day/);
  const [program, ...args] = [...CLI, ...planner.command.split(' ').slice(1).map((word) => word.replaceAll('\'', '')), '--json'];
  const { stdout } = await promisify(execFile)(program, args, { cwd: CHECKOUT });
  /** @param {string} text The page's JSON reader may change a number's last digit. */
  const rounded = (text) => JSON.parse(text, (_, value) => (typeof value === 'number' ? value.toPrecision(12) : value));
  assert.deepEqual(rounded(JSON.stringify(planner.answer)), rounded(stdout));
  assertNoErrors(visited);
});

test('a price can be entered without restarting the run, and goes into its link', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&nodes=4&t=3600&paused=1&tab=charts' });
  const { digest } = await visited.until('the first hour', (state) => state.now_micros === 3600e6);
  await visited.fill('Price in dollars per GPU-hour', '2.5');
  await visited.untilText(/Where 32\.0 GPU-hours \(\$80\.00\) went/);
  await visited.keepPicture('price-ledger');
  assert.equal((await visited.state()).digest, digest);
  const link = await linkOf(visited);
  assert.match(link, /&price=2\.50&/);
  await openLink(visited, 'v=1&nodes=1&t=0');
  assert.equal((await openLink(visited, link)).digest, digest);
  await visited.untilText(/\(\$80\.00\)/);
  await visited.act({ set_price: null });
  await visited.untilText(/Where 32\.0 GPU-hours went/);
  assertNoErrors(visited);
});

test('a service can be added, compared with a fixed split, and scaled up early', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&hardware=pcie&nodes=8&workload=training&run_nodes=2&run_days=2&load=90&price=2&what_if=nodes:9' });
  await visited.press('Inference: Service');
  assert.match((await answerTo(visited, 'split=fixed')).words, /^With sharing instead of a fixed split, /);
  await visited.keepPicture('what-if-fixed-split');
  await visited.fill('Service', 'chat:gpus=8,max=3,load=20min,demand=0h:1/8h:3/20h:1');
  await visited.press('Scale up early');
  assert.match((await answerTo(visited, 'early=best')).words, /^Scale up \d+ min early to serve 99\.9% of demand\./);
  await visited.keepPicture('what-if-scale-up');
  await visited.press(/^Use \d+ min$/);
  assert.match((await answerTo(visited, 'early=best')).command, /--service \S*,early=\d+min,/);
  assertNoErrors(visited);
});
