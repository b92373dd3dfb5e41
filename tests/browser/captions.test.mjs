// Captions: what they say, where they lie, how long they stay, and asking the scene what its objects are.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { State } from './harness/types.js' */
/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

/**
 * @param {State} state
 * @param {RegExp} words
 */
const bubbleWith = (state, words) => state.captions.bubbles.find((bubble) => words.test(bubble.text));

/**
 * Waits for a caption, and checks that no bubble leaves the page or lies on a panel or another bubble.
 * @param {Visit} visited
 * @param {RegExp} words
 */
async function captioned(visited, words) {
  const state = await visited.until(`the caption ${words}`, (state) => bubbleWith(state, words));
  const { width, height } = visited.page.viewportSize() ?? assert.fail();
  const taken = [...state.captions.panels];
  assert.ok(taken.length >= 4, 'bar, dock, tape and card are known');
  for (const { text, rect } of state.captions.bubbles) {
    const [left, top, right, bottom] = rect;
    assert.ok(left >= 0 && top >= 0 && right <= width && bottom <= height, text);
    assert.deepEqual(taken.filter(([l, t, r, b]) => l < right && left < r && t < bottom && top < b), [], text);
    taken.push(rect);
  }
  return { state, anchor: bubbleWith(state, words)?.anchor ?? [] };
}

test('an election is told step by step; captions stay in a pause and go with a seek or their key', async (t) => {
  const visited = await visitReady(t);
  const { leader } = await visited.pauseAt(600);
  await visited.key('k');
  const silence = await captioned(visited, new RegExp(`^${leader} is off.* one of five`));
  assert.equal(silence.state.captions.phase, 'Silence');
  await visited.act({ set_speed: 0.01 });
  await visited.key('e');
  const won = await captioned(visited, /^3 of 5 votes: . leads\. It heard nothing for \d s/);
  await visited.settle();
  assert.ok(bubbleWith(await visited.state(), new RegExp(`${won.state.leader} leads`)));

  await visited.act({ seek: { secs: won.state.now_micros / 1e6 - 0.002 } });
  const voting = await captioned(visited, /It asks for votes\. Real vote: its own.* of the 3 it needs/);
  assert.equal(voting.state.captions.phase, '3 of 5 must agree');
  await visited.act({ seek: { secs: 590 } });
  assert.equal(bubbleWith((await captioned(visited, /is first in line/)).state, /vote/), undefined);
  await visited.key('n');
  await visited.until('no captions', (state) => state.captions.bubbles.length === 0);
  assertNoErrors(visited);
});

test('a partition is told on a phone and in a small frame', async (t) => {
  const visited = await visitReady(t, { settings: { ...PHONE, deviceScaleFactor: 1 } });
  await visited.pauseAt(600);
  await visited.act({ partition: ['n0', 'n1', 'n2', 'n3'] });
  await captioned(visited, /^Rack R1 is cut off, but its jobs run on.* by 00:1[45]/);
  await visited.page.setViewportSize({ width: 800, height: 450 });
  await visited.act('play');
  await visited.seek(885);
  await captioned(visited, /^n0\d must have stopped by 00:1[45]:\d\d, so job \d+ can safely start again/);
  assertNoErrors(visited);
});

test('objects explain themselves by key, hover and click; jobs that backfill would have started are ringed', async (t) => {
  const visited = await visitReady(t);
  await visited.pauseAt(600);
  await visited.settle();
  await visited.key('i');
  await captioned(visited, /^A waiting job.* time limit/);
  for (let step = 0; step < 30; step += 1) {
    const { text } = (await visited.state()).captions.bubbles[0];
    if (text.startsWith('An election timer')) break;
    await visited.act('explain_next');
    await visited.until('the next object', (state) => state.captions.bubbles[0]?.text !== text);
  }
  const [x, y] = (await captioned(visited, /^An election timer/)).anchor;
  await visited.key('Escape');
  await visited.page.mouse.move(x, y);
  await visited.until('the tag alone', (state) => state.captions.hover?.startsWith('An election timer') && !bubbleWith(state, /timer/));
  await visited.click(x, y);
  await captioned(visited, /^An election timer/);

  await visited.key('b');
  await visited.page.evaluate(() => window.wasmBindings.switchyard_stop_at(1200e6));
  await visited.act('play');
  await visited.seek(1200);
  const { state } = await captioned(visited, /^Jobs in a ring would have started with backfill/);
  assert.ok(state.captions.ringed.length > 0 && state.captions.ringed.length < state.pending);
  assertNoErrors(visited);
});
