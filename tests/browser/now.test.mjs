// The forecast gives the times of `switchyard now`, and follows the scene.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { useBrowser } from './harness/browser.mjs';
import { CHECKOUT, CLI } from './harness/first-yard.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

const PANEL = 'Forecast';

/** @param {string[]} words */
async function now(...words) {
  const [program, ...args] = [...CLI, 'now', ...words];
  return (await promisify(execFile)(program, args, { cwd: CHECKOUT })).stdout;
}

/** @param {string} text */
const exactly = (text) => new RegExp(text.replace(/[.()[\]]/g, '\\$&'));

test('page and command give the same times for the example, with a drain from the view or the terminal', async (t) => {
  const printed = now('traces/snapshots/example.txt', '--job=4661', '--drain=gpu[01-04]', '--no-remedies', '--json');
  const visited = await visitReady(t);
  await visited.act('pause');
  await visited.key('9');
  await visited.press('Use your own snapshot');
  await visited.press('Take a snapshot');
  const [download] = await Promise.all([visited.page.waitForEvent('download'), visited.press('Save the script')]);
  assert.equal(await readFile(await download.path(), 'utf8'), await now('--script'));

  await visited.key('Escape');
  const { sentence, what_ifs: [drained] } = JSON.parse(await printed);
  await visited.untilCaption(/^Job 4661 should start around 15:09/);
  await visited.press('Try resuming the nodes');
  await visited.untilText(/Likely start\n14:51/, PANEL);
  await visited.press('Undo nodes gpu07 and gpu14 back in service');
  await visited.fill(/^Find a job/, '4661');
  await visited.press('Why');
  await visited.untilText(exactly(sentence));
  await visited.untilText(/13:40:00/);

  await visited.press('What if');
  await visited.fill('What to drain', 'gpu[01-04]\n');
  await visited.untilText(exactly(drained.detail), PANEL);
  await visited.press('Undo gpu[01-04] drained');
  await visited.act({ enter: 'scontrol update nodename=gpu[01-04] state=drain reason=fans' });
  await visited.untilText(exactly(drained.sentence.replace('gpu[01-04]', 'nodes gpu01, gpu02, gpu03 and gpu04')), PANEL);

  await visited.press(/pending job/i, 'Actions');
  await visited.press('Job 4661');
  await visited.until('the job is selected', (state) => JSON.stringify(state.selected).includes('4661'));
  assertNoErrors(visited);
});

test('a dropped Kueue dump says why a job is pending, and what reclaim would cost each team', async (t) => {
  const dump = 'traces/snapshots/kueue.yaml';
  const printed = now(dump, '--job=ocean', '--reclaim=on', '--no-remedies', '--json');
  const visited = await visitReady(t);
  await visited.drop(join(CHECKOUT, dump));
  await visited.untilText(/3 jobs running, 2 pending/);
  await visited.press('Open the forecast');
  await visited.untilCaption(/^Job \S+ is waiting/);
  await visited.key('Escape');
  await visited.untilText(/This Kueue cluster has 2 pending jobs/);

  const { sentence, what_ifs: [reclaim] } = JSON.parse(await printed);
  await visited.fill(/^Find a job/, 'ocean');
  await visited.untilText(exactly(sentence));
  await visited.untilText(/How Kueue decided/);

  await visited.press('What if');
  await visited.press('Turn on reclaim');
  await visited.untilText(exactly(reclaim.summary), PANEL);
  await visited.page.getByRole('row', { name: /^genomics 0 1 12\.0 / }).waitFor();
  await visited.press(/pending job/i, 'Actions');
  await visited.press('Quotas');
  await visited.untilText(/the queues right after your changes/);

  await visited.key('Escape');
  await visited.key('1');
  await visited.press('Job climate/ocean');
  await visited.untilText(/Job climate\/ocean is waiting for quota/);
  assertNoErrors(visited);
});
