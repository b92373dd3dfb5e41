// Large clusters in the data hall: pods, failure pins and zooming.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

/** @typedef {import('./harness/visit.mjs').Visit} Visit */

/**
 * Waits for the pin whose text begins with this one, and returns its rectangle.
 * @param {Visit} visited
 * @param {string} text
 */
async function pin(visited, text) {
  await visited.settle();
  /** @param {Awaited<ReturnType<Visit['state']>>} state */
  const find = (state) => state.captions.placed_labels.find((label) => label.text.startsWith(text));
  return find(await visited.until(`the pin ${text}`, find))?.rect ?? assert.fail();
}

/** @param {Visit} visited */
const camera = async (visited) =>
  new URLSearchParams(await visited.page.evaluate(() => window.wasmBindings.switchyard_link())).get('cam');

test("a visitor opens Llama 3's cluster, finds a failed node, and zooms in and out", async (t) => {
  const visited = await visitReady(t);
  await visited.act({ show_page: 'scenes' });
  await visited.press("Llama 3's 16,384 GPUs");
  await visited.untilCaption(/every 3 hours\. When 14,336 GPUs work in lockstep/);
  await visited.runTo(1200);
  await visited.settle();
  await visited.untilNote(/^One training run/);
  await visited.untilText(/The failure rate is Llama 3's\. Other settings are our assumptions/);
  await visited.assertSceneDrawn();
  await visited.keepPicture('hall');

  for (const node of [345, 1900, 1901]) await visited.act({ kill: { node } });
  const far = await pin(visited, 'n0346');
  await pin(visited, '2 nodes');
  await visited.keepPicture('hall-failures');

  await visited.press('Pod 2');
  await visited.page.mouse.move(0, 0);
  await visited.settle();
  assert.notEqual(await camera(visited), null);
  const near = await pin(visited, 'n0346');
  assert.ok(Math.abs(near[2] - near[0] - (far[2] - far[0])) < 1, 'a pin keeps its size');
  await visited.keepPicture('hall-pod');

  await visited.key('Escape');
  await visited.settle();
  assert.equal(await camera(visited), null);

  await visited.act('show_next_down');
  await visited.settle();
  await visited.keepPicture('hall-node');
  await visited.act({ open_node: 100 });
  await visited.settle();
  await visited.until('the parts are named', (now) => now.captions.labels.includes('GPU 0'));
  await visited.keepPicture('hall-open-node');
  assertNoErrors(visited);
});

test('the hall numbers its failures, and its controls replay them', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&scene=llama3&checkpoint=2h&t=7200&paused=1' });
  await visited.untilText(/GPUs × 1 h 2\d min/);
  await pin(visited, '1');
  await pin(visited, 'n1123');
  await visited.untilNote(/of 16 spares left/);
  const { captions } = await visited.state();
  const pods = captions.placed_labels.filter((label) => label.text.startsWith('Pod'));
  assert.notEqual(pods.length, 0);
  for (const { text, rect: [left, top, right, bottom] } of captions.notes) {
    assert.ok(pods.every(({ rect }) => rect[2] <= left || right <= rect[0] || rect[3] <= top || bottom <= rect[1]), `${text} covers a pod's name`);
  }

  await visited.press(/^With a checkpoint every/);
  await visited.press('Decrease spare nodes');
  await visited.until('the same moment', (state) => state.now_micros === 7200e6 && !state.playing);
  await visited.untilText(/GPUs × \d+ min/);
  await visited.untilText(/failures at 01:03 and 01:09/);
  await visited.untilNote(/of 8 spares left/);
  assertNoErrors(visited);
});

test('on a phone, a tap on distant racks zooms in on their pod', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&nodes=2048&i=20:crash_node:n1400&t=30&paused=1', settings: PHONE });
  // This close to the right edge, the pin's name is left of its foot.
  const [, , right, bottom] = await pin(visited, 'n1401');
  await visited.keepPicture('hall-phone');
  await visited.tap(right - 11, bottom - 5);
  await visited.settle();
  assert.match((await camera(visited)) ?? '', /^-?\d/);
  await visited.keepPicture('hall-phone-pod');
  assertNoErrors(visited);
});

test('a camera from a phone, where the pods are stacked, shows the same pod on a desktop', FULL, async (t) => {
  const hash = 'v=1&nodes=2048&i=20:crash_node:n1900&t=30&paused=1';
  const phone = await visitReady(t, { hash, settings: PHONE });
  await pin(phone, 'n1901');
  await phone.act({ show_pod: 7 });
  await phone.settle();
  const cam = (await camera(phone)) ?? assert.fail();
  for (const settings of [PHONE, {}]) await pin(await visitReady(t, { hash: `${hash}&cam=${cam}`, settings }), 'n1901');
});
