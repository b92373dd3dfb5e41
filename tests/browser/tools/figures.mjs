// How soon the essay's first figure moves, and what twenty figures cost: for bench/results.md.
// cargo xtask dist && node tests/browser/tools/figures.mjs

import { readFileSync } from 'node:fs';
import { launch } from '../harness/browser.mjs';
import { serveSite } from '../harness/server.mjs';

/** @import { Browser, CDPSession } from 'playwright-core' */

const NETWORK = { offline: false, latency: 40, downloadThroughput: 10e6 / 8, uploadThroughput: 10e6 / 8 };
const VISITS = 5;
const FRAMES = 600;

const { address, requests, stop } = await serveSite({ brotli: true });
const essay = readFileSync(new URL('../../../web/essay/index.html', import.meta.url), 'utf8');
const elements = essay.match(/<switch-yard id=.*?<\/switch-yard>/gs) ?? [];

/** Milliseconds from the start of a visit with an empty cache until the first figure's clock has moved. @param {Browser} browser */
async function firstMove(browser) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 1000 } });
  const session = await page.context().newCDPSession(page);
  await session.send('Network.enable');
  await session.send('Network.emulateNetworkConditions', NETWORK);
  await page.addInitScript(() => {
    Object(window).moved = new Promise((resolve) => {
      document.addEventListener('ready', () => requestAnimationFrame(() => requestAnimationFrame(() => resolve(performance.now()))), { capture: true, once: true });
    });
  });
  requests.length = 0;
  await page.goto(`${address}essay/`);
  const time = await page.evaluate(() => Object(window).moved);
  await page.close();
  return Math.round(time);
}

/** The processor time of the page's main thread, in milliseconds. @param {CDPSession} session */
async function threadTime(session) {
  const { metrics } = await session.send('Performance.getMetrics');
  return 1000 * (metrics.find(({ name }) => name === 'ThreadTime')?.value ?? NaN);
}

/** The private memory of the page's renderer, which is the largest one, in MB. Shared files would depend on other browsers. Linux only. @param {Browser} browser */
async function rendererMemory(browser) {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
  const size = (/** @type {{ id: number }} */ { id }) => Number(readFileSync(`/proc/${id}/smaps_rollup`, 'utf8').match(/^Anonymous: +(\d+)/m)?.[1]) / 1024;
  return Math.max(...processInfo.filter(({ type }) => type === 'renderer').map(size));
}

/** @param {string} name @param {{ width: number, height: number }} viewport @param {number} columns */
async function twentyFigures(name, viewport, columns) {
  const browser = await launch();
  const page = await browser.newPage({ viewport });
  await page.goto(`${address}examples/`);
  const before = await rendererMemory(browser);
  const figures = Array.from({ length: 20 }, (_, index) => elements[index % elements.length]).join('');
  await page.setContent(`<script src="${address}embed.js"></script><body style="display: grid; gap: 8px; grid-template-columns: repeat(${columns}, 740px)">${figures}`);
  await page.evaluate(() => Promise.all([...document.querySelectorAll('switch-yard')].map((figure) => figure.load())));
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const start = await threadTime(session);
  await page.evaluate(async (frames) => { for (let frame = 0; frame < frames; frame++) await new Promise(requestAnimationFrame); }, FRAMES);
  const perFrame = ((await threadTime(session)) - start) / FRAMES;
  const used = await rendererMemory(browser);
  await session.send('HeapProfiler.collectGarbage');
  const memory = `${(used - before).toFixed(0)} MB (${((await rendererMemory(browser)) - before).toFixed(0)} MB)`;
  console.log(`| Twenty figures ${name}: main thread time per frame | ${perFrame.toFixed(1)} ms |`);
  console.log(`| The same: private memory beyond a plain page (after garbage collection) | ${memory} |`);
  await browser.close();
}

const browser = await launch();
const times = [];
for (let visit = 0; visit < VISITS; visit++) times.push(await firstMove(browser));
await browser.close();
const kilobytes = Math.round(requests.reduce((sum, { bytes = 0 }) => sum + bytes, 0) / 1000);
const median = times.sort((a, b) => a - b)[VISITS >> 1];
console.log('| measure | result |\n|---|--:|');
console.log(`| A visit to the essay downloads | ${(kilobytes / 1000).toFixed(2)} MB |`);
console.log(`| Its first figure moves, at 10 Mbit/s with 40 ms latency (median of ${VISITS}) | ${(median / 1000).toFixed(1)} s |`);
await twentyFigures('in a column at 1920 by 1080', { width: 1920, height: 1080 }, 1);
await twentyFigures('all visible at 3840 by 2160', { width: 3840, height: 2160 }, 5);
stop();
