// The page adapts to the visitor's keyboard, zoom, colors and preference for less motion.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { CAPTION, reach } from './harness/labs.mjs';
import { opened } from './harness/links.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

const PAUSED = 'v=1&scene=cluster&t=620&paused=1';
const CONTROL = 2;

/**
 * Presses a key that Playwright's US layout doesn't have.
 * @param {Visit} visited
 * @param {string} key
 * @param {string} code
 */
async function type(visited, key, code, modifiers = 0) {
  const devtools = await visited.devtools();
  await devtools.send('Input.dispatchKeyEvent', { type: 'keyDown', key, code, modifiers, text: modifiers ? '' : key });
  await visited.frames(2);
  await devtools.send('Input.dispatchKeyEvent', { type: 'keyUp', key, code, modifiers });
  await opened(visited);
}

/** @param {Visit} visited */
const replicasDown = async (visited) => (await opened(visited)).replicas.filter(({ up }) => !up).length;

test('shortcuts work on a Cyrillic layout, and a field still gets its letters', async (t) => {
  const visited = await visitReady(t, { hash: PAUSED });
  const { keyboard } = visited.page;
  await type(visited, 'л', 'KeyK');
  assert.equal(await replicasDown(visited), 1);
  await keyboard.down('Control');
  await type(visited, 'я', 'KeyZ', CONTROL);
  await keyboard.up('Control');
  assert.equal(await replicasDown(visited), 0);

  await visited.act({ open_tab: 'terminal' });
  await visited.press('Command line');
  await visited.frames(8);
  await type(visited, 'л', 'KeyK');
  await keyboard.press('Enter');
  await visited.untilText(/л/, 'Terminal output');
  assertNoErrors(visited);
});

test('shortcuts can be turned off, and stay off after a reload', async (t) => {
  const visited = await visitReady(t, { hash: PAUSED });
  const { page } = visited;
  /** @param {boolean} checked the state that the switch must have at first */
  const toggle = async (checked) => {
    for (const name of ['Menu', 'Shortcuts']) await visited.press(name);
    await page.getByRole('switch', { name: /shortcuts/, checked }).click();
    await page.getByRole('switch', { name: /shortcuts/, checked: !checked }).waitFor();
    await visited.key('Escape');
  };
  await toggle(true);
  await visited.key('k');
  assert.equal(await replicasDown(visited), 0);
  await page.reload();
  await visited.ready();
  await visited.untilLoaded();
  await visited.key('k');
  await type(visited, 'л', 'KeyK');
  assert.equal(await replicasDown(visited), 0);
  await toggle(false);
  await visited.key('k');
  assert.equal(await replicasDown(visited), 1);
  assertNoErrors(visited);
});

test('with reduced motion, only a bare visit starts paused', async (t) => {
  // Reading the state would make this a script's visit.
  const visit = (hash = '') => visitReady(t, { hash, wait: false, settings: { reducedMotion: 'reduce' } });
  /** @type {(visited: Visit, name: string) => import('playwright-core').Locator} */
  const button = ({ page }, name) => page.getByRole('button', { name, exact: true });
  const bare = await visit();
  await button(bare, 'Play').waitFor();
  await button(bare, 'Play the simulation').click();
  await button(bare, 'Pause').waitFor();
  await button(bare, 'Play the simulation').waitFor({ state: 'detached' });

  await button(await visit('v=1&scene=cluster'), 'Pause').waitFor();

  const scripted = await visit();
  await button(scripted, 'Play the simulation').waitFor();
  assert.equal((await opened(scripted)).playing, true);
  assertNoErrors(scripted);
});

test('at 400% zoom, the page scrolls, and a board has room', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&lab=backfill.2&step=place', settings: { viewport: { width: 320, height: 256 } } });
  const { page } = visited;
  await reach(visited, 'backfill', 'place');
  const board = await page.locator('.text:has(.board)').boundingBox();
  assert.ok(board && board.height > 150, JSON.stringify(board));
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), await page.evaluate(() => document.documentElement.clientWidth));
  await page.keyboard.press('PageDown');
  await page.waitForFunction(() => scrollY > 100);
  await page.locator('.board button[data-piece="5"]').click();
  await visited.untilText(/Job 6/, CAPTION);

  const cluster = await visitReady(t, { hash: PAUSED, settings: { viewport: { width: 320, height: 256 } } });
  await cluster.page.mouse.move(160, 240);
  await cluster.page.mouse.wheel(0, 1000);
  await cluster.page.waitForFunction(() => scrollY + innerHeight >= document.body.offsetHeight);
  const play = (await cluster.page.getByRole('button', { name: 'Play', exact: true }).boundingBox()) ?? assert.fail();
  await cluster.page.mouse.click(play.x + play.width / 2, play.y + play.height / 2);
  await cluster.until('a painted button takes a click', (state) => state.playing);
  await cluster.act('toggle_help');
  await cluster.page.waitForFunction(() => scrollY < 400);
  assertNoErrors(cluster);
});

test('with forced colors, a chosen answer looks different from the others', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&incident=4711', settings: { forcedColors: 'active' } });
  for (const name of ['Name the cause', 'Database']) await visited.press(name);
  await visited.page.getByRole('button', { name: 'Database', pressed: true }).blur();
  /** @param {boolean} pressed */
  const outline = (pressed) => visited.page.getByRole('button', { pressed }).and(visited.page.locator('.text [aria-pressed]')).first()
    .evaluate((answer) => getComputedStyle(answer).outlineStyle);
  assert.deepEqual([await outline(true), await outline(false)], ['solid', 'none']);
  assertNoErrors(visited);
});
