// What the hero costs its host page: for docs/evidence/performance.md.
// cargo xtask dist && node tests/browser/tools/hero.mjs

import { gzipSync } from 'node:zlib';
import { launch } from '../harness/browser.mjs';
import { allowHurryingFrames, allowSkippingTime, timeFrames } from '../harness/clock.mjs';
import { deferDrawing } from '../harness/drawing.mjs';
import { HOME_PAGE } from '../harness/hero.mjs';
import { serveSite } from '../harness/server.mjs';

/** The hero plays this many simulated seconds in an hour. */
const SECONDS_PER_HOUR = 20 * 3600;

const site = await serveSite({ brotli: true });
const browser = await launch();
const row = (/** @type {string} */ name, /** @type {string} */ result) => console.log(`| ${name} | ${result} |`);

/** @param {(page: import('playwright-core').Page) => Promise<unknown>} prepare */
async function open(prepare, body = HOME_PAGE) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  await prepare(page);
  await page.route('**/home', (route) => route.fulfill({ contentType: 'text/html', body: body.replace('{{site}}', '') }));
  await page.goto(`${site.address}home`);
  await page.locator('.live').waitFor();
  return { page, frame: page.frames()[1] };
}

async function loadingAndFrames() {
  let bytes = 0;
  const { page, frame } = await open(async (page) => {
    await timeFrames(page);
    const count = async (/** @type {import('playwright-core').Response} */ response) => {
      if (/(home|photo)$/.test(response.url())) return;
      const body = await response.body();
      bytes += gzipSync(body).length;
    };
    page.on('response', count).once('load', () => page.off('response', count));
    // A slow image delays the load event, so that everything that doesn't wait for it is counted.
    await page.route('**/photo', (route) => setTimeout(() => route.fulfill({ status: 204 }), 3000));
  }, `${HOME_PAGE}<img src="photo" hidden>`);
  row('Fetched before the load event, with gzip', `${Math.round(bytes / 1000)} kB`);

  const timesFor = async (/** @type {number} */ seconds) => {
    await page.waitForTimeout(3000);
    await frame.evaluate(() => { window.timedFrames = []; });
    await page.waitForTimeout(1000 * seconds);
    return frame.evaluate(() => window.timedFrames.map(({ ms }) => ms).sort((a, b) => a - b));
  };
  const times = await timesFor(10);
  row('CPU time per frame: median, 95th percentile', [0.5, 0.95].map((share) => `${times[Math.floor(share * times.length)].toFixed(1)} ms`).join(', '));
  row('Cumulative layout shift', await page.evaluate(() => {
    const observer = new PerformanceObserver(() => {});
    observer.observe({ type: 'layout-shift', buffered: true });
    return observer.takeRecords().reduce((sum, entry) => sum + Object(entry).value, 0).toFixed(4);
  }));
  await page.evaluate(() => scrollTo(0, 2000));
  row('Frames in five seconds out of view', `${(await timesFor(5)).length}`);
  await page.close();
}

/** An init script that keeps the app's memory as `window.appMemory`. */
function exposeMemory() {
  const { get } = Object(Object.getOwnPropertyDescriptor(WebAssembly.Memory.prototype, 'buffer'));
  Object.defineProperty(WebAssembly.Memory.prototype, 'buffer', {
    get() {
      Reflect.set(window, 'appMemory', this);
      return get.call(this);
    },
  });
}

async function memory() {
  const scripts = [deferDrawing, allowSkippingTime, allowHurryingFrames, exposeMemory];
  const body = HOME_PAGE.replace(' hero>', ' hero state="scene=cluster&speed=300">');
  const { page, frame } = await open((page) => page.addInitScript(scripts.map((script) => `(${script})();`).join('')), body);
  const devtools = await page.context().newCDPSession(page);
  const [app, heap] = [[0], [0]];
  for (let hour = 1; hour <= 8; hour += 1) {
    app[hour] = await frame.evaluate(async (seconds) => {
      const now = () => JSON.parse(window.wasmBindings.switchyard_state() || '{}').now_micros / 1e6 || 0;
      for (let played = 0; played < seconds;) {
        const before = now();
        for (let count = 0; count < 20; count += 1) {
          window.skipTime(250);
          await window.nextFrame?.();
        }
        played += Math.max(now() - before, 0);
      }
      return Reflect.get(window, 'appMemory').buffer.byteLength;
    }, SECONDS_PER_HOUR);
    await devtools.send('HeapProfiler.collectGarbage');
    heap[hour] = (await devtools.send('Runtime.getHeapUsage')).usedSize;
  }
  for (const [name, sizes] of Object.entries({ 'WebAssembly memory': app, 'JavaScript heap': heap })) {
    row(`${name} after 1, 4 and 8 hours`, `${[1, 4, 8].map((hour) => (sizes[hour] / 1e6).toFixed(1)).join(', ')} MB`);
  }
}

console.log('| measure | result |\n|---|--:|');
await loadingAndFrames();
await memory();
await browser.close();
site.stop();
