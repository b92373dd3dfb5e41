// The pages that say what went wrong.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { visitHost } from './harness/host.mjs';
import { assertNoErrors, visit, visitReady } from './harness/visit.mjs';

/** @import { TestContext } from 'node:test' */
/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

/**
 * Opens the page with a module that never arrives.
 * @param {TestContext} t
 */
async function visitWithoutApp(t) {
  const visited = await visit(t, { prepare: (page) => page.route('**/*.wasm', () => {}) });
  await visited.page.waitForFunction(() => window.switchyardShell !== undefined);
  return visited;
}

/** @param {Visit} visited */
async function failure({ page }) {
  await page.waitForSelector('#failure', { state: 'visible' });
  return { title: await page.innerText('#failure-title'), report: (await page.textContent('#report')) ?? '' };
}

test('without WebGL2 the page says so and starts nothing', async (t) => {
  const visited = await visit(t, {
    prepare: (page) => page.addInitScript(() => {
      HTMLCanvasElement.prototype.getContext = new Proxy(HTMLCanvasElement.prototype.getContext, {
        apply: (getContext, canvas, args) => (args[0] === 'webgl2' ? null : Reflect.apply(getContext, canvas, args)),
      });
    }),
  });
  const { title } = await failure(visited);
  assert.match(title, /needs WebGL2/);
  await visited.page.waitForTimeout(500);
  assert.equal(await visited.page.evaluate(() => typeof window.wasmBindings), 'undefined');
  await visited.keepPicture('failure-no-webgl2');
  const [essay] = await Promise.all([visited.page.waitForEvent('popup'), visited.page.getByRole('link', { name: /^Why is my GPU job/ }).click()]);
  await essay.getByRole('heading', { name: /^Why is my GPU job/ }).waitFor();
  await essay.close();
  assertNoErrors(visited);
});

test('a panic gives a page with a report that can be copied', async (t) => {
  const visited = await visitWithoutApp(t);
  await visited.page.evaluate(() => {
    window.wasmBindings = { ...window.wasmBindings, switchyard_report: () => 'seed 5' };
    console.error('panicked at src/output/scene.rs:7:9:\nno such rack');
  });
  const { title, report } = await failure(visited);
  assert.match(title, /internal error/);
  for (const part of [/^Switchyard \d+\.\d+\.\d+/, /failure: panic/, /browser: .*Chrome/, /src\/output\/scene\.rs:7:9/, /no such rack/, /seed 5/]) {
    assert.match(report, part);
  }
  await visited.page.click('#copy-report');
  await visited.page.waitForFunction(() => document.getElementById('copy-report')?.textContent === 'Copied');
  assert.equal(await visited.page.evaluate(() => navigator.clipboard.readText()), report);
  await visited.keepPicture('failure-panic');
});

test('neither the report nor the address has anything from the visitor’s files', async (t) => {
  const visited = await visitReady(t);
  await visited.dropBytes('secret.txt', `# switchyard-snapshot 1 Time=1773146400 Zone=+0000
[partitions]
PartitionName=secretpart Default=YES MaxTime=1-00:00:00 Nodes=secrethost1 State=UP
[nodes]
NodeName=secrethost1 CPUAlloc=0 CPUTot=8 RealMemory=1000 State=IDLE+DRAIN Reason=secretreason
[jobs]
JobId=2 JobName=secretjob UserId=secretuser Account=secretaccount JobState=PENDING TimeLimit=01:00:00 SubmitTime=1773141000 Partition=secretpart NumNodes=1 NumCPUs=8
[end]
`);
  await visited.press('Open the forecast');
  await visited.until('the snapshot', (state) => state.nodes.length === 1);
  await visited.page.waitForFunction(() => location.hash.includes('trace_now=1') && /^nodes 1$/m.test(window.wasmBindings.switchyard_report()));
  await visited.page.evaluate(() => console.error('panicked at src/x.rs:1:1:\nno node named secrethost1'));
  const { report } = await failure(visited);
  assert.match(report, /src\/x\.rs:1:1.*^jobs 1$/ms);
  assert.doesNotMatch(`${report} ${visited.page.url()}`, /secret/);
});

test('a failure in a frame leaves the focus with the host', async (t) => {
  const { page } = await visitHost(t, '<input><iframe src="/switchyard/"></iframe>', { prepare: (page) => page.route('**/*.wasm', () => {}) });
  await page.focus('input');
  await page.frames()[1].evaluate(() => window.switchyardShell.fail('context-lost'));
  assert.equal(await page.evaluate(() => document.activeElement?.localName), 'input');
});

test('what follows a panic does not hide it', async (t) => {
  const visited = await visitWithoutApp(t);
  await visited.page.evaluate(() => {
    window.switchyardShell.fail('panic', 'panicked at the first');
    setTimeout(() => { throw new WebAssembly.RuntimeError('unreachable'); });
  });
  await visited.page.waitForFunction(() => document.getElementById('report')?.textContent.includes('unreachable'));
  const { title, report } = await failure(visited);
  assert.match(title, /internal error/);
  assert.match(report, /the first/);
});

test('the report has the message of an error whose stack lacks it, as in Firefox and WebKit', async (t) => {
  const visited = await visitWithoutApp(t);
  await visited.page.evaluate(() => window.switchyardShell.fail('start', Object.assign(new Error('app.wasm: 404'), { stack: 'downloadModule@page.js:1:2' })));
  assert.match((await failure(visited)).report, /Error: app\.wasm: 404\ndownloadModule@/);
});

test('a context that never comes back gives a page, and its button reloads', async (t) => {
  const visited = await visitWithoutApp(t);
  await visited.page.evaluate(() => {
    document.getElementById('switchyard-canvas')?.dispatchEvent(new Event('webglcontextlost', { cancelable: true }));
  });
  assert.match((await failure(visited)).title, /graphics card/);
  await Promise.all([visited.page.waitForEvent('load'), visited.page.click('#reload')]);
  await visited.page.waitForSelector('#loading', { state: 'visible' });
});

test('after that reload the run goes on where it was, with what was done to it', async (t) => {
  const visited = await visitReady(t);
  await visited.act({ kill: { node: 5 } });
  const before = await visited.until('the node is down', (state) => state.nodes.some((node) => !node.up));
  // The page notes every other second where the run stands.
  await visited.page.waitForFunction((at) => JSON.parse(window.wasmBindings.switchyard_run() || '{"at_micros":0}').at_micros > at, before.now_micros);
  await visited.page.evaluate(() => window.switchyardShell.fail('context-lost'));
  await Promise.all([visited.page.waitForEvent('load'), visited.page.click('#reload')]);
  await visited.ready();
  const after = await visited.until('the run is back', (state) => state.now_micros > before.now_micros);
  assert.deepEqual(after.nodes.filter((node) => !node.up).map((node) => node.name), ['n06']);
});

/** @type {[string, (route: import('playwright-core').Route) => Promise<void>][]} */
const BAD_MODULES = [
  ['that does not arrive', (route) => route.abort()],
  ['that is missing', (route) => route.fulfill({ status: 404 })],
  ['that is no module', (route) => route.fulfill({ contentType: 'application/wasm', body: 'no module' })],
];

for (const [what, answer] of BAD_MODULES) {
  test(`a module ${what} gives a page`, async (t) => {
    const visited = await visit(t, { prepare: (page) => page.route('**/*.wasm*', answer) });
    assert.match((await failure(visited)).title, /couldn’t start/);
  });
}

test('what a browser denies to the running app is not a failure', async (t) => {
  const visited = await visitWithoutApp(t);
  await visited.page.evaluate(async () => {
    document.documentElement.dataset.ready = '1';
    Promise.reject(new DOMException('no clipboard here', 'NotAllowedError'));
    await new Promise((resolve) => { setTimeout(resolve, 100); });
  });
  assert.equal(await visited.page.isVisible('#failure'), false);
});
