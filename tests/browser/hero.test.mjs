// <switch-yard hero> on a home page, with Switchyard on another origin.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PNG } from 'pngjs';
import PLACES from '../../web/embed/still-places.js';
import { useBrowser } from './harness/browser.mjs';
import { assertSentence, yardAt } from './harness/element.mjs';
import { HOME_PAGE } from './harness/hero.mjs';
import { visitHost } from './harness/host.mjs';
import { documented } from './harness/published.mjs';
import { assertNoErrors } from './harness/visit.mjs';

useBrowser();

const [EXAMPLE] = documented('The hero', 'embed/choose.md');

/** @param {import('playwright-core').Page} page */
const untilStill = (page) => page.locator('switch-yard canvas[width]').waitFor();

test('a hero', async (t) => {
  const host = await visitHost(t, HOME_PAGE.replace(' hero>', ' hero state="scene=cluster&paused=1">'));
  const { page } = host;
  const [yard, app] = [await yardAt(page), await host.embedded()];
  const box = await page.locator('switch-yard').boundingBox();
  assert.ok(box);
  await page.getByRole('button', { name: 'Click a node to kill it' }).waitFor();

  /** @param {boolean} isLive */
  const pixels = async (isLive) => {
    await page.locator('switch-yard iframe').evaluate((frame, isLive) => frame.parentElement?.classList.toggle('live', isLive), isLive);
    await app.frame.evaluate(() => window.deferredDrawing?.draw());
    return PNG.sync.read(await page.screenshot({ clip: box, animations: 'disabled' })).data;
  };

  await t.test('is transparent and matches its still picture, also after a theme switch', async () => {
    for (const [theme, background] of Object.entries({ dark: [0x22, 0x0a, 0x26], light: [0xf7, 0xf3, 0xe8] })) {
      await page.evaluate((theme) => { document.body.className = theme; }, theme);
      await app.frame.waitForSelector(`[data-theme="${theme}"]`);
      await app.settle();
      const [still, live] = [await pixels(false), await pixels(true)];
      assert.deepEqual([...live.subarray(0, 3)], background);
      const difference = live.reduce((sum, byte, at) => sum + Math.abs(byte - still[at]), 0) / live.length;
      t.diagnostic(`${theme}: the mean difference is ${difference.toFixed(1)} of 255`);
      assert.ok(difference < 4, 'The still picture is out of date. Run tests/browser/tools/hero-still.mjs.');
    }
  });

  await t.test('keeps a pin above its rack, and names a target that is missing', async () => {
    const pin = page.getByRole('link', { name: 'My work' });
    const place = await pin.boundingBox();
    assert.ok(place && Math.abs(place.x + place.width / 2 - box.x - PLACES['rack:2'][0] * box.width) < 3);
    await pin.evaluate((pin) => pin.setAttribute('data-target', 'rack:80'));
    await assertSentence(page, /data-target="rack:80" isn’t in this cluster/);
    await page.locator('[slot]').evaluate((pin) => pin.remove());
    await page.getByRole('alert').waitFor({ state: 'hidden' });
  });

  await t.test('recovers from clicks on a node and on the leader', async () => {
    const { leader } = await app.state();
    for (const [x, y] of [PLACES['node:13'], PLACES[`replica:${leader}`]]) await page.mouse.click(box.x + x * box.width, box.y + y * box.height + 6);
    await app.until('both down', (state) => !state.nodes[13].up && state.replicas.some(({ up }) => !up));
    await yard.evaluate((yard) => yard.play());
    for (let round = 0; round < 3; round += 1) await app.settle();
    await app.until('a healthy cluster', (state) => state.leader && [...state.nodes, ...state.replicas].every(({ up }) => up));
  });

  await t.test('leaves the wheel and the keyboard to the page, and rests out of view', async () => {
    await page.mouse.wheel(0, 100);
    await page.waitForFunction(() => scrollY === 100);
    await page.keyboard.press('End');
    await page.waitForFunction(() => scrollY > 2000);
    let before = -1;
    for (let now = 0; now !== before; await page.waitForTimeout(300)) [before, now] = [now, (await yard.evaluate((yard) => yard.getState())).t];
    assert.ok(before < 5000, `it played on to ${before} s`);
  });
  assertNoErrors(app);
});

test('the still picture stays with reduced motion, with data saving, and without WebGL2', async (t) => {
  const scripts = [
    '',
    'Object.defineProperty(navigator, "connection", { value: { saveData: true } })',
    'const { prototype } = HTMLCanvasElement, { getContext } = prototype; prototype.getContext = function (kind) { return kind === "2d" ? getContext.call(this, kind) : null }',
  ];
  for (const script of scripts) {
    const { page, errors } = await visitHost(t, `<!doctype html><script>${script}</script>${EXAMPLE}`, { settings: script ? undefined : { reducedMotion: 'reduce' } });
    await untilStill(page);
    await page.getByRole('link', { name: 'My work' }).waitFor();
    // The element waits 200 ms before it loads what has come into view.
    await page.waitForTimeout(600);
    assert.deepEqual([page.frames().length, errors], [1, []], script);
  }
});

test('an invalid color or target is reported by name, also after the app has loaded', async (t) => {
  const { page } = await visitHost(t, EXAMPLE.replace('#9468f5', 'blurple').replace('rack:2', 'shelf'));
  await page.locator('.live').waitFor();
  await assertSentence(page, /--switchyard-running: blurple must be a CSS color\. data-target="shelf" must be a rack/);
});
