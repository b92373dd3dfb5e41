// Figures and links in a folder that is opened from disk. sandbox.test.mjs runs the app itself from there.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { useBrowser } from './harness/browser.mjs';
import { FULL, PUBLISHED } from './harness/published.mjs';
import { SITE } from './harness/server.mjs';
import { preparedTab, Visit } from './harness/visit.mjs';

useBrowser();

const onDisk = (/** @type {string} */ name) => pathToFileURL(join(SITE, name)).href;

test('the essay shows its still pictures and runs its cluster, and a figure without a picture says what it needs', PUBLISHED, async (t) => {
  const { page } = await preparedTab(t, {});
  await page.goto(onDisk('essay/index.html'));
  assert.equal(await page.locator('switch-yard[figure] > img:visible').count(), 7);
  const cluster = page.locator('switch-yard:not([figure], [story])');
  await cluster.scrollIntoViewIfNeeded();
  assert.match(await cluster.evaluate(async (element) => (await Object(element).pause()).link), /dgx-h100/);
  assert.deepEqual(await page.getByRole('alert').allInnerTexts(), []);
  await page.locator('#scattered > img').evaluate((image) => image.remove());
  await page.getByRole('alert').getByText('A light figure needs a web server').waitFor();
});

test('Share and assignments warn about a local link, and take a public address', { ...PUBLISHED, ...FULL }, async (t) => {
  const { page, errors } = await preparedTab(t, {});
  const visited = new Visit(page, errors);
  await page.goto(`${onDisk('index.html')}#v=1&paused=1`);
  await visited.ready();
  const [address, warning] = [page.getByLabel('Public address'), page.getByText('only works on your computer')];
  const copy = (/** @type {string} */ name) => page.getByRole('button', { name }).click().then(() => page.evaluate(() => navigator.clipboard.readText()));
  await page.evaluate(() => window.switchyardShell.link.share('v=1&seed=3', '', ''));
  for (const unusable of ['', 'my site', 'ftp://example.org/', 'http://localhost:8080/']) {
    await address.fill(unusable);
    assert.ok(await warning.isVisible(), unusable);
  }
  await address.fill('https://example.org/sim?embed=1#v=1');
  assert.equal(await warning.count(), 0);
  assert.equal(await copy('Copy link'), 'https://example.org/sim/#v=1&seed=3');
  await page.getByRole('button', { name: 'Embed' }).click();
  assert.match(await copy('Copy embed code'), /"https:\/\/example.org\/sim\/embed.js"/);
  await page.keyboard.press('Escape');

  await visited.act({ teach: 'assign' });
  await page.locator('#classroom [type=checkbox]').first().check();
  await page.locator('#classroom').getByLabel('Title', { exact: true }).fill('Week 1');
  await page.getByRole('button', { name: 'Create link' }).click();
  await address.fill('https://example.edu/index.html');
  assert.match(await copy('Copy link'), /^https:\/\/example.edu\/index.html#.*assignment=/);
});
