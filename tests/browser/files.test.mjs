// Several files, folders and large files: each is what it is, and the run is that of the command line.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { useBrowser } from './harness/browser.mjs';
import { DUMP_CONF, dump } from './harness/dump.mjs';
import { CHECKOUT, CLI } from './harness/first-yard.mjs';
import { linkOf, opened } from './harness/links.mjs';
import { temporaryFolder } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

const JOBS = Array.from({ length: 12 }, (_, n) => `${n + 1},${n * 5},${30 + ((n * 17) % 40)},120,1,8,${n % 3 ? '0,batch' : '4,gpu'}\n`);
const FOLDER = {
  'a.csv': `id,submit,runtime,limit,nodes,cpus,gpus,partition\n${JOBS.join('')}`,
  'b.csv': 'submit,runtime,procs\n0,60,1\n',
  'conf.d/nodes.conf': 'NodeName=c[1-2] CPUs=8\nNodeName=g[1-2] CPUs=8 Gres=gpu\n',
  'gres.conf': 'NodeName=g[1-2] Name=gpu File=/dev/nvidia[0-3]\n',
  'notes.txt': 'call the vendor\n',
  'slurm.conf': 'ClusterName=t\nGresTypes=gpu\nInclude conf.d/nodes.conf\nPartitionName=batch Nodes=c[1-2] Default=YES\nPartitionName=gpu Nodes=g[1-2]\n',
  '.git/HEAD': 'ref',
};

/**
 * @param {import('./harness/visit.mjs').Visit} visited
 * @param {string} file
 */
async function exported(visited, file) {
  await visited.act({ export: 'open' });
  const [download] = await Promise.all([visited.page.waitForEvent('download'), visited.act({ export: { save: file } })]);
  await visited.act({ export: 'close' });
  return readFile(await download.path(), 'utf8');
}

test('a folder, dropped or picked, runs start by start as the command runs it', async (t) => {
  const folder = join(await temporaryFolder(t), 'etc');
  for (const [name, text] of Object.entries(FOLDER)) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), text);
  }
  const visited = await visitReady(t);
  for (const type of /** @type {const} */ (['dragEnter', 'dragOver', 'drop'])) {
    await (await visited.devtools()).send('Input.dispatchDragEvent', { type, x: 600, y: 300, data: { items: [], files: [folder], dragOperationsMask: 1 } });
  }
  const { files } = await visited.until('the list', (state) => state.import);
  assert.deepEqual(files.map(({ standing }) => standing), ['unused', 'used', 'used', 'used', 'refused', 'used']);
  await visited.press('Remove all');
  await visited.until('an empty list', (state) => state.files.length === 0);
  const [chooser] = await Promise.all([visited.page.waitForEvent('filechooser'), visited.press('Choose a folder')]);
  await chooser.setFiles(folder);
  assert.deepEqual((await visited.until('the list again', (state) => state.import)).files, files);
  await visited.press('Use etc/a.csv');
  await visited.untilText(/notes.txt, line 1/);
  await visited.press('Replay 12 jobs');
  await visited.act({ set_speed: 600 });
  await visited.until('the end', (state) => state.scenario === 'etc/a.csv' && state.done);
  const [trace, conf, starts] = ['a.csv', 'slurm.conf', 'starts.csv'].map((name) => join(folder, name));
  execFileSync(CLI[0], [...CLI.slice(1), 'replay', trace, '--slurm-conf', conf, '--starts', starts], { stdio: 'pipe', cwd: CHECKOUT });
  assert.deepEqual((await exported(visited, 'starts')).split('\n').sort(), (await readFile(starts, 'utf8')).split('\n').sort());
  assertNoErrors(visited);
});

test('a large file is read by a worker: it can be canceled, acts wait for it, and baseline, export and link have it', async (t) => {
  const [visited, text] = [await visitReady(t), dump(66_000)];
  const { page } = visited;
  assert.ok(text.length > 8e6, 'so that its bytes stay out of the app');
  // Workers get no messages until the reading is canceled, which may be before one has even started.
  const restore = await page.evaluateHandle(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = () => undefined;
    return () => { Worker.prototype.postMessage = postMessage; };
  });
  await visited.dropBytes('slow.gz', gzipSync(dump(1)), { wait: false });
  await visited.press('Cancel', undefined, { wait: false });
  await visited.untilText(/reading was canceled/);
  await restore.evaluate((undo) => undo());

  await page.evaluate(([text, conf]) => {
    const app = window.wasmBindings;
    app.switchyard_open_file('large.txt', new TextEncoder().encode(text));
    app.switchyard_open_file('slurm.conf', new TextEncoder().encode(conf));
    app.switchyard_act('{"run_imported":{"fleet":"described"}}');
    app.switchyard_act('{"kill":{"node":40}}');
    app.switchyard_stop_at(200e6);
    app.switchyard_seek(200e6);
  }, [text, DUMP_CONF]);
  const state = await visited.until('the baseline', (state) => state.baseline?.at_micros === 200e6);
  assert.deepEqual([state.jobs, state.nodes[40].up, state.baseline?.with.digest], [66_000, false, state.digest]);
  assert.equal(JSON.parse(await exported(visited, 'jobs')).jobs.length, 66_000);
  const link = await linkOf(visited);
  await visited.act({ new_run: { seed: 1 } });
  await visited.until('the default cluster', (state) => state.seed === 1);
  await page.evaluate((link) => window.wasmBindings.switchyard_open_link(link), link);
  await visited.until('the link', (state) => state.seed !== 1);
  assert.equal((await opened(visited)).digest, state.digest);
  assertNoErrors(visited);
});

test('a snapshot comes back from the worker and opens paused at its moment', async (t) => {
  const visited = await visitReady(t);
  await visited.dropBytes('now.txt.gz', gzipSync(await readFile(new URL('../../traces/snapshots/example.txt', import.meta.url))));
  const [, running] = await visited.untilText(/(\d+) jobs running, \d+ pending/);
  await visited.press('Open the forecast');
  const state = await visited.until('the cluster', (state) => state.scenario === 'now.txt.gz');
  assert.deepEqual([state.playing, state.running], [false, Number(running)]);
  await visited.act({ kill: { node: 0 } });
  await visited.until('the same world in the worker', (state) => state.baseline && state.baseline.with.digest === state.digest);
  assertNoErrors(visited);
});

test('the cards hold still while the sample loads', async (t) => {
  const visited = await visitReady(t);
  await visited.act({ show_page: 'files' });
  await visited.page.evaluate(() => {
    /** @type {Set<string>} */
    const places = new Set();
    Object.assign(window, { places });
    new MutationObserver(() => {
      for (const card of document.querySelectorAll('.cards > .tile:has(.head)')) {
        const { top, height } = card.getBoundingClientRect();
        places.add(`${card.querySelector('h3')?.textContent} ${Math.round(top)} ${Math.round(height)}`);
      }
    }).observe(document.body, { subtree: true, childList: true });
  });
  await visited.press('Try a sample history');
  await visited.untilText(/Submitted Jan 5 to Jan 12/);
  await visited.untilCaption(/^This sample is one week on a made-up cluster/);
  const places = await visited.page.evaluate(() => [...Object(window).places]);
  assert.equal(places.length, 2, places.join(', '));
});
