// The example article: what it says is what its runs do, and text and figures follow each other.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { PHONE, siteAddress, useBrowser } from './harness/browser.mjs';
import { preparedTab } from './harness/visit.mjs';

/** @import { Page } from 'playwright-core' */
/** @import { Figures, Job, Playback, SwitchYardElement } from '../../web/embed.js' */
/** @typedef {Playback & Figures & { story: string, job: Record<number, Job>, place: (id: number) => number }} Facts */
/** @typedef {(facts: Facts) => (string | boolean)[]} Claims Phrases that the passage must contain, and conditions that must hold. */

useBrowser();

/** @param {number | null} t */
const clock = (t) => (t === null ? 'never' : new Date(t * 1000).toISOString().slice(11, 16));
/** @param {Job} job */
const waited = ({ started, submitted }) => Math.round(((started ?? NaN) - submitted) / 60);
/** What the jobs of a lab need, by their numbers. @param {string} lab */
function needsOf(lab) {
  /** @type {string[]} */
  const rows = JSON.parse(readFileSync(new URL(`../../traces/labs/${lab}.json`, import.meta.url), 'utf8')).jobs;
  return rows.map((row) => row.split(',')).map((cells) => ({ minutes: Number(cells[2]) / 60, nodes: Number(cells[4]) }));
}
const needs = needsOf('backfill');
let waitWithoutBackfill = NaN;

/** @type {Record<string, { jobs: number[], passages: Claims[], experiments: RegExp[] }>} The last of `jobs` is the reader's. */
const SECTIONS = {
  order: {
    jobs: [1, 2, 3, 7],
    passages: [
      (f) => [`job ${f.selectedJob?.id}, which needs ${needs[7].nodes} nodes for ${needs[7].minutes} minutes`, `${f.nodes} nodes, ${f.idleNodes} are idle`, `number ${f.place(7)}`, `reason ${f.job[7].reason}`],
      (f) => [`Job ${f.queue[0].id} needs ${needs[3].nodes} nodes`, `reason is ${f.queue[0].reason}`, f.idleNodes === 10],
      (f) => [`At ${clock(f.job[3].started)}, job 2 completed and job 3 started`, f.job[2].state === 'completed', f.idleNodes === 0, `number ${f.place(7)}`],
      (f) => {
        waitWithoutBackfill = waited(f.job[7]);
        return [[1, 3].every((id) => f.job[id].state === 'completed'), `started at ${clock(f.job[7].started)}`, `${waitWithoutBackfill} minutes to do ${needs[7].minutes}`];
      },
    ],
    experiments: [/^Started at 03:00/, /^Started at 00:25/],
  },
  limit: {
    jobs: [2, 3, 4, 5, 6, 8, 7],
    passages: [
      (f) => [`Job ${f.queue[0].id} can’t start before ${clock(Number(f.job[2].started) + f.job[2].limit)}, when job 2`, `${f.idleNodes} nodes are free`, !f.backfill],
      (f) => [f.backfill, ...[4, 5, 6].flatMap((id) => [`on at ${clock(f.job[id].started)}. Jobs 4, 5, and 6`, f.t + f.job[id].limit < 3600]), `before ${clock(f.job[3].expected)}`, f.idleNodes === 0],
      (f) => ['job 8', f.job[8].state === 'running', f.job[8].submitted > f.job[7].submitted, needs[8].nodes > needs[7].nodes, f.job[7].state === 'pending', `${f.job[7].limit / 60} minutes`],
      (f) => [`At ${clock(Number(f.story.match(/(\d+):\{"order/)?.[1] ?? 0))}, you lowered your time limit to ${f.job[7].limit / 60}`, `started at ${clock(f.job[7].started)}`],
      (f) => [f.job[7].state === 'completed', `job 3 started at ${clock(f.job[3].started)}`, `${waited(f.job[7])} minutes instead of ${waitWithoutBackfill}`],
    ],
    experiments: [/^Started at 00:30.*timed out before finishing/, /^Started at 00:30.*It completed/, /^Still pending at 01:01/],
  },
  share: {
    jobs: [13, 14, 15, 6],
    passages: [
      (f) => [f.queue.every(({ account }) => account === 'climate'), `${f.pending + f.running} identical jobs, and ${f.running} of them`, f.idleNodes === 0, `job ${f.selectedJob?.id}, number ${f.place(6)}`],
      (f) => [`submitted ${f.queue.filter(({ account }) => account === 'vision').length} jobs`, [13, 14, 15].every((id) => f.place(id) <= 3), `number ${f.place(6)}`, f.job[6].reason === 'Priority'],
      (f) => [`${[13, 14, 15].filter((id) => f.job[id].state === 'running').length} of the ${f.finished} slots`, f.place(6) === 1, `changed to ${f.job[6].reason}`],
      (f) => [`started at ${clock(f.job[6].started)}`, ...[13, 14, 15].map((id) => `waited ${waited(f.job[id])} minutes`)],
    ],
    experiments: [/^Started at 01:00/, /^Started at 03:00/],
  },
};

/** @type {(...args: Parameters<typeof preparedTab>) => ReturnType<typeof preparedTab>} */
async function openArticle(t, options) {
  const tab = await preparedTab(t, options);
  await tab.page.goto(`${await siteAddress()}examples/why-waiting.html`);
  return tab;
}

/** Waits until the figure stands at a passage's moment, and the passage is marked. @type {(page: Page, id: string, t: number) => Promise<void>} */
async function untilAt(page, id, t) {
  await page.locator(`#${id}:has([data-t="${t}"][aria-current]) [data-live=clock]`, { hasText: clock(t) }).waitFor();
}

/** Scrolls a passage to just below its figure. @type {(page: Page, id: string, t: number) => Promise<void>} */
function read(page, id, t) {
  return page.locator(`#${id} [data-t="${t}"]`).evaluate((passage) => {
    scrollBy(0, passage.getBoundingClientRect().top - Number(document.querySelector('figure')?.offsetHeight) - 60);
  });
}

test('the article', async (t) => {
  const { page, errors } = await openArticle(t, {});
  assert.equal(await page.locator('script:not([src]), style, main [style]:not(switch-yard *)').count(), 0);

  for (const [id, { jobs, passages, experiments }] of Object.entries(SECTIONS)) {
    await t.test(`reading "${id}" drives its figure, which bears out every number`, async () => {
      const story = (await page.locator(`#${id} switch-yard`).getAttribute('state')) ?? '';
      const items = await page.locator(`#${id} li`).all();
      assert.equal(items.length, passages.length);
      for (const [index, item] of items.entries()) {
        const moment = Number(await item.getAttribute('data-t'));
        assert.equal(await item.locator('button').textContent(), clock(moment));
        await read(page, id, moment);
        await untilAt(page, id, moment);
        const states = await page.locator(`#${id} switch-yard`).evaluate((/** @type {SwitchYardElement} */ yard, jobs) => Promise.all(jobs.map((job) => yard.command({ name: 'selectJob', job }))), jobs);
        const state = states[jobs.length - 1];
        assert.ok(!state.private && state.t === moment);
        const job = Object.fromEntries(states.map(({ selectedJob }) => [selectedJob?.id, selectedJob]));
        const text = await item.locator('p').innerText();
        const claims = passages[index]({ ...state, story, job, place: (id) => state.queue.findIndex((job) => job.id === id) + 1 });
        assert.ok(claims.every((claim) => (typeof claim === 'string' ? text.includes(claim) : claim)), `${text}\n${claims.join('\n')}`);
        assert.doesNotMatch(claims.map(String).reduce((rest, claim) => rest.replace(claim, ''), text), /\d/, 'a number that nothing checks');
        assert.ok((await page.locator(`#${id} .reason`).innerText()).includes(state.selectedJob?.why ?? 'Started at'));
      }
      const rows = await page.locator(`#${id} aside p`).all();
      assert.equal(rows.length, experiments.length);
      for (const [index, row] of rows.entries()) {
        await row.locator('button').press('Enter');
        assert.match(await row.locator('output:not(:empty)').innerText(), experiments[index]);
      }
    });
  }

  await t.test('slider and Play move the text, and the story comes back after an experiment', async () => {
    await page.locator('#share input').fill('1860');
    await untilAt(page, 'share', 1860);
    assert.match(await page.locator('#share .status').innerText(), /Job 6: number 5 in the queue/);
    await page.locator('#share switch-yard').evaluate((/** @type {SwitchYardElement} */ yard) => yard.setSpeed(3000));
    await page.locator('#share .play').click();
    await page.locator('#share .transport', { hasText: /Play\s+02:10/ }).waitFor();
    const box = await page.locator('#share [data-t="7260"][aria-current]').boundingBox();
    assert.ok(box && box.y > 0 && box.y + box.height <= 720, JSON.stringify(box));
  });
  assert.deepEqual(errors, []);
});

test('on a phone with reduced motion the article loads nothing until a passage is tapped', async (t) => {
  const { page, errors } = await openArticle(t, { settings: { ...PHONE, deviceScaleFactor: 1, reducedMotion: 'reduce', colorScheme: 'light' } });
  await read(page, 'limit', 660);
  // Observers are told in the order of their creation, and a changed attribute has the element decide at once.
  await page.locator('#limit switch-yard').evaluate(async (yard) => {
    await new Promise((resolve) => new IntersectionObserver(resolve).observe(yard));
    yard.setAttribute('label', 'In view');
  });
  assert.equal(await page.locator('iframe').count(), 0);
  await page.locator('#limit [data-t="1560"] button').tap();
  await untilAt(page, 'limit', 1560);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), PHONE.viewport.width);
  assert.deepEqual(errors, []);
});
