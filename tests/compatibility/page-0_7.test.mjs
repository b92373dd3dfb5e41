// The keys that the page of 0.7.0 added to its links. If a test here fails, change the page.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inflateSync } from 'node:zlib';
import { useBrowser } from '../browser/harness/browser.mjs';
import { linkOf, openLink } from '../browser/harness/links.mjs';
import { assertNoErrors, visitReady } from '../browser/harness/visit.mjs';

useBrowser();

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
