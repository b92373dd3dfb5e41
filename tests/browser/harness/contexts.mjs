// Browser contexts for the tests. Compiling the WebAssembly modules is half of what opening the page costs, and V8 shares
// compiled code within a process. So the usual contexts are reused, and each has a tab that keeps the modules alive.

import { readdirSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { SITE } from './server.mjs';

/** @import { TestContext } from 'node:test' */
/** @import { Browser, BrowserContext, BrowserContextOptions, CDPSession, Page } from 'playwright-core' */

/**
 * @typedef {object} ReusedContext
 * @property {Page} keeper the tab that holds the modules
 * @property {CDPSession} devtools
 * @property {Set<string>} origins where the current test may have stored something
 */

/** The longest wait for anything; only a failing test reaches it. Set BROWSER_TIMEOUT_MS to see failures sooner. */
export const TIMEOUT_MS = Number(process.env.BROWSER_TIMEOUT_MS) || 120_000;
export const TOUCH_SCREEN = { deviceScaleFactor: 3, isMobile: true, hasTouch: true };

/**
 * The devices that tests use often enough to keep contexts for. A context's device can't be changed.
 * @type {{ device: BrowserContextOptions, idle: ReusedContext[] }[]}
 */
const pools = [{}, TOUCH_SCREEN, { ...TOUCH_SCREEN, deviceScaleFactor: 1 }].map((device) => ({ device, idle: [] }));

/**
 * @param {Browser} browser
 * @param {BrowserContextOptions} [settings]
 */
export async function newContext(browser, settings) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 720 }, colorScheme: 'dark', ...settings });
  context.setDefaultTimeout(TIMEOUT_MS);
  // Playwright's own `serviceWorkers: 'block'` throws in sandboxed frames.
  if (settings?.serviceWorkers !== 'allow') await context.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'serviceWorker'));
  return context;
}

/**
 * Opens a tab in a context that has empty storage, and that nothing else uses until test `t` ends.
 * @param {TestContext} t
 * @param {Browser} browser
 * @param {string} site the site's address
 * @param {BrowserContextOptions} settings
 */
export async function openTab(t, browser, site, settings) {
  const { viewport, colorScheme, reducedMotion, ...device } = settings;
  const pool = pools.find((pool) => isDeepStrictEqual(pool.device, device));
  if (!pool || viewport === null) {
    const context = await newContext(browser, settings);
    t.after(() => context.close());
    return context.newPage();
  }
  const reused = pool.idle.pop() ?? (await keepModules(await newContext(browser, device), site));
  t.after(async () => {
    await reset(reused);
    pool.idle.push(reused);
  });
  const page = await reused.keeper.context().newPage();
  if (viewport) await page.setViewportSize(viewport);
  if (colorScheme || reducedMotion) await page.emulateMedia({ colorScheme, reducedMotion });
  return page;
}

/**
 * @param {BrowserContext} context
 * @param {string} site
 * @returns {Promise<ReusedContext>}
 */
async function keepModules(context, site) {
  const keeper = await context.newPage();
  const modules = readdirSync(SITE, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.wasm'));
  // Any small document of the site will do.
  await keeper.goto(`${site}offline.json`);
  await keeper.evaluate(async (names) => {
    Reflect.set(window, 'modules', await Promise.all(names.map((name) => WebAssembly.compileStreaming(fetch(name)))));
  }, modules);
  /** @type {Set<string>} */
  const origins = new Set();
  context.on('page', (page) =>
    page.on('framenavigated', (frame) => {
      const origin = frame.url().match(/^(https?|file):\/\/[^/]*/)?.[0];
      if (origin) origins.add(origin);
    }));
  return { keeper, devtools: await context.newCDPSession(keeper), origins };
}

/** @param {ReusedContext} reused */
async function reset({ keeper, devtools, origins }) {
  const context = keeper.context();
  await Promise.all(context.pages().filter((page) => page !== keeper).map((page) => page.close()));
  for (const origin of origins) await devtools.send('Storage.clearDataForOrigin', { origin, storageTypes: 'all' });
  origins.clear();
  await context.clearPermissions();
}
