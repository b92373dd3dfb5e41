// One Chromium per process, drawing on the processor, and the server of the site.

import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { after } from 'node:test';
import { chromium } from 'playwright-core';
import { serveSite } from './server.mjs';

/** @import { TestContext } from 'node:test' */
/** @import { Browser, BrowserContextOptions } from 'playwright-core' */

/** The longest wait for anything; only a failing test reaches it. Set BROWSER_TIMEOUT_MS to see failures sooner. */
export const TIMEOUT_MS = Number(process.env.BROWSER_TIMEOUT_MS) || 120_000;
/** @satisfies {BrowserContextOptions} */
export const PHONE = { viewport: { width: 390, height: 844 }, deviceScaleFactor: 3, isMobile: true, hasTouch: true };

const FLAGS = [
  // SwiftShader is for WebGL alone: the rest of the page is composed faster without it.
  '--use-angle=swiftshader', '--enable-unsafe-swiftshader', '--ignore-gpu-blocklist', '--disable-gpu-compositing',
  // Gives text the same width in the headless shell as in the full browser.
  '--font-render-hinting=none',
];
const PROGRAMS = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chrome.exe'];

/** @type {Promise<Browser> | undefined} */
let shared;
/** @type {ReturnType<typeof serveSite> | undefined} */
let site;
/** @type {ReturnType<typeof newContext> | undefined} */
let usualContext;
let inUse = false;

function findChromium() {
  const named = process.env.CHROMIUM;
  if (named && existsSync(named)) return named;
  const names = named ? [named] : PROGRAMS;
  const folders = (process.env.PATH ?? '').split(delimiter);
  const found = names.flatMap((name) => folders.map((folder) => join(folder, name))).find(existsSync);
  if (!found) throw new Error(`No browser found as ${names.join(', ')}; install Chromium, or set CHROMIUM to its path.`);
  return found;
}

/**
 * A separate browser, which the caller closes.
 * @param {string[]} flags
 */
export function launch(flags = []) {
  // The headless shell takes its locale from the environment, and `window.find` fails in the POSIX one.
  const env = { ...process.env, LC_ALL: 'en_US.UTF-8' };
  return chromium.launch({ executablePath: findChromium(), args: [...FLAGS, ...flags], env });
}

/** Call at the top of a test file. Browser and server start when they are first needed, and stop after the last test. */
export function useBrowser() {
  if (inUse) return;
  inUse = true;
  after(async () => {
    // A failed start has been reported by the test that met it.
    await Promise.allSettled([site?.then(({ stop }) => stop()), shared?.then((browser) => browser.close())]);
  });
}

function sharedBrowser() {
  shared ??= launch();
  return shared;
}

/**
 * A fresh tab that nothing was loaded into, closed when test `t` ends.
 * @param {TestContext} t
 * @param {BrowserContextOptions} [settings]
 * @param {string[]} [flags] with these, the tab gets a separate browser
 */
export async function newTab(t, settings, flags) {
  if (!settings && !flags) {
    usualContext ??= openUsualContext();
    const page = await (await usualContext).newPage();
    t.after(() => page.close());
    return page;
  }
  const browser = await (flags ? launch(flags) : sharedBrowser());
  if (flags) t.after(() => browser.close());
  const context = await newContext(browser, settings);
  if (!flags) t.after(() => context.close());
  return context.newPage();
}

/** Tabs without settings share a context. Each has its own sessionStorage, but they share the list of finished labs. */
async function openUsualContext() {
  const context = await newContext(await sharedBrowser());
  // An empty tab keeps the window open: a new window costs a second of processor time.
  await context.newPage();
  return context;
}

/**
 * @param {Browser} browser
 * @param {BrowserContextOptions} [settings]
 */
async function newContext(browser, settings) {
  const context = await browser.newContext({
    viewport: { width: 1280, height: 720 },
    colorScheme: 'dark',
    ...settings,
  });
  context.setDefaultTimeout(TIMEOUT_MS);
  // Playwright's own `serviceWorkers: 'block'` throws in sandboxed frames.
  if (settings?.serviceWorkers !== 'allow') await context.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'serviceWorker'));
  return context;
}

export async function siteAddress() {
  site ??= serveSite();
  return (await site).address;
}
