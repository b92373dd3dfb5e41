// Makes the pictures of docs/ and of the Scenes page. Films are clips from the page's own Export.
// node tests/browser/tools/capture.mjs [FILE ...]     WebP files need ffmpeg

import { execFileSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { launch } from '../harness/browser.mjs';
import { allowSkippingTime } from '../harness/clock.mjs';
import { deferDrawing } from '../harness/drawing.mjs';
import { CHECKOUT, CLI } from '../harness/first-yard.mjs';
import { opened, openLink } from '../harness/links.mjs';
import { serveSite } from '../harness/server.mjs';
import { openStudio, saveFrom } from '../harness/studio.mjs';
import { Visit } from '../harness/visit.mjs';
import { filmTour } from './tour.mjs';

/** @typedef {{ link: string, action: import('../harness/types.js').Intent, seconds: number }} Film */

const IMAGES = new URL('../../../docs/images/', import.meta.url);

/** @type {Record<string, Film>} */
const FILMS = {
  'leader-lost.webp': { link: 't=660', action: 'kill_leader', seconds: 15 },
  'backfill.webp': { link: 't=750&speed=150', action: 'toggle_backfill', seconds: 10 },
};

/**
 * @param {import('playwright-core').Browser} browser
 * @param {string} address
 * @param {string} name
 * @param {Film} film
 */
async function film(browser, address, name, { link, action, seconds }) {
  const page = await browser.newPage({ colorScheme: 'dark' });
  page.setDefaultTimeout(600_000);
  await page.addInitScript(deferDrawing);
  await page.goto(`${address}#v=1&scene=cluster&paused=1&${link}`);
  const visited = new Visit(page, []);
  await visited.ready();
  await visited.act(action);
  const dialog = await openStudio(visited, 'clip');
  await dialog.getByLabel('Format').selectOption('GIF');
  // ffmpeg can't read a GIF from a pipe.
  const gif = join(tmpdir(), `switchyard-${name}.gif`);
  await writeFile(gif, await saveFrom(dialog, { Width: 960, Height: 540, Seconds: seconds }));
  // WebP is much smaller.
  const webp = ['-c:v', 'libwebp_anim', '-loop', '0', '-quality', '72', fileURLToPath(new URL(name, IMAGES))];
  execFileSync('ffmpeg', ['-y', '-loglevel', 'error', '-i', gif, ...webp]);
  await page.close();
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
    await visited.act('play');
    await visited.untilCaption(/moved on without/);
    await visited.act('pause');
  },
  'wires.webp': async (visited) => {
    const racks = Array.from({ length: 12 }, (_, node) => `n${String(node + 1).padStart(2, '0')}`);
    await visited.act({ partition: ['A', 'B', 'login', ...racks] });
    await visited.runTo(840);
    await visited.until('the sides', ({ captions }) => captions.labels.some((label) => label.startsWith('Minority')));
  },
  'node.png': async (visited) => {
    await visited.act({ open_node: 9 });
    await visited.untilNote(/NVSwitches/);
  },
  'traffic.png': async (visited) => {
    await visited.act({ do: { inject: { fault: 'nic_slow', node: 'n12', nic: 5 } } });
    await visited.press('Show traffic');
    await visited.untilNote(/Bottleneck/);
  },
  'compare.webp': async (visited) => {
    await openLink(visited, 'v=2&scene=compare&changes=backfill-on,more-nodes:4,exact-limits&t=185min&paused=1');
    await visited.until('all answers', ({ findings }) => findings?.stage === 'done');
    await visited.untilText(/these jobs wait/);
  },
  'forecast.webp': async (visited) => {
    await visited.key('9');
    await visited.untilText(/Try resuming/, 'Forecast');
  },
  'reclaim.webp': async (visited) => {
    await visited.drop(join(CHECKOUT, 'traces/snapshots/kueue.yaml'));
    await visited.press('Open the forecast');
    await visited.fill(/^Find a job/, 'ocean');
    await visited.untilText(/How Kueue decided/);
  },
  'what-if.webp': async (visited) => {
    await openLink(visited, 'v=1&hardware=dgx-h100&nodes=64&load=90&workload=training&failure_rate=6.5&checkpoint=4h&nic_failover=off&what_if=checkpoint:best');
    await visited.until('the answer', ({ planner }) => planner?.stage === 'done', 600_000);
  },
  'inference.webp': async (visited) => {
    await openLink(visited, 'v=1&scene=inference&paused=1');
    await visited.untilText(/Scaling up \d/);
    await visited.runTo(29_400);
    await visited.untilCaption(/^Demand rose/);
  },
  'incident.webp': async (visited) => {
    await openLink(visited, 'v=1&incident=3130&paused=1');
    await visited.until('the report', ({ incident }) => incident?.ready === true);
    for (const control of ['Drain reasons', /^Pin: n12/, 'System log on n12', /^Pin: kernel: NVRM/]) await visited.press(control);
  },
  'present.webp': async (visited) => {
    await visited.key('z');
    await visited.press('Demos');
    await visited.press('Leader election');
    await visited.untilCaption(/is down/);
    for (const caption of [/timer is random/, /times out first/, /asks the others/, /votes for itself/]) {
      await visited.key('PageDown');
      await visited.untilCaption(caption);
    }
  },
  'raft-by-hand.webp': async (visited) => {
    await visited.act({ raft: { example: 'old-leader' } });
    await visited.untilCaption(/cut off/);
    for (const raft of ['next', 'next', { select_message: 1 }]) await visited.act({ raft });
    await visited.untilCaption(/will erase/);
  },
  'scheduler.webp': async (visited) => {
    await visited.act({ open_tab: 'script' });
    await visited.press('Run your scheduler');
    await visited.untilCaption(/Your mean wait/);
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

/** The cards of the Scenes page: the window's height, and the width, height, left and top of the part that the card shows. */
const CARDS = { cluster: { height: 720, crop: '976:443:6:85' }, llama3: { height: 780, crop: '1012:460:0:84' } };

/**
 * @param {import('playwright-core').Browser} browser
 * @param {string} address
 */
async function sceneCards(browser, address) {
  for (const colorScheme of /** @type {const} */ (['dark', 'light'])) {
    for (const [name, { height, crop }] of Object.entries(CARDS)) {
      const page = await browser.newPage({ viewport: { width: 1280, height }, deviceScaleFactor: 2, colorScheme });
      await page.addInitScript(allowSkippingTime);
      await page.addInitScript(deferDrawing);
      await page.goto(`${address}#v=1&scene=${name}&paused=1`);
      const visited = new Visit(page, []);
      await visited.ready();
      await opened(visited);
      await visited.settle();
      const path = join(CHECKOUT, `assets/scenes/${name}-${colorScheme}.webp`);
      const filters = `scale=1280:${height},crop=${crop},scale=776:352`;
      execFileSync('ffmpeg', ['-y', '-loglevel', 'error', '-f', 'image2pipe', '-i', '-', '-vf', filters, '-quality', '80', path], { input: await visited.shot(name) });
      await page.close();
    }
  }
}

/** @type {Record<string, string>} The commands that draw the examples of the manual, run in the checkout. */
const DRAWINGS = {
  'schedule.svg': 'replay traces/sample/jobs.txt --slurm-conf traces/sample/slurm.conf --slice 0..60 --gantt docs/images/schedule.svg',
  'figure.svg': 'figure docs/embed/figures.md --id backfill --theme dark -o docs/images/figure.svg',
};

const all = [DRAWINGS, PICTURES, FILMS].flatMap(Object.keys).concat('scenes', 'tour.webp');
const wanted = process.argv.length > 2 ? process.argv.slice(2) : all;
if (!wanted.every((name) => all.includes(name))) throw new Error(`Choose among ${all.join(', ')}.`);
const site = await serveSite();
const browser = await launch();
for (const name of wanted) {
  if (name in DRAWINGS) execFileSync(CLI[0], [...CLI.slice(1), ...DRAWINGS[name].split(' ')], { cwd: CHECKOUT });
  else if (name === 'scenes') await sceneCards(browser, site.address);
  else if (name === 'tour.webp') await filmTour(browser, site.address, fileURLToPath(new URL(name, IMAGES)));
  else if (name in PICTURES) await picture(browser, site.address, name);
  else await film(browser, site.address, name, FILMS[name]);
}
await browser.close();
site.stop();
