// The same run has the same digest in the browser and on the command line, at any speed.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { BUILT_IN, CHECKOUT, CLI, onTheCommandLine } from './harness/first-yard.mjs';
import { visitReady } from './harness/visit.mjs';

/** @import { TestContext } from 'node:test' */
/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

const SECOND = 1e6;
const END_SECS = 900;

/**
 * @param {Visit} visited
 * @param {number} secs
 */
async function stopAt(visited, secs) {
  await visited.page.evaluate((at) => window.wasmBindings.switchyard_stop_at(at), secs * SECOND);
  await visited.act('play');
  return visited.until(`it stands still at ${secs} s`, (state) => !state.playing && state.now_micros === secs * SECOND);
}

/**
 * The same commands at the same moments, at these speeds.
 * @param {TestContext} t
 * @param {number[]} speeds
 * @param {(visited: Visit) => Promise<unknown>} reschedule
 */
async function inTheBrowser(t, speeds, reschedule = (visited) => visited.act('toggle_backfill')) {
  const visited = await visitReady(t);
  // A run begins at the speed of the one before: slowly, so that the first stop is not missed.
  await visited.act({ set_speed: 0.01 });
  await visited.until('it creeps', (state) => state.speed === 0.01);
  await visited.act({ new_run: { seed: 56 } });
  await visited.frames(2);
  await visited.until('a new run', (state) => state.now_micros < SECOND);
  await visited.act('pause');
  await visited.act({ set_speed: speeds[0] });
  await stopAt(visited, 2);
  await visited.act({ set_speed: speeds[1] });
  await stopAt(visited, 12);
  await visited.act({ kill: { replica: 0 } });
  await visited.act({ kill: { node: 3 } });
  await reschedule(visited);
  await visited.until('the commands are done', (state) => !state.replicas[0].up && !state.nodes[3].up);
  await visited.act({ set_speed: speeds[2] });
  const { digest } = await stopAt(visited, END_SECS);
  await visited.page.close();
  return digest;
}

test('one run, three ways: command line, from 1x up, fast throughout', async (t) => {
  const at = 12 * SECOND;
  const commands = [{ at, do: { crash_replica: 'A' } }, { at, do: { crash_node: 'n3' } }, { at, do: { set_backfill: false } }];
  const { digest: native } = await onTheCommandLine(BUILT_IN, commands, END_SECS);
  assert.match(native, /^[0-9a-f]{16}$/);
  assert.equal(await inTheBrowser(t, [1, 30, 300]), native);
  assert.equal(await inTheBrowser(t, [3600, 3600, 3600]), native);
});

test('the same under Kubernetes, chosen in the settings', async (t) => {
  const at = 12 * SECOND;
  const commands = [{ at, do: { crash_replica: 'A' } }, { at, do: { crash_node: 'n3' } }, { at, do: { set_policy: 'kubernetes' } }];
  const { digest: native } = await onTheCommandLine(BUILT_IN, commands, END_SECS);
  const chooseKubernetes = async (/** @type {Visit} */ visited) => {
    await visited.press(/^Cluster:/);
    await visited.press('Scheduler: Kubernetes');
    await visited.press('Close');
  };
  assert.equal(await inTheBrowser(t, [3600, 3600, 3600], chooseKubernetes), native);
});

test('a run with hardware faults, node failures and checkpoints has the digest of the command line', async (t) => {
  const file = `${CHECKOUT}traces/scenarios/hardware-failures.json`;
  // The last job ends later, so the command exits with an unmet expectation.
  const { stdout } = spawnSync(CLI[0], [...CLI.slice(1), 'run', file, '--until', '3600', '--json'], { cwd: CHECKOUT });
  const visited = await visitReady(t);
  await visited.act('pause');
  await visited.drop(file);
  await visited.until('the scenario is open', (state) => state.now_micros < 600 * SECOND);
  await visited.runTo(3600);
  assert.equal((await visited.state()).digest, JSON.parse(stdout.toString()).digest);
});
