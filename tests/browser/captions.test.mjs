// Captions: what they say, where they lie, how long they stay, and asking the scene what its objects are.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

/**
 * Waits for a caption, and checks that it is in its band and that the scene's notes are on the page, below the band.
 * @param {Visit} visited
 * @param {RegExp} words
 */
async function captioned(visited, words) {
  await visited.untilCaption(words);
  const shown = await visited.text('What is happening');
  assert.match(shown.replaceAll('\n', ' '), new RegExp(words.source.replace(/\$$/, '')));
  const state = await visited.state();
  const { width, height } = visited.page.viewportSize() ?? assert.fail();
  const taken = state.captions.bubbles.map((band) => band.rect);
  assert.equal(taken.length, 1, 'one caption at a time');
  for (const { text, rect } of state.captions.notes) {
    const [left, top, right, bottom] = rect;
    assert.ok(left >= 0 && top >= 0 && right <= width && bottom <= height, text);
    assert.deepEqual(taken.filter(([l, t, r, b]) => l < right && left < r && t < bottom && top < b), [], text);
    taken.push(rect);
  }
  return state;
}

test('a caption stays during a pause, and goes with a seek or its key', FULL, async (t) => {
  const visited = await visitReady(t);
  await visited.pauseAt(600);
  await visited.key('k');
  await captioned(visited, /^With no leader/);
  await visited.key('e');
  const won = /^Replica [A-E] won 3 of 5 votes/;
  await captioned(visited, won);
  await visited.settle();
  assert.match((await visited.state()).captions.title, won);

  await visited.act({ seek: { secs: 590 } });
  const before = await captioned(visited, /^Break this simulated GPU cluster/);
  assert.deepEqual([before.captions.notes, before.captions.dimmed], [[], false]);
  await visited.press('Return to the present', 'What is happening');
  await captioned(visited, won);
  await visited.key('n');
  const off = await captioned(visited, /^Break this simulated GPU cluster/);
  assert.deepEqual([off.captions.notes, off.captions.dimmed], [[], false]);
  assertNoErrors(visited);
});

test('a partition is explained on a phone and in a small frame', async (t) => {
  const visited = await visitReady(t, { settings: { ...PHONE, deviceScaleFactor: 1 } });
  await visited.pauseAt(600);
  await visited.act({ partition: ['n0', 'n1', 'n2', 'n3'] });
  await captioned(visited, /^Rack R1 is cut off, but its jobs keep running\. .* for 5 min, it must stop its jobs/);
  await visited.untilNote(/^R1 cut off$/);
  await visited.page.setViewportSize({ width: 800, height: 450 });
  await visited.runTo(920);
  await captioned(visited, /^Rack R1 stayed cut off and stopped its jobs\. Any work that wasn't saved is lost/);
  assertNoErrors(visited);
});

/** @type {[number, number]} The election timer of the leftmost replica, on a page of 1280 by 720. */
const TIMER = [144, 486];

test('objects explain themselves by key, hover and click; jobs that backfill would have started are circled', FULL, async (t) => {
  const visited = await visitReady(t);
  await visited.pauseAt(600);
  await visited.settle();
  await visited.key('i');
  await captioned(visited, /^Job In the queue, .* time limit/);
  await visited.press('Next');
  await visited.untilCaption(/^Scheduler The light/);
  for (let step = 0; step < 30; step += 1) {
    const { title, body } = (await visited.state()).captions;
    if (title === 'Election timer') break;
    await visited.act('explain_next');
    await visited.until('the next object', (state) => state.captions.body !== body);
  }
  await captioned(visited, /^Election timer Each message/);
  await visited.untilNote(/^Election timer$/);
  await visited.key('Escape');
  await visited.page.mouse.move(...TIMER);
  await visited.until('the tag alone', ({ captions }) => captions.hover?.startsWith('Election timer') && captions.title.startsWith('Break this'));
  await visited.click(...TIMER);
  await captioned(visited, /^Replica A /);
  await visited.locate('Kill');

  await visited.key('b');
  await visited.runTo(1800);
  await captioned(visited, /GPUs sit idle, because no job may pass job \d+\./);
  await visited.settle();
  const state = await visited.until('the circles are explained', ({ captions }) => captions.labels.includes('With backfill, the circled jobs would start now'));
  assert.ok(state.captions.ringed.length > 0 && state.captions.ringed.length <= 3);
  assertNoErrors(visited);
});
