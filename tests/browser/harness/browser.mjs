// One Chromium per process, drawing on the processor, and the server of the site.

import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { after } from 'node:test';
import { chromium } from 'playwright-core';
import { newContext, openTab, TOUCH_SCREEN } from './contexts.mjs';
import { serveSite } from './server.mjs';

/** @import { TestContext } from 'node:test' */
/** @import { Browser, BrowserContextOptions } from 'playwright-core' */

export { TIMEOUT_MS } from './contexts.mjs';
/** @satisfies {BrowserContextOptions} */
export const PHONE = { viewport: { width: 390, height: 844 }, ...TOUCH_SCREEN };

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
  // A context's tabs share one process, and so their compiled code. Copying that to the code cache would be wasted work.
  shared ??= launch(['--renderer-process-limit=1', '--js-flags=--wasm-caching-threshold=2000000000 --wasm-caching-hard-threshold=2000000000']);
  return shared;
}

/**
 * A blank tab with its own storage, closed when test `t` ends.
 * @param {TestContext} t
 * @param {BrowserContextOptions} [settings]
 * @param {string[]} [flags] with these, the tab gets a separate browser
 */
export async function newTab(t, settings = {}, flags) {
  if (!flags) return openTab(t, await sharedBrowser(), await siteAddress(), settings);
  const browser = await launch(flags);
  t.after(() => browser.close());
  return (await newContext(browser, settings)).newPage();
}

export async function siteAddress() {
  site ??= serveSite();
  return (await site).address;
}
