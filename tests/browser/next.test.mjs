// The manual's Next.js recipe, the React example and Share's React code, in one real static export.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdir, readFile, rename, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { FORMATS } from '../../web/shell/share/code.mjs';
import { CHECKOUT, writeFolder } from '../../xtask/publish/files.mjs';
import { MINIMAL_ZIP } from '../../xtask/publish/minimal.mjs';
import { siteAddress, useBrowser } from './harness/browser.mjs';
import { untilStatus } from './harness/element.mjs';
import { documented, npmTarball, ownServer, RELEASE, temporaryFolder } from './harness/published.mjs';
import { SITE } from './harness/server.mjs';
import { preparedTab } from './harness/visit.mjs';

useBrowser();

const run = promisify(execFile);
const [UNZIP, PAGE, CSS, CONFIGURATION, FIGURE] = documented('Next.js', 'embed/recipes.md');

/** Installs the checkout's own packages, so that the build needs no network. @param {string} cwd */
async function install(cwd) {
  await mkdir(join(cwd, 'node_modules'));
  for (const name of ['next', 'react', 'react-dom', 'typescript', '@types']) await symlink(join(CHECKOUT, 'node_modules', name), join(cwd, 'node_modules', name));
  const tarball = await npmTarball();
  await run('tar', ['xzf', tarball], { cwd });
  await rename(join(cwd, 'package'), join(cwd, 'node_modules/switchyard-embed'));
  await symlink(join(SITE, MINIMAL_ZIP), join(cwd, MINIMAL_ZIP));
  await run('sh', ['-ec', UNZIP], { cwd });
}

/** @param {string} cwd */
async function build(cwd) {
  const example = await readFile(join(SITE, 'examples/react.tsx'), 'utf8');
  const shared = FORMATS.React.write({ page: await siteAddress(), attributes: { figure: 'nodes', state: 'v=1&nodes=8' }, colors: { running: '#010203' } });
  const files = {
    'package.json': '{}',
    'documented.mjs': CONFIGURATION,
    // Turbopack doesn't follow the links to the checkout's packages unless they are below its root.
    'next.config.mjs': "import documented from './documented.mjs'; export default { ...documented, turbopack: { root: '/' } };",
    'app/layout.tsx': 'export default ({ children }: { children: React.ReactNode }) => <html lang="en"><body><link rel="icon" href="data:," />{children}</body></html>;',
    'app/page.tsx': PAGE,
    'app/hero.css': CSS,
    'app/figures/page.tsx': `export default () => <main>${FIGURE}${shared}</main>;`,
    'app/example/page.tsx': example.replaceAll('../embed.js', 'switchyard-embed').replace('../react.js', 'switchyard-embed/react'),
  };
  writeFolder(cwd, new Map(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)])));
  await run(process.execPath, ['node_modules/next/dist/bin/next', 'build'], { cwd, env: { ...process.env, NODE_ENV: 'production', NEXT_TELEMETRY_DISABLED: '1' } });
}

test('in a Next.js static export, on a direct load', RELEASE, async (t) => {
  const cwd = await temporaryFolder(t);
  await install(cwd);
  await build(cwd);
  const { address } = await ownServer(t, { folder: join(cwd, 'out'), base: '/', cors: false });
  const { page, errors } = await preparedTab(t, {});

  await t.test('the hero starts by itself, in the space that was reserved for it', async () => {
    await page.route('**/embed.js', (route) => route.fulfill({ contentType: 'text/javascript', body: '' }), { times: 1 });
    await page.goto(address);
    const reserved = await page.locator('switch-yard').boundingBox();
    await page.reload();
    await untilStatus(page, 'ready');
    assert.deepEqual(await page.locator('switch-yard').boundingBox(), reserved);
  });

  await t.test('the React example gets its events', async () => {
    await page.goto(`${address}example.html`);
    await page.getByRole('button', { name: 'Start' }).click();
    await page.getByText(/Leader: [A-E]\. Running jobs: \d+/).waitFor();
  });

  await t.test('the figure has all its jobs, and the code from Share has its run and color', async () => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(`${address}figures.html`);
    await page.getByText('Your job started at 00:05 instead of 01:30.').first().waitFor();
    const shared = page.locator('switch-yard[state="v=1&nodes=8"]');
    assert.equal(await shared.locator('.fill-running').first().evaluate((shape) => getComputedStyle(shape).fill), 'rgb(1, 2, 3)');
  });
  assert.deepEqual(errors, []);
});
