// One visit in Chromium, Firefox and WebKit, which must all compute the same digests. It doesn't depend on the page's layout.
// BROWSERS=chromium,firefox chooses the browsers. TRACE_FILE names a job trace to drop instead of a generated one.

import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { PNG } from 'pngjs';
import { TIMEOUT_MS, useBrowser } from './harness/browser.mjs';
import { deferDrawing } from './harness/drawing.mjs';
import { dump } from './harness/dump.mjs';
import { ENGINES } from './harness/engines.mjs';
import { serveHost } from './harness/host.mjs';
import { FULL, ownServer } from './harness/published.mjs';

/** @import { Engine } from './harness/engines.mjs' */
/** @import { Intent, State } from './harness/types.js' */

useBrowser();

const { BROWSERS, TRACE_FILE } = process.env;
const TRACE = TRACE_FILE ? { name: basename(TRACE_FILE), bytes: readFileSync(TRACE_FILE) } : { name: 'sacct.txt', bytes: Buffer.from(dump(100)) };
/** The trace is simulated until this many jobs have finished, or all of them. */
const TRACE_JOBS = 20;
const ARTEFACTS = new URL('../../artefacts/', import.meta.url);
/** A browser that hangs would never answer its driver. */
const LIMIT = { timeout: 10 * TIMEOUT_MS };

/** Runs in the page, also inside a frame. WebDriver has no console log, so errors go to the server as requests for missing files. */
function reportErrors() {
  /** @param {unknown[]} parts */
  const report = (...parts) => void fetch(`error/${encodeURIComponent(parts.join(' ').slice(0, 2000))}`);
  console.error = report;
  addEventListener('error', (event) => report(event.message));
  addEventListener('unhandledrejection', (event) => report(event.reason));
}

class Session {
  /** @param {Engine} engine */
  constructor(engine) {
    this.engine = engine;
  }

  /**
   * @template T
   * @param {string} what
   * @param {() => Promise<T>} read
   * @param {(value: NonNullable<T>) => unknown} holds
   */
  async poll(what, read, holds) {
    for (const end = Date.now() + 2 * TIMEOUT_MS; ; await sleep(100)) {
      const value = await read();
      if (value && holds(value)) return value;
      assert.ok(Date.now() < end, `timed out waiting for ${what}; last value: ${JSON.stringify(value)}`);
    }
  }

  /** @param {string} what @param {(state: State) => unknown} holds */
  until(what, holds) {
    return this.poll(what, () => this.#state(), holds);
  }

  /** @returns {Promise<State | undefined>} */
  async #state() {
    const { failure, json } = await this.engine.evaluate(async () => {
      const { dataset } = document.documentElement;
      if (dataset.failed) return { failure: document.getElementById('report')?.textContent };
      if (!dataset.ready) return {};
      // The app keeps its state only for a while after it was asked, which may be shorter than a slow driver's round trip.
      while (!dataset.failed && window.wasmBindings.switchyard_state() === '') await new Promise(requestAnimationFrame);
      return { json: window.wasmBindings.switchyard_state() };
    });
    assert.ok(!failure, `the page failed: ${failure}`);
    return json ? JSON.parse(json) : undefined;
  }

  /** @param {number} count */
  async frames(count) {
    const { frames } = await this.until('a state', () => true);
    return this.until(`${count} frames`, (state) => state.frames >= frames + count);
  }

  /** @param {Intent[]} intents */
  async act(...intents) {
    const errors = await this.engine.evaluate((intents) => intents.flatMap((intent) => window.wasmBindings.switchyard_act(JSON.stringify(intent)) ?? []), intents);
    assert.deepEqual(errors, []);
  }

  /** @param {number} secs */
  async playTo(secs) {
    await this.engine.evaluate((micros) => {
      window.wasmBindings.switchyard_stop_at(micros);
      window.wasmBindings.switchyard_seek(micros);
      window.wasmBindings.switchyard_act('"play"');
    }, secs * 1e6);
    return this.until(`a stop at ${secs} s`, (state) => !state.playing && (state.now_micros === secs * 1e6 || state.done));
  }
}

/**
 * Saves a screenshot, and returns the share of its pixels that have a saturated color.
 * @param {Session} session
 * @param {string} name
 */
async function takePicture({ engine }, name) {
  await engine.evaluate(async () => {
    while (getComputedStyle(document.getElementById('curtain') ?? document.body).visibility !== 'hidden') await new Promise(requestAnimationFrame);
    window.deferredDrawing?.draw();
    for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
  });
  const png = await engine.screenshot();
  mkdirSync(ARTEFACTS, { recursive: true });
  writeFileSync(new URL(`engine-${name}.png`, ARTEFACTS), png);
  const { data } = PNG.sync.read(png);
  let colorful = 0;
  for (let at = 0; at < data.length; at += 4) {
    if (Math.max(data[at], data[at + 1], data[at + 2]) - Math.min(data[at], data[at + 1], data[at + 2]) > 80) colorful += 1;
  }
  return colorful / (data.length / 4);
}

/**
 * Clicks around the middle of the window, avoiding controls, until something is selected.
 * @param {Session} session
 */
async function selectByClick(session) {
  const points = await session.engine.evaluate(() => {
    const controls = [...document.querySelectorAll('#controls :is(button, input)')].map((control) => control.getBoundingClientRect());
    return [0.35, 0.45, 0.25, 0.55].flatMap((down) => [0.5, 0.42, 0.58, 0.34].map((across) => [Math.round(across * innerWidth), Math.round(down * innerHeight)]))
      .filter(([x, y]) => !controls.some(({ left, top, right, bottom }) => left <= x && x <= right && top <= y && y <= bottom));
  });
  for (const [x, y] of points) {
    await session.engine.move(x, y);
    await session.frames(2);
    await session.engine.click();
    if ((await session.frames(4)).selected !== null) return session.act({ select: null });
  }
  return assert.fail(`none of ${points.length} clicks in the scene selected anything`);
}

/** @param {Session} session */
async function turnOffBackfill(session) {
  await session.playTo(900);
  await session.engine.type('b');
  await session.until('the B key', (state) => !state.backfill || state.policy_asked === 'fcfs');
  const { digest } = await session.playTo(1800);
  const { baseline } = await session.until('the baseline worker', (state) => state.baseline?.at_micros === 1800e6);
  assert.equal(baseline?.with.digest, digest);
  assert.notEqual(baseline?.without.digest, digest);
  return { digest, baseline: baseline?.without.digest };
}

/** @param {Session} session */
async function cancelInTerminal(session) {
  const [[job]] = (await session.until('a pending job', (state) => state.waiting.length > 0)).waiting;
  await session.engine.type('5');
  await session.frames(4);
  await session.engine.type(`scancel ${job}\n`);
  await session.poll('scancel', () => session.engine.evaluate(() => window.wasmBindings.switchyard_link()), (link) => link.includes(`cancel:${job}`));
  const { digest, waiting } = await session.playTo(1860);
  assert.ok(waiting.every(([id]) => id !== job));
  return digest;
}

/**
 * Opens a lab from Learn with the mouse, takes a step, and goes back.
 * @param {Session} session
 * @param {string} name
 */
async function browseLabs(session, name) {
  const { engine } = session;
  const click = async (/** @type {string} */ selector) => {
    const box = await session.poll(selector, () => engine.evaluate((selector) => document.querySelector(selector)?.getBoundingClientRect().toJSON(), selector), Boolean);
    await engine.move(Math.round(box.x + box.width / 2), Math.round(box.y + box.height / 2));
    await engine.click();
  };
  const untilTitle = (/** @type {string} */ title) => session.poll(title, () => engine.evaluate(() => document.title), (shown) => shown.startsWith(title));
  await session.act({ show_page: 'learn' });
  await click('.next .gold');
  await session.until('the lab', (state) => state.lab?.ready);
  await click('.steps .gold');
  await session.until('its second step', (state) => state.lab?.step === 'place');
  await takePicture(session, `${name}-lab`);
  await engine.evaluate(() => history.back());
  await untilTitle('Learn');
  await session.frames(6);
  await takePicture(session, `${name}-learn`);
}

/** @param {Session} session */
async function runTrace(session) {
  await session.engine.evaluate(({ name, base64 }) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))], name));
    document.body.dispatchEvent(new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer }));
  }, { name: TRACE.name, base64: TRACE.bytes.toString('base64') });
  const { import: read } = await session.until('the trace', (state) => state.import);
  assert.ok(read?.Read, JSON.stringify(read));
  await session.act({ run_imported: { fleet: 'derived' } }, 'pause', { set_speed: 0.01 });
  let state = await session.until('its run', (state) => state.scenario === TRACE.name);
  for (let secs = 3600; state.finished < Math.min(TRACE_JOBS, state.jobs); secs *= 2) state = await session.playTo(secs);
  assert.deepEqual(state.violations, []);
  const { jobs, finished, now_micros, digest } = state;
  return { jobs, finished, now_micros, digest };
}

/**
 * Switches the host's theme under the poster of a figure from another origin, then starts the figure with the mouse.
 * @param {import('node:test').TestContext} t
 * @param {Session} session
 * @param {string} site
 */
async function embed(t, session, site) {
  const { engine } = session;
  await engine.goto(await serveHost(t, `<body style="margin: 0"><script src="${site}embed.js"></script><switch-yard state="paused=1" height="100vh"></switch-yard>`));
  /** @param {string} color of the host's text @param {(brightness: number) => boolean} holds */
  async function untilPoster(color, holds) {
    await engine.evaluate((color) => { Object.assign(document.body.style, { color, background: color === 'white' ? 'black' : 'white' }); }, color);
    await session.poll(`the poster under ${color} text`, async () => {
      const loaded = await engine.evaluate(() => Boolean(document.querySelector('switch-yard')?.shadowRoot?.querySelector('img')?.complete));
      const { data, width } = PNG.sync.read(await engine.screenshot());
      return loaded && holds(data[4 * (100 * width + 20)]);
    }, Boolean);
  }
  await untilPoster('black', (brightness) => brightness > 200);
  await untilPoster('white', (brightness) => brightness < 40);

  await engine.move(100, 100);
  await engine.click();
  await session.poll('the figure', () => engine.evaluate(() => document.querySelector('switch-yard')?.status), (status) => status === 'ready');
  return engine.evaluate(async () => {
    const [figure] = document.getElementsByTagName('switch-yard');
    await figure.command({ name: 'killLeader' });
    const { t, leader, pending, running } = await figure.seek(900);
    return { t, leader, pending, running };
  });
}

/** @param {import('node:test').TestContext} t @param {string} name */
async function visit(t, name) {
  assert.ok(name in ENGINES, `Unknown browser "${name}" in BROWSERS. Valid values: ${Object.keys(ENGINES).join(', ')}.`);
  const { address, requests } = await ownServer(t, { script: `(${reportErrors})(); (${deferDrawing})();` });
  const session = new Session(await ENGINES[name](t));
  await session.engine.goto(`${address}#v=1&t=600&paused=1`);
  const { digest: first } = await session.until('the first frame', (state) => state.now_micros === 600e6 && state.digest);
  // Jobs are the only large areas of saturated color.
  await session.poll('jobs in the picture', () => takePicture(session, name), (share) => share > 0.015);
  await selectByClick(session);
  const results = { first, backfill: await turnOffBackfill(session), terminal: await cancelInTerminal(session), trace: await runTrace(session) };
  await takePicture(session, `${name}-trace`);
  await browseLabs(session, name);
  const figure = await embed(t, session, address);
  assert.ok(figure.t === 900 && figure.leader, JSON.stringify(figure));
  const missing = requests.filter(({ name, bytes }) => bytes === undefined && name !== '/favicon.ico').map(({ name }) => decodeURIComponent(name));
  assert.deepEqual([...missing, ...session.engine.problems], []);
  t.diagnostic(JSON.stringify(results));
  return { ...results, figure };
}

/** @type {Awaited<ReturnType<typeof visit>> | undefined} */
let inChromium;

test('chromium draws, takes clicks and keys, computes the baseline, runs a dropped trace, and embeds', { ...LIMIT, ...FULL }, async (t) => {
  inChromium = await visit(t, 'chromium');
});

for (const name of (BROWSERS ? BROWSERS.split(',') : Object.keys(ENGINES)).filter((name) => name !== 'chromium')) {
  test(`${name} does the same, with the same digests`, { ...LIMIT, ...FULL }, async (t) => {
    assert.deepEqual(await visit(t, name), inChromium);
  });
}
