// What the hero costs its host page, next to <model-viewer>: for bench/results.md. It reads /proc, so it needs Linux.
// cargo xtask dist && node tests/browser/tools/hero.mjs [RUNS]

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { launch } from '../harness/browser.mjs';
import { prepareHeroWorkers } from '../harness/hero.mjs';
import { serveSite, SITE } from '../harness/server.mjs';
import { modelViewerScript, torus, VERSION } from './model-viewer.mjs';

const RUNS = Number(process.argv[2] ?? 3);
const SECONDS = 8;
const BOX = 'id="embed" style="display: block; width: 640px; height: 480px"';
const hero = (pin = '') => `<script async src="embed.js"></script><switch-yard hero ${BOX}>${pin}</switch-yard>`;
const EMBEDS = {
  [`model-viewer ${VERSION}`]: `<script type="module" src="peer.js"></script><model-viewer src="torus.gltf" auto-rotate auto-rotate-delay="0" ${BOX}></model-viewer>`,
  Hero: hero(),
  'Hero with a pin': hero('<a slot="pin" data-target="rack:2" href="#work">My work</a>'),
};

const own = new Map([['peer.js', modelViewerScript()], ['torus.gltf', torus()], ['blank.html', Buffer.from('<!doctype html>')]]);
const read = (/** @type {string} */ name) => own.get(name) ?? readFileSync(join(SITE, name));
// DevTools keeps a decoded copy of each response in the renderer. Without brotli, the hero cancels its request for the module
// and takes the gzipped file instead, whose copy is 6 MB smaller.
const site = await serveSite({ read: async (name) => read(name) });

/** Runs in pages and workers. Without a GPU, drawing would hide every other cost. Counts the frames that would have been drawn. */
function stubDrawing() {
  let [frames, isCounted] = [0, false];
  Object.assign(self, { switchyardQuality: 4, drawnFrames: () => frames });
  const count = () => {
    if (isCounted) return;
    [frames, isCounted] = [frames + 1, true];
    queueMicrotask(() => { isCounted = false; });
    if (frames === 10) console.debug('tenth frame');
  };
  const { prototype } = WebGL2RenderingContext;
  for (const name of Object.keys(prototype)) if (/^(clear$|draw(Arrays|Elements))/.test(name)) Reflect.set(prototype, name, count);
}

/** The CPU time of a process so far, in milliseconds. @param {number} pid */
function cpuTimes(pid) {
  const file = (/** @type {string | number} */ thread, /** @type {string} */ name) => readFileSync(`/proc/${pid}/task/${thread}/${name}`, 'utf8');
  const time = (/** @type {string | number} */ thread) => Number.parseInt(file(thread, 'schedstat'), 10) / 1e6;
  const workers = readdirSync(`/proc/${pid}/task`).filter((thread) => file(thread, 'comm').startsWith('DedicatedWorker'));
  return { main: time(pid), all: workers.reduce((sum, thread) => sum + time(thread), time(pid)) };
}

/** One cold visit in a browser of its own. @param {string} embed */
async function measure(embed) {
  own.set('home.html', Buffer.from(`<!doctype html><h1>Your name</h1>${embed}`));
  const browser = await launch(['--js-flags=--expose-gc']);
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  await page.addInitScript(stubDrawing);
  prepareHeroWorkers(page, stubDrawing);
  await page.goto(`${site.address}blank.html`);
  site.requests.length = 0;

  await browser.startTracing(page, { categories: ['disabled-by-default-devtools.timeline', 'blink.user_timing'] });
  await Promise.all([page.waitForEvent('console', { predicate: (line) => line.text() === 'tenth frame', timeout: 120_000 }), page.goto(`${site.address}home.html`)]);
  await page.evaluate(() => void performance.mark('started'));
  /** @type {{ name: string, pid: number, tid: number, ts: number, tdur?: number }[]} */
  const events = JSON.parse(String(await browser.stopTracing())).traceEvents;
  const [{ pid, tid, ts }] = events.filter(({ name }) => name === 'started');
  const tasks = events.filter((event) => event.name === 'RunTask' && event.pid === pid && event.tid === tid && event.ts < ts).map(({ tdur = 0 }) => tdur / 1000);

  const frames = () => (page.workers()[0]?.evaluate('drawnFrames()') ?? page.evaluate('drawnFrames()')).then(Number);
  const perSecond = async () => {
    // By then, the module has been optimized, or the last flight has landed.
    await page.waitForTimeout(10_000);
    const [drawn, before, began] = [await frames(), cpuTimes(pid), performance.now()];
    await page.waitForTimeout(1000 * SECONDS);
    const [after, secs] = [cpuTimes(pid), (performance.now() - began) / 1000];
    return { main: (after.main - before.main) / secs, all: (after.all - before.all) / secs, frames: ((await frames()) - drawn) / secs };
  };
  const playing = await perSecond();
  await page.evaluate('embed.autoRotate = false; embed.pause()');
  await Promise.all([page.evaluate('gc()'), ...page.workers().map((worker) => worker.evaluate('gc()'))]);
  const paused = await perSecond();
  const memory = Number(readFileSync(`/proc/${pid}/status`, 'utf8').match(/RssAnon:\s*(\d+)/)?.[1]) * 1024;
  await browser.close();
  return {
    'Download with gzip, kB': site.requests.filter(({ name, bytes }) => bytes && !name.endsWith('.wasm')).reduce((sum, { name }) => sum + gzipSync(read(name)).length, 0) / 1000,
    'Main thread until the tenth frame, ms': tasks.reduce((sum, ms) => sum + ms),
    'Its longest task, ms': Math.max(...tasks),
    'Main thread while playing, ms/s': playing.main,
    'With the worker, ms/s': playing.all,
    'The same while paused, ms/s': paused.all,
    'Frames per second': playing.frames,
    'Memory, MB': memory / 1e6,
  };
}

/** @type {Record<string, number>[][]} */
const results = Object.keys(EMBEDS).map(() => []);
for (let run = 0; run < RUNS; run += 1) {
  for (const [index, embed] of Object.values(EMBEDS).entries()) results[index].push(await measure(embed));
}
site.stop();
console.log(`| measure | ${Object.keys(EMBEDS).join(' | ')} |\n|---|${'--:|'.repeat(results.length)}`);
for (const name of Object.keys(results[0][0])) {
  const medians = results.map((runs) => runs.map((run) => run[name]).sort((a, b) => a - b)[RUNS >> 1]);
  console.log(`| ${name} | ${medians.map((median) => Math.round(median).toLocaleString('en-US')).join(' | ')} |`);
}
