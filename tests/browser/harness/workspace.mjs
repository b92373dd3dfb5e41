// Checks the layout of the open dialog that fills the page.

import assert from 'node:assert/strict';
import { AXE, axeFindings } from './figures.mjs';

/** Runs in the page. */
function overflowing() {
  const parts = [...document.querySelectorAll('.workspace, .workspace :is(.scroller, .bottom, button, p)')];
  return parts.filter((part) => part.scrollWidth > part.clientWidth + 1).map((part) => part.outerHTML.slice(0, 120));
}

/**
 * Asserts that nothing is cut off from a small phone to a desktop, and that axe-core finds nothing.
 * @param {import('./visit.mjs').Visit} visited
 */
export async function assertLaidOut(visited) {
  const { page } = visited;
  for (const size of [{ width: 320, height: 568 }, { width: 800, height: 450 }, page.viewportSize() ?? assert.fail()]) {
    await page.setViewportSize(size);
    await page.waitForFunction(() => document.querySelector('.workspace')?.clientWidth === innerWidth);
    await visited.frames(4);
    assert.deepEqual(await page.evaluate(overflowing), [], `at ${size.width}`);
  }
  await page.evaluate(AXE);
  assert.deepEqual(await page.evaluate(axeFindings), []);
}
