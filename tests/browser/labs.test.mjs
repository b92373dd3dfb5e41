// Each lab from the list to its end, by clicks and keys, with guesses that don't come true.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { CAPTION, reach, WAYS } from './harness/labs.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

test('all labs, one after the other', async (t) => {
  const visited = await visitReady(t);
  await visited.press('Learn');
  await visited.press(/^1\. Backfill/);
  for (const [name, moves] of Object.entries(WAYS)) {
    for (const [step, control, says, region = 'Lab'] of moves) {
      await reach(visited, name, step);
      if (says) await visited.untilText(says, region);
      await (control.length === 1 ? visited.key(control) : visited.press(control));
    }
  }
  assert.equal((await visited.text()).match(/ done\s/g)?.length, Object.keys(WAYS).length);
  assertNoErrors(visited);
});

test('a visitor strays, goes back, acts early, starts again and leaves', async (t) => {
  const visited = await visitReady(t);
  await visited.key('g');
  await visited.press(/^11\. Raft leader election/);
  const first = await reach(visited, 'leader-lost', 'look');
  await visited.key('p');
  await visited.press('Return to the lab');
  await visited.until('the partition is undone', (state) => state.digest === first.digest && state.lab?.ready);

  await visited.key('k');
  const watched = await visited.until('the election, at its own speed', ({ lab }) => lab?.step === 'see' && lab.ready);
  await visited.press('Back', 'Actions');
  await reach(visited, 'leader-lost', 'look');
  await visited.key('k');
  assert.equal((await reach(visited, 'leader-lost', 'see')).digest, watched.digest);

  await visited.key('r');
  assert.equal((await reach(visited, 'leader-lost', 'look')).digest, first.digest);
  await visited.press('Exit lab');
  await visited.until('the default cluster', (state) => state.lab === null && state.playing && state.running > 10);
  assertNoErrors(visited);
});

test('a missing lab and a mistake are told; a dropped lab plays until another run begins', async (t) => {
  const visited = await visitReady(t);
  await visited.act({ lab: { open: 'nowhere' } });
  await visited.untilText(/nowhere can't be opened: the server responded with status 404/);
  const example = (await readFile(new URL('../../docs/labs.md', import.meta.url), 'utf8')).split(/```(?:json\n)?/)[1];
  await visited.dropBytes('mine.json', example.replace('{since_act}', '{since}'));
  await visited.untilText(/mine.json can't be opened: line 13, column \d+: unknown metric "since"/);
  await visited.page.locator('#live', { hasText: "mine.json can't be opened" }).waitFor({ state: 'attached' });
  await visited.dropBytes('mine.json', example);
  await visited.press('Immediately', 'Actions');
  await visited.press('Kill the node', 'Actions');
  await reach(visited, 'mine.json', 'why');
  await visited.untilText(/Job 1 restarted after \d+ s/, CAPTION);
  await visited.act({ new_run: { seed: 1 } });
  await visited.until('the lab has ended', (state) => state.lab === null);
});
