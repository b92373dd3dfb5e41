// Labs from start to end, Learn, and visitors who don't follow the steps.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { LABS, labsFor, playLab, visitQuickly } from './harness/course.mjs';
import { CAPTION, reach } from './harness/labs.mjs';
import { FULL, IS_RELEASE } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

for (const [device, settings] of /** @type {const} */ ([['desktop', {}], ['phone', { ...PHONE, deviceScaleFactor: 1 }]])) {
  test(`labs on a ${device}, with the subject of each step in view`, device === 'phone' ? FULL : {}, async (t) => {
    const visited = await visitQuickly(t, { settings });
    const labs = labsFor(device);
    const others = LABS.filter((lab) => !labs.includes(lab)).map(({ name }) => name);
    await visited.page.evaluate((names) => localStorage.setItem('switchyard-labs-done', names), others.join(' '));
    // The expected texts go with the usual predictions, so only a lab's second run takes the opposite ones.
    const opposite = IS_RELEASE && device === 'phone';
    const problems = [];
    for (const { name } of labs) problems.push(...(await playLab(visited, name, { opposite })));
    assert.deepEqual(problems, []);
    await visited.press('All labs');
    // `WAYS` skips this lab's rounds, so it isn't done.
    await visited.untilText(new RegExp(`Up next\\s${labs[0].title}.+${labs[0].title} \\(started\\)`, 's'));
    assertNoErrors(visited);
  });
}

test('Learn suggests where to start, remembers finished labs, and has a glossary', async (t) => {
  const visited = await visitReady(t);
  await visited.press('Learn');
  await visited.untilText(/Start here\sBackfill/);
  await visited.press('Glossary');
  await visited.untilText(/Backfill\nStarting a job ahead of its turn/);
  await visited.press('Backfill');
  await reach(visited, 'backfill', 'look');

  await visited.page.evaluate(() => window.wasmBindings.switchyard_open_link('v=1&lab=time-limits.4&step=answer'));
  await reach(visited, 'time-limits', 'answer');
  await visited.page.evaluate(() => window.wasmBindings.switchyard_open_link('v=1&lab=mig&step=question'));
  await reach(visited, 'mig', 'question');
  await visited.press('Slots 5 and 6');
  await reach(visited, 'mig', 'answer');
  assert.match((await visited.page.getByRole('link', { name: "NVIDIA's MIG user guide" }).getAttribute('href')) ?? '', /^https:\/\/docs\.nvidia\.com\//);
  await visited.press('Next lab');
  await reach(visited, 'figure-8', 'lose');

  await visited.page.reload();
  await visited.ready();
  await visited.press('Learn');
  await visited.untilText(/Up next\sFair share.+Backfill \(started\).+Time limits \(started\).+MIG \(done\).+0 of 10 labs done/s);
  await visited.press('Reset progress');
  await visited.page.getByRole('button', { name: 'Cancel' }).click();
  assert.match(await visited.page.evaluate(() => localStorage.getItem('switchyard-labs-done') ?? ''), /mig/);
  await visited.press('Reset progress');
  await visited.page.getByRole('button', { name: 'Reset', exact: true }).click();
  await visited.untilText(/Start here.+0 of \d+ labs done/s);

  await visited.page.evaluate((names) => localStorage.setItem('switchyard-labs-done', names), LABS.map(({ name }) => name).join(' '));
  await visited.page.reload();
  await visited.ready();
  await visited.untilText(/You've finished the course/);
  assertNoErrors(visited);
});

test("an elective is played with the scene's own controls, and a link keeps the verdict", async (t) => {
  const visited = await visitQuickly(t, { hash: 'v=1&lab=broken-storage.2&step=reject' });
  await reach(visited, 'broken-storage', 'reject');
  /** @param {string} control */
  const cause = async (control) => {
    await visited.press('Start the clock');
    const { now_micros: start } = await reach(visited, 'broken-storage', 'reject-run');
    await visited.press(control);
    await visited.runTo(Math.ceil(start / 1e6) + 120);
  };
  await cause('Stall the storage');
  await reach(visited, 'broken-storage', 'reject-run');
  await visited.press('Skip ahead');
  await visited.untilText(/rejected 0 of the 3 jobs/, CAPTION);
  await visited.press('Try again');
  await reach(visited, 'broken-storage', 'reject');
  await cause('Make state read-only');
  await visited.press('Make state writable');
  await reach(visited, 'broken-storage', 'reject-result');
  const other = await visitQuickly(t, { hash: await visited.page.evaluate(() => window.wasmBindings.switchyard_link()) });
  await other.untilText(/A read-only state directory rejected \d jobs/, CAPTION);
  assertNoErrors(visited);
});

test("job 7's time limit can be dragged, and changed with the keyboard", FULL, async (t) => {
  const visited = await visitQuickly(t, { hash: 'v=1&lab=backfill&step=goal' });
  await reach(visited, 'backfill', 'goal');
  const [x, y] = await visited.locate('Time limit of job 7');
  const { mouse } = visited.page;
  for (const move of [() => mouse.move(x + 300, y), () => mouse.down(), () => mouse.move(x + 150, y), () => mouse.move(x + 45, y), () => mouse.up()]) {
    await move();
    await visited.frames(2);
  }
  await visited.locate('Try 40 min');
  const slider = visited.page.getByRole('slider', { name: 'Time limit of job 7' });
  assert.match((await slider.getAttribute('aria-valuetext')) ?? '', /Could run until 01:05 and delay job 3/);
  await slider.focus();
  await visited.frames(4);
  await visited.key('ArrowLeft');
  await visited.locate('Try 35 min');
  await visited.key('Enter');
  await reach(visited, 'backfill', 'met');
  assertNoErrors(visited);
});

test("a lab's slider follows the keyboard and a finger, and a link keeps its position", FULL, async (t) => {
  const visited = await visitQuickly(t, { hash: 'v=1&lab=checkpoints&step=why', settings: { ...PHONE, deviceScaleFactor: 1 } });
  const { digest } = await reach(visited, 'checkpoints', 'why');
  const slider = visited.page.getByRole('slider', { name: 'Checkpoint interval' });
  /** @param {string} start */
  const reads = (start) => slider.and(visited.page.locator(`[aria-valuetext^="${start}"]`)).waitFor({ state: 'attached' });
  await reads('5 min: Useful work 43%');
  await slider.focus();
  await visited.frames(4);
  await visited.key('End');
  await reads('3 h: Useful work 31%');
  const [x, y] = await visited.locate('Checkpoint interval');
  await visited.page.touchscreen.tap(x, y);
  await reads('20 min: Useful work 64%');
  assert.doesNotMatch(await visited.text('Diagram'), /45 min: Useful work/, 'only the tries are drawn');
  await visited.press('Show the answer');
  await reads('20 min (best)');
  assert.match(await visited.page.evaluate(() => window.wasmBindings.switchyard_link()), /s100\.4/);
  assert.equal((await visited.state()).digest, digest);
  assertNoErrors(visited);
});

test('a visitor strays, goes back, acts early, starts again and leaves', FULL, async (t) => {
  const visited = await visitReady(t);
  await visited.act({ lab: { open: 'leader-lost' } });
  const first = await reach(visited, 'leader-lost', 'look');
  await visited.key('p');
  await visited.press('Return to the lab');
  await visited.until('the partition is undone', (state) => state.digest === first.digest && state.lab?.ready);

  await visited.key('k');
  for (const phase of [/called a pre-vote/, /becomes a candidate/, /has 2 votes/]) {
    await visited.untilText(phase, CAPTION);
    await visited.press('Continue', 'Actions');
  }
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
  const example = (await readFile(new URL('../../docs/teach/labs.md', import.meta.url), 'utf8')).split(/```(?:json\n)?/)[1];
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
