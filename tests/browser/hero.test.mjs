// <switch-yard hero> on a home page, with Switchyard on another origin.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PNG } from 'pngjs';
import PLACES from '../../web/embed/still-places.js';
import { TIMEOUT_MS, useBrowser } from './harness/browser.mjs';
import { assertSentence, untilStatus, yardAt } from './harness/element.mjs';
import { drawHero, HOME_PAGE } from './harness/hero.mjs';
import { visitHost } from './harness/host.mjs';
import { documented, FULL, ownServer, PUBLISHED } from './harness/published.mjs';
import { assertNoErrors } from './harness/visit.mjs';

useBrowser();

const [EXAMPLE, PAUSE] = documented('The hero', 'embed/hero.md');

/** @param {import('playwright-core').Page} page */
const untilStill = (page) => page.locator('switch-yard canvas[width]').waitFor();

/** @param {import('playwright-core').Page} page @param {RegExp} pattern */
const untilLink = (page, pattern) => page.waitForFunction((pattern) => pattern.test(document.querySelector('switch-yard')?.current?.link ?? ''), pattern);
/** Waits for the live picture, and returns the page that draws it. @param {import('playwright-core').Page} page */
const livePage = async (page) => (await page.locator('.live iframe').getAttribute('src'))?.match(/\w+\.html/)?.[0];
/** @type {(one: Buffer, other: Buffer) => number} */
const meanDifference = (one, other) => one.reduce((sum, byte, at) => sum + Math.abs(byte - other[at]), 0) / one.length;
/** @param {string} attributes */
const homeWith = (attributes) => HOME_PAGE.replace(' hero>', ` hero ${attributes}>`);

/** Waits until the worker has stopped asking for frames. @param {import('playwright-core').Worker} worker */
async function untilAtRest(worker) {
  // Requests are numbered, so two of ours in a row show that there was no other.
  const request = () => worker.evaluate(() => new Promise((resolve) => { const id = requestAnimationFrame(() => resolve(id)); }));
  for (const deadline = Date.now() + TIMEOUT_MS; (await request()) + 1 !== (await request()); ) assert.ok(Date.now() < deadline, 'the worker keeps drawing');
}

test('a hero', async (t) => {
  const host = await visitHost(t, homeWith('state="scene=cluster&speed=20&paused=1"'));
  const { page } = host;
  assert.equal(await livePage(page), 'hero.html');
  const [yard, [worker]] = [await yardAt(page), page.workers()];
  const state = () => yard.evaluate((yard) => yard.getState());
  const box = await page.locator('switch-yard').boundingBox();
  assert.ok(box);
  await page.getByRole('button', { name: 'Click a node to kill it' }).waitFor();

  /** @param {boolean} isLive */
  const pixels = async (isLive) => {
    await page.locator('switch-yard iframe').evaluate((frame, isLive) => frame.parentElement?.classList.toggle('live', isLive), isLive);
    if (isLive) await drawHero(worker);
    return PNG.sync.read(await page.screenshot({ clip: box, animations: 'disabled' })).data;
  };

  await t.test('is transparent and matches its still picture, also after a theme switch', async () => {
    for (const [theme, background] of Object.entries({ dark: [0x22, 0x0a, 0x26], light: [0xf7, 0xf3, 0xe8] })) {
      await page.evaluate((theme) => { document.body.className = theme; }, theme);
      await page.locator(`switch-yard .${theme}`).waitFor();
      await state();
      await untilAtRest(worker);
      const [still, live] = [await pixels(false), await pixels(true)];
      assert.deepEqual([...live.subarray(0, 3)], background);
      const difference = meanDifference(live, still);
      t.diagnostic(`${theme}: the mean difference is ${difference.toFixed(1)} of 255`);
      assert.ok(difference < 4, 'The still picture is out of date. Run tests/browser/tools/hero-still.mjs.');
    }
  });

  await t.test('draws the same run again after losing its WebGL context', async () => {
    const [before, picture] = [await state(), await pixels(true)];
    const canvas = await page.frames()[1].waitForSelector('canvas');
    await worker.evaluate(() => {
      const { prototype } = WebGL2RenderingContext, { viewport } = prototype;
      prototype.viewport = function () {
        prototype.viewport = viewport;
        this.getExtension('WEBGL_lose_context')?.loseContext();
      };
    });
    await yard.evaluate((yard) => yard.pause());
    await canvas.waitForElementState('hidden');
    assert.equal(await livePage(page), 'hero.html');
    await untilAtRest(worker);
    assert.deepEqual(await state(), before);
    const difference = meanDifference(picture, await pixels(true));
    t.diagnostic(`after the loss, the mean difference is ${difference.toFixed(3)}`);
    assert.ok(difference < 0.1);
  });

  await t.test('keeps a pin above its rack, and names a target that is missing', async () => {
    const pin = page.getByRole('link', { name: 'My work' });
    const place = await pin.boundingBox();
    assert.ok(place && Math.abs(place.x + place.width / 2 - box.x - PLACES['rack:2'][0] * box.width) < 3);
    const overhang = await pin.evaluate((pin) => {
      const yard = /** @type {HTMLElement} */ (pin.parentElement);
      yard.style.maxWidth = '240px';
      const overhang = yard.getBoundingClientRect().top - pin.getBoundingClientRect().top;
      yard.style.maxWidth = '';
      return overhang;
    });
    assert.ok(overhang <= 0, `on a phone, it sticks out by ${overhang} pixels`);
    await pin.evaluate((pin) => pin.setAttribute('data-target', 'rack:80'));
    await assertSentence(page, /data-target="rack:80" isn’t in this cluster/);
    await page.locator('[slot]').evaluate((pin) => pin.remove());
    await page.getByRole('alert').waitFor({ state: 'hidden' });
  });

  await t.test('recovers from clicks on a node and on the leader', async () => {
    const { leader } = await state();
    for (const [x, y] of [PLACES['node:13'], PLACES[`replica:${leader}`]]) await page.mouse.click(box.x + x * box.width, box.y + y * box.height + 6);
    await untilLink(page, /crash_node:n14,600:crash_replica/);
    await yard.evaluate((yard) => yard.play());
    await untilLink(page, /restart_node:n14,.*restart_replica/);
    await page.waitForFunction(() => Object(document.querySelector('switch-yard')?.current).leader);
  });

  await t.test('leaves the wheel and the keyboard to the page, and rests out of view', async () => {
    await page.mouse.wheel(0, 100);
    await page.waitForFunction(() => scrollY === 100);
    await page.keyboard.press('End');
    await page.waitForFunction(() => scrollY > 2000);
    await untilAtRest(worker);
    assert.equal((await state()).playing, true, 'the run should still be playing while drawing is suspended');
  });

  await t.test('hands its run to the full app for a command, without a second ready event', async () => {
    await page.keyboard.press('Home');
    const before = await yard.evaluate((yard) => {
      yard.addEventListener('ready', () => console.error('ready again'));
      return yard.pause();
    });
    assert.deepEqual(await yard.evaluate((yard) => yard.command({ name: 'clearSelection' })), before);
    assert.equal(await livePage(page), 'index.html');
    await page.getByRole('button', { name: 'Click a node to kill it' }).press('Enter');
    await untilLink(page, /restart_replica.*crash_node/);
    await yard.evaluate((yard) => yard.play());
    await untilLink(page, /restart_replica.*restart_node/);
  });
  assertNoErrors(host);
});

test('start="click" waits for the button, which then kills nodes', async (t) => {
  const { page } = await visitHost(t, homeWith('start="click"'));
  await untilStill(page);
  assert.equal(page.frames().length, 1);
  await page.getByRole('button', { name: 'Start the simulation' }).press('Enter');
  assert.equal(await livePage(page), 'hero.html');
  await page.keyboard.press('Enter');
  await untilLink(page, /crash_node/);
});

test('the full app runs another cluster, and in a browser without OffscreenCanvas', FULL, async (t) => {
  for (const [attributes, script] of [['state="v=1"', ''], ['', 'delete HTMLCanvasElement.prototype.transferControlToOffscreen']]) {
    const host = await visitHost(t, homeWith(attributes), { prepare: (page) => page.addInitScript(script) });
    assert.equal(await livePage(host.page), 'index.html');
    assertNoErrors(host);
    await host.page.close();
  }
});

test('the small app runs under the documented content security policies', { ...PUBLISHED, ...FULL }, async (t) => {
  /** @type {(index: number, address: string) => Record<string, string>} */
  const policy = (index, address) => ({
    'Content-Security-Policy': documented('Content security policy', 'embed/hosting.md')[index].replaceAll('https://example.org/switchyard/', address).replaceAll('\n', ' '),
  });
  const { address, requests } = await ownServer(t, { headers: (_, address) => policy(0, address) });
  const host = await visitHost(t, `<script src="${address}embed.js"></script><switch-yard hero width="400"></switch-yard>`, { headers: policy(1, address) });
  assert.equal(await livePage(host.page), 'hero.html');
  assert.deepEqual(requests.filter(({ name }) => /switchyard-app|engine/.test(name)), []);
  assertNoErrors(host);
});

test('the still picture stays without WebGL2, and no module is downloaded', FULL, async (t) => {
  const { address, requests } = await ownServer(t, {});
  const body = `${HOME_PAGE.replace('{{site}}', address)}<script>document.querySelector('switch-yard').addEventListener('event', () => { document.title = 'tried' })</script>`;
  const host = await visitHost(t, body, { flags: ['--disable-gpu', '--disable-software-rasterizer', '--use-gl=disabled'] });
  await host.page.waitForFunction(() => document.title === 'tried');
  await untilStatus(host.page, 'idle');
  await untilStill(host.page);
  assert.deepEqual(requests.filter(({ name }) => /\.wasm|index\.html/.test(name)), []);
  assertNoErrors(host);
});

test('the still picture stays with reduced motion and with data saving', FULL, async (t) => {
  const scripts = [
    '',
    'Object.defineProperty(navigator, "connection", { value: { saveData: true } })',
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

test('the documented checkbox pauses the hero', FULL, async (t) => {
  const { page, errors } = await visitHost(t, EXAMPLE + PAUSE);
  await page.locator('.live').waitFor();
  for (const isPaused of [true, false]) {
    await page.getByLabel('Pause the animation').setChecked(isPaused);
    await page.waitForFunction((isPaused) => document.querySelector('switch-yard')?.current?.playing === !isPaused, isPaused);
  }
  assert.deepEqual(errors, []);
});

test('an invalid color or target is reported by name, also after the app has loaded', FULL, async (t) => {
  const { page } = await visitHost(t, EXAMPLE.replace('#9468f5', 'blurple').replace('rack:2', 'shelf'));
  await page.locator('.live').waitFor();
  await assertSentence(page, /--switchyard-running: blurple must be a CSS color\. data-target="shelf" must be a rack/);
});
