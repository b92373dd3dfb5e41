// The page with `controls=minimal`, in the sizes of an article's column.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { LABS, labsFor, playLab, visitQuickly } from './harness/course.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors } from './harness/visit.mjs';

useBrowser();

/** A column and a phone take turns, so that each lab is played once. */
const SIZES = [{ width: 640, height: 520 }, { width: 358, height: 640 }];
/** The diagrams of some unlisted labs need more room. */
const UNLISTED_SIZES = [{ width: 700, height: 450 }, SIZES[1]];

test('labs can be played in a figure, and nothing has to be scrolled', FULL, async (t) => {
  const visited = await visitQuickly(t, { query: 'embed=1', settings: { viewport: SIZES[0] } });
  const problems = [];
  for (const lab of labsFor('figure')) {
    await visited.page.setViewportSize((lab.chapter ? SIZES : UNLISTED_SIZES)[LABS.indexOf(lab) % 2]);
    problems.push(...(await playLab(visited, lab.name, { isFigure: true })));
  }
  assert.deepEqual(problems, []);
  assertNoErrors(visited);
});
