// <switch-yard figure="…"> in somebody else's page. The tests need the engine: `cargo xtask engine` or `cargo xtask dist`.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { JOBS, layoutProblems } from './harness/figures.mjs';
import { visitHost } from './harness/host.mjs';
import { ownServer } from './harness/published.mjs';
import { Visit } from './harness/visit.mjs';

/** @import { TestContext } from 'node:test' */
/** @import { Page } from 'playwright-core' */

useBrowser();

const HEAD = '<meta name="viewport" content="width=device-width"><script src="{{site}}embed.js"></script>';
const element = (/** @type {string} */ attributes) => `<switch-yard nodes="4" jobs="${JOBS}" ${attributes}></switch-yard>`;
const GANTT = element('figure="gantt" controls="backfill" t="20min"');
const NODES = element('figure="nodes" t="20min"');
const STILL = /** @type {const} */ ({ reducedMotion: 'reduce' });

/** @param {TestContext} t @param {string} body @param {Parameters<typeof visitHost>[2]} [options] */
const open = (t, body, options) => visitHost(t, HEAD + body, { drawEveryFrame: true, ...options });
/** @param {Page} page @param {string} text */
const untilSentence = (page, text) => page.locator('.sentence', { hasText: text }).waitFor();
/** @param {Page} page */
const times = (page) => page.evaluate(() => Promise.all([...document.querySelectorAll('switch-yard')].map(async (figure) => (await figure.getState()).t)));

test('only a visible figure plays, and it repeats until the reader touches it', async (t) => {
  const { page, errors } = await open(t, `${GANTT}<div style="height: 300vh"></div>${GANTT}`);
  const first = page.locator('switch-yard').first();
  await first.locator('.clock', { hasNotText: '00:00' }).waitFor();
  assert.equal((await times(page))[1], 0);
  const toEnd = () => page.evaluate(() => document.querySelector('switch-yard')?.seek(1e6));
  await toEnd();
  await first.locator('.clock', { hasText: /^00:/ }).waitFor();
  assert.equal(await first.getByRole('status').textContent(), '', 'nothing is announced without input');
  await first.getByRole('switch').click();
  await toEnd();
  await first.getByRole('button', { name: 'Play' }).waitFor();
  assert.deepEqual(errors, []);
});

test('with reduced motion it starts paused, and a control keeps the clock', async (t) => {
  const { page } = await open(t, GANTT, { settings: STILL });
  await untilSentence(page, 'Your job started at 00:10 instead of 01:30.');
  await page.getByRole('switch', { name: 'Backfill' }).click();
  await page.getByRole('status').getByText('Your job won’t start until 01:30.').waitFor();
  assert.deepEqual(await times(page), [1200]);
  assert.ok(await page.locator('.changed').count());
});

test('the keyboard kills a node, restarts it and moves a slider', async (t) => {
  const { page } = await open(t, NODES + element('figure="gantt" controls="limit=5min..70min" t="20min"'), { settings: STILL });
  await page.getByRole('slider', { name: 'Time limit' }).waitFor();
  const press = async (/** @type {string[]} */ ...keys) => { for (const key of keys) await page.keyboard.press(key); };
  await press('Tab', 'ArrowRight', 'Enter');
  await untilSentence(page, 'n2 is down, so job 1 is pending again.');
  assert.equal(await page.locator('.targets :focus').getAttribute('aria-label'), 'Restart n2. It is down.');
  await press('Enter');
  await page.getByRole('button', { name: /^Kill n2/ }).waitFor();
  await press('Tab', 'Tab', 'Tab', 'Tab', 'ArrowRight');
  assert.ok((await times(page))[1] > 1200, 'an arrow key moves the clock of a Gantt chart');
  await press('Tab', 'Tab', 'End');
  await untilSentence(page, 'With a limit of 50 minutes, it would have started at 00:10.');
  assert.equal(await page.getByRole('slider', { name: 'Time limit' }).getAttribute('aria-valuetext'), '70 minutes');
});

test('a slider follows a tap and a sideways drag, but not a swipe that scrolls the page', async (t) => {
  const figure = element('figure="gantt" controls="limit=5min..70min" t="20min" style="margin-bottom: 200vh"');
  const { page } = await open(t, figure, { settings: { ...PHONE, ...STILL } });
  const slider = page.getByRole('slider', { name: 'Time limit' });
  const [box, session] = [await slider.boundingBox(), await page.context().newCDPSession(page)];
  assert.ok(box);
  const [left, right, y] = [box.x + 5, box.x + box.width - 5, box.y + box.height / 2];
  const touch = async (/** @type {number[][]} */ ...points) => {
    for (const [index, [x, y]] of points.entries()) await session.send('Input.dispatchTouchEvent', { type: index ? 'touchMove' : 'touchStart', touchPoints: [{ x, y }] });
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  };
  const untilLimit = (/** @type {string} */ limit) => slider.and(page.locator(`[aria-valuetext^="${limit}"]`)).waitFor();
  await touch([right, y]);
  await untilLimit('70 minutes');
  await touch([right, y], [right - 40, y], [left, y]);
  await untilLimit('5 minutes');
  await touch([right, y], [right, y - 40], [right, y - 120]);
  await page.waitForFunction(() => scrollY > 0);
  assert.match(await slider.getAttribute('aria-valuetext') ?? '', /^5 minutes/);
});

test('on a phone, two controls fit, and a tap partitions the network', async (t) => {
  const two = element('id="two" figure="chart" controls="placement; job1.runs=30min..2h step=30min"');
  const { page } = await open(t, `<switch-yard id="raft" figure="raft" t="5"></switch-yard>${two}`, { settings: { ...PHONE, ...STILL, viewport: { width: 360, height: 740 } } });
  await page.getByRole('button', { name: 'Partition the network' }).tap();
  await page.getByRole('button', { name: 'Heal the network' }).waitFor();
  await page.getByRole('slider', { name: 'Runtime' }).waitFor();
  const sizes = await page.locator('.card :is(button, a, .track input, .options input)').evaluateAll((all) => all.map((one) => one.getBoundingClientRect()).filter(({ width }) => width).map(({ width, height }) => Math.min(width, height)));
  assert.ok(Math.min(...sizes) >= 44, `${sizes}`);
  for (const width of [360, 640, 800]) {
    await page.setViewportSize({ width, height: 740 });
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
    assert.deepEqual(await page.evaluate(layoutProblems, 4), [], `${width} pixels`);
  }
});

test('it takes the host’s font and colors, and words highlight its shapes', async (t) => {
  const style = '<style>body { font-family: monospace; color: rgb(250, 240, 230); background: rgb(20, 10, 0); --switchyard-yours: rgb(0, 255, 0) }</style>';
  const { page } = await open(t, `${style}<p><span data-highlight="yours">mine</span></p>${GANTT}`, { settings: STILL });
  /** @param {string} selector @param {string} property */
  const computed = (selector, property) => page.locator(selector).first().evaluate((one, name) => getComputedStyle(one).getPropertyValue(name), property);
  assert.equal(await computed('text', 'font-family'), 'monospace');
  assert.deepEqual([await computed('.card', 'color'), await computed('.card', 'background-color')], ['rgb(250, 240, 230)', 'rgb(20, 10, 0)']);
  assert.deepEqual([await computed('rect.fill-yours', 'fill'), await computed('[data-highlight]', 'color')], ['rgb(0, 255, 0)', 'rgb(0, 255, 0)']);
  assert.equal(await computed('rect.fill-running', 'fill'), 'rgb(79, 163, 240)', 'the dark palette');
  await page.hover('[data-highlight]');
  assert.deepEqual([await computed('rect.fill-yours', 'opacity'), await computed('rect.fill-running', 'opacity')], ['1', '0.2']);
  assert.deepEqual(await page.evaluate(layoutProblems, 6), []);
  await page.evaluate(() => Object.assign(document.body.style, { color: 'black', background: 'white' }));
  await page.locator('.card:not(.dark)').waitFor();
});

test('a mistake is shown in the figure, names stay text, and a new attribute starts over', async (t) => {
  const { page, errors } = await open(t, '<switch-yard figure="gantt" nodes="1" jobs="runs=1h; runs=\'<i>soon</i>\'"></switch-yard>', { settings: STILL });
  await page.getByRole('alert').getByText('jobs, line 2, runs: "<i>soon</i>" is not valid').waitFor();
  await page.evaluate(() => { for (const figure of document.querySelectorAll('switch-yard')) figure.jobs = 'runs=1h yours name=<i>Mine</i>'; });
  await untilSentence(page, '<i>Mine</i> started at 00:00.');
  await page.locator('text', { hasText: '<i>Mine</i>' }).waitFor();
  assert.equal(await page.locator('.card i').count(), 0);
  await page.evaluate(() => document.querySelector('switch-yard')?.removeAttribute('figure'));
  await page.getByRole('button', { name: /Start/ }).waitFor();
  assert.deepEqual(errors, []);
});

test('the documented content security policy is enough, and without the engine the still picture is shown', async (t) => {
  const headers = { 'Content-Security-Policy': "default-src 'none'; img-src 'self'; script-src {{site}} 'wasm-unsafe-eval'; connect-src {{site}}" };
  const strict = await open(t, NODES, { headers, settings: STILL });
  await untilSentence(strict.page, 'Your job is running on n4.');
  assert.deepEqual(strict.errors, []);

  const prepare = (/** @type {Page} */ page) => page.route('**/*.wasm', (route) => route.fulfill({ status: 404, headers: { 'Access-Control-Allow-Origin': '*' } }));
  const { page } = await open(t, NODES.replace('></', '><img alt="Still" src="{{site}}poster.svg" loading="lazy"></'), { prepare });
  await page.getByAltText('Still').waitFor();

  const { address } = await ownServer(t, { cors: false });
  const blocked = await visitHost(t, `<script src="${address}embed.js"></script>${NODES}`);
  await blocked.page.getByRole('alert').getByText(/must allow CORS/).waitFor();
});

test('Open in 3D opens the same moment, paused', async (t) => {
  const { page, errors } = await open(t, NODES, { settings: STILL, drawEveryFrame: false });
  await page.getByRole('button', { name: /^Kill n2/ }).click();
  const [time] = await times(page);
  const link = page.getByRole('link', { name: 'Open in 3D' });
  await link.focus();
  await page.goto(String(await link.getAttribute('href')));
  const app = new Visit(page, errors);
  await app.ready();
  await app.until('the figure’s moment', (state) => !state.opening && !state.playing && state.now_micros === Math.round(time * 1e6));
  await app.untilText(/n2/);
});
