// What the pointer does in the picture: menus on things, and cuts drawn by hand.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

/** @type {[number, number]} A node in the fifth of eight racks, on a page of 1280 by 720. */
const RACK = [566, 237];
/** @type {[number, number]} The last rack, above its nodes. */
const LAST = [890, 165];

test('a right click on a rack offers to kill it, and Escape puts the menu away', async (t) => {
  const visited = await visitReady(t);
  await visited.settle();
  const ask = async () => {
    await visited.click(...LAST, 'right');
    await visited.frames(4);
  };
  await visited.act({ set_speed: 0.01 });
  await ask();
  await visited.keepPicture('menu');
  await visited.key('Escape');
  await visited.frames(4);
  assert.equal((await visited.state()).selected, null);
  await ask();
  await visited.press('Kill');
  const state = await visited.until('its nodes are down', (now) => now.nodes.some((node) => !node.up));
  assert.equal(state.nodes.filter((node) => !node.up).length, 4);
  assertNoErrors(visited);
});

test('a key opens the menu, arrows walk it, and Enter does the command', async (t) => {
  const visited = await visitReady(t);
  await visited.act({ select: { node: 5 } });
  await visited.key('a');
  await visited.frames(4);
  await visited.key('ArrowDown');
  await visited.keepPicture('menu-by-key');
  await visited.key('ArrowUp');
  await visited.key('Enter');
  const state = await visited.until('the node is down', (now) => now.nodes.some((node) => !node.up));
  assert.deepEqual(state.nodes.filter((node) => !node.up).map((node) => node.name), ['n06']);
  assertNoErrors(visited);
});

test('a line drawn between racks cuts the network there', async (t) => {
  const visited = await visitReady(t);
  await visited.settle();
  const { mouse } = visited.page;
  await visited.key('c');
  await visited.frames(3);
  await mouse.move(463, 130);
  await mouse.down();
  await visited.frames(2);
  await mouse.move(480, 330);
  await visited.frames(2);
  await mouse.move(560, 480);
  await visited.frames(2);
  await visited.keepPicture('pen');
  await mouse.up();
  await visited.until('the cut', (state) => state.partitions === 1);
  await visited.frames(4);
  await visited.keepPicture('drawn-cut');
  await visited.key('h');
  await visited.until('healed', (state) => state.partitions === 0);
  assertNoErrors(visited);
});

test('with Shift several are selected, and P cuts them off together', async (t) => {
  const visited = await visitReady(t);
  await visited.settle();
  const { page } = visited;
  await visited.act('pause');
  await page.keyboard.down('Shift');
  await visited.click(...RACK);
  const first = (await visited.state()).selected;
  await visited.click(RACK[0], RACK[1] + 50);
  await page.keyboard.up('Shift');
  const second = (await visited.state()).selected;
  assert.notDeepEqual(first, second);
  await visited.frames(4);
  await visited.keepPicture('two-selected');
  await visited.key('p');
  await visited.until('the cut', (state) => state.partitions === 1);
  await page.waitForFunction(() => /n\d+ and n\d+/.test(document.getElementById('live')?.textContent ?? ''));
  assertNoErrors(visited);
});

test('one click opens a node, and the wheel leads out of it and back in', async (t) => {
  const visited = await visitReady(t);
  await visited.act('pause');
  await visited.settle();
  await visited.click(...RACK);
  await visited.until('an open node', (state) => state.hardware.open !== null);
  await visited.settle();
  const isOpen = async () => (await visited.state()).hardware.open !== null;
  for (const opens of [false, true]) {
    await visited.page.mouse.move(...RACK);
    for (let turn = 0; turn < 30 && (await isOpen()) !== opens; turn += 1) {
      await visited.page.mouse.wheel(0, opens ? -120 : 120);
      await visited.frames(4);
    }
    assert.equal(await isOpen(), opens);
    await visited.act('home');
    await visited.settle();
  }
  assertNoErrors(visited);
});
