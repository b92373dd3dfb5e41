// The page in somebody else's: real wheel, keys and fingers on a host of another origin.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PHONE, TIMEOUT_MS, useBrowser } from './harness/browser.mjs';
import { visitHost } from './harness/host.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors } from './harness/visit.mjs';

/** @import { TestContext } from 'node:test' */
/** @import { BrowserContextOptions } from 'playwright-core' */
/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

/**
 * A long article with one figure between two fields.
 * @param {TestContext} t
 * @param {string} address
 * @param {BrowserContextOptions} [settings]
 */
async function article(t, address, settings = { viewport: { width: 760, height: 720 }, reducedMotion: 'reduce' }) {
  const host = await visitHost(t, `<meta name="viewport" content="width=device-width"><body style="margin:16px;height:9000px">
    <input id="before" autofocus style="margin-bottom:40px">
    <iframe src="${address}" allow="fullscreen" style="display:block;border:0;width:min(700px,100%);height:${settings.isMobile ? 640 : 520}px"></iframe>
    <input id="after">`, { settings });
  const figure = await host.embedded();
  await figure.frame.waitForSelector('#curtain', { state: 'hidden' });
  return figure;
}

const focusOfHost = (/** @type {Visit} */ { page }) => page.evaluate(() => document.activeElement?.id || document.activeElement?.localName);
const scrollOfHost = (/** @type {Visit} */ { page }) => page.evaluate(() => scrollY);
/** What the link says of the camera; nothing while it has not been moved. */
const camera = (/** @type {Visit} */ { frame }) => frame.evaluate(() => new URLSearchParams(window.wasmBindings.switchyard_link()).get('cam'));

/**
 * @param {Visit} figure
 * @param {string} what
 * @param {() => Promise<unknown>} holds
 */
async function eventually(figure, what, holds) {
  for (const end = Date.now() + TIMEOUT_MS; !(await holds()); await figure.frames(2)) assert.ok(Date.now() < end, `waited in vain: ${what}`);
}

/**
 * Waits until `input` has scrolled the host, and scrolls back.
 * @param {Visit} figure
 * @param {() => Promise<unknown>} input
 */
async function scrollsHost(figure, input) {
  const { page } = figure;
  await page.evaluate(() => {
    document.title = '';
    document.onscrollend = () => { if (scrollY > 0) document.title = 'scrolled'; };
  });
  await input();
  await page.waitForFunction(() => document.title === 'scrolled');
  await page.evaluate(() => scrollTo(0, 0));
  await figure.frame.waitForSelector(':root:not([data-unseen])');
  await figure.frames(2);
}

/**
 * @param {Visit} figure
 * @param {object} payload
 */
function setOptions({ page }, payload) {
  return page.evaluate((payload) => frames[0].postMessage({ target: 'switchyard', version: 1, type: 'setOptions', payload }, '*'), payload);
}

test('with mouse and keys', async (t) => {
  const figure = await article(t, '{{site}}?embed=1&origin={{host}}');
  const { page, frame } = figure;
  const { mouse, keyboard } = page;
  const wheelAt = async (/** @type {number} */ x, /** @type {number} */ y, by = 40) => {
    // A new movement, not the rest of the last one.
    await frame.evaluate(() => window.skipTime(1000));
    await mouse.move(...(await figure.onPage(x, y)));
    await figure.frames(2);
    await mouse.wheel(0, by);
  };

  await t.test('neither the start, a dialog nor the terminal takes the focus; reduced motion does not play', async () => {
    await figure.act({ open_tab: 'terminal' });
    await figure.untilText(/Command line/);
    await figure.act('open_menu');
    await frame.waitForSelector('#controls [role=dialog]', { state: 'attached' });
    await keyboard.type('k b');
    await figure.act('dismiss');
    await figure.act({ open_tab: 'queue' });
    await figure.untilText(/^Job \d+/m, 'Jobs panel');
    assert.equal(await page.inputValue('#before'), 'k b');
    const { playing, now_micros, backfill } = await figure.state();
    assert.deepEqual([playing, now_micros, backfill, await scrollOfHost(figure)], [false, 600e6, true, 0]);
  });

  await t.test('the wheel scrolls the host, and zooms with Ctrl', async () => {
    await scrollsHost(figure, () => wheelAt(150, 200));
    assert.match((await frame.textContent('#hint')) ?? '', /\+ scroll to zoom/);
    assert.equal(await camera(figure), null);
    await keyboard.down('Control');
    await wheelAt(160, 250, -200);
    await keyboard.up('Control');
    await eventually(figure, 'a zoom', () => camera(figure));
    assert.equal(await focusOfHost(figure), 'before');
  });

  await t.test('a list takes the wheel only after a click, and only up to its end', async () => {
    const top = await figure.text('Jobs panel');
    await scrollsHost(figure, () => wheelAt(520, 300));
    assert.equal(await figure.text('Jobs panel'), top);
    await figure.click(5, 5);
    await wheelAt(480, 300, 100);
    await eventually(figure, 'other rows', async () => (await figure.text('Jobs panel')) !== top);
    assert.equal(await scrollOfHost(figure), 0);
    await scrollsHost(figure, () => eventually(figure, 'the end of the list', () => wheelAt(480, 300, 150).then(() => scrollOfHost(figure))));
    await figure.press('Close');
  });

  await t.test('after a click it has its own keys, and the others still scroll', async () => {
    await page.evaluate(() => scrollTo(0, 0));
    for (const playing of [true, false]) {
      await keyboard.press('Space');
      await figure.until('Space', (state) => state.playing === playing);
    }
    assert.equal(await scrollOfHost(figure), 0);
    for (const key of ['ArrowDown', 'PageDown', 'End']) await scrollsHost(figure, () => keyboard.press(key));
  });

  await t.test('Escape closes what is open, then leaves', async () => {
    await keyboard.press('g');
    await figure.untilText(/Start the lab/);
    await keyboard.press('Escape');
    await figure.untilText(/Kill leader/);
    assert.equal(await focusOfHost(figure), 'iframe');
    await keyboard.press('Escape');
    await frame.waitForFunction(() => !document.hasFocus());
    await scrollsHost(figure, () => keyboard.press('Space'));
    assert.equal((await figure.state()).playing, false);
  });

  await t.test('Tab goes through the controls and out, also past an open menu', async () => {
    for (const [intent, control] of [['pause', 'Full screen'], ['open_menu', 'Draw a partition']]) {
      await page.focus('#before');
      await figure.act(intent);
      await figure.untilText(new RegExp(control));
      const stops = [];
      while ((await focusOfHost(figure)) !== 'after') {
        await keyboard.press('Tab');
        await figure.frames(3);
        stops.push(await frame.evaluate(() => document.activeElement?.ariaLabel ?? document.activeElement?.closest('button')?.textContent));
        assert.ok(stops.length < 60, `trapped among ${stops}`);
      }
      assert.match(stops.join(), new RegExp(control));
    }
    await figure.act('dismiss');
  });

  await t.test('the bar leads to full screen, or else to the same state in the full page', async () => {
    await figure.press('Full screen');
    await page.waitForFunction(() => document.fullscreenElement !== null);
    await figure.press('Exit full screen');
    await page.waitForFunction(() => document.fullscreenElement === null);
    // As in a sandbox that allows neither full screen nor popups.
    await frame.evaluate(() => {
      Object.defineProperty(document, 'fullscreenEnabled', { value: false });
      window.open = (address) => {
        document.title = String(address);
        return null;
      };
    });
    await figure.press('Open in a new tab');
    assert.equal(await frame.textContent('#notice code'), await frame.title());
    const { search, hash } = new URL(await frame.title());
    assert.deepEqual([search, hash.slice(1)], ['', await frame.evaluate(() => window.wasmBindings.switchyard_link())]);
  });

  await t.test('theme, controls and reduced motion are followed while it runs', async () => {
    /** Whether the canvas and the page behind it are light. */
    const lightness = () => frame.evaluate(() => {
      window.deferredDrawing?.draw();
      const [gl, pixel] = [document.querySelector('canvas')?.getContext('webgl2'), new Uint8Array(4)];
      gl?.readPixels(1, 1, 1, 1, gl.RGBA, gl.UNSIGNED_BYTE, pixel);
      return [pixel[0], Number(getComputedStyle(document.body).backgroundColor.match(/\d+/))].map((red) => red > 128).join();
    });
    await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'no-preference' });
    await eventually(figure, 'light', async () => (await lightness()) === 'true,true');
    await setOptions(figure, { theme: 'dark', controls: 'full' });
    await figure.untilText(/Learn/);
    await eventually(figure, 'dark', async () => (await lightness()) === 'false,false');
    await setOptions(figure, { controls: 'none' });
    await eventually(figure, 'no controls', async () => (await frame.locator('#controls button').count()) === 0);
    await figure.act('play');
    await figure.until('it plays', (state) => state.playing);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await figure.until('it stops', (state) => !state.playing);
  });
  assertNoErrors(figure);
});

test('one finger scrolls the host; two zoom, a tap presses, and a long press opens the menu', async (t) => {
  const figure = await article(t, '{{site}}?embed=1', { ...PHONE, deviceScaleFactor: 1, reducedMotion: 'reduce' });
  const devtools = await figure.devtools();
  /** @param {number[][]} fingers where each begins in the figure, and how far it goes in each of four steps */
  const swipe = async (...fingers) => {
    const [left, top] = await figure.onPage(0, 0);
    // It ends seconds after its last move, so that nothing is flung.
    const timestamp = Date.now() / 1000 - 5;
    for (let step = 0; step <= 4; step += 1) {
      const touchPoints = fingers.map(([x, y, dx, dy], id) => ({ id, x: left + x + step * dx, y: top + y + step * dy }));
      await devtools.send('Input.dispatchTouchEvent', { type: step === 0 ? 'touchStart' : 'touchMove', touchPoints, timestamp: timestamp + step / 10 });
      if (step > 0) await figure.frames(2);
    }
    await devtools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  };
  const { digest } = await figure.until('at rest', (state) => state.digest);
  const starts = [[180, 260], await figure.locate('Kill leader'), await figure.locate('Timeline')];
  // The clock stands still, or a slow machine would make long presses of them.
  await figure.frame.evaluate(() => {
    const now = performance.now();
    performance.now = () => now;
  });
  for (const at of starts) await scrollsHost(figure, () => swipe([...at, 0, -20]));
  await figure.frame.evaluate(() => Reflect.deleteProperty(performance, 'now'));
  assert.deepEqual([(await figure.state()).digest, await camera(figure), await focusOfHost(figure)], [digest, null, 'before']);
  assert.equal(await figure.frame.textContent('#hint'), 'Use two fingers to zoom and pan');

  await swipe([180, 260, 0, -20], [180, 320, 0, 10]);
  await eventually(figure, 'a zoom', () => camera(figure));
  await figure.act({ open_tab: 'queue' });
  const [top] = await figure.untilText(/^Job \d+/m, 'Jobs panel');
  await swipe([...(await figure.locate(top)), 0, -30]);
  await eventually(figure, 'other rows', async () => !(await figure.text('Jobs panel')).split('\n').includes(top));
  await figure.tapControl('Kill leader');
  await figure.until('no leader', (state) => state.leader === null);
  const [x, y] = await figure.onPage(44, 160);
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] });
  await figure.frame.waitForSelector('#controls [role=dialog]', { state: 'attached' });
  assert.equal(await scrollOfHost(figure), 0);
  assertNoErrors(figure);
});

test('out of view nothing runs, and it goes on where it was', FULL, async (t) => {
  // From the host's own origin, where the browser would not stop it.
  const figure = await article(t, '/switchyard/?embed=1', { viewport: { width: 760, height: 720 } });
  const { page, frame } = figure;
  await figure.until('it plays', (state) => state.playing && state.now_micros > 600e6);
  await frame.evaluate(() => setInterval(window.wasmBindings.switchyard_state, 10));
  // The reader scrolls away just as a comparison of 30 runs begins.
  const posted = await frame.evaluateHandle(() => {
    const [posted, { postMessage }] = [{ count: 0 }, Worker.prototype];
    Worker.prototype.postMessage = function (/** @type {unknown[]} */ ...message) {
      if (posted.count++ === 0) parent.scrollTo(0, 3000);
      Reflect.apply(postMessage, this, message);
    };
    return posted;
  });
  await figure.act({ compare: 'run' });
  await frame.waitForSelector(':root[data-unseen]', { state: 'attached' });
  const framesOfHost = () => page.evaluate(async () => {
    for (let count = 0; count < 20; count += 1) await new Promise(requestAnimationFrame);
  });
  let left = await figure.state();
  for (let before, end = Date.now() + TIMEOUT_MS; before !== left.frames; left = await figure.state()) {
    assert.ok(Date.now() < end, 'frames go on out of view');
    before = left.frames;
    await framesOfHost();
  }
  await frame.evaluate(() => window.skipTime(3_600_000));
  const { count } = await posted.jsonValue();
  assert.ok(count < 30, 'the worker has all its runs');

  await page.evaluate(() => scrollTo(0, 0));
  const back = await figure.until('it goes on', (state) => state.now_micros > left.now_micros);
  // A frame is worth six seconds at most, and the first one nothing. Fractions that are carried over can add a microsecond.
  assert.ok(back.now_micros - left.now_micros <= (back.frames - left.frames - 1) * 6e6 + 1);
  await eventually(figure, 'more runs', async () => (await posted.jsonValue()).count > count);
  assertNoErrors(figure);
});
