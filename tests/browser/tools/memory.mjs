// Fast-forwards each scene through an hour of play with 50 actions, and prints its memory and its slowest seek and slider move.
// cargo xtask dist && node tests/browser/tools/memory.mjs [--hours=N] [--actions=N] [CASE ...]

import { parseArgs } from 'node:util';
import { launch } from '../harness/browser.mjs';
import { deferDrawing } from '../harness/drawing.mjs';
import { serveSite } from '../harness/server.mjs';
import { longestFrame } from '../harness/tracing.mjs';
import { assertNoErrors, Visit } from '../harness/visit.mjs';

/** @import { Browser, Page } from 'playwright-core' */
/** @import { Intent } from '../harness/types.js' */

/**
 * @typedef {object} Case
 * @property {string} name
 * @property {number} hours how far the run gets in an hour at the scene's speed, or about when it ends
 * @property {Intent[]} actions repeated as often as needed
 * @property {Intent} [slider]
 * @property {boolean} [isSnapshot]
 */

const WAIT_MS = 900_000;
const SEEKS = 12;
const load = (/** @type {number} */ percent) => ({ do: { set_arrival_rate: percent } });
const setting = (/** @type {string} */ key, /** @type {string} */ value) => ({ edit_setting: { key, value } });
const fault = (/** @type {string} */ name) => ({ do: { inject: { fault: name } } });
const FAULTS = ['kill_node', 'repair_all', 'kill_leader', 'repair_all', 'kill_node', 'undo'];
const MIXED = [...FAULTS, { your_job: 'add' }, load(110), load(100), 'partition_network', 'undo'];

/** @type {Record<string, Case>} */
const CASES = {
  default: { name: 'The default page, without actions', hours: 55, actions: [] },
  cluster: { name: 'A small cluster', hours: 55, actions: MIXED, slider: load(150) },
  llama3: { name: 'Llama 3', hours: 72, actions: ['kill_node', 'repair_all', 'kill_node', 'undo'], slider: setting('checkpoint', '10min') },
  inference: { name: 'Inference', hours: 55, actions: FAULTS, slider: { edit_service: 'chat:early=45min' } },
  quotas: { name: 'Kubernetes quotas', hours: 14, actions: FAULTS },
  compare: { name: 'Side by side', hours: 12, actions: FAULTS, slider: setting('load', '110') },
  nvl72: { name: 'NVL72 racks', hours: 12, actions: FAULTS, slider: setting('job_racks', '2') },
  operations: { name: 'What really breaks', hours: 16, actions: [fault('storage_stall'), 'repair_all', fault('stale_keys'), 'undo'] },
  forecast: { name: 'When will my job start?', hours: 24, actions: FAULTS, isSnapshot: true },
  scheduler: { name: 'Write a scheduler', hours: 55, actions: [{ script: { run: 'fn priority(job) { -job.limit_minutes }' } }, ...FAULTS] },
  jobs: { name: 'Jobs by hand', hours: 2, actions: [{ job_table: 'add' }, { job_table: { remove: 0 } }] },
  raft: { name: 'Raft by hand', hours: 0, actions: [{ raft: 'next' }] },
};

/** Runs in the page and in each worker, before its module is instantiated. */
function exposeMemory() {
  for (const name of ['instantiate', 'instantiateStreaming']) {
    const original = Reflect.get(WebAssembly, name);
    Reflect.set(WebAssembly, name, async (/** @type {unknown[]} */ ...args) => {
      const result = await original(...args);
      Reflect.set(self, 'wasmMemory', (result.instance ?? result).exports.memory);
      return result;
    });
  }
}

/** Runs in the page or a worker. WebAssembly memory never shrinks, so this is also its peak. */
function megabytes() {
  return (Reflect.get(self, 'wasmMemory')?.buffer.byteLength ?? 0) / 1e6;
}

/** @param {Page} page */
async function workerMegabytes(page) {
  // A worker may have finished by now.
  const sizes = await Promise.all(page.workers().map((worker) => worker.evaluate(megabytes).catch(() => 0)));
  return sizes.reduce((sum, size) => sum + size, 0);
}

/** @param {Browser} browser @param {string} address */
async function open(browser, address) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: 'block' });
  await page.addInitScript(deferDrawing);
  await page.addInitScript(exposeMemory);
  // Init scripts don't reach workers.
  await page.route(/worker[^/]*\.m?js$/, async (route) => {
    const script = await (await route.fetch()).text();
    await route.fulfill({ contentType: 'text/javascript', body: `(${exposeMemory})();\n${script}` });
  });
  const visit = new Visit(page, []);
  page.on('pageerror', (error) => visit.errors.push(String(error)));
  await page.goto(address);
  await visit.ready();
  await visit.until('the link', (state) => !state.opening, WAIT_MS);
  await act(visit, 'pause');
  return visit;
}

/** @param {Visit} visit @param {Intent} intent */
async function act(visit, intent, frames = 2) {
  const problem = await visit.act(intent);
  if (problem) throw new Error(problem);
  await visit.frames(frames);
}

/**
 * Spreads the actions evenly up to the second `end`. Returns the most memory that the workers had together.
 * @param {Visit} visit
 * @param {Intent[]} actions
 * @param {number} count
 * @param {number} end
 */
async function play(visit, actions, count, end) {
  const start = (await visit.state()).now_micros / 1e6;
  let workers = 0;
  for (let step = 1; step <= count; step += 1) {
    if (actions.length > 0) await act(visit, actions[(step - 1) % actions.length]);
    if (end > start) {
      const secs = Math.round(start + ((end - start) * step) / count);
      await act(visit, { go_to: { secs } });
      await visit.until(`second ${secs}`, (state) => state.now_micros >= secs * 1e6, WAIT_MS);
    }
    workers = Math.max(workers, await workerMegabytes(visit.page));
  }
  // Side by side has workers, but no baseline.
  if (workers > 0) await visit.until('the baseline', (state) => state.findings || state.baseline?.at_micros === state.now_micros, WAIT_MS);
  return Math.max(workers, await workerMegabytes(visit.page));
}

/**
 * The golden ratio spreads the targets over the run without lining them up with its copies.
 * @param {Visit} visit
 * @param {number} start
 * @param {number} end
 */
async function seekAround(visit, start, end) {
  for (let seek = 1; seek <= SEEKS; seek += 1) {
    const secs = Math.round(start + (end - start) * ((seek * 0.618034) % 1));
    await act(visit, { seek: { secs } });
    await visit.until(`second ${secs}`, (state) => state.now_micros === secs * 1e6, WAIT_MS);
  }
}

const { values, positionals } = parseArgs({ allowPositionals: true, options: { hours: { type: 'string' }, actions: { type: 'string' } } });
const unknown = positionals.find((key) => !(key in CASES));
if (unknown) throw new Error(`unknown case ${unknown}; choose from ${Object.keys(CASES).join(', ')}`);

const [site, browser] = await Promise.all([serveSite(), launch()]);
try {
  console.log('| Scene | Simulated hours | Page, MB | Workers, MB | Slowest seek, ms | Slider, ms |\n|---|--:|--:|--:|--:|--:|');
  for (const key of positionals.length > 0 ? positionals : Object.keys(CASES)) {
    const { name, actions, slider, isSnapshot } = CASES[key];
    const hours = CASES[key].hours && Number(values.hours ?? CASES[key].hours);
    const visit = await open(browser, site.address + (key === 'default' ? '' : `#v=1&scene=${key}`));
    // A snapshot's run begins at its time of day, and a seek can't go back further.
    const start = isSnapshot ? (await visit.state()).now_micros / 1e6 : 0;
    const end = start + hours * 3600;
    const workers = await play(visit, actions, Number(values.actions ?? 50), end);
    const seek = hours && (await longestFrame(browser, visit, () => seekAround(visit, start, end)));
    const move = slider && (await longestFrame(browser, visit, () => act(visit, slider, 40)));
    const cells = [hours, await visit.page.evaluate(megabytes), workers, seek, move];
    assertNoErrors(visit);
    console.log(`| ${name} | ${cells.map((cell) => (cell ? Math.round(cell).toLocaleString('en-US') : 'n/a')).join(' | ')} |`);
    await visit.page.close();
  }
} finally {
  await Promise.all([browser.close(), site.stop()]);
}
