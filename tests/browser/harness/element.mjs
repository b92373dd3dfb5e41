// What the tests of <switch-yard> share.

import assert from 'node:assert/strict';

/** @import { Page } from 'playwright-core' */
/** @import { SwitchYardElement } from '../../../web/embed.js' */

export const SCRIPT = '<script src="{{site}}embed.js"></script>';

/**
 * A typed handle of an element.
 * @param {Page} page
 */
export async function yardAt(page, index = 0) {
  await page.locator('switch-yard').nth(index).waitFor({ state: 'attached' });
  return page.evaluateHandle((index) => document.querySelectorAll('switch-yard')[index], index);
}

/**
 * @param {Page} page
 * @param {SwitchYardElement['status']} status
 */
export function untilStatus(page, status, index = 0) {
  return page.waitForFunction(({ index, status }) => document.querySelectorAll('switch-yard')[index]?.status === status, { index, status });
}

/**
 * Waits for the sentence on an element.
 * @param {Page} page
 * @param {RegExp} pattern
 */
export async function assertSentence(page, pattern, index = 0) {
  assert.match(await page.locator('switch-yard').nth(index).getByRole('alert').innerText(), pattern);
}

/** Runs in a frame in place of the app: keeps a moment and a theme, and never answers `play`. */
function answerMessages() {
  const link = new URLSearchParams(location.hash.slice(1));
  document.title = new URLSearchParams(location.search).get('theme') ?? '';
  addEventListener('message', ({ data: { id, type, payload } }) => {
    if (type === 'play') return;
    if (type === 'seek') link.set('t', payload.t);
    if (type === 'setOptions') document.title = payload.theme;
    const state = { t: Number(link.get('t')), link: link.has('private') ? '' : `${link}` };
    parent.postMessage({ source: 'switchyard', version: 1, type: type === 'hello' ? 'ready' : 'state', id, payload: state }, '*');
  });
}

/** A site folder `/mock/` for tests that load frames by the dozen. */
export const MOCK = { '/mock/index.html': `<script>(${answerMessages})()</script>`, '/mock/embed/poster.js': 'export const posterOf = () => {};', '/mock/poster.svg': '<svg xmlns="http://www.w3.org/2000/svg"/>' };
