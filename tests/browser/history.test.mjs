// Back, Forward and reloading: each page, lab, scene and demonstration has its own address, title and history entry.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { opened } from './harness/links.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

const HOME = 'Switchyard: a GPU cluster simulator';

/**
 * @param {import('./harness/visit.mjs').Visit} visited
 * @param {string} title
 * @param {RegExp} address
 */
async function arrive(visited, title, address) {
  const expected = [title === HOME ? HOME : `${title} – Switchyard`, address.source];
  await visited.page.waitForFunction(([title, address]) => document.title === title && new RegExp(address).test(location.hash), expected)
    .catch(async () => assert.fail(`expected ${expected}, but got ${await visited.page.title()} at ${visited.page.url()}`));
  return opened(visited);
}

/** @type {(visited: import('./harness/visit.mjs').Visit, by: number) => Promise<void>} */
const go = ({ page }, by) => page.evaluate((by) => history.go(by), by);

test('Back leads out of a node, from a lab to Learn, and on to the run as it was left', async (t) => {
  const visited = await visitReady(t);
  await visited.act('pause');
  await visited.act('kill_node');
  await visited.runTo(900);
  const at = (/** @type {RegExp} */ level) => visited.untilText(level, 'Breadcrumb');
  await visited.act({ open_node: 2 });
  await at(/Node n03$/);
  await visited.act('kill_leader');
  const { digest } = await visited.runTo(960);
  await visited.act({ open_node: 2 });
  await at(/Node n03$/);
  for (const [by, level] of /** @type {const} */ ([[-1, /cluster$/], [-1, /Node n03$/], [2, /Node n03$/]])) {
    await go(visited, by);
    await at(level);
  }
  await visited.press('Switchyard');
  await at(/cluster$/);
  assert.equal((await visited.state()).digest, digest, 'going up undoes nothing');
  await visited.press('Learn');
  await arrive(visited, 'Learn', /^#v=2&page=learn$/);
  await visited.press('Start the lab');
  await visited.press('Be the scheduler');
  await arrive(visited, 'Backfill', /lab=backfill\.2&step=place/);

  await go(visited, -1);
  await arrive(visited, 'Learn', /page=learn/);
  await visited.untilText(/Up next[\s\S]*Backfill \(started\)[\s\S]*0 of \d+ labs done, 1 started/);
  await go(visited, -1);
  assert.equal((await arrive(visited, HOME, /crash_node/)).digest, digest);
  await go(visited, 2);
  assert.equal((await arrive(visited, 'Backfill', /step=place/)).lab?.step, 'place');
  assertNoErrors(visited);
});

test('Scenes opens from its address, and Details offers only the views of the chosen scene', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&page=scenes' });
  await visited.untilText(/A small cluster\nPaused at/);
  await visited.press('Kubernetes quotas');
  assert.equal((await arrive(visited, 'Kubernetes quotas', /^#v=2&scene=quotas&t=228min&speed=10$/)).policy, 'kueue');
  await visited.press('Details');
  for (const control of ['Jobs', 'Filter jobs', 'Queues']) await visited.press(control);
  await visited.untilText(/quota/, 'Queues panel');
  // Details has an entry of its own.
  await go(visited, -2);
  await visited.untilText(/Kubernetes quotas\nPaused at/);
  await visited.press('Write a scheduler');
  await arrive(visited, 'Write a scheduler', /scene=scheduler/);
  await visited.locate('Run your scheduler');
  await visited.act({ open_tab: 'now' });
  await arrive(visited, 'Your files', /page=files/);
  assertNoErrors(visited);
});

test("going back keeps a run of the visitor's own files, which never gets into the address", FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&page=files' });
  await visited.untilText(/Drop files anywhere/);
  await visited.dropBytes('own.json', JSON.stringify({ version: 1, name: 'own', seed: 1, workload: { jobs: [{ at: '0 s', nodes: 1, runs: '9 h', limit: '9 h' }] } }));
  await visited.until('its run', (state) => state.scenario === 'own');
  await visited.act({ show_page: 'scenes' });
  await arrive(visited, 'Scenes', /page=scenes/);
  await go(visited, -1);
  assert.equal((await arrive(visited, HOME, /^$/)).scenario, 'own');
  assertNoErrors(visited);
});

test('Back returns to a forecast, and time stands still behind a page', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&page=files' });
  const { now_micros } = await opened(visited);
  await visited.settle();
  assert.equal((await visited.state()).now_micros, now_micros);
  await visited.press('Try a sample snapshot');
  await visited.locate(/^Find a job/);
  await visited.act({ lab: { open: 'backfill' } });
  await arrive(visited, 'Backfill', /lab=backfill/);
  await go(visited, -1);
  await visited.locate(/^Find a job/);
  assertNoErrors(visited);
});

test("a reload restores the sample's what-if, and the logo leads back to the first run", async (t) => {
  const visited = await visitReady(t);
  await visited.act('pause');
  await visited.act('kill_node');
  const { digest } = await visited.runTo(900);
  await visited.key('9');
  await visited.press('Try resuming the nodes');
  await arrive(visited, 'When will my job start?', /z=.*tab=now/);
  await visited.press('Switchyard');
  assert.equal((await arrive(visited, HOME, /crash_node/)).digest, digest);

  await go(visited, -1);
  await arrive(visited, 'When will my job start?', /z=.*tab=now/);
  await visited.page.reload();
  await visited.ready();
  await visited.untilText(/Likely start\n14:51/, 'Forecast');
  await visited.press('Switchyard');
  assert.equal((await arrive(visited, HOME, /crash_node/)).digest, digest);
  assertNoErrors(visited);
});

test('Your files still has the sample history after a reload', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&page=files' });
  await visited.press('Try a sample history');
  await visited.locate(/^Replay 691/);
  await visited.page.reload();
  await visited.ready();
  await visited.locate(/^Replay 691/);
  assertNoErrors(visited);
});

test('a demonstration plays from its address, and Back undoes it', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&scene=cluster&present=election' });
  await arrive(visited, 'Leader election demo', /present=election$/);
  await visited.untilCaption(/is down/);
  await visited.press('Back');
  await arrive(visited, 'Present', /present=menu$/);
  await visited.press('Demos');
  await visited.press('Node failure');
  await arrive(visited, 'Node failure demo', /present=node-failure$/);
  assert.doesNotMatch(visited.page.url(), /crash/);
  await go(visited, -1);
  await arrive(visited, 'Present', /present=menu$/);
  await visited.until('a healthy cluster', (state) => state.nodes.every((node) => node.up));
  assertNoErrors(visited);
});

test('each action links to its lab, even on a phone', FULL, async (t) => {
  const visited = await visitReady(t, { settings: PHONE, hash: 'v=1&scene=cluster&paused=1' });
  const labs = { kill_node: 'partition', kill_leader: 'leader-lost', partition_during_write: 'minority', toggle_backfill: 'backfill' };
  for (const [action, lab] of Object.entries(labs)) {
    await visited.act('same_start_again');
    // Until the next frame, the state still describes the old run, which is paused at the same time.
    await visited.frames(2);
    await visited.until('the start', (state) => state.now_micros === 600e6 && !state.playing);
    await visited.act(action);
    await visited.tapControl('About this model');
    await visited.page.locator(`a[href^="#v=2&lab=${lab}."]`).waitFor();
    if (lab !== 'backfill') await visited.key('Escape');
  }
  await visited.tapControl('Lab: Backfill');
  await arrive(visited, 'Backfill', /lab=backfill/);
  assertNoErrors(visited);
});

test('Back closes Share, whose link would be out of date', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&paused=1' });
  await visited.press('Scenes');
  await visited.press(/^Resume/);
  await visited.press('Menu');
  await visited.press(/^Share or export/);
  await visited.page.locator('#share').waitFor();
  await go(visited, -1);
  await visited.page.locator('#share').waitFor({ state: 'detached' });
  await visited.untilText(/./, 'Scenes');
  assertNoErrors(visited);
});

test('Back after a reload undoes nothing, and first closes each dialog', async (t) => {
  const visited = await visitReady(t, { hash: 'v=2&nodes=8&t=120&paused=1' });
  const { page } = visited;
  await visited.act({ open_tab: 'queue' });
  await page.waitForFunction(() => history.state.entry === 1);
  await visited.act({ kill: { node: 2 } });
  const { digest } = await visited.until('the kill', (state) => !state.nodes[2].up);
  await page.reload();
  await visited.ready();

  await visited.act('share');
  await page.waitForFunction(() => history.state.entry === 2);
  await page.goBack();
  await page.locator('#share').waitFor({ state: 'detached' });
  await page.goBack();
  await page.waitForFunction(() => history.state.entry === 0 && !location.hash.includes('tab=queue') && location.hash.includes('crash_node:n3'));
  assert.equal((await visited.state()).digest, digest);
  assertNoErrors(visited);
});
