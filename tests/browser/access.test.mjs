// The page as a screen reader gets it, from the browser's accessibility tree.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { AXE, axeFindings } from './harness/figures.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

/**
 * The nodes of Chromium's accessibility tree, in reading order.
 * @param {Visit} visited
 */
async function tree(visited) {
  await visited.frames(8);
  const { nodes } = await (await visited.devtools()).send('Accessibility.getFullAXTree');
  const byId = new Map(nodes.map((node) => [node.nodeId, node]));
  /** @type {(node?: typeof nodes[0]) => typeof nodes} */
  const walk = (node) => (node ? [node, ...(node.childIds ?? []).flatMap((id) => walk(byId.get(id)))] : []);
  return walk(nodes[0]).slice(1).filter((node) => !node.ignored).map((node) => ({
    role: node.role?.value,
    name: node.name?.value,
    value: node.value?.value,
    is: Object.fromEntries((node.properties ?? []).map(({ name, value }) => [name, value.value])),
  }));
}

/** @param {Visit} visited */
async function focused(visited) {
  const node = (await tree(visited)).find((node) => node.is.focused);
  return `${node?.role} ${node?.name}`;
}

/**
 * What a screen reader does to press a control: focus and a click without a pointer.
 * @param {Visit} visited
 * @param {'button' | 'link' | 'switch'} role
 * @param {string | RegExp} name
 */
async function activate(visited, role, name) {
  const control = visited.page.getByRole(role, { name, exact: true, disabled: false }).first();
  await control.focus();
  await control.dispatchEvent('click');
  await visited.frames(6);
}

test('regions come in reading order, and every control of every tab has a name', async (t) => {
  // However long the loading card takes to fade, it is no region of the running page.
  const fadeSlowly = () => addEventListener('DOMContentLoaded', () => document.getElementById('curtain')?.style.setProperty('transition-duration', '1000s'));
  const visited = await visitReady(t, { prepare: (page) => page.addInitScript(fadeSlowly) });
  await visited.act('pause');
  const first = await tree(visited);
  const regions = first.filter((node) => node.role === 'region').map((node) => node.name);
  assert.deepEqual(regions, ['Navigation', 'What is happening', 'Queue', 'View', 'Metrics', 'Timeline', 'Actions', 'Scene']);
  assert.equal(first.find((node) => node.name === 'Kill the leader')?.is.keyshortcuts, 'K');
  await activate(visited, 'button', 'Details');
  for (const tab of ['Metrics', 'Raft', 'All 31 invariants hold', 'Events', 'Terminal', 'Jobs', 'Schedule']) {
    await activate(visited, 'button', tab);
    const nodes = await tree(visited);
    assert.ok(nodes.some((node) => node.is.pressed === 'true' && node.name === tab), `${tab} is open`);
    assert.deepEqual(nodes.filter((node) => node.is.focusable && !node.name), [], tab);
  }
  assertNoErrors(visited);
});

test("Details' tables have rows and headings, and the focus stays in one when its row goes", async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&scene=cluster&t=10min&paused=1&tab=queue' });
  const { page } = visited;
  await visited.untilText(/^Job \d+, /m, 'Jobs panel');
  const table = page.getByRole('table');
  const { pending, running } = await visited.state();
  assert.equal(await table.getAttribute('aria-rowcount'), String(1 + pending + running));
  assert.deepEqual(await table.getByRole('columnheader').allTextContents(), ['Job', 'Team', 'GPUs', 'Waited', 'Reason']);
  assert.equal(await table.getByRole('row').nth(2).getByRole('cell').count(), 4);

  const second = table.getByRole('rowheader').nth(1).getByRole('button');
  const [name, next] = [await second.textContent(), await table.getByRole('rowheader').nth(2).textContent()];
  await second.focus();
  await visited.frames(4);
  await visited.act({ do: { order: { cancel: Number(name?.replace('Job ', '')) } } });
  await visited.runTo(601);
  await visited.text();
  assert.equal(await focused(visited), `button ${next}`);

  await visited.act({ open_tab: 'raft' });
  await visited.untilText(/^Index, Term, Entry, Replica A/m);
  await page.evaluate(AXE);
  assert.deepEqual(await page.evaluate(axeFindings), []);
  assertNoErrors(visited);
});

test('on the smallest phone, no button is smaller than 24 pixels', async (t) => {
  for (const scene of ['operations', 'compare&changes=more-nodes:4,small-first,exact-limits']) {
    const visited = await visitReady(t, { hash: `v=1&scene=${scene}&paused=1`, settings: { viewport: { width: 320, height: 568 } } });
    await visited.press('Choose from the chart');
    await visited.untilText(/sinfo|4 more nodes/, 'Choose from the chart');
    const small = await visited.page.locator('.text button').evaluateAll((all) => all
      .filter((button) => Math.min(button.getBoundingClientRect().width, button.getBoundingClientRect().height) < 24).map((button) => button.ariaLabel ?? button.textContent));
    assert.deepEqual(small, [], scene);
  }
});

test('the focus follows Tab, goes into a dialog and back, and menus and shortcuts work from it', FULL, async (t) => {
  const visited = await visitReady(t);
  const { page } = visited;
  await visited.key('Tab');
  assert.equal(await focused(visited), 'link Switchyard');
  await page.getByRole('button', { name: 'Pause' }).focus();
  await page.keyboard.press('Space');
  assert.equal(await focused(visited), 'button Play');
  await page.keyboard.press('Tab');
  assert.equal(await focused(visited), 'button Step');
  await page.keyboard.press('?');
  assert.equal(await focused(visited), 'dialog Shortcuts');
  assert.ok((await tree(visited)).every((node) => node.role !== 'region'), 'nothing behind it can be reached');
  await page.keyboard.press('Escape');
  assert.equal(await focused(visited), 'button Step');
  await activate(visited, 'button', 'Menu');
  assert.equal(await focused(visited), 'button Share or export');
  await page.keyboard.press('Escape');
  assert.equal(await focused(visited), 'button Menu');
  assert.ok((await tree(visited)).every((node) => !node.is.expanded));
  await visited.act({ open_tab: 'charts' });
  await visited.untilText(/./, 'Metrics panel');
  await page.getByRole('button', { name: 'Choose a metric' }).focus();
  await visited.frames(3);
  for (const [key, next] of [['Tab', 'textbox Price'], ['Shift+Tab', 'button Choose a metric']]) {
    await page.keyboard.press(key);
    await visited.frames(20);
    assert.match(await focused(visited), new RegExp(`^${next}`), 'the axes of the charts are no stops');
  }
  await activate(visited, 'button', /^Speed/);
  await page.getByRole('button', { name: '1× real time' }).waitFor();
  await page.keyboard.press('ArrowUp');
  assert.equal(await focused(visited), 'button 10×');
  await page.keyboard.press('Enter');
  await visited.until('the chosen speed', (state) => state.speed === 10);
  await visited.frames(3);
  assert.equal(await focused(visited), 'button Speed: 10×');
  await page.keyboard.press('Escape');
  assert.match(await focused(visited), /^application/);
  await page.keyboard.press('Space');
  await visited.until('time passes', (state) => state.playing);
  await activate(visited, 'button', 'Learn');
  assert.equal(await focused(visited), 'dialog Learn');
  await activate(visited, 'link', 'Start the lab');
  await visited.untilText(/, step\s1/);
  assert.equal(await focused(visited), 'region What is happening');
  assertNoErrors(visited);
});

test('an action, what came of it and a new leader are each announced once', FULL, async (t) => {
  const visited = await visitReady(t);
  /** @type {string[]} */
  let heard = [];
  const announcements = await visited.page.locator('#live').evaluateHandle((live) => {
    /** @type {string[]} */
    const all = [];
    new MutationObserver(() => all.push(live.textContent ?? '')).observe(live, { childList: true });
    return all;
  });
  const listen = async () => {
    await visited.settle();
    heard = await announcements.jsonValue();
  };
  /** @param {RegExp} pattern */
  const count = (pattern) => heard.filter((text) => pattern.test(text)).length;
  /** @param {RegExp} pattern */
  const listenFor = async (pattern) => {
    for (let round = 0; round < 40 && count(pattern) === 0; round += 1) await listen();
    await listen();
  };
  const [answer, leader] = [/^Backfill is (now )?off|no job may pass/, /elected|new leader/];
  await activate(visited, 'switch', /Backfill/);
  await listenFor(answer);
  const backfill = (await tree(visited)).find((node) => node.role === 'switch' && /Backfill/.test(node.name));
  assert.equal(backfill?.is.checked, 'false');
  await visited.page.keyboard.press('k');
  await listenFor(leader);
  assert.deepEqual([answer, leader].map(count), [1, 1], heard.join('\n'));
  assertNoErrors(visited);
});

test('on a phone the terminal is a real text field, and what is typed stays text', FULL, async (t) => {
  const visited = await visitReady(t, { settings: PHONE });
  const { page } = visited;
  await visited.act('pause');
  for (const name of ['Menu', 'Details']) await visited.tapControl(name);
  await visited.tapControl('Terminal');
  await visited.tapControl('Command line');
  assert.equal(await focused(visited), 'textbox Command line');
  // A soft keyboard sends text without keys.
  await page.keyboard.insertText('<img>');
  await page.keyboard.press('x');
  assert.equal((await tree(visited)).find((node) => node.role === 'textbox')?.value, '<img>x');
  await page.keyboard.press('Enter');
  await visited.untilText(/<img>x/, 'Terminal output');
  assert.equal(await page.locator('#controls img').count(), 0);
  assert.equal(await page.getByRole('textbox').inputValue(), '');
  assertNoErrors(visited);
});
