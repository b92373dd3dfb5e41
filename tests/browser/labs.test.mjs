// Each lab from the list to its end, by clicks and keys, with guesses that don't come true.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

/**
 * The step to wait for, the button to press there (a single letter is a key), and what the card must say before.
 * @typedef {[string, string, RegExp?]} Move
 */

/** @type {Record<string, Move[]>} */
const WAYS = {
  backfill: [
    ['look', 'Next', /10 machines stand idle, 8 jobs wait/], ['guess', 'Later.'], ['act', 'b'],
    ['see', 'Next', /Mean wait.+34 min.+130 min\sYou said: Later.\sIt would, if/], ['goal', '10 min'],
    ['too-short', 'Try another limit', /stopped unfinished/], ['goal', '30 min'], ['met', 'Next', /00:25/],
    ['why', 'Show the command', /26.2 ± 4.7 h/], ['why', 'Next lab', /switchyard compare/],
  ],
  'time-limits': [
    ['look', 'Next'], ['guess', 'Shorter.'], ['act', 'Make all limits exact'], ['gap', 'Next'],
    ['see', 'Next', /103 min.+7 min/], ['because', 'Next'], ['story', 'Next'], ['real-log', 'Next'], ['why', 'Next lab'],
  ],
  priorities: [
    ['look', 'Next'], ['guess', 'Grows.'], ['act', 'Small first'], ['see', 'Next', /77 min.+173 min/],
    ['goal', 'Size: small', /Not met/], ['goal', 'Next', /4.5 h.+7.8 h/], ['why', 'Next lab'],
  ],
  'fair-share': [
    ['look', 'Next'], ['guess', 'Two each.'], ['act', 'Switch fair share on'], ['places', 'Next', /remembers/],
    ['see', 'Next', /30 min.+150 min/], ['why', 'Next lab'],
  ],
  'leader-lost': [
    ['look', 'Next'], ['guess', 'They stop.'], ['act', 'k'], ['see', 'Next', /They would, if/], ['guess-count', 'Just show me'],
    ['second', 'Switch the leader off'], ['third', 'k'], ['stuck', 'Switch C on again'], ['recovered', 'Next'], ['why', 'Next lab'],
  ],
  partition: [
    ['look', 'Cut R1 off'], ['guess', 'At once.'], ['twice', 'How is it done here?', /Copies of job 1, 2/],
    ['stopped', 'Next'], ['why', 'Next lab'],
  ],
  durable: [
    ['look', 'Submit my job'], ['accepted', 'Pull the plug', /after 2.0 s/], ['dark', 'Power on'], ['kept', 'Make it faster'],
    ['guess', 'On some of them.'], ['hasty', 'Submit my job'], ['fast', 'Next'], ['started', 'Pull the plug'],
    ['dark-hasty', 'Power on'], ['lost', 'Next', /0 of 5/], ['counted', 'Next'], ['why', 'Next lab'],
  ],
  'figure-8': [
    ['look', 'Cut, and submit my job'], ['two', 'k'], ['rival', 'E off, A on'], ['guess', 'No, a majority has it.'],
    ['silent', 'A off, E on', /4 of 5/], ['gone', 'Again, without that caution'], ['choose', 'Drop both rules'],
    ['promised', 'A off, E on'], ['broken', 'Next'], ['counted', 'Next'], ['why', 'Next lab'],
  ],
  'accounting-down': [
    ['look', 'Next'], ['guess', 'Everything.'], ['act', 'Freeze the database'], ['see', 'Thaw the database', /four records wait/],
    ['complete', 'Next'], ['guess-storage', 'New jobs.'], ['act-storage', 'Make it read-only'], ['refused', 'Next', /Yes\./], ['why', 'Next lab'],
  ],
  sandbox: [
    ['dares', 'Twenty faults in an hour'], ['faults', 'k'], ['faults', 'Other dares', /1 so far/], ['dares', 'Lose an accepted job'],
    ['lose', 'Check'], ['survived', 'Just tell me'], ['impossible', 'Other dares'], ['dares', 'Finish'], ['why', 'All labs'],
  ],
};

/**
 * Waits for a step, and stops its clock. Steps that are only watched pass as fast as the machine can.
 * @param {Visit} visited
 * @param {string} name
 * @param {string} step
 */
async function reach(visited, name, step) {
  await visited.page.waitForFunction(([name, step]) => {
    // Within the page, so that no frame passes between the look and the act.
    const app = window.wasmBindings;
    const { lab, playing } = JSON.parse(app.switchyard_state() || '{}');
    if (!lab?.ready) return false;
    const isThere = lab.name === name && lab.step === step;
    if (playing && isThere) app.switchyard_act('"pause"');
    else if (playing) app.switchyard_seek(1e12);
    return isThere && !playing;
  }, [name, step]);
  return visited.state();
}

test('all ten labs, one after the other', async (t) => {
  const visited = await visitReady(t);
  await visited.press('Labs');
  await visited.press(/^1\. Backfill/);
  for (const [name, moves] of Object.entries(WAYS)) {
    for (const [step, control, says] of moves) {
      await reach(visited, name, step);
      if (says) await visited.untilText(says, 'Lab');
      await (control.length === 1 ? visited.key(control) : visited.press(control, 'Lab'));
    }
  }
  assert.equal((await visited.text()).match(/ done\s/g)?.length, 10);
  assertNoErrors(visited);
});

test('a visitor strays, goes back, acts early, starts again and leaves', async (t) => {
  const visited = await visitReady(t);
  await visited.key('g');
  await visited.press(/^5\. Leader lost/);
  const first = await reach(visited, 'leader-lost', 'look');
  await visited.key('p');
  await visited.press('Return to the lab');
  await visited.until('the cut is taken back', (state) => state.digest === first.digest && state.lab?.ready);

  await visited.key('k');
  const watched = await visited.until('the election, at its own speed', ({ lab }) => lab?.step === 'see' && lab.ready);
  await visited.press('Back a step');
  await reach(visited, 'leader-lost', 'look');
  await visited.key('k');
  assert.equal((await reach(visited, 'leader-lost', 'see')).digest, watched.digest);

  await visited.key('r');
  assert.equal((await reach(visited, 'leader-lost', 'look')).digest, first.digest);
  await visited.press('Leave the lab');
  await visited.until('the first yard', (state) => state.lab === null && state.playing && state.running > 10);
  assertNoErrors(visited);
});

test('a missing lab and a mistake are told; a dropped lab plays until another run begins', async (t) => {
  const visited = await visitReady(t);
  await visited.act({ lab: { open: 'nowhere' } });
  await visited.untilText(/nowhere can't be played: the site answered with status 404/);
  const example = (await readFile(new URL('../../docs/labs.md', import.meta.url), 'utf8')).split(/```(?:json\n)?/)[1];
  await visited.dropBytes('mine.json', example.replace('{since_act}', '{since}'));
  await visited.untilText(/mine.json can't be played: line 13, column \d+: there is no figure "since"/);
  await visited.page.locator('#live', { hasText: "mine.json can't be played" }).waitFor({ state: 'attached' });
  await visited.dropBytes('mine.json', example);
  await visited.press('At once.');
  await visited.press('Switch it off');
  await reach(visited, 'mine.json', 'why');
  await visited.untilText(/started again after \d+ s/, 'Lab');
  await visited.act({ new_run: { seed: 1 } });
  await visited.until('the lab has ended', (state) => state.lab === null);
});
