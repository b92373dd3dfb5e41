// Light figures in a talk: scrubbing, scale, a clicker's keys, and the page for frames.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PHONE, siteAddress, useBrowser } from './harness/browser.mjs';
import { JOBS } from './harness/figures.mjs';
import { visitHost } from './harness/host.mjs';
import { documented, FULL } from './harness/published.mjs';

/** @import { Locator, Page } from 'playwright-core' */

useBrowser();

const HEAD = '<meta name="viewport" content="width=device-width"><script src="{{site}}embed.js"></script>';
const DECK = '<script>keys = []; onkeydown = ({ key }) => { keys.push(key) }</script>';
const CLICKER = ['PageDown', 'PageUp', 'ArrowRight', 'ArrowLeft', ' '];
const STILL = /** @type {const} */ ({ reducedMotion: 'reduce' });
const post = (/** @type {string} */ attributes) => `${HEAD}${DECK}<switch-yard nodes="4" until="150min" jobs="${JOBS}" ${attributes}></switch-yard>`;

/** @param {Page} page */
const state = (page) => page.evaluate(() => document.querySelectorAll('switch-yard')[0].getState());

/** A pointer can land just short of the minute. @param {Page} page @param {number} minutes */
function untilNear(page, minutes) {
  const clocks = [minutes - 1, minutes].map((at) => new Date(at * 60_000).toISOString().slice(11, 16));
  return page.locator('.clock', { hasText: new RegExp(clocks.join('|')) }).waitFor();
}

/** A point this far across an element. @param {Locator} locator @param {number} part */
async function across(locator, part) {
  const { x, y, width, height } = await locator.evaluate((one) => one.getBoundingClientRect().toJSON());
  return { x: x + part * width, y: y + height / 2 };
}

/** Returns the keys that reached the deck. @param {Page} page @param {string[]} keys */
async function press(page, keys) {
  for (const key of keys) await page.keyboard.press(key);
  return page.evaluate(() => Object(window).keys.splice(0));
}

test('a scaled figure follows the mouse and the keyboard through time', FULL, async (t) => {
  const { page, errors } = await visitHost(t, post('figure="gantt" scale="1.25"'), { drawEveryFrame: true, settings: { viewport: { width: 1016, height: 600 } } });
  const [from, to] = [await across(page.locator('.stroke-now'), 0.5), await across(page.locator('text', { hasText: '01:00' }), 0.5)];
  await press(page, ['Tab', 'End']);
  await untilNear(page, 150);
  assert.deepEqual(await press(page, ['Home', 'ArrowRight', 'ArrowRight']), [], 'the slider keeps its keys');
  await untilNear(page, 5);
  await page.getByRole('button', { name: 'Play' }).click();
  await page.mouse.move(from.x + 2, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, 590);
  await page.mouse.up();
  await untilNear(page, 60);
  assert.equal((await state(page)).playing, false);
  assert.equal((await page.locator('.play').boundingBox())?.width, 44 * 1.25);
  assert.deepEqual(await page.locator('.card').boundingBox(), { x: 8, y: 8, width: 1000, height: 370 * 1.25 });
  await page.locator('switch-yard').evaluate((figure) => figure.setAttribute('scale', 'big'));
  await page.getByRole('alert').getByText('scale="big" must be a number').waitFor();
  assert.deepEqual(errors, []);
});

test('a finger scrubs sideways, and still scrolls the page', FULL, async (t) => {
  const { page } = await visitHost(t, `${post('figure="nodes"')}<div style="height: 300vh"></div>`, { drawEveryFrame: true, settings: { ...PHONE, ...STILL } });
  const session = await page.context().newCDPSession(page);
  const [start, end] = [await across(page.locator('.timeline'), 0.2), await across(page.locator('.timeline'), 0.8)];
  const swipe = async (/** @type {typeof start} */ to) => {
    await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [start] });
    await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [to] });
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  };
  await swipe(end);
  await untilNear(page, 120);
  await swipe({ x: start.x + 10, y: start.y - 100 });
  await page.waitForFunction(() => scrollY > 0);
  await untilNear(page, 120);
});

test('after a click on any control, a clicker’s keys reach the deck and leave the figure alone', FULL, async (t) => {
  const { page } = await visitHost(t, post('figure="nodes" controls="backfill; limit=5min..70min"'), { drawEveryFrame: true, settings: STILL });
  for (const selector of ['.switch div', '.track', '.targets button', '.timeline']) {
    await page.locator(selector).first().click();
    const before = await state(page);
    assert.deepEqual(await press(page, CLICKER), CLICKER, selector);
    assert.deepEqual(await state(page), before, selector);
  }
});

test('a figure’s URL fills a frame under the documented policy, and takes only a figure’s attributes', async (t) => {
  const site = await siteAddress();
  const policy = documented('Content security policy')[0].replaceAll('https://example.org/switchyard/', site).replaceAll('\n', ' ');
  const prepare = (/** @type {Page} */ page) => page.route('**/figure/index.html', async (route) => {
    await route.fulfill({ body: await (await fetch(route.request().url())).text(), contentType: 'text/html', headers: { 'Content-Security-Policy': policy } });
  });
  const keys = new URLSearchParams({ figure: 'gantt', jobs: 'runs=1h; runs=1h yours name=<i>Mine</i>', controls: 'backfill', scale: '1.25', 'color-running': '#008080', 'color-surface': 'ivory' });
  const url = `${site}figure/index.html#${keys}`;
  const { page, errors } = await visitHost(t, `${DECK}<iframe src="${url}" width="800" height="500" frameborder="0"></iframe>`, { prepare, drawEveryFrame: true, settings: STILL });
  const frame = page.frameLocator('iframe');
  await frame.getByText('<i>Mine</i> started at 00:00.').waitFor();
  assert.deepEqual(await frame.locator('.card:not(.dark)').boundingBox(), await page.locator('iframe').boundingBox());
  assert.equal(await frame.locator('rect.fill-running').first().evaluate((bar) => getComputedStyle(bar).fill), 'rgb(0, 128, 128)');
  await frame.getByRole('switch').click();
  await page.waitForFunction(() => document.activeElement === document.body);
  assert.deepEqual(await press(page, CLICKER), CLICKER);

  const mistakes = { 'src=other/': 'src: unknown key', '<i>=1': '<i>: unknown key', 'jobs=runs=2h': 'jobs: this key is repeated', 'color-now=var(--x)': 'color-now: "var(--x)" is not valid' };
  for (const [extra, message] of Object.entries(mistakes)) {
    await page.locator('iframe').evaluate((one, src) => one.setAttribute('src', src), `${url}&${extra}`);
    await frame.getByRole('alert').getByText(message).waitFor();
    assert.equal(await frame.locator('switch-yard').count(), 0);
  }
  assert.deepEqual(errors, []);
});
