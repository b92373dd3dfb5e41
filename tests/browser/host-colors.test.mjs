// Embeds in the colors of their host page.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PNG } from 'pngjs';
import { contrast, fromHex } from '../../web/figure/color.js';
import { useBrowser } from './harness/browser.mjs';
import { SCRIPT, untilStatus, yardAt } from './harness/element.mjs';
import { HOME_PAGE } from './harness/hero.mjs';
import { visitHost } from './harness/host.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors } from './harness/visit.mjs';

useBrowser();

const settings = /** @type {const} */ ({ viewport: { width: 700, height: 500 }, reducedMotion: 'reduce' });
const parse = (/** @type {string} */ color) => (color.match(/\d+/g) ?? []).map((part) => Number(part) / 255);

/** @param {Buffer} png @param {(red: number, green: number, blue: number) => boolean} matches */
function shareOf(png, matches) {
  const { data } = PNG.sync.read(png);
  return (4 * data.filter((red, at) => at % 4 === 0 && matches(red, data[at + 1], data[at + 2])).length) / data.length;
}

test('the 3D cluster follows its host’s colors, and its text stays readable on any of them', async (t) => {
  const host = await visitHost(t, `${SCRIPT}<body style="margin: 0; color: white; background: #08201f; --switchyard-running: lime"><switch-yard height="500"></switch-yard>`, { settings });
  await (await yardAt(host.page)).evaluate((yard) => yard.load());
  const app = await host.embedded();
  const png = await app.shot('host-colors');
  assert.ok(shareOf(png, (...color) => `${color}` === '8,32,31') > 0.25);
  assert.ok(shareOf(png, (red, green, blue) => green > 200 && red < 160 && blue < 160) > 0.01);

  for (const surface of ['ivory', '#767676', 'red', 'blue', 'oklch(70% .15 150)', 'not-a-color']) {
    const before = await app.frame.getAttribute(':root', 'style');
    await host.page.evaluate((surface) => document.body.style.setProperty('--switchyard-surface', surface), surface);
    await app.frame.waitForFunction((before) => document.documentElement.getAttribute('style') !== before, before);
    const names = ['background', 'raised', 'ink', 'muted', 'info', 'good', 'warn', 'bad', 'leader'];
    const [background, raised, ...texts] = (await app.frame.evaluate((names) => names.map((name) => document.documentElement.style.getPropertyValue(`--${name}`)), names)).map(fromHex);
    for (const text of texts) assert.ok(Math.min(contrast(text, background), contrast(text, raised)) >= 4.5, `${text} on ${surface}`);
  }
  assertNoErrors(app);
});

test('a transparent story shows the page behind it, and no pixel is brighter than its alpha', FULL, async (t) => {
  const host = await visitHost(t, `${SCRIPT}<body style="margin: 0; color: white; background: linear-gradient(#401 0 0); --switchyard-surface: transparent">
    <switch-yard story="body" height="500"></switch-yard><p data-camera="home">`, { settings });
  await (await yardAt(host.page)).evaluate((yard) => yard.load());
  const app = await host.embedded();
  await app.settle();
  assert.ok(shareOf(await app.shot('story-transparent'), (...color) => `${color}` === '68,0,17') > 0.05);
  const [translucent, tooBright] = await app.frame.evaluate(() => {
    const [gl, pixels] = [document.querySelector('canvas')?.getContext('webgl2'), new Uint8Array(4 * 700 * 500)];
    window.deferredDrawing?.draw();
    gl?.readPixels(0, 0, 700, 500, gl.RGBA, gl.UNSIGNED_BYTE, pixels);
    return [pixels.filter((byte, at) => at % 4 === 3 && byte % 255 > 0).length, pixels.filter((byte, at) => byte > pixels[at | 3]).length];
  });
  assert.deepEqual([translucent > 0, tooBright], [true, 0]);
});

test('a figure keeps the host’s fills, but makes its labels readable and backfilled jobs distinct', FULL, async (t) => {
  const { page } = await visitHost(t, `${SCRIPT}<body style="background: #faf5eb"><b data-highlight="reserved">Reserved</b>
    <switch-yard figure="gantt" nodes="4" t="50min" jobs="nodes=2 runs=60min; nodes=4 runs=30min at=2min; nodes=1 runs=45min at=5min"></switch-yard>`, { settings });
  await untilStatus(page, 'ready');
  await page.evaluate(() => { document.body.style.cssText += '--switchyard-running: #14b8a6; --switchyard-reserved: #f59e0b'; });
  await page.locator('.card[style*="#14b8a6"]').waitFor();
  const color = async (/** @type {string} */ selector, property = 'fill') => parse(await page.locator(selector).first().evaluate((shape, property) => getComputedStyle(shape).getPropertyValue(property), property));
  assert.deepEqual(await color('rect.fill-running'), fromHex('#14b8a6'));
  for (const text of [await color('tspan.fill-reserved'), await color('[data-highlight]', 'color')]) assert.ok(contrast(text, fromHex('#faf5eb')) >= 4.5);
  assert.ok(contrast(await color('[data-tags~="running"] > tspan'), fromHex('#14b8a6')) >= 4.5);
  const [, green, blue] = await color('rect.fill-backfilled');
  assert.ok(blue > green, 'it is no longer green');
});

test('a pin inherits the host’s own variables', FULL, async (t) => {
  const names = ['--ink', '--ground', '--bar', '--height', '--x', '--y'];
  const { page } = await visitHost(t, `${HOME_PAGE.replace('rack:2', 'node:n10')}<style>:root { ${names.map((name) => `${name}: red;`).join('')} }</style>`, { settings });
  const pin = page.getByRole('link', { name: 'My work' });
  assert.deepEqual(await pin.evaluate((pin, names) => names.filter((name) => getComputedStyle(pin).getPropertyValue(name) !== 'red'), names), []);
});
