// Opens links in a page that is running, and reads its own.

import assert from 'node:assert/strict';

/** @import { Visit } from './visit.mjs' */

/** @param {Visit} visited */
export function linkOf(visited) {
  return visited.frame.evaluate(() => window.wasmBindings.switchyard_link());
}

/**
 * The state of a later frame in which no link is being opened.
 * @param {Visit} visited
 */
export async function opened(visited) {
  const { frames } = await visited.state();
  return visited.until('the link is open', (state) => state.frames > frames && !state.opening);
}

/** @param {Visit} visited @param {string} link */
export async function openLink(visited, link) {
  assert.equal(await visited.frame.evaluate((link) => window.wasmBindings.switchyard_open_link(link), link), undefined);
  return opened(visited);
}
