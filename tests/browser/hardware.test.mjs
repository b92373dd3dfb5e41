// The hardware as a new visitor meets it: open a node, break an NVSwitch, and follow a job's traffic.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

/** @type {[number, number]} A GPU in the fifth of eight racks, on a page of 1280 by 720. */
const GPU = [566, 247];

/**
 * @param {number[]} [rect]
 * @returns {[number, number]}
 */
const middle = ([left, top, right, bottom] = []) => [(left + right) / 2, (top + bottom) / 2];

/**
 * Waits until the open node's parts have their labels, and returns them by their text.
 * @param {import('./harness/visit.mjs').Visit} visited
 */
async function partLabels(visited) {
  await visited.settle();
  const state = await visited.until('the parts are named', (now) =>
    now.captions.labels.some((text) => /^(NVSwitch )?2$/.test(text)),
  );
  return new Map(state.captions.placed_labels.map((label) => [label.text, label.rect]));
}

test('a visitor opens a node, reads what an NVSwitch does, breaks one, and is told what happened to the job', async (t) => {
  const visited = await visitReady(t);
  await visited.act('pause');
  await visited.settle();
  await visited.click(...GPU);
  await visited.untilCaption(/talk through its NVSwitches/);
  const labels = await partLabels(visited);
  assert.equal([...labels.keys()].filter((text) => /^GPU \d$/.test(text)).length, 8);
  await visited.assertSceneDrawn();
  await visited.keepPicture('node-open');

  await visited.click(...middle(labels.get('NVSwitch 2')));
  await visited.untilCaption(/NVSwitch 2 on n\d+ connects 8 GPUs to each other/);
  await visited.press('Fail NVSwitch');
  await visited.runTo(Math.ceil((await visited.state()).now_micros / 1e6) + 30);
  await visited.untilCaption(/NVSwitch 2 on n\d+ failed, so .* aborted\..* lost [\d.]+ GPU-hours/);
  await visited.keepPicture('nvswitch-failed');

  await visited.press('A small cluster');
  await visited.until('the node is closed', (now) => now.hardware.open === null && now.selected === null);
  assertNoErrors(visited);
});

test('a link restores the open node, and Escape closes it', FULL, async (t) => {
  const visited = await visitReady(t);
  await visited.act('pause');
  await visited.act({ open_node: 9 });
  await visited.until('the node is open', (now) => now.hardware.open === 9);
  await visited.frames(3);
  const link = await visited.page.evaluate(() => window.wasmBindings.switchyard_link());
  const other = await visitReady(t, { hash: link.replace(/^#/, '') });
  await other.until('the same node is open', (now) => now.hardware.open === 9);
  await other.key('Escape');
  await other.until('it is closed', (now) => now.hardware.open === null);
  assertNoErrors(other);
});

test('a job with a slow NIC shows its traffic, its bottleneck and its time per step', async (t) => {
  const visited = await visitReady(t);
  const job = { at: '0 s', nodes: 4, runs: '10 h', limit: '12 h', profile: 'data-parallel' };
  const scenario = { version: 1, name: 'One job', seed: 1, hardware: 'dgx-h100', nodes: 32, workload: { jobs: [job] } };
  await visited.dropBytes('one-job.json', Buffer.from(JSON.stringify(scenario)));
  await visited.until('the scenario is open', (now) => now.scenario === 'One job');
  await visited.act('pause');
  await visited.runTo(3600);
  await visited.act('toggle_dock');
  await visited.act({ do: { inject: { fault: 'nic_slow', node: 'n2', nic: 5 } } });
  await visited.untilCaption(/NIC 5 on n03 is slow, so job 1 takes 18% longer per step/);
  await visited.press('Show traffic');
  const state = await visited.until('the traffic', (now) => now.hardware.network?.job === 1);
  assert.equal(state.hardware.network?.flows, 32);
  await visited.untilNote(/Bottleneck: NIC 5 on n03/);
  await visited.untilText(/Now, 4 nodes × 8 GPUs: 0\.599 s.*Best placement, 4 nodes × 8 GPUs: 0\.507 s/s);
  await visited.keepPicture('traffic');
  assertNoErrors(visited);
});

test('with reduced motion on a phone, the whole node is in view at once and its labels stay apart', FULL, async (t) => {
  const visited = await visitReady(t, {
    settings: { viewport: { width: 390, height: 844 }, reducedMotion: 'reduce', colorScheme: 'light' },
  });
  await visited.act({ open_node: 0 });
  await partLabels(visited);
  const { placed_labels: labels, notes } = (await visited.state()).captions;
  const rects = [...labels, ...notes].map((label) => label.rect);
  assert.equal(notes[0]?.text, '4 NVSwitches');
  assert.ok(labels.length >= 12, `only ${labels.length} parts are named`);
  for (const [index, [left, top, right, bottom]] of rects.entries()) {
    assert.ok(left >= 0 && right <= 390);
    for (const other of rects.slice(0, index)) {
      assert.ok(other[2] <= left || right <= other[0] || other[3] <= top || bottom <= other[1], 'two labels overlap');
    }
  }
  await visited.keepPicture('node-open-phone');
  assertNoErrors(visited);
});

test('keys step through nodes and parts, and each one is announced', FULL, async (t) => {
  const visited = await visitReady(t);
  await visited.act('pause');
  for (const [key, name] of [['y', 'n01'], ['q', 'NVSwitch 0 on n01'], ['Q', 'NIC 7 on n01'], ['Y', 'n32']]) {
    if (key === 'Q') await visited.page.keyboard.down('Shift');
    await visited.key(key);
    await visited.page.locator('#live', { hasText: name }).waitFor({ state: 'attached' });
  }
  assert.equal((await visited.state()).hardware.open, 31);
  assertNoErrors(visited);
});

test('a phone in landscape labels the scene, says Tap, and names the fences when they appear', FULL, async (t) => {
  const visited = await visitReady(t, { settings: { viewport: { width: 844, height: 390 }, hasTouch: true } });
  await visited.act('pause');
  await visited.untilCaption(/Tap a node/);
  /** @param {string} name */
  const label = (name) => visited.until(name, (now) => now.captions.labels.some((text) => text.startsWith(name)));
  await label('Raft');
  await label('Queue (height: time limit)');
  for (const replica of [0, 1, 2]) await visited.act({ kill: { replica } });
  await visited.runTo(Math.ceil((await visited.state()).now_micros / 1e6) + 400);
  await label('These nodes lost contact');
  await visited.keepPicture('fences-landscape');
  assertNoErrors(visited);
});
