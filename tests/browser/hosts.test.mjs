// Real hosts: those that drop the trailing slash and the query, and those that replace the whole site on every push.

import assert from 'node:assert/strict';
import { execFile, execFileSync, spawn } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { CHECKOUT, readFolder, writeFolder } from '../../xtask/publish/files.mjs';
import { useBrowser } from './harness/browser.mjs';
import { untilStatus, yardAt } from './harness/element.mjs';
import { visitHost } from './harness/host.mjs';
import { FULL, ownServer, PUBLISHED, temporaryFolder } from './harness/published.mjs';
import { SITE } from './harness/server.mjs';
import { preparedTab, Visit } from './harness/visit.mjs';

useBrowser();

const filesOf = (/** @type {Record<string, string>} */ texts) => new Map(Object.entries(texts).map(([name, text]) => [name, Buffer.from(text)]));

/** Runs `serve` with the site in a subfolder. @param {import('node:test').TestContext} t @param {object} configuration */
async function serve(t, configuration) {
  const cwd = await temporaryFolder(t);
  cpSync(SITE, join(cwd, 'switchyard'), { recursive: true, filter: (name) => !/\.(br|zip|data\.js)$/.test(name) });
  writeFolder(cwd, filesOf({ 'serve.json': JSON.stringify(configuration) }));
  // `serve` takes port 0 for a missing one, so this borrows a free port.
  const { address, stop } = await ownServer(t, {});
  const { host } = new URL(address);
  stop();
  const flags = ['--listen', `tcp://${host}`, '--cors', '--no-clipboard', '--no-compression', '--no-request-logging', '--no-port-switching'];
  const child = spawn(process.execPath, [join(CHECKOUT, 'node_modules/serve/build/main.js'), ...flags], { cwd, env: { NO_UPDATE_CHECK: '1' } });
  const kill = () => child.kill('SIGKILL');
  t.after(kill);
  for await (const line of createInterface({ input: child.stdout })) if (line.includes('http://')) return { site: `http://${host}/switchyard/`, kill };
  throw new Error('serve didn’t start');
}

for (const configuration of [{}, { trailingSlash: false }]) {
  test(`under serve with ${JSON.stringify(configuration)}`, { ...PUBLISHED, ...FULL }, async (t) => {
    const { site, kill } = await serve(t, configuration);

    await t.test('an embed on another origin keeps its options, at the first attempt', async (t) => {
      const host = await visitHost(t, `<script src="${site}embed.js"></script><switch-yard theme="light" state="t=700&paused=1"></switch-yard>`);
      assert.equal((await (await yardAt(host.page)).evaluate((yard) => yard.load())).t, 700);
      await (await host.embedded('iframe[src*="index.html"]')).frame.waitForSelector('[data-theme="light"][data-controls="minimal"]');
    });

    await t.test('a hero, the essay and a framed figure run', async (t) => {
      const { page } = await visitHost(t, `<script src="${site}embed.js"></script><switch-yard hero width="300"></switch-yard>`);
      await untilStatus(page, 'ready');
      for (const path of ['essay/index.html', 'figure/index.html#figure=raft']) {
        await page.goto(site + path);
        await untilStatus(page, 'ready');
      }
    });

    await t.test('the app opens a lab, and reloads offline', async (t) => {
      const { page, errors } = await preparedTab(t, { settings: { serviceWorkers: 'allow' } });
      const app = new Visit(page, errors);
      await page.goto(`${site}index.html#v=1&lab=backfill`);
      await app.ready();
      await app.untilText(/10 nodes are idle/);
      assert.equal(await page.getAttribute(':root[data-offline]', 'data-offline'), 'ready');
      for (const before of [() => {}, kill]) {
        before();
        await page.reload();
        await app.ready();
      }
    });
  });
}

test('a deployment keeps the assets of the live site, and nothing else', async (t) => {
  const live = { 'assets/old.wasm': 'a', 'assets/old.wasm.gz': 'b', 'embed.js': 'c' };
  const files = filesOf({ ...live, 'manifest.json': JSON.stringify({ files: live }) });
  const [{ address }, folder] = [await ownServer(t, { read: async (name) => files.get(name) }), await temporaryFolder(t)];
  writeFolder(folder, filesOf({ 'assets/new.wasm': 'd' }));
  for (const url of [`${address}no-site-yet`, address]) await promisify(execFile)(process.execPath, [join(CHECKOUT, 'xtask/publish/keep-assets.mjs'), url, folder]);
  assert.deepEqual([...readFolder(folder).keys()].sort(), ['assets/new.wasm', 'assets/old.wasm', 'assets/old.wasm.gz']);
});

test('a commit that changes only docs leaves the version in the modules unchanged', FULL, async (t) => {
  const [root, tools] = [await temporaryFolder(t), await temporaryFolder(t)];
  const [script, program] = ['crates/analysis/engine/build.rs', join(tools, 'build.exe')];
  execFileSync('rustc', ['--edition=2024', script, '-o', program], { cwd: CHECKOUT, env: { ...process.env, CARGO_PKG_VERSION: '1.0.0' } });
  const options = { cwd: join(root, 'crates/analysis/engine'), env: { PATH: process.env.PATH } };
  const commit = (/** @type {Record<string, string>} */ texts) => {
    writeFolder(root, filesOf(texts));
    for (const command of ['init -q -b main', 'add .', '-c user.name=Test -c user.email=test@example.org commit -qm Change']) execFileSync('git', command.split(' '), { ...options, cwd: root, stdio: 'ignore' });
    return String(execFileSync(program, options)).match(/VERSION=(.*)/)?.[1];
  };
  const first = commit({ [script]: readFileSync(join(CHECKOUT, script), 'utf8') });
  assert.equal(commit({ 'README.md': 'a', 'docs/images/a.svg': 'b', 'crates/analysis/engine/README.md': 'c' }), first);
  assert.notEqual(commit({ 'src/main.rs': 'd' }), first);
});
