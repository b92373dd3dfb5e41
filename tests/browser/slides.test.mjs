// The manual's deck in the real reveal.js, with Switchyard on another origin.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { CHECKOUT } from '../../xtask/publish/files.mjs';
import { useBrowser } from './harness/browser.mjs';
import { SCRIPT } from './harness/element.mjs';
import { visitHost } from './harness/host.mjs';
import { documented, FULL } from './harness/published.mjs';
import { assertNoErrors } from './harness/visit.mjs';

useBrowser();

const DECK = documented('reveal.js', 'embed/recipes.md')[0].replace('switchyard/', '{{site}}');
const files = Object.fromEntries([...DECK.matchAll(/node_modules[^"]+/g)].map(([path]) => [`/${path}`, readFileSync(join(CHECKOUT, path), 'utf8')]));

test('in a reveal.js deck', FULL, async (t) => {
  const host = await visitHost(t, DECK, { files, settings: { viewport: { width: 1280, height: 900 } } });
  const { page } = host;
  const untilSlide = (/** @type {number} */ index) => page.waitForFunction(`Reveal.isReady() && Reveal.getIndices().h === ${index}`);
  await untilSlide(0);
  await page.evaluate('Reveal.configure({ transition: "none" }); Reveal.slide(1)');
  const cluster = await host.embedded();
  const { frame } = cluster;
  await frame.waitForSelector('#curtain', { state: 'hidden' });
  const untilLeft = () => page.waitForFunction(() => !document.activeElement?.shadowRoot?.activeElement?.matches('iframe'));

  await t.test('the canvas has the size at which it is displayed, also after a resize', async () => {
    for (const height of [900, 800]) {
      await page.setViewportSize({ width: 1280, height });
      // The default slide is 960 by 700, with a margin of 4%.
      await frame.waitForFunction((shown) => Math.abs(Number(document.querySelector('canvas')?.width) - shown) < 6, (960 * height * 0.96) / 700);
    }
  });

  await t.test('each key of a clicker changes the slide after a click', async () => {
    await cluster.press('Kill node');
    await cluster.until('a dead node', (state) => state.nodes.some((node) => !node.up));
    for (const [key, slide] of Object.entries({ PageDown: 2, PageUp: 0, ArrowRight: 2, ArrowLeft: 0, Space: 2 })) {
      if (key !== 'PageDown') await cluster.click(8, 300);
      await untilLeft();
      await page.keyboard.press(key);
      await untilSlide(slide);
      await page.evaluate('Reveal.slide(1)');
      await cluster.frames(2);
    }
    assert.ok((await cluster.state()).playing);
  });

  await t.test('a keyboard user who tabs in keeps the keys', async () => {
    while (!(await frame.evaluate(() => document.hasFocus()))) await page.keyboard.press('Tab');
    await cluster.frames(8);
    await page.keyboard.press('b');
    await cluster.until('the shortcut', (state) => !state.backfill);
  });

  await t.test('a dialog keeps the keys', async () => {
    await frame.evaluate(() => window.switchyardShell.link.share('v=1', '', ''));
    await frame.locator('#share h1').click();
    await cluster.frames(8);
    await page.keyboard.press('Escape');
    await frame.waitForSelector('#share', { state: 'detached' });
  });

  await t.test('the terminal keeps the keys until Page Down', async () => {
    await cluster.act({ open_tab: 'terminal' });
    await cluster.press('Command line');
    await cluster.frames(8);
    await page.keyboard.type('sinfo -N');
    await frame.waitForFunction(() => Object(document.activeElement).value === 'sinfo -N');
    await page.keyboard.press('PageDown');
    await untilLeft();
    await page.keyboard.press('PageDown');
    await untilSlide(2);
  });

  await t.test('the light figure runs, and leaves the clicker to the deck', async () => {
    await page.locator('switch-yard[figure] label').getByText('Backfill').click();
    await page.keyboard.press('PageUp');
    await untilSlide(1);
  });
  assertNoErrors(host);
});

test('in any other deck, the slides attribute keeps the focus there after a click on Start', async (t) => {
  const host = await visitHost(t, `${SCRIPT}<body onkeydown="document.title = event.key"><switch-yard slides width="500"></switch-yard>`);
  await host.page.getByRole('button', { name: 'Start' }).click();
  await host.embedded();
  await host.page.keyboard.press('ArrowRight');
  assert.equal(await host.page.title(), 'ArrowRight');
});
