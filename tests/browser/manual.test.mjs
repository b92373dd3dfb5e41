// The built manual in a browser. `cargo xtask docs` has checked its links.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { newTab, PHONE, siteAddress, useBrowser } from './harness/browser.mjs';
import { untilStatus, yardAt } from './harness/element.mjs';
import { FULL, PUBLISHED } from './harness/published.mjs';

useBrowser();

/** The documented hash of the script that restores a trailing slash. */
const SLASH_SCRIPT = readFileSync(new URL('../../docs/embed/hosting.md', import.meta.url), 'utf8').match(/'sha256-[^']+'/)?.[0];

/**
 * Opens the manual under a policy that forbids other inline code and other hosts.
 * @param {import('playwright-core').Page} page
 */
async function open(page) {
  /** @type {string[]} */
  const problems = [];
  page.on('pageerror', (error) => problems.push(error.message));
  page.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
  await page.route(/\.html/, async (route) => {
    const headers = { 'Content-Type': 'text/html', 'Content-Security-Policy': `default-src 'self'; script-src 'self' ${SLASH_SCRIPT}; img-src 'self' data:` };
    // mdBook prefetches the next chapter, which may still be under way when the tab closes.
    if (route.request().isNavigationRequest()) await route.fulfill({ response: await route.fetch(), headers });
    else await route.continue();
  });
  const address = `${await siteAddress()}manual/index.html`;
  assert.ok((await page.request.get(address)).ok(), 'The site has no manual; run "cargo xtask docs".');
  await page.goto(address);
  return problems;
}

test('a search leads to a formula, in the fonts and colours of the page', PUBLISHED, async (t) => {
  const page = await newTab(t, { colorScheme: 'dark' });
  const problems = await open(page);
  await page.getByRole('button', { name: 'Toggle Searchbar' }).click();
  await page.getByRole('searchbox').pressSequentially('correlation');
  await page.getByRole('link', { name: /Metrics and JSON » Fairness/ }).press('Enter');
  await page.waitForURL(/metrics\.html/);
  await page.getByRole('row', { name: /size_wait_rho Spearman/ }).waitFor();
  assert.equal(await page.evaluate(async () => (await document.fonts.load('1em "Switchyard Sans Condensed"')).length), 1);
  assert.equal(await page.evaluate(() => getComputedStyle(document.documentElement).backgroundColor), 'rgb(10, 15, 24)');
  assert.equal(await page.getByRole('link', { name: 'Open the simulator' }).getAttribute('href'), '../../index.html');
  assert.deepEqual(problems, []);
});

test('the chapter on embedding runs its example', { ...PUBLISHED, ...FULL }, async (t) => {
  const page = await newTab(t);
  await page.goto(`${await siteAddress()}manual/embed/element.html`);
  await page.locator('switch-yard').first().scrollIntoViewIfNeeded();
  await untilStatus(page, 'ready');
  assert.equal(await (await yardAt(page)).evaluate((yard) => yard.current?.t), 1800);
});

test('each kind of embed runs below its code', { ...PUBLISHED, ...FULL }, async (t) => {
  const page = await newTab(t);
  await page.goto(`${await siteAddress()}manual/embed/choose.html`);
  await page.locator('switch-yard').first().getByRole('button', { name: 'Start' }).waitFor();
  for (const [kind, chapter] of [['figure', 'figures'], ['hero', 'hero'], ['story', 'hero']]) {
    await page.goto(`${await siteAddress()}manual/embed/${chapter}.html`);
    const yard = page.locator(`switch-yard[${kind}]`).first();
    await yard.scrollIntoViewIfNeeded();
    await page.waitForFunction((element) => Object(element).status === 'ready', await yard.elementHandle());
  }
  await page.locator('#outage > p').nth(2).evaluate((step) => step.scrollIntoView());
  const box = await page.locator('switch-yard[story]').boundingBox();
  assert.ok(box && box.y > 0, 'the cluster stays in view while the story scrolls');
});

test('every chapter loads without errors and fits a phone', { ...PUBLISHED, ...FULL }, async (t) => {
  // With reduced motion, a live example doesn't start the app, which needs a wider policy.
  const page = await newTab(t, { viewport: PHONE.viewport, reducedMotion: 'reduce' });
  const problems = await open(page);
  const chapters = await page.locator('.chapter a[href$=".html"]').evaluateAll((links) => links.map((link) => link.getAttribute('href')));
  assert.ok(chapters.length > 20);
  for (const chapter of chapters) {
    await page.goto(`${await siteAddress()}manual/${chapter}`);
    const overflow = await page.locator('main').evaluate(async (main) => {
      await document.fonts.ready;
      return main.scrollWidth - main.clientWidth;
    });
    assert.deepEqual({ chapter, overflow, problems }, { chapter, overflow: 0, problems: [] });
  }
});
