// Stored assignments and links that the page must keep opening. If a test here fails, change the page.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { inflateSync } from 'node:zlib';
import { useBrowser } from '../browser/harness/browser.mjs';
import { linkOf, openLink } from '../browser/harness/links.mjs';
import { assertNoErrors, visitReady } from '../browser/harness/visit.mjs';

useBrowser();

const ASSIGNMENTS = [
  { version: 2, score: '1 of 2' },
  { version: 3, score: '6 of 11', student: 'Continue as Ada and Bo' },
  { version: 4, score: '2 of 4', student: /\bAda\b/ },
];

for (const { version, score, student } of ASSIGNMENTS) {
  const { link, work, step, storage } = JSON.parse(readFileSync(new URL(`files/assignment-${version}.json`, import.meta.url), 'utf8'));
  for (const [source, hash, items] of [['storage', link, storage], ['a link', `${link}&work=${work}`, {}]]) {
    test(`a version ${version} assignment continues from the work in ${source}`, async (t) => {
      const visited = await visitReady(t, {
        hash,
        // A tab with its own settings also has its own storage.
        settings: { viewport: { width: 1000, height: 660 } },
        prepare: (page) => page.addInitScript((stored) => Object.assign(localStorage, stored), items),
      });
      if (student && source === 'storage') await visited.page.getByRole('button', { name: student }).first().click();
      await visited.page.locator('dialog').getByText(score).first().waitFor();
      if (version === 2) {
        await visited.page.getByRole('button', { name: 'Continue: Backfill' }).click();
        await visited.until('the stored step', ({ lab }) => lab?.step === step);
      }
      assertNoErrors(visited);
    });
  }
}

/**
 * The keys of a link, including those that are compressed.
 * @param {string} link
 */
function keysOf(link) {
  const packed = new URLSearchParams(link).get('z');
  return new URLSearchParams(packed ? `${link}&${inflateSync(Buffer.from(packed, 'base64url'))}` : link);
}

test("a link restores a log entry, the job list's filter and order, and a forecast's what-if", async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&nodes=8&paused=1' });
  for (const [run, keys] of [
    ['nodes=8&t=300', 'tab=raft&entry=2,1'],
    ['nodes=8&t=300', 'tab=queue&jobs_filter=pending&jobs_sort=-size'],
    ['scene=forecast', 'forecast_changes=[["drain","gpu[01-04]"]]'],
  ]) {
    await openLink(visited, `v=1&${run}&${keys}&paused=1`);
    const written = keysOf(await linkOf(visited));
    for (const [key, value] of new URLSearchParams(keys)) assert.equal(written.get(key), value, key);
  }
  assertNoErrors(visited);
});

test('each page and demonstration keeps its address', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&nodes=8&paused=1' });
  const pages = ['learn', 'glossary', 'scenes', 'files'].map((name) => `page=${name}`);
  const demonstrations = ['menu', 'election', 'partition', 'node-failure', 'backfill', 'quorums'].map((name) => `present=${name}`);
  for (const address of [...pages, ...demonstrations]) {
    await openLink(visited, `v=1&nodes=8&${address}`);
    await visited.page.waitForFunction((expected) => location.hash.includes(expected), address);
  }
  assertNoErrors(visited);
});

test('links to Raft by hand keep their moves and examples', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&scene=raft&logs=1.1.1,1.2,1&moves=timeout:A,deliver:AB,deliver' });
  await visited.page.getByRole('img', { name: /A: Leader, term 3.* B: Follower, term 3, log 1 1 1/ }).waitFor();
  const examples = ['split-vote', 'old-leader', 'figure-7', 'figure-8', 'figure-8-safe', 'figure-8-unsafe'].map((name) => `example=${name}`);
  const moves = 'timeout:A,duplicate:AB,drop:AB2,deliver,request:A,drop,kill:B,restart:B,cut:AB,join:AB,partition:AB,heal,on:pre_vote,off:pre_vote,wait';
  for (const keys of [...examples, `replicas=3&moves=${moves}&step=4`]) await openLink(visited, `v=1&scene=raft&${keys}`);
  assertNoErrors(visited);
});

test('a link opens a later slide of a demonstration', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&scene=cluster&present=partition&slide=3' });
  await visited.until('the slide', ({ partitions, playing }) => partitions > 0 && !playing);
  await visited.settle();
  await visited.page.waitForURL(/&slide=3/);
  assertNoErrors(visited);
});
