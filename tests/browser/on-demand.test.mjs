// The engine module and the classroom's script: what works without them, and what happens when a download fails.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { runDroppedTrace } from './harness/dump.mjs';
import { FULL, ownServer, PUBLISHED } from './harness/published.mjs';
import { assertNoErrors, preparedTab, Visit, visitReady } from './harness/visit.mjs';

useBrowser();

const ENGINE = /(assets\/engine-\w+|worker\/full_bg)\.wasm/;
const CLASSROOM = /assets\/classroom-\w+\.js|classroom\/main\.mjs/;
const TRACE = 'submit,runtime,procs\n0,60,1\n';

/** @param {Visit} visited */
const failure = ({ page }) => page.getByRole('alertdialog', { name: 'Couldn’t load the analysis tools' });

test('the four actions, their baseline and labs need no second module, and all other workers share one download', async (t) => {
  const { address, requests } = await ownServer(t, { brotli: true });
  const downloads = () => requests.filter(({ name }) => ENGINE.test(name)).length;
  const { page, errors } = await preparedTab(t, {});
  await page.goto(address);
  const visited = new Visit(page, errors);
  await visited.ready();
  for (const [index, action] of ['kill_node', 'toggle_backfill', 'kill_leader', 'partition_network'].entries()) {
    await visited.act(action);
    const { digest } = await visited.runTo((index + 1) * 1800);
    await visited.until(`the baseline of ${action}`, ({ baseline }) => baseline?.with.digest === digest);
  }
  // This lab has a job table.
  await visited.act({ lab: { open: 'fair-share' } });
  await visited.until('the lab', (state) => state.lab?.name === 'fair-share');
  assert.equal(downloads(), 0);
  assert.deepEqual(requests.filter(({ name }) => CLASSROOM.test(name)), []);

  await runDroppedTrace(visited);
  await visited.act({ compare: 'run' });
  await visited.until('the comparison', (state) => state.compare.stage === 'done');
  assert.equal(downloads(), 1);
  assertNoErrors(visited);
});

test('a slow download shows progress, and after a failure, Try again continues the work', FULL, async (t) => {
  const visited = await visitReady(t);
  const { page } = visited;
  await page.route(ENGINE, async (route) => {
    await page.getByText('Downloading the analysis tools').waitFor();
    await route.abort();
  });
  await page.evaluate((trace) => window.wasmBindings.switchyard_open_file('one.csv', new TextEncoder().encode(trace)), TRACE);
  await visited.act({ run_imported: { fleet: 'derived' } });
  await failure(visited).getByText(/Check your connection/).waitFor();
  await visited.keepPicture('engine-failure');
  assert.equal((await visited.state()).reading, 0, 'a script can tell that the file is still being read');

  // Some hosts answer a missing file with their front page.
  await page.route(ENGINE, (route) => route.fulfill({ contentType: 'text/html', body: '<!doctype html>' }));
  await page.keyboard.press('Enter');
  await failure(visited).getByText(/WebAssembly/).waitFor();

  await page.unroute(ENGINE);
  await failure(visited).getByRole('button', { name: 'Try again' }).click();
  await visited.until('the run', (state) => state.scenario === 'one.csv');
  assert.deepEqual(visited.errors.filter((error) => !error.includes('net::ERR_FAILED')), []);
});

test('after Cancel, the page keeps running and the next request tries again', FULL, async (t) => {
  const visited = await visitReady(t, { prepare: (page) => page.route(ENGINE, (route) => route.fulfill({ status: 503 })) });
  await visited.page.setInputFiles('#file-picker', ['a.csv', 'b.csv'].map((name) => ({ name, mimeType: 'text/csv', buffer: Buffer.from(TRACE) })));
  await failure(visited).getByRole('button', { name: 'Cancel' }).click();
  const { files } = await visited.until('both files', (state) => state.import?.Failed);
  assert.deepEqual(files.map(({ standing }) => standing), ['refused', 'refused']);
  await visited.act('close_import');

  await visited.act({ compare: 'run' });
  await failure(visited).getByText(/503/).waitFor();
  await visited.act({ compare: 'cancel' });
  await failure(visited).waitFor({ state: 'detached' });

  await visited.page.unroute(ENGINE);
  await visited.act({ compare: 'run' });
  await visited.until('the comparison', (state) => state.compare.stage === 'done');
});

test('an assignment stays in the address if its script fails to download, and Try again opens it', { ...PUBLISHED, ...FULL }, async (t) => {
  const { link } = JSON.parse(readFileSync(new URL('../compatibility/files/assignment-2.json', import.meta.url), 'utf8'));
  const { page } = await visitReady(t, { hash: link, prepare: (page) => page.route(CLASSROOM, (route) => route.abort(), { times: 1 }) });
  await page.getByText('Couldn’t download the classroom tools').waitFor();
  assert.match(page.url(), /assignment=/);
  await page.getByRole('button', { name: 'Try again' }).click();
  await page.getByText('Your score: 0 of 2').waitFor();
});
