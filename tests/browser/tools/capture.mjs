// Makes the pictures of docs/ and of the Scenes page. Films are smooth on any machine: time passes only from picture to picture.
// node tests/browser/tools/capture.mjs [FILE ...]     WebP files need ffmpeg

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { launch } from '../harness/browser.mjs';
import { allowSkippingTime, holdClock, tick } from '../harness/clock.mjs';
import { deferDrawing } from '../harness/drawing.mjs';
import { CHECKOUT, CLI } from '../harness/first-yard.mjs';
import { opened, openLink } from '../harness/links.mjs';
import { serveSite } from '../harness/server.mjs';
import { Visit } from '../harness/visit.mjs';

/** @typedef {{ from: number, seconds: number, perSecond?: number, size?: typeof SIZE, acts: [number, import('../harness/types.js').Intent][] }} Film */

const SIZE = { width: 800, height: 450 };
const PER_SECOND = 15;
const IMAGES = new URL('../../../docs/images/', import.meta.url);

/** @type {Record<string, Film>} What is done, and after how many seconds of the film. Before it begins, the run goes on to `from`, in simulated seconds. */
const FILMS = {
  'node-killed.webp': {
    from: 690,
    // The wait for the node's lease plays in eight seconds.
    seconds: 13,
    // The README opens with it, so it has to be small.
    perSecond: 6,
    size: { width: 1100, height: 620 },
    acts: [[0, { set_speed: 30 }], [1, 'kill_node']],
  },
  'leader-lost.webp': {
    from: 600,
    seconds: 15,
    acts: [[0, { set_speed: 60 }], [1, 'kill_leader']],
  },
  'backfill.webp': {
    // The machine is full and jobs wait.
    from: 600,
    // A caption stays for four seconds, and the comparison with the baseline is the second one.
    seconds: 12,
    acts: [[0, { set_speed: 150 }], [1, 'toggle_backfill'], [9, 'toggle_backfill']],
  },
};

/**
 * @param {import('playwright-core').Browser} browser
 * @param {string} address
 * @param {string} name
 * @param {Film} film
 */
async function film(browser, address, name, { from, seconds, perSecond = PER_SECOND, size = SIZE, acts }) {
  const context = await browser.newContext({ viewport: size, colorScheme: 'dark' });
  const page = await context.newPage();
  await holdClock(page);
  await page.addInitScript(deferDrawing);
  await page.goto(address);
  while (!(await page.evaluate(() => document.documentElement.dataset.ready === '1'))) {
    await page.waitForTimeout(50);
    await page.evaluate(() => window.heldClock.tick(16));
  }
  const visited = new Visit(page, []);
  const browserSide = await context.newCDPSession(page);
  await page.evaluate((micros) => window.wasmBindings.switchyard_seek(micros), from * 1e6);
  await tick(page, 2, 50);
  await visited.act('pause');
  // Until what the page said at its beginning is gone.
  await tick(page, 160, 50);
  await visited.act('play');

  const encoder = spawn('ffmpeg', [
    '-y', '-loglevel', 'error', '-f', 'image2pipe', '-framerate', `${perSecond}`, '-i', '-',
    '-loop', '0', '-quality', '72', '-compression_level', '6', fileURLToPath(new URL(name, IMAGES)),
  ], { stdio: ['pipe', 'inherit', 'inherit'] });
  const due = [...acts];
  for (let frame = 0; frame < seconds * perSecond; frame += 1) {
    while (due.length > 0 && due[0][0] <= frame / perSecond) await visited.act(due.splice(0, 1)[0][1]);
    // Thirty steps a second keep the animations smooth.
    await tick(page, 30 / perSecond, 1000 / 30);
    await page.evaluate(() => window.deferredDrawing?.draw());
    const { data } = await browserSide.send('Page.captureScreenshot', { format: 'png', optimizeForSpeed: true });
    encoder.stdin.write(Buffer.from(data, 'base64'));
  }
  encoder.stdin.end();
  const [code] = await once(encoder, 'close');
  if (code !== 0) throw new Error(`ffmpeg could not write ${name}.`);
  await context.close();
}

/** @type {Record<string, (visited: Visit) => Promise<void>>} What is done on the first screen before each picture is taken. */
const PICTURES = {
  'yard.png': async (visited) => {
    await visited.act('kill_node');
    await visited.runTo(900);
    await visited.until('the baseline', (state) => state.baseline?.at_micros === 900e6);
    await visited.untilCaption(/are stuck/);
  },
  'partition.webp': async (visited) => {
    await visited.act('partition_during_write');
    await visited.frames(5);
    await visited.runTo(900);
    await visited.untilCaption(/can't commit/);
  },
  'node.png': async (visited) => {
    await visited.act({ open_node: 9 });
    await visited.untilNote(/NVSwitches/);
  },
  'traffic.png': async (visited) => {
    await visited.act({ do: { inject: { fault: 'nic_slow', node: 'n5', nic: 5 } } });
    await visited.press('Show traffic');
    await visited.untilNote(/Bottleneck/);
  },
  'compare.webp': async (visited) => {
    await openLink(visited, 'v=1&paused=1&compare=fcfs,easy&compare_seeds=10&tab=compare');
    await visited.untilText(/Mean wait/);
  },
  'forecast.webp': async (visited) => {
    await visited.key('9');
    await visited.press('Open the example');
    await visited.fill('Find a job or user', '4661');
    await visited.untilText(/should start around/, 'Forecast panel');
  },
  'reclaim.webp': async (visited) => {
    await visited.drop(join(CHECKOUT, 'traces/snapshots/kueue.yaml'));
    await visited.press('Open the snapshot');
    await visited.fill('Find a job or queue', 'ocean');
    await visited.untilText(/How Kueue decided/, 'Forecast panel');
  },
  'what-if.webp': async (visited) => {
    await openLink(visited, 'v=1&hardware=dgx-h100&nodes=64&load=90&workload=training&failure_rate=6.5&checkpoint=4h&what_if=checkpoint:best');
    await visited.until('the answer', ({ planner }) => planner?.stage === 'done', 600_000);
  },
  'inference.webp': async (visited) => {
    await visited.act('inference_example');
    await visited.untilText(/24 hours/, 'Inference panel');
    await visited.runTo(29_400);
    await visited.untilCaption(/^Inference needs/);
  },
  'incident.webp': async (visited) => {
    await openLink(visited, 'v=1&incident=4711&paused=1');
    await visited.until('the report', ({ incident }) => incident?.ready === true);
    await visited.act({ enter: 'sinfo' });
  },
  'present.webp': async (visited) => {
    await visited.key('z');
    await visited.press('Leader election');
    await visited.untilCaption(/is down/);
    await visited.key('PageDown');
    await visited.untilCaption(/times out/);
  },
  'scheduler.webp': async (visited) => {
    await visited.act({ open_tab: 'script' });
    await visited.page.getByRole('button', { name: 'Run', exact: true }).click();
    await visited.untilCaption(/^Your scheduler/);
  },
};

/**
 * @param {import('playwright-core').Browser} browser
 * @param {string} address
 * @param {string} name
 */
async function picture(browser, address, name) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, colorScheme: 'dark' });
  await page.addInitScript(allowSkippingTime);
  await page.addInitScript(deferDrawing);
  await page.goto(address);
  const visited = new Visit(page, []);
  await visited.ready();
  await visited.act('pause');
  await visited.runTo(720);
  await PICTURES[name](visited);
  await visited.settle();
  const png = await visited.shot(name.split('.')[0]);
  const path = fileURLToPath(new URL(name, IMAGES));
  if (name.endsWith('.png')) await writeFile(path, png);
  else execFileSync('ffmpeg', ['-y', '-loglevel', 'error', '-f', 'image2pipe', '-i', '-', '-quality', '88', path], { input: png });
  await page.close();
}

/** The cards of the Scenes page: the width, height, left and top of the part of the window that each one shows. */
const CARDS = { cluster: '960:436:10:92', llama3: '776:352:120:170' };

/**
 * @param {import('playwright-core').Browser} browser
 * @param {string} address
 */
async function sceneCards(browser, address) {
  for (const colorScheme of /** @type {const} */ (['dark', 'light'])) {
    for (const [name, crop] of Object.entries(CARDS)) {
      const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, deviceScaleFactor: 2, colorScheme });
      await page.addInitScript(allowSkippingTime);
      await page.addInitScript(deferDrawing);
      await page.goto(`${address}#v=1&scene=${name}&paused=1`);
      const visited = new Visit(page, []);
      await visited.ready();
      await opened(visited);
      await visited.settle();
      const path = join(CHECKOUT, `assets/scenes/${name}-${colorScheme}.webp`);
      const filters = `scale=1280:720,crop=${crop},scale=776:352`;
      execFileSync('ffmpeg', ['-y', '-loglevel', 'error', '-f', 'image2pipe', '-i', '-', '-vf', filters, '-quality', '80', path], { input: await visited.shot(name) });
      await page.close();
    }
  }
}

/** @type {Record<string, string>} The commands that draw the examples of docs/tasks/, run in docs/samples/. */
const DRAWINGS = {
  'schedule.svg': 'replay jobs.txt --slurm-conf slurm.conf --gantt ../images/schedule.svg',
  'figure.svg': 'figure ../tasks/share.md --theme dark -o ../images/figure.svg',
};

const all = [DRAWINGS, PICTURES, FILMS].flatMap(Object.keys).concat('scenes');
const wanted = process.argv.length > 2 ? process.argv.slice(2) : all;
if (!wanted.every((name) => all.includes(name))) throw new Error(`Choose among ${all.join(', ')}.`);
const site = await serveSite();
const browser = await launch();
for (const name of wanted) {
  if (name in DRAWINGS) execFileSync(CLI[0], [...CLI.slice(1), ...DRAWINGS[name].split(' ')], { cwd: new URL('../samples', IMAGES) });
  else if (name === 'scenes') await sceneCards(browser, site.address);
  else if (name in PICTURES) await picture(browser, site.address, name);
  else await film(browser, site.address, name, FILMS[name]);
}
await browser.close();
site.stop();
