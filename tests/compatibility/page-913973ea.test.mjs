// The addresses, intents and stored work that the page gained up to commit 913973ea. If a test here fails, change the page.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { useBrowser } from '../browser/harness/browser.mjs';
import { openLink } from '../browser/harness/links.mjs';
import { assertNoErrors, visitReady } from '../browser/harness/visit.mjs';

useBrowser();

const { link, work, step, storage } = JSON.parse(readFileSync(new URL('files/assignment-2.json', import.meta.url), 'utf8'));

for (const [source, hash, items] of [['storage', link, storage], ['a link', `${link}&work=${work}`, {}]]) {
  test(`a version 2 assignment continues from the work in ${source}`, async (t) => {
    const visited = await visitReady(t, {
      hash,
      // A tab with its own settings also has its own storage.
      settings: { viewport: { width: 1000, height: 660 } },
      prepare: (page) => page.addInitScript((stored) => Object.assign(localStorage, stored), items),
    });
    await visited.page.locator('dialog').getByText('1 of 2').waitFor();
    await visited.page.getByRole('button', { name: 'Continue: Backfill' }).click();
    await visited.until('the stored step', ({ lab }) => lab?.step === step);
    assertNoErrors(visited);
  });
}

test('each page and demonstration keeps its address, and the newer intents are understood', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&nodes=8&paused=1' });
  for (const intent of ['partition_network', 'undo', 'partition_during_write', 'go_to_busiest', { show_new_cluster: false }]) {
    assert.equal(await visited.act(intent), undefined);
  }
  const pages = ['learn', 'glossary', 'scenes', 'files'].map((name) => `page=${name}`);
  const demonstrations = ['menu', 'election', 'partition', 'node-failure', 'backfill', 'quorums'].map((name) => `present=${name}`);
  for (const address of [...pages, ...demonstrations]) {
    await openLink(visited, `v=1&nodes=8&${address}`);
    await visited.page.waitForFunction((expected) => location.hash.includes(expected), address);
  }
  assertNoErrors(visited);
});
