// How soon the page is there, and what a frame costs the processor without the graphics card: for bench/results.md.
// cargo xtask dist && node tests/browser/tools/frames.mjs [TEXT | --start | --sides]
// TEXT selects the runs whose names contain it, and --start times the first picture instead.
// --sides compares Side by side with the first screen, and fails if a frame costs over 1.5 times as much.

import { launch } from '../harness/browser.mjs';
import { timeFrames } from '../harness/clock.mjs';
import { serveSite } from '../harness/server.mjs';
import { Visit } from '../harness/visit.mjs';

/** How long each speed is measured. A paused page repeats itself ten times a second, so it needs less time. */
const PLAYING_MS = 10_000;
const PAUSED_MS = 3000;
/** @type {(nodes: number, keys?: string) => typeof dropped} */
const yard = (nodes, keys = '') => async (visited) => {
  await visited.page.evaluate((link) => window.wasmBindings.switchyard_open_link(link), `v=1&hardware=dgx-h100&nodes=${nodes}${keys}`);
  await visited.until('the cluster', (state) => state.nodes.length === nodes);
  await visited.act('play');
  return nodes / 8;
};
/** @type {(tab: string) => (visited: Visit) => Promise<unknown>} */
const openTab = (tab) => (visited) => visited.act({ open_tab: tab });
/** @param {string} policy */
const withTeams = (policy) => yard(128, `&policy=${policy}&teams=vision:384,language:384,climate:256&reclaim=on`);
/** @param {Visit} visited */
const openNode = (visited) => visited.act({ open_node: 9 });
/** Selects a job on several nodes, unless one is selected already. @param {Visit} visited */
async function showTraffic(visited) {
  // While the run plays, jobs end faster than this search can try them.
  await visited.act('pause');
  const { finished, running, pending } = await visited.state();
  for (let job = finished + running + pending; !(await visited.state()).hardware.network; job -= 1) {
    if (job === 0) throw new Error('no running job uses the network');
    await visited.act({ select: { job } });
    await visited.frames(5);
  }
}
/** @type {[string, typeof dropped, ((visited: Visit) => Promise<unknown>)?][]} A name, how the run begins, and what is looked at. */
const RUNS = [
  ['1,024 GPUs', yard(128)],
  ['1,024 GPUs, with Details open', yard(128), openTab('charts')],
  ['1,024 GPUs, with a node open', yard(128), openNode],
  ['1,024 GPUs, with traffic', yard(128), showTraffic],
  ['1,024 GPUs under Kueue', withTeams('kueue'), openTab('queues')],
  ['1,024 GPUs under Volcano', withTeams('volcano'), openTab('queues')],
  ['1,024 GPUs under KAI', withTeams('kai'), openTab('queues')],
  ['16,384 GPUs', yard(2048)],
  ['16,384 GPUs, with a node open', yard(2048), openNode],
  ['16,384 GPUs, with traffic', yard(2048), showTraffic],
  ['a dropped trace of 10,000 jobs', dropped],
];
/** @type {[string, import('../harness/types.js').Intent][]} */
const PACES = [['paused', 'pause'], ['60×', { set_speed: 60 }], ['600×', { set_speed: 600 }], ['3,600×', { set_speed: 3600 }]];

const site = await serveSite({ brotli: true });
const browser = await launch();
const wanted = process.argv[2];
if (wanted === '--start') {
  console.log('| measure | result |\n|---|--:|');
  for (const [name, link] of [['The first screen', ''], ['A lab', '#v=1&lab=backfill']]) {
    const times = [];
    for (let visit = 0; visit < 5; visit += 1) times.push(await start(link));
    const [least, , median, , most] = times.sort((a, b) => a - b).map((time) => time.toFixed(1));
    console.log(`| ${name} | ${median} s (${least} to ${most}) |`);
  }
} else if (wanted === '--sides') {
  console.log('| scene | speed | mean ms | 95 of 100 frames within | ratio of the means |\n|---|--:|--:|--:|--:|');
  let usual = 0;
  for (const [scene, speed] of [['cluster', 60], ['compare', 60], ['compare', 300]]) {
    const times = await playingFrames(`#v=1&scene=${scene}&t=185min&speed=${speed}`);
    const mean = times.reduce((sum, time) => sum + time) / times.length;
    usual ||= mean;
    console.log(`| ${scene} | ${speed}× | ${mean.toFixed(2)} | ${times[Math.floor(0.95 * times.length)].toFixed(1)} | ${(mean / usual).toFixed(2)} |`);
    if (mean > 1.5 * usual) process.exitCode = 1;
  }
} else {
  console.log('| run | time | median ms | 95 of 100 frames within | draw calls | reached |\n|---|---|---|---|---|---|');
}
for (const [run, begin, look] of RUNS.filter(([name]) => name.includes(wanted ?? ''))) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 720 }, colorScheme: 'dark' });
  const page = await context.newPage();
  await timeFrames(page);
  await page.goto(site.address);
  const visited = new Visit(page, []);
  await visited.ready();
  const busy = await begin(visited);
  await visited.act({ set_speed: 3600 });
  await visited.until('jobs have started', (state) => state.running > busy, 300_000);
  // After an action, a worker computes the baseline, and the caption follows the job that was hit.
  await visited.act('kill_node');
  await visited.until('the baseline is there', (state) => state.baseline !== null, 300_000);
  for (const [pace, intent] of PACES) {
    await look?.(visited);
    await visited.act(intent);
    if (intent !== 'pause') await visited.act('play');
    await visited.frames(60);
    // What was under way when time stopped comes to an end: news, glides, glowing links.
    if (intent === 'pause') await page.waitForTimeout(8000);
    const from = await clocks(visited);
    await page.evaluate(() => { window.timedFrames = []; });
    await page.waitForTimeout(intent === 'pause' ? PAUSED_MS : PLAYING_MS);
    const frames = await page.evaluate(() => window.timedFrames);
    const to = await clocks(visited);
    const times = frames.map((frame) => frame.ms).sort((a, b) => a - b);
    /** @param {number} part */
    const share = (part) => times[Math.floor(part * (times.length - 1))].toFixed(1);
    const calls = frames.map((frame) => frame.calls).sort((a, b) => a - b)[frames.length >> 1];
    const reached = (to.simulated - from.simulated) / (to.wall - from.wall);
    console.log(`| ${run} | ${pace} | ${share(0.5)} | ${share(0.95)} | ${calls} | ${Math.round(reached)}x |`);
  }
  await context.close();
}
await browser.close();
site.stop();

/**
 * The simulated time and the wall-clock time, in milliseconds.
 * @param {Visit} visited
 */
async function clocks(visited) {
  const { now_micros } = await visited.state();
  return { simulated: now_micros / 1000, wall: performance.now() };
}

/**
 * A trace in the standard workload format: jobs of 1 to 64 processors for up to four hours, one a minute.
 * @param {Visit} visited
 */
async function dropped(visited) {
  let chance = 1;
  /** @param {number} limit */
  const below = (limit) => {
    chance = (chance * 48_271) % 2_147_483_647;
    return 1 + (chance % limit);
  };
  /**
   * @param {unknown} _
   * @param {number} place
   */
  const job = (_, place) => {
    const [processors, seconds] = [2 ** (below(7) - 1), below(14_400)];
    return `${place + 1} ${60 * place} -1 ${seconds} ${processors} -1 -1 ${processors} ${2 * seconds} -1 1 ${below(20)} 1 -1 1 -1 -1 -1`;
  };
  const trace = ['; MaxNodes: 256', '; MaxProcs: 2048', ...Array.from({ length: 10_000 }, job)].join('\n');
  await visited.dropBytes('ten-thousand.swf', trace);
  await visited.until('the trace is read', (state) => state.import);
  await visited.act({ run_imported: { fleet: 'derived' } });
  await visited.until('it runs', (state) => state.jobs === 10_000);
  return 10;
}

/**
 * Seconds from the last byte of the module until the first picture has been drawn, by the processor, in a browser without caches.
 * @param {string} link
 */
async function start(link) {
  const fresh = await launch();
  const page = await fresh.newPage({ viewport: { width: 1280, height: 720 }, colorScheme: 'dark' });
  await page.addInitScript(() => {
    new MutationObserver(() => {
      // Reading a pixel waits for all drawing.
      const gl = document.querySelector('canvas')?.getContext('webgl2');
      gl?.readPixels(0, 0, 1, 1, gl.RGBA, gl.UNSIGNED_BYTE, new Uint8Array(4));
      performance.mark('drawn');
    }).observe(document, { subtree: true, attributeFilter: ['data-ready'] });
  });
  // The browser's own start is not the page's.
  await page.waitForTimeout(2000);
  await page.goto(site.address + link);
  await new Visit(page, []).ready();
  const seconds = await page.evaluate(() => {
    const module = performance.getEntriesByType('resource').find((entry) => entry.name.endsWith('.wasm'));
    if (!(module instanceof PerformanceResourceTiming)) throw new Error('no module was fetched');
    return (performance.getEntriesByName('drawn')[0].startTime - module.responseEnd) / 1000;
  });
  await fresh.close();
  return seconds;
}

/**
 * The CPU time of each frame while a link plays, in milliseconds and in ascending order.
 * @param {string} link
 */
async function playingFrames(link) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 720 }, colorScheme: 'dark' });
  const page = await context.newPage();
  await timeFrames(page);
  await page.goto(site.address + link);
  await new Visit(page, []).ready();
  // By then, the workers have finished their replays and the browser has optimized the code.
  await page.waitForTimeout(PLAYING_MS);
  await page.evaluate(() => { window.timedFrames = []; });
  await page.waitForTimeout(PLAYING_MS);
  const frames = await page.evaluate(() => window.timedFrames);
  await context.close();
  return frames.map((frame) => frame.ms).sort((a, b) => a - b);
}
