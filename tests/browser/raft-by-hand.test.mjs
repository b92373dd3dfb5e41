// Raft by hand, used as a lecturer would.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { user } from './harness/classroom.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

test('typed logs, a previewed refusal, Undo, a link and a slide', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&scene=raft' });
  const { page } = visited;
  await visited.press('Examples');
  await visited.press('Type your own logs');
  await page.getByRole('textbox').fill('1 1 3\n1 2 3\n1');
  await page.getByText('This breaks Log Matching').waitFor();
  await page.getByRole('textbox').fill('S1 1 1\nS2 1 1\nS3 2');
  await page.getByText(/No run reaches these logs.*S1 and S2/).waitFor();
  await page.getByRole('textbox').fill('');
  await page.keyboard.type('a 1 1 1\nb 1 2\nc 1');
  await page.locator('[data-intents*="c 1"]').click();

  await visited.press('Replica A');
  await visited.press('Time out');
  await page.getByRole('button', { name: 'RequestVote, A to B' }).press('Enter');
  await visited.untilCaption(/B will refuse to vote for A/);
  await visited.press('Deliver');
  await visited.untilCaption(/B refuses to vote for A/);
  await visited.press('Drop all');
  await visited.untilCaption(/is lost/);
  await visited.key('u');
  await visited.untilCaption(/B refuses/);
  for (const caption of [/C votes for A/, /A wins.*from C and itself. B refused/, /B and C reject/]) {
    await visited.press('Deliver all');
    await visited.untilCaption(caption);
  }
  await visited.act({ raft: { do: 'deliver' } });
  await page.waitForURL(/scene=raft&logs=1.1.1,1.2,1&moves=timeout:A,deliver:AB,wave,wave,wave,deliver$/);
  await page.reload();
  await visited.ready();
  await page.getByRole('img', { name: /A: Leader, term 3.* B: Follower, term 3, log 1 1 1/ }).waitFor();

  await visited.act({ export: 'open' });
  const [file] = await Promise.all([page.waitForEvent('download'), visited.press('Slide as SVG')]);
  assert.match(await readFile(await file.path(), 'utf8'), />Leader</);
  assertNoErrors(visited);
});

test('a clicker goes through Figure 8 in both directions, and Play finishes it', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&scene=cluster&paused=1&present=menu' });
  await visited.press('Demos');
  await visited.press('Figure 8');
  await visited.untilCaption(/\(a\)/);
  for (const [key, panel] of [['PageDown', 'b'], ['PageDown', 'c'], ['PageUp', 'b']]) {
    await visited.key(key);
    await visited.untilCaption(new RegExp(`\\(${panel}\\)`));
  }
  await visited.act({ set_speed: 30 });
  await visited.act('play');
  await visited.untilCaption(/\(d\)/);
  await visited.until('it pauses at the end', (state) => !state.playing);
  assertNoErrors(visited);
});

test('Figure 7 is handed out as a question', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&scene=raft&example=figure-7-term-8' });
  const { page } = visited;
  const { click, copied } = user(visited);
  await visited.act({ teach: 'hand_out' });
  await click('Create link');
  const link = await copied();
  await page.keyboard.press('Escape');
  await page.goto(link);
  /** @param {string} name @param {string} votes */
  async function select(name, votes) {
    await visited.press(`${name} could win`);
    await page.getByLabel(`Votes for ${name}`).fill(votes);
  }
  await select('C', '5');
  await select('D', '6');
  await visited.press('Check my answer');
  await visited.untilText(/No, check your replicas and their votes/);
  await select('A', '4');
  await page.getByLabel('Votes for D').press('Enter');
  await visited.untilText(/4 of 7 votes: A, B, E and F/);
  assertNoErrors(visited);
});
