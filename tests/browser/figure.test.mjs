// The page with `controls=minimal`, in the sizes of an article's column.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { reach, WAYS } from './harness/labs.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

/** A column and a phone take turns, so that each lab is played once. */
const SIZES = [{ width: 700, height: 450 }, { width: 358, height: 640 }];

test('all labs can be played in a figure, and nothing has to be scrolled', async (t) => {
  const visited = await visitReady(t, { query: 'embed=1', hash: 'v=1&lab=backfill', settings: { viewport: SIZES[0] } });
  await visited.untilText(/./, 'Gantt panel');
  /** @type {string[]} */
  const hidden = [];
  for (const [place, [name, moves]] of Object.entries(WAYS).entries()) {
    await visited.page.setViewportSize(SIZES[place % 2]);
    for (const [step, control] of moves) {
      await reach(visited, name, step).catch(async () => assert.fail(`${name} did not reach ${step}:\n${await visited.text()}`));
      if (control.length === 1) {
        await visited.key(control);
        continue;
      }
      const [x, y] = await visited.locate(control);
      const clipped = await visited.page.locator('[aria-label="Lab"] [data-clipped]').allTextContents();
      hidden.push(...clipped.map((text) => `${name}, ${step}: ${text}`));
      await visited.page.mouse.move(x, y);
      await visited.frames(2);
      await visited.page.mouse.click(x, y);
      await visited.frames(4);
    }
  }
  assert.deepEqual(hidden, []);
  assert.equal((await visited.text()).match(/ done\s/g)?.length, Object.keys(WAYS).length);
  assertNoErrors(visited);
});
