// The HTML controls: clicks, double-clicks, the tab order, and dialogs.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { AXE, axeFindings } from './harness/figures.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

const PAUSED = 'v=1&scene=cluster&paused=1';

/** @param {Visit} visited */
const focused = ({ page }) => page.evaluate(() => document.activeElement?.ariaLabel ?? document.activeElement?.textContent);

/**
 * The page changes between the two clicks. Their timestamps are 100 ms apart, however slow the machine is.
 * @param {Visit} visited
 * @param {string | RegExp} name
 */
async function doubleClick(visited, name) {
  const [x, y] = await visited.locate(name);
  const [devtools, start] = [await visited.devtools(), Date.now() / 1000];
  for (const clickCount of [1, 2]) {
    await visited.page.mouse.move(x, y);
    await visited.frames(2);
    for (const type of /** @type {const} */ (['mousePressed', 'mouseReleased'])) {
      await devtools.send('Input.dispatchMouseEvent', { type, x, y, button: 'left', clickCount, timestamp: start + clickCount / 10 });
    }
    await visited.frames(12);
  }
}

test('a double-click does not press the control that replaces the first', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&lab=backfill' });
  await doubleClick(visited, 'Next');
  assert.match(await visited.text('Actions'), /step\s2\s/);
  // The Cluster button takes the place of this one, and opens a page with another button there.
  await doubleClick(visited, 'Exit lab');
  assert.match(await visited.text(), /Kill a node/);
  await visited.click(640, 5);
  await doubleClick(visited, /^Cluster/);
  assert.match(await visited.text(), /^Cluster settings/);
  assertNoErrors(visited);
});

test('a click counts even if its control is gone in the next frame', async (t) => {
  const visited = await visitReady(t, { hash: PAUSED });
  await visited.page.getByRole('button', { name: 'Learn' }).evaluate((/** @type {HTMLElement} */ learn) => {
    window.wasmBindings.switchyard_act('"toggle_projector"');
    learn.click();
  });
  await visited.untilText(/Glossary/, 'Learn');
});

test("a caption's button stays under a resting pointer when the words change", async (t) => {
  const visited = await visitReady(t, { hash: PAUSED });
  await visited.act({ your_job: 'add' });
  const [x, y] = await visited.locate('Cancel job');
  await visited.page.mouse.move(x, y);
  await visited.page.locator('.caption p').evaluate((line) => line.replaceChildren('Short.'));
  assert.ok(Math.abs((await visited.locate('Cancel job'))[0] - x) < 2);
});

test('a selection holds the caption, but a resting pointer does not', async (t) => {
  const { page } = await visitReady(t, { hash: PAUSED });
  const isHeld = () => page.evaluate(() => window.switchyardShell.text.isCaptionSelected());
  await page.locator('.caption h2').click();
  assert.equal(await isHeld(), false);
  await page.locator('.caption h2').dblclick();
  assert.equal(await isHeld(), true);
});

test('Tab follows the layout through HTML and painted controls, and the focus follows the steps of a lab', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&lab=backfill' });
  await visited.locate('Next');
  const stops = [];
  do {
    await visited.key('Tab');
    stops.push(await focused(visited));
  } while (!stops.includes('Exit lab') && stops.length < 30);
  assert.match(stops.join(), /^Switchyard.*,Learn,Details,Menu,.*Timeline,(Play|Pause),Step,Restart,Speed[^,]*,Clock,Next,Try[^,]*,Exit lab$/);
  await visited.page.getByRole('button', { name: 'Next' }).focus();
  await visited.key('Enter');
  await visited.untilText(/step\s2\s/);
  assert.equal(await focused(visited), await visited.page.locator('.steps button:not(.quiet)').first().textContent());
  assertNoErrors(visited);
});

test('About names the version, and what the page is made of', async (t) => {
  const visited = await visitReady(t, { hash: PAUSED });
  for (const name of ['Menu', 'About']) await visited.press(name);
  await visited.untilText(/Switchyard \d+\.\d+\.\d+.*Rust with Bevy.*WebGL2.*Raft/s);
  assertNoErrors(visited);
});

test('menus and dialogs work by keyboard, return the focus, and pass axe-core', async (t) => {
  const visited = await visitReady(t, { hash: PAUSED });
  const { page } = visited;
  await page.evaluate(AXE);
  for (const name of ['Legend', 'Shortcuts']) {
    await page.getByRole('button', { name: 'Menu' }).focus();
    await visited.key('Space');
    assert.deepEqual(await page.evaluate(axeFindings), []);
    for (let item = 0; item < 15 && (await focused(visited)) !== name; item += 1) await page.keyboard.press('ArrowDown');
    await visited.key('Enter');
    await visited.untilText(/Close/, name);
    assert.deepEqual(await page.evaluate(axeFindings), [], name);
    await visited.key('Escape');
    assert.equal(await focused(visited), 'Menu', name);
  }
  for (const [intent, name] of /** @type {const} */ ([[{ export: 'open' }, 'Share or export'], [{ show_policies: true }, 'Cluster settings'], [{ show_page: 'scenes' }, 'Scenes']])) {
    await visited.act(intent);
    await visited.untilText(/./, name);
    assert.deepEqual(await page.evaluate(axeFindings), [], name);
    await visited.key('Escape');
  }
  const { jobs } = await visited.state();
  await visited.act({ show_submit_job: true });
  await visited.fill('Size', 'k b');
  await page.locator('.dialog .warning').waitFor();
  assert.deepEqual(await page.evaluate(axeFindings), []);
  await visited.fill('Size', '8\n');
  const state = await visited.until('the new job', (state) => state.jobs === jobs + 1);
  assert.ok(state.backfill && state.replicas.every((replica) => replica.up), 'letters in a field are not shortcuts');
  assertNoErrors(visited);
});

test("Undo is whole on a small phone, after a restart and in the forecast's what-if", async (t) => {
  const visited = await visitReady(t, { hash: PAUSED, settings: { viewport: { width: 360, height: 700 } } });
  const hiddenPixels = () => visited.page.getByRole('button', { name: /^Undo/ }).evaluate((button) => {
    const edges = [];
    for (let parent = button.parentElement; parent; parent = parent.parentElement) {
      if (getComputedStyle(parent).overflowY !== 'visible' && parent.clientHeight > 0) edges.push(parent.getBoundingClientRect().bottom);
    }
    return Math.max(0, button.getBoundingClientRect().bottom - Math.min(...edges));
  });
  await visited.act('kill_node');
  await visited.runTo(700);
  await visited.act('same_start_again');
  await visited.untilCaption(/has restarted/);
  await visited.frames(3);
  assert.equal(await hiddenPixels(), 0);

  await visited.act({ open_scene: 'forecast' });
  await visited.untilCaption(/should start around/);
  await visited.press('What if');
  await visited.press('Oldest first');
  await visited.untilCaption(/^With your changes/);
  await visited.frames(3);
  assert.equal(await hiddenPixels(), 0);
});
