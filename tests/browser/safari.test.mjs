// What Safari needs, according to its source. These tests imitate it in Chromium.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { Frames } from '../../web/shell/hero/frames.mjs';
import { CHECKOUT, readFolder } from '../../xtask/publish/files.mjs';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

const PAUSED = 'v=1&scene=cluster&t=10min&paused=1';

/** Runs in the page. Lists the calls that are made while a click is being handled, which is when Safari allows them. */
function recordCallsInClicks() {
  /** @type {string[]} */
  const calls = [];
  Reflect.set(window, 'callsInClicks', calls);
  const record = (/** @type {string} */ name) => window.event?.type === 'click' && calls.push(name);
  HTMLInputElement.prototype.click = () => { record('picker'); };
  const { write } = navigator.clipboard;
  navigator.clipboard.write = (items) => {
    record('clipboard');
    return write(items);
  };
}

test('pickers open and copying begins within the click, for HTML and for painted buttons', async (t) => {
  const visited = await visitReady(t, { hash: PAUSED });
  const { page } = visited;
  await page.evaluate(recordCallsInClicks);
  await visited.act({ open_tab: 'queue' });
  await visited.press('Copy table');
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /^Job\tTeam/);
  await visited.act({ export: 'open' });
  await visited.press('Copy the command');
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /^switchyard /);
  assert.ok(await page.locator('dialog:modal #notice', { hasText: 'Copied.' }).isVisible());
  await visited.press('Close');
  await visited.act({ show_page: 'files' });
  for (const name of ['Choose files', 'Choose a folder']) await visited.press(name);
  assert.deepEqual(await page.evaluate(() => Reflect.get(window, 'callsInClicks')), ['clipboard', 'clipboard', 'picker', 'picker']);
  assertNoErrors(visited);
});

test('every style that Safari 17.6 needs a prefix for has one', () => {
  const declarations = /(?<![\w-])(?:backdrop-filter|user-select): [^;}]*[^;}\s]/g;
  const missing = [...readFolder(join(CHECKOUT, 'web'))].flatMap(([name, bytes]) => String(bytes).split('\n').flatMap((line) =>
    (line.match(declarations) ?? []).filter((declaration) => !line.includes(`-webkit-${declaration}`)).map((declaration) => `${name}: ${declaration}`)));
  assert.deepEqual(missing, []);
});

test('Back undoes nothing although the time origin moves', async (t) => {
  const drift = () => Object.defineProperty(performance, 'timeOrigin', { get: () => Date.now() + Math.random() });
  const visited = await visitReady(t, { hash: PAUSED, prepare: (page) => page.addInitScript(drift) });
  await visited.press('Details');
  await visited.act('kill_node');
  await visited.untilCaption(/are stuck/);
  const { digest } = await visited.state();
  await visited.page.goBack();
  await visited.page.getByRole('region', { name: 'Details' }).waitFor({ state: 'detached' });
  await visited.untilLoaded();
  assert.equal((await visited.state()).digest, digest);
});

test('no field on a phone has text so small that it would zoom in', async (t) => {
  const visited = await visitReady(t, { hash: PAUSED, settings: PHONE });
  for (const link of ['v=1&scene=jobs', 'v=1&scene=forecast', 'v=1&scene=scheduler', 'v=1&what_if=nodes:40']) {
    await visited.page.evaluate((link) => window.wasmBindings.switchyard_open_link(link), link);
    await visited.untilLoaded();
    const fields = visited.page.locator('input:not([type="range"], [type="file"]):visible, textarea:visible');
    await fields.first().waitFor();
    assert.deepEqual(await fields.evaluateAll((all) => all.map((one) => Number.parseFloat(getComputedStyle(one).fontSize)).filter((size) => size < 16)), [], link);
  }
});

test('the canvas shrinks to the buffer that the browser has allocated', async (t) => {
  const limit = () => Object.defineProperty(WebGL2RenderingContext.prototype, 'drawingBufferWidth', { get() { return Math.min(this.canvas.width, 1400); } });
  const visited = await visitReady(t, { hash: PAUSED, prepare: (page) => page.addInitScript(limit) });
  await visited.page.setViewportSize({ width: 1600, height: 800 });
  await visited.settle();
  assert.deepEqual(await visited.page.locator('#switchyard-canvas').evaluate((canvas) => [canvas.getAttribute('width'), canvas.getAttribute('height')]), ['1400', '700']);
});

test("the hero draws 30 times a second, whatever the time between the browser's frames", (t) => {
  let [now, tick] = [0, (/** @type {number} */ _) => {}];
  t.mock.method(performance, 'now', () => now);
  Reflect.set(globalThis, 'requestAnimationFrame', (/** @type {typeof tick} */ next) => {
    tick = next;
    return 1;
  });
  // WebKit's timer in a worker, and displays of 50, 60, 75 and 120 Hz.
  for (const gap of [15, 20, 1000 / 60, 1000 / 75, 1000 / 120]) {
    let drawn = 0;
    now = 0;
    new Frames(() => ++drawn > 0).wake(true);
    for (; now < 10_000; now += gap) tick(now);
    assert.ok(Math.abs(drawn - 300) <= 1, `${drawn} frames with ticks of ${gap} ms`);
  }
});
