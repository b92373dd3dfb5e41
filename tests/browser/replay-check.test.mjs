// The replay check opens for a history with recorded waits, and leads on to the scene, a what-if and a comparison.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';
import { assertLaidOut } from './harness/workspace.mjs';

/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

const DAY = 86_400;

/**
 * Two one-hour jobs fill the cluster each day for ten weeks from January 1, 2025. On January 15, it was down for 20 hours.
 * @param {string} header
 */
function history(header) {
  const rows = Array.from({ length: 140 }, (_, index) => {
    const day = Math.floor(index / 2);
    const wait = (index % 2) * 3600 + (day === 14 ? 72_000 : 0);
    return `${index + 1} ${day * DAY} ${wait} 3600 8 -1 -1 8 3600 -1 1 1 1 -1 -1 -1 -1 -1\n`;
  });
  return `${header}; UnixStartTime: 1735689600\n${rows.join('')}`;
}

/**
 * @param {Visit} visited
 * @param {string} fit
 */
const untilFit = (visited, fit) => visited.until(`a ${fit} fit`, (state) => state.replay_check?.fit === fit);

test('a history is checked, and its outage, weeks and results can be explored', async (t) => {
  const visited = await visitReady(t);
  await visited.dropBytes('history.swf', history('; MaxProcs: 8\n'));
  await visited.press(/^Replay \d/);
  assert.equal((await untilFit(visited, 'good')).playing, false);
  await visited.untilText(/Can you trust a what-if\?\nProbably\./, 'Replay check');
  await visited.keepPicture('replay-check');

  await visited.press('Inferred outages');
  await visited.untilText(/For 20 h, nothing was running/);
  await assertLaidOut(visited);
  await visited.press('Exclude this outage');
  await untilFit(visited, 'partial');
  await visited.press('Include this outage');
  await untilFit(visited, 'good');
  await visited.press('Calibrate');
  await untilFit(visited, 'partial');
  const [download] = await Promise.all([visited.page.waitForEvent('download'), visited.press('Export as CSV')]);
  assert.match(await readFile(await download.path(), 'utf8'), /^all,"All jobs",140,2828\.6,1800\.0$/m);
  await visited.press('Calibrate');
  await untilFit(visited, 'good');

  const weeks = visited.page.getByRole('slider', { name: /^Mean wait by week/ });
  await weeks.focus();
  await visited.frames(4);
  for (const key of ['ArrowRight', 'ArrowRight']) await visited.key(key);
  await visited.untilText(/Week of Jan 15, 2025\n.*Recorded 3\.4 h, replayed 3\.4 h/);
  await visited.key('Enter');
  const opened = await visited.until('the week', (state) => state.now_micros === 14 * DAY * 1e6 && !state.playing);
  assert.equal(opened.replay_check, null);
  assert.equal((await visited.runTo(14 * DAY + 600)).pending, 2, 'the scene has the inferred outage');
  await visited.page.waitForURL(/trace_calibrate=1/);

  await visited.press(/^Cluster:/);
  await visited.press('Replay check');
  await visited.press('Watch the replay');
  await visited.until('the replay', (state) => state.replay_check === null && state.playing && state.now_micros < 14 * DAY * 1e6);

  await visited.act({ open_tab: 'compare' });
  await visited.act({ compare: 'run' });
  const { compare } = await visited.until('the comparison', (state) => state.compare.stage === 'done');
  assert.match(compare.words, /The recorded mean wait is 47 min, which is a good fit\.$/);
  assert.match(compare.command, / --calibrate$/);

  await visited.act({ show_replay_check: true });
  await visited.press('Try a what-if');
  const asked = await visited.until('an answer', (state) => state.planner?.stage === 'done');
  assert.equal(asked.replay_check, null);
  assert.match(asked.planner?.command ?? '', / --calibrate$/);
  await visited.untilText(/The trace recorded a mean wait of 47 min, and the baseline is a good fit/);
  await visited.keepPicture('what-if-recorded');
  await visited.press('Change the baseline');
  await visited.locate('Calibrate: On');
  await assertLaidOut(visited);

  await visited.act({ show_replay_check: true });
  await visited.press('Calibrate');
  await untilFit(visited, 'partial');
  await visited.press('Try a what-if');
  await visited.untilText(/the baseline is a partial fit/);
  assertNoErrors(visited);
});

test('a guessed cluster takes its real size in Your files and in the check, and a script gets no check', async (t) => {
  const visited = await visitReady(t);
  await visited.dropBytes('history.swf', history(''));
  await visited.untilText(/A guessed cluster of/);
  await visited.act({ run_imported: { fleet: 'derived' } });
  assert.equal((await visited.until('the run', (state) => state.scenario === 'history.swf')).replay_check, null);

  await visited.act({ import: 'show' });
  await visited.fill('Real number of nodes', '2');
  await visited.untilText(/Your 2 nodes/);
  await visited.press(/^Replay \d/);
  await visited.until('the check on two nodes', (state) => state.replay_check?.stage === 'done' && state.nodes.length === 2);
  await visited.fill('Real number of nodes', '1\n');
  assert.equal((await untilFit(visited, 'good')).nodes.length, 1);
  await visited.key('Escape');
  await visited.until('the scene', (state) => state.replay_check === null && state.playing);
  assertNoErrors(visited);
});
