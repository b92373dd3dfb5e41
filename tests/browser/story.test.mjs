// Paragraphs that drive the cluster: the manual's example, and the essay's finale.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { siteAddress, useBrowser } from './harness/browser.mjs';
import { Host, visitHost } from './harness/host.mjs';
import { documented } from './harness/published.mjs';
import { assertNoErrors, preparedTab } from './harness/visit.mjs';

useBrowser();

const [EXAMPLE, SCRIPT] = documented('A story', 'embed/hero.md');

/** @param {import('playwright-core').Locator} step */
const scrollTo = (step) => step.evaluate((step) => scrollBy({ top: step.getBoundingClientRect().top - 0.66 * innerHeight, behavior: 'instant' }));

test('a story follows the reader in both directions, and names a wrong attribute', async (t) => {
  const host = await visitHost(t, `<!doctype html>${EXAMPLE}`);
  const [app, steps] = [await host.embedded(), host.page.locator('#outage > p')];
  // The time, the open node, and whether node 9 is up.
  const expected = [[600, null, true], [600, 9, true], [660, null, false], [1020, null, false]];
  /** @type {(string | null)[]} */
  const digests = [];
  for (const index of [0, 1, 2, 3, 2, 0, 3]) {
    await scrollTo(steps.nth(index));
    const { digest, requeued } = await app.until(`step ${index}`, (state) => `${[state.now_micros / 1e6, state.hardware.open, state.nodes[9].up]}` === `${expected[index]}` && state.digest);
    digests[index] ??= digest;
    assert.deepEqual([digest, requeued > 0, await steps.nth(index).getAttribute('aria-current')], [digests[index], index === 3, 'step']);
  }

  await host.page.evaluate(`(async () => {${SCRIPT}})()`);
  await app.frame.waitForFunction(() => window.wasmBindings.switchyard_link().includes('cam='));

  for (const [name, value] of [['data-camera', 'rack:99'], ['data-camera', 'shelf'], ['data-action', 'explode'], ['data-action', 'crash_node:n99'], ['data-t', 'soon']]) {
    await steps.last().evaluate((step, [name, value]) => {
      // The element shows one problem at a time.
      step.setAttribute('data-camera', 'home');
      step.setAttribute(name, value);
    }, [name, value]);
    await host.page.getByRole('alert').getByText(new RegExp(`${name}.*${value}`)).waitFor();
  }
  assertNoErrors(app);
});

test('steps and commands name a node by its label', async (t) => {
  const actions = ['kill n13', 'crash_node:n14', 'kill n02', 'restart n2', 'kill B', 'partition A,n05,client'];
  const steps = actions.map((action) => `<p data-camera="queue" data-action="${action}"></p>`).join('');
  const host = await visitHost(t, `<script src="/switchyard/embed.js"></script>${steps}<switch-yard story="body"></switch-yard>`);
  const app = await host.embedded();
  await app.until('the last step', (state) => state.partitions === 1 && !state.replicas[1].up);
  await host.page.evaluate(() => document.querySelector('switch-yard')?.command({ name: 'killNode', node: 'n32' }));
  const { nodes } = await app.until('the command', (state) => !state.nodes[31].up);
  assert.deepEqual(nodes.filter(({ up }) => !up).map(({ name }) => name), ['n13', 'n14', 'n32']);
  assert.deepEqual(await host.page.getByRole('alert').allInnerTexts(), []);
});

test("the essay's finale leads from an NVSwitch to the hall", async (t) => {
  const { page, errors } = await preparedTab(t, {});
  await page.goto(`${await siteAddress()}essay/`);
  const steps = await page.locator('#zoom > p').all();
  await scrollTo(steps[0]);
  const app = await new Host(page, errors, '').embedded();
  const labels = [/NVSwitches/, /NVSwitch 2 failed/, /Job 1 is restarting/, /restarting: \d+,\d+ GPUs idle/, /Job 1 runs on/];
  for (const [index, step] of steps.entries()) {
    await scrollTo(step);
    const micros = 1e6 * Number(await step.getAttribute('data-t'));
    await app.until(`step ${index}`, (state) => state.now_micros === micros && state.hardware.open === (index < 2 ? 9 : null));
    await app.until(`${labels[index]}`, (state) => labels[index].test(JSON.stringify(state.captions)));
  }
  assert.deepEqual(await page.locator('#zoom').getByRole('alert').allInnerTexts(), []);
  assertNoErrors(app);
});
