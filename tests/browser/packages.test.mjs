// The npm package and the minimal folder, used outside the checkout as a site owner without Rust would use them.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { CHECKOUT, readFolder } from '../../xtask/publish/files.mjs';
import { minimalFolder } from '../../xtask/publish/minimal.mjs';
import { newTab, siteAddress, useBrowser } from './harness/browser.mjs';
import { runDroppedTrace } from './harness/dump.mjs';
import { Host } from './harness/host.mjs';
import { documented, manifest, npmTarball, ownServer, PUBLISHED, RELEASE, temporaryFolder } from './harness/published.mjs';
import { SITE } from './harness/server.mjs';
import { preparedTab } from './harness/visit.mjs';

/** @import { TestContext } from 'node:test' */

useBrowser();

const run = promisify(execFile);

/**
 * Serves a folder as the plainest host would, and opens its front page.
 * @param {TestContext} t
 * @param {string} folder
 */
async function visitFolder(t, folder) {
  const { address, requests } = await ownServer(t, { folder, cors: false });
  const { page, errors } = await preparedTab(t, {});
  await page.goto(address);
  const missing = () => requests.filter(({ name, bytes }) => bytes === undefined && name !== '/favicon.ico');
  return { host: new Host(page, errors, new URL(address).origin), missing };
}

test('the minimal folder is linked from the examples, has the size in the manifest, and runs a lab and both kinds of worker', PUBLISHED, async (t) => {
  const folder = await temporaryFolder(t);
  const examples = await newTab(t);
  await examples.goto(`${await siteAddress()}examples/`);
  const [download] = await Promise.all([examples.waitForEvent('download'), examples.getByRole('link', { name: /\.zip$/ }).click()]);
  await download.saveAs(join(folder, 'download.zip'));
  await run('unzip', ['-q', 'download.zip'], { cwd: folder });
  const files = readFolder(join(folder, 'switchyard'));
  assert.equal([...files.values()].reduce((sum, { length }) => sum + length, 0), manifest().minimal_bytes);
  for (const name of ['embed.d.ts', 'hugo/switchyard.html', 'licenses.txt']) assert.ok(files.has(name), name);

  await writeFile(join(folder, 'index.html'), `<!doctype html>${documented('Plain HTML', 'embed/recipes.md')[0]}`);
  const { host, missing } = await visitFolder(t, folder);
  await host.page.click('switch-yard button');
  const figure = await host.embedded();
  await host.page.locator('switch-yard').evaluate((element) => element.setAttribute('lab', 'backfill'));
  await figure.until('the lab', (state) => state.lab?.name === 'backfill');
  await host.page.evaluate(async () => {
    const [element] = document.getElementsByTagName('switch-yard');
    await element.setState('v=1&t=600');
    await element.command({ name: 'setBackfill', on: false });
  });
  await figure.until('the baseline', (state) => state.baseline);
  await runDroppedTrace(figure);
  assert.deepEqual([...host.errors, ...missing()], []);

  await examples.goto(pathToFileURL(join(folder, 'switchyard/index.html')).href);
  assert.match(await examples.locator('#failure-advice:not(:empty)').innerText(), /web server/);
});

test('the npm package installs, type-checks, bundles and runs as its README says', PUBLISHED, async (t) => {
  const cwd = await temporaryFolder(t);
  const tarball = await npmTarball();
  await writeFile(join(cwd, 'package.json'), '{ "type": "module" }');
  // `npm run` passes the checkout's settings on in variables of this kind.
  const env = { ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^npm_/i.test(name))), npm_config_offline: 'true' };
  await run('npm', ['install', '--no-audit', '--no-fund', tarball], { cwd, env });
  const installed = (/** @type {string} */ name) => readFile(join(cwd, 'node_modules/switchyard-embed', name), 'utf8');
  assert.equal(JSON.parse(await installed('package.json')).version, manifest().version);
  const [commands, tags, script] = [...(await installed('README.md')).matchAll(/^```\w+\n(.*?)^```/gms)].map(([, code]) => code);
  assert.ok(documented('Get the folder').includes(commands), 'the manual gives the same commands');

  await mkdir(join(cwd, 'public'));
  await writeFile(join(cwd, 'public/index.html'), '<!doctype html><script type="module" src="main.js"></script>');
  await assert.rejects(run('npx', ['switchyard-embed', 'public'], { cwd, env }), /already contains other files/);
  // The second time is an upgrade.
  for (let time = 0; time < 2; time += 1) await run('sh', ['-ec', commands.replace(/^npm install.*/, '')], { cwd, env });
  assert.deepEqual(readFolder(join(cwd, 'public/switchyard')), minimalFolder(readFolder(SITE)));

  await t.test("under Vite's dev server, which answers a folder's URL with the host's page", RELEASE, async (t) => {
    const { createServer } = await import('vite');
    await writeFile(join(cwd, 'index.html'), `<!doctype html><link rel="icon" href="data:,">${tags}`);
    const vite = await createServer({ root: cwd, configFile: false, logLevel: 'silent', server: { host: '127.0.0.1', port: 0, watch: null } });
    t.after(() => vite.close());
    const address = String((await vite.listen()).resolvedUrls?.local[0]);
    const { page, errors } = await preparedTab(t, {});
    await page.goto(address);
    await page.click('switch-yard button');
    const figure = await new Host(page, errors, new URL(address).origin).embedded();
    await figure.untilText(/Kill a node/);
    await runDroppedTrace(figure);
    assert.deepEqual(errors, []);
  });

  // The test server puts the site below a sub-path.
  await writeFile(join(cwd, 'main.ts'), `${script.replace("'/switchyard/", "'switchyard/")}// @ts-expect-error\nif (!cluster) document.createElement('switch-yard').seek('noon');\n`);
  const tsc = join(CHECKOUT, 'node_modules/typescript/bin/tsc');
  await run(process.execPath, [tsc, '--noEmit', '--strict', '--skipDefaultLibCheck', '--module', 'nodenext', '--target', 'es2022', 'main.ts'], { cwd });
  await build({ absWorkingDir: cwd, entryPoints: ['main.ts'], bundle: true, format: 'esm', outdir: 'public' });
  const { host, missing } = await visitFolder(t, join(cwd, 'public'));
  await host.page.waitForFunction(() => /^Pending jobs: \d+$/.test(document.title));
  assert.deepEqual([...host.errors, ...missing()], []);
});
