// The addresses, intents and stored work that the page gained up to commit e6a25588. If a test here fails, change the page.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { useBrowser } from '../browser/harness/browser.mjs';
import { openLink, opened } from '../browser/harness/links.mjs';
import { assertNoErrors, visitReady } from '../browser/harness/visit.mjs';

useBrowser();

const { link, work, storage } = JSON.parse(readFileSync(new URL('files/assignment-3.json', import.meta.url), 'utf8'));

/** The intents of each scene. */
const INTENTS = {
  cluster: [
    ...['add', { resize: { nodes: 2 } }, { resize: { gpus: 1 } }, { set_limit: 30 }, 'follow', 'cancel', { add_for: 'vision' }].map((intent) => ({ your_job: intent })),
    { do: { set_arrival_rate: 150 } }, 'kill_node', 'repair_all', { edit_setting: { key: 'checkpoint', value: '10min' } },
  ],
  raft: [
    { example: 'figure-8' }, 'next', 'back', { start: '1 1; 1 1; 1' }, { do: 'timeout:A' }, { select_replica: 0 }, { select_message: 0 }, { edit_logs: false },
  ].map((intent) => ({ raft: intent })),
  jobs: [{ example: 2 }, 'add', { remove: 0 }, 'leave', 'next_event', 'previous_event'].map((intent) => ({ job_table: intent })),
};

for (const [source, hash, items] of [['storage', link, storage], ['a link', `${link}&work=${work}`, {}]]) {
  test(`a version 3 assignment keeps the score of the work in ${source}`, async (t) => {
    const visited = await visitReady(t, {
      hash,
      // A tab with its own settings also has its own storage.
      settings: { viewport: { width: 1000, height: 660 } },
      prepare: (page) => page.addInitScript((stored) => Object.assign(localStorage, stored), items),
    });
    if (source === 'storage') await visited.page.getByRole('button', { name: 'Continue as Ada and Bo' }).click();
    await visited.page.locator('dialog').getByText('6 of 11').first().waitFor();
    assertNoErrors(visited);
  });
}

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

for (const [scene, intents] of Object.entries(INTENTS)) {
  test(`the intents of the ${scene} scene are understood`, async (t) => {
    const visited = await visitReady(t, { hash: `v=1&scene=${scene}&paused=1` });
    for (const intent of intents) {
      assert.equal(await visited.act(intent), undefined, JSON.stringify(intent));
      await opened(visited);
    }
    assertNoErrors(visited);
  });
}
