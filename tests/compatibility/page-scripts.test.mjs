// Scripts for the page and the element, with the results that they had at commit b4471711.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { useBrowser } from '../browser/harness/browser.mjs';
import { SCRIPT, yardAt } from '../browser/harness/element.mjs';
import { visitHost } from '../browser/harness/host.mjs';
import { linkOf, openLink, opened } from '../browser/harness/links.mjs';
import { assertNoErrors, visitReady } from '../browser/harness/visit.mjs';

/** @import { Intent } from '../browser/harness/types.js' */
/** @import { Visit } from '../browser/harness/visit.mjs' */

/**
 * @typedef {object} Step
 * @property {string} [open] a link to open
 * @property {Intent[]} [act] intents to send, each in its own frame
 * @property {number} [run_to] the second to simulate up to
 * @property {object} [state] a part of the resulting `switchyard_state()`
 * @property {Record<string, string | null>} [link] some keys of the resulting `switchyard_link()`
 */

useBrowser();

const read = (/** @type {string} */ path) => JSON.parse(readFileSync(new URL(path, import.meta.url), 'utf8'));
/** @type {{ scripts: Record<string, Step[]>, element: { call: [string, unknown], state: object }[] }} */
const RECORDED = read('page-scripts.json');

/**
 * Whether `actual` has all that was recorded. It may have new keys.
 * @param {unknown} actual
 * @param {unknown} old
 * @returns {boolean}
 */
function contains(actual, old) {
  if (old === null || typeof old !== 'object') return actual === old;
  return actual instanceof Object && Object.entries(old).every(([key, value]) => contains(Reflect.get(actual, key), value));
}

/** @param {Visit} visited @param {Step} step */
async function replay(visited, step) {
  const what = JSON.stringify(step);
  if (step.open) await openLink(visited, `v=1&${step.open}&paused=1`);
  for (const intent of step.act ?? []) {
    assert.equal(await visited.act(intent), undefined, what);
    await opened(visited);
  }
  if (step.run_to) await visited.runTo(step.run_to);
  if (step.state) await visited.until(what, (state) => contains(state, step.state));
  if (!step.link) return;
  await visited.page.waitForFunction((keys) => {
    const link = new URLSearchParams(window.wasmBindings.switchyard_link());
    return keys.every(([key, value]) => link.get(key) === value);
  }, Object.entries(step.link)).catch(async () => assert.fail(`${what} gave the link ${await linkOf(visited)}`));
}

test('scripts keep their results', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&nodes=8&paused=1' });
  for (const [name, steps] of Object.entries(RECORDED.scripts)) {
    await t.test(name, async () => {
      for (const step of steps) await replay(visited, step);
    });
  }
  assertNoErrors(visited);
});

test('the element answers its requests with the same states', async (t) => {
  const host = await visitHost(t, `${SCRIPT}<switch-yard seed="3" t="300" state="nodes=8&paused=1"></switch-yard>`);
  const element = await yardAt(host.page);
  for (const { call, state } of RECORDED.element) {
    const actual = await element.evaluate((element, [method, argument]) => Reflect.get(element, method).call(element, argument).catch((/** @type {{ code: string }} */ { code }) => ({ code })), call);
    assert.ok(contains(actual, state), JSON.stringify({ call, state, actual }));
  }
  assertNoErrors(host);
});
