// The scheduling policy: chosen from the host page and by key, through the control plane, told in words.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { TestContext } from 'node:test' */

useBrowser();

const SECOND = 1e6;

/**
 * A visit to a yard where jobs run and wait.
 * @param {TestContext} t
 */
async function busyYard(t) {
  const visited = await visitReady(t);
  await visited.page.evaluate((at) => window.wasmBindings.switchyard_seek(at), 1800 * SECOND);
  await visited.until('jobs run and wait', (state) => state.now_micros >= 1800 * SECOND && state.running > 10 && state.pending > 0);
  return visited;
}

test('a policy that is asked for counts once it is committed, and the live region says so', async (t) => {
  const visited = await busyYard(t);
  await visited.act('pause');
  await visited.act({ set_policy: 'conservative' });
  const asked = await visited.until('it is asked for', (state) => state.policy_asked === 'conservative');
  assert.equal(asked.policy, 'easy-machine', 'time stands still: nobody can have committed it');
  assert.equal(asked.backfill, true);
  await visited.frames(6);
  await visited.keepPicture('policy-asked');
  await visited.act('toggle_backfill');
  const off = await visited.until('without backfill it is another one', (state) => state.policy_asked === 'fcfs');
  assert.equal(off.backfill, true, 'the switch stands as it is committed');
  await visited.act({ set_speed: 1 });
  await visited.act('play');
  const set = await visited.until('both are committed', (state) => state.policy === 'fcfs');
  assert.equal(set.backfill, false);
  await visited.act({ set_policy: 'seed-lab-easy' });
  await visited.until('and the next one', (state) => state.policy === 'seed-lab-easy' && state.backfill);
  await visited.page.waitForFunction(() => document.getElementById('live')?.textContent?.includes('Multifactor (EASY)'));
  await visited.act({ set_policy: 'eazy' });
  await visited.until('a refusal', (state) => /^Unknown policy "eazy"; choose one of fcfs, /.test(state.notice));
  await visited.act({ set_policy: 'seed-lab-easy' });
  await visited.until('another one', (state) => state.notice.includes('Multifactor (EASY) is already selected'));
  assert.deepEqual((await visited.state()).violations, []);
  assertNoErrors(visited);
});

test('the keyboard opens the list, walks it and chooses', FULL, async (t) => {
  const visited = await busyYard(t);
  await visited.act('pause');
  const before = await visited.state();
  await visited.key('s');
  await visited.frames(4);
  await visited.keepPicture('policy-list');
  await visited.key('Escape');
  await visited.key('s');
  await visited.frames(4);
  for (const key of ['Enter', 'ArrowDown', 'Enter']) await visited.key(key);
  const asked = await visited.until('the next in the list is asked for', (state) => state.policy_asked !== before.policy);
  assert.equal(asked.policy_asked, 'easy-aggregate');
  assert.equal(asked.selected, null, 'nothing behind the list was touched');
  await visited.key('b');
  await visited.until('keys are the page\'s again', (state) => state.policy_asked === 'fcfs');
  assertNoErrors(visited);
});

test('the list opens during a lab too, and Escape gives the keys back', FULL, async (t) => {
  const visited = await visitReady(t);
  await visited.act({ lab: { open: 'backfill' } });
  await visited.until('the lab', (state) => state.lab?.ready);
  await visited.key('s');
  await visited.press(/^Policy:/);
  await visited.locate(/^EASY backfill/);
  await visited.key('Escape');
  await visited.key('Escape');
  await visited.key('b');
  await visited.until('the key works', (state) => state.backfill);
  assertNoErrors(visited);
});
