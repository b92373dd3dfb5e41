// Links as people use them: the address, Share, labs, dropped files, and a moment that is far away.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { PHONE, siteAddress, useBrowser } from './harness/browser.mjs';
import { linkOf, openLink, opened } from './harness/links.mjs';
import { FULL, PUBLISHED } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

/** @param {string} name */
const keptFile = (name) => readFile(new URL(`../compatibility/files/${name}`, import.meta.url));

test('the address is clean until the visitor acts, follows without history, and survives a reload', async (t) => {
  // Timers fire at once, so that a wrong write would have come by the time the test looks.
  const hurryTimers = () => {
    const set = window.setTimeout;
    Reflect.set(window, 'setTimeout', (/** @type {() => void} */ run, ms = 0) => set(run, [400, 5000].includes(ms) ? 0 : ms));
  };
  const visited = await visitReady(t, { prepare: (page) => page.addInitScript(hurryTimers) });
  const { page } = visited;
  await visited.until('time passes', (state) => state.now_micros > 630e6);
  assert.equal(await page.evaluate(() => location.hash), '');
  const entries = await page.evaluate(() => history.length);
  await visited.act({ kill: { node: 5 } });
  const first = await (await page.waitForFunction(() => location.hash.includes('crash_node:n06') && location.hash)).jsonValue();
  await page.waitForFunction((first) => location.hash !== first, first);
  for (const intent of ['pause', { open_tab: 'queue' }, { select: { rack: 2 } }, 'frame']) {
    await visited.act(intent);
    // Two moves within one frame would share a history entry.
    await opened(visited);
  }
  await page.waitForFunction(() => /paused=1&tab=queue&sel=rack:2&cam=/.test(location.hash));
  const [before, link] = [await visited.state(), await linkOf(visited)];
  assert.equal(await page.evaluate(() => history.length), entries + 3, 'only opening Details, selecting the rack and zooming in on it add entries');

  await page.reload();
  await visited.ready();
  assert.equal((await opened(visited)).digest, before.digest);
  assert.equal(await linkOf(visited), link);
  await page.evaluate(() => { location.hash = 'v=1&amp;seed=5&amp;t=20&amp;paused=1).'; });
  await visited.until('the new link', (state) => state.seed === 5 && state.now_micros === 20e6);
  await page.goBack();
  await visited.until('the old link', (state) => state.digest === before.digest);
  for (const [hash, said] of [['v=3', 'newer version of Switchyard'], ['policy=best', 'unknown policy']]) {
    await page.evaluate((hash) => { location.hash = hash; }, hash);
    await page.locator('#notice').getByText(said).waitFor({ state: 'attached' });
    assert.equal(await page.evaluate(() => location.hash), `#${link}`);
  }
  assertNoErrors(visited);
});

test('a lab comes back at its step and goes on; a comparison with its results', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&lab=backfill&seed=5' });
  assert.deepEqual((await opened(visited)).lab, { name: 'backfill', step: 'look', ready: true });
  await visited.act({ lab: 'next' });
  await visited.press('Earlier');
  await visited.until('the third step', (state) => state.lab?.step === 'act' && state.lab.ready);
  const link = await linkOf(visited);
  assert.equal(link, 'v=2&lab=backfill&seed=5&step=act&path=n,a2');

  const compared = 'v=2&lab=backfill&questions=0&t=60&paused=1&compare=easy,fcfs&compare_limits=exact&tab=compare';
  assert.equal((await openLink(visited, compared)).lab, null);
  const { compare } = await visited.until('the results', (state) => state.compare.stage === 'done');
  assert.match(compare.command, /--policies easy,fcfs/);
  assert.equal(await linkOf(visited), compared);

  await openLink(visited, link);
  await visited.press('Turn on backfill');
  await visited.until('the next step plays', (state) => state.lab?.step !== 'act' && state.backfill);
  await openLink(visited, `${link}&step=see&path=n,a2,b0,n,n`);
  await visited.untilText(/job 2 doesn't finish any sooner/, 'Your answer');
  assertNoErrors(visited);
});

test('a far moment shows progress in place of the first screen, and can be stopped or cancelled', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&seed=9&t=1e99', wait: false });
  const { page } = visited;
  await page.locator('#opening.covers').getByText(/^Simulated .+ of /).waitFor();
  assert.equal((await visited.state()).now_micros, 0, 'the usual run is not simulated');
  await visited.act({ set_speed: 7 });
  await page.getByRole('button', { name: 'Stop here' }).click();
  const stopped = await visited.until('the act that has waited for the run', (state) => !state.opening && state.speed === 7);
  assert.ok(stopped.seed === 9 && stopped.now_micros > 0 && !stopped.playing);
  await page.waitForFunction(() => location.hash === `#${window.wasmBindings.switchyard_link()}`);
  // The card must also be reachable over a modal dialog.
  await visited.act('toggle_help');
  await page.locator('dialog:modal').waitFor();
  for (const hash of ['t=1e99', 'nodes=2048&policy=conservative&from=1e6&t=1e99']) {
    await page.evaluate((hash) => { location.hash = hash; }, hash);
    await page.locator('#opening').getByRole('button', { name: 'Cancel' }).click();
    assert.equal((await opened(visited)).digest, stopped.digest);
  }
  assertNoErrors(visited);
});

test('Restart keeps all of a link, and a comparison on the default cluster comes back', FULL, async (t) => {
  const visited = await visitReady(t);
  for (const link of ['v=2&policy=fcfs&lease=100&t=30&paused=1', 'v=2&from=7200&from_limits=exact&t=7200&paused=1']) {
    const { digest } = await openLink(visited, link);
    await visited.act({ kill: { node: 5 } });
    await visited.until('the act', (state) => !state.nodes[5].up);
    await visited.act('same_start_again');
    assert.equal((await visited.until('the start', (state) => state.nodes[5].up && !state.playing)).digest, digest);
    assert.equal(await linkOf(visited), link);
  }
  const compared = 'v=2&lab=backfill&questions=0&t=60&paused=1&compare=easy,fcfs&compare_yard=1&results=0&tab=compare';
  await openLink(visited, compared);
  await opened(visited);
  assert.equal(await linkOf(visited), compared);
  assertNoErrors(visited);
});

test('an election in a link plays in slow motion, from before it or from within', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 't=30&paused=1' });
  const { leader } = await opened(visited);
  for (const moment of [29, 30.1]) {
    const began = performance.now();
    await openLink(visited, `i=30:crash_replica:${leader}&t=${moment}&speed=3600&paused=1`);
    await visited.act('play');
    await visited.until('a new leader', (state) => state.leader && state.leader !== leader);
    // Slow motion keeps to the wall clock: on no machine do the votes take less than four seconds.
    assert.ok(performance.now() - began > 3500);
  }
});

test('a mistyped lab is named, whatever the server answers', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'lab=bakfill' });
  await visited.page.locator('#notice').getByText('no lab named "bakfill"').waitFor({ state: 'attached' });
  for (const status of [200, 403]) {
    await visited.page.route(`**/labs/x${status}.json`, (route) => route.fulfill({ status, body: '<!doctype html>' }));
    await openLink(visited, `lab=x${status}`);
    assert.match((await visited.page.textContent('#notice')) ?? '', new RegExp(`the lab "x${status}" failed to load. Check that it is listed`));
  }
  await openLink(visited, 't=1');
  assert.ok(await visited.page.isHidden('#notice'));
});

test('a dropped scenario stays out of the address, also when it is kept over a failure', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'seed=5&t=1' });
  const { page } = visited;
  await opened(visited);
  await visited.dropBytes('a.json', '{"version":1,"name":"secret"}');
  await page.waitForFunction(() => !/seed=5&t=|page=files$/.test(location.hash));
  assert.equal(await page.evaluate(() => location.hash), '');
  assert.match(await linkOf(visited), /&z=/);
  await page.evaluate(() => window.switchyardShell.fail('context-lost'));
  await Promise.all([page.waitForEvent('load'), page.click('#reload')]);
  await visited.ready();
  assert.equal((await opened(visited)).scenario, 'secret');
  assert.equal(await page.evaluate(() => location.hash), '');
});

test('Share copies link, embed and report; of a trace they tell nothing, and its owner gets the same run', async (t) => {
  const [trace, conf] = [await keptFile('sacct.txt'), await keptFile('slurm.conf')];
  const visited = await visitReady(t, { query: 'theme=dark' });
  const { page } = visited;
  await visited.dropBytes('secret.conf', conf);
  await visited.until('the slurm.conf', (state) => state.notice.includes('secret.conf'));
  await visited.dropBytes('secret.txt', trace);
  await visited.until('the report', (state) => state.import);
  for (const intent of [{ run_imported: { fleet: 'described' } }, { kill: { node: 1 } }]) await visited.act(intent);
  await visited.until('the run', (state) => state.scenario === 'secret.txt' && state.accepted > 0);
  await visited.act('pause');
  const before = await visited.until('the pause', (state) => state.digest);
  await visited.press('Menu');
  await visited.press('Share or export');
  await page.locator('#share').getByText(/stay private/).waitFor();
  const copied = [];
  for (const [name, said] of [['Copy link', 'Link'], ['Copy report', 'Report']]) {
    await page.getByRole('button', { name }).click();
    await page.getByText(`${said} copied.`).waitFor();
    copied.push(await page.evaluate(() => navigator.clipboard.readText()));
  }
  const [site, link] = [await siteAddress(), await linkOf(visited)];
  assert.match(link, /^v=2&trace=\w{8}&trace_conf=\w{8}&trace_instant=1&i=[\d.]+:crash_node:1&t=[\d.]+(&event=\d+)?&paused=1$/);
  assert.equal(copied[0], `${site}#${link}`);
  assert.ok(copied[1].endsWith(`Digest: ${before.digest}\nLink: ${copied[0]}`) && !copied[1].includes('secret'), copied[1]);
  await page.getByRole('button', { name: 'Embed', exact: true }).click();
  await page.getByText('Your files aren’t in this code').waitFor();
  assert.doesNotMatch(await page.getByLabel('Embed code').inputValue(), /label=|poster=|secret/);
  await page.keyboard.press('Escape');
  await page.locator('#share').waitFor({ state: 'detached' });

  const receiver = await visitReady(t, { hash: link, wait: false });
  for (const [asked, name, bytes] of /** @type {const} */ ([['Drop the same trace', 'a.txt', 'hello'], ['not a trace', 'a.swf', await keptFile('jobs.swf')], ['a different trace', 'b.txt', trace], ['slurm.conf', 'c.conf', conf]])) {
    await receiver.page.locator('#opening').getByText(asked).waitFor();
    await receiver.dropBytes(name, bytes, { wait: false });
  }
  assert.equal((await opened(receiver)).digest, before.digest);
  assertNoErrors(visited);
  assertNoErrors(receiver);
});

test('a phone shares by its own sheet; a denied clipboard leaves the text selected; a newer link gets a sentence', FULL, async (t) => {
  const phone = () => {
    window.got = [];
    navigator.canShare = () => true;
    navigator.share = async (data) => { window.got.push(data?.url); };
    navigator.clipboard.writeText = () => Promise.reject(new Error('denied'));
    document.execCommand = () => false;
  };
  const visited = await visitReady(t, { hash: 'v=2&seed=5', settings: PHONE, prepare: (page) => page.addInitScript(phone) });
  const { page } = visited;
  assert.match((await page.textContent('#notice')) ?? '', /newer version of Switchyard/);
  assert.equal((await visited.state()).seed, 56);
  const link = 'v=2&t=30&paused=1&tab=raft&sel=node:1&cam=-23,29.5,2.5,0,1,0';
  await openLink(visited, link);
  for (const name of ['Menu', 'Share or export']) await visited.tapControl(name);
  await page.getByRole('button', { name: 'Send…' }).tap();
  await page.getByRole('button', { name: 'Copy link' }).tap();
  await page.getByText('Copy the selected text manually').waitFor();
  const url = `${await siteAddress()}#${link}`;
  assert.deepEqual(await page.evaluate(() => [...window.got, String(getSelection())]), [url, url]);
  assertNoErrors(visited);
});

test('the menu leads to the manual, and Learn to the essay', { ...PUBLISHED, ...FULL }, async (t) => {
  const visited = await visitReady(t);
  for (const [place, item, folder] of [['Menu', 'Manual', 'manual'], ['Learn', 'Why is my job pending?', 'essay'], ['', 'Four beliefs, tested', 'essay/beliefs']]) {
    if (place) await visited.press(place);
    const [tab] = await Promise.all([visited.page.waitForEvent('popup'), visited.press(item)]);
    await tab.waitForURL(`**/${folder}/index.html`);
    await tab.close();
  }
});
