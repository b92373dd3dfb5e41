// The Hugo shortcode, in a site that is made by the steps of the manual.

import assert from 'node:assert/strict';
import { execFile, spawnSync } from 'node:child_process';
import { cp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { newTab, useBrowser } from './harness/browser.mjs';
import { Host } from './harness/host.mjs';
import { documented, ownServer, RELEASE, temporaryFolder } from './harness/published.mjs';
import { SITE } from './harness/server.mjs';
import { preparedTab } from './harness/visit.mjs';

useBrowser();

const WITH_HUGO = { skip: RELEASE.skip || (spawnSync('hugo', ['version']).status !== 0 && 'Hugo is not installed') };
const [COMMANDS, POST, LAYOUT, DEFAULTS] = documented('Hugo', 'embed/recipes.md');
const run = promisify(execFile);

/**
 * Builds a fresh site with this front page, serves it below a sub-path, and answers the address.
 * @param {import('node:test').TestContext} t
 * @param {string} post
 */
async function publish(t, post, configuration = '') {
  const folder = await temporaryFolder(t);
  const blog = join(folder, 'blog');
  await cp(SITE, join(folder, 'switchyard'), { recursive: true });
  await run('sh', ['-ec', COMMANDS], { cwd: folder });
  await writeFile(join(blog, 'content/_index.md'), post);
  await writeFile(join(blog, 'layouts/index.html'), LAYOUT);
  await writeFile(join(blog, 'static/saved.webp'), '');
  if (configuration) await writeFile(join(blog, 'hugo.toml'), configuration);
  const { address } = await ownServer(t, { folder: join(blog, 'public'), cors: false });
  await run('hugo', ['--minify', '--baseURL', address], { cwd: blog });
  return address;
}

test('the steps of the manual give a live figure', WITH_HUGO, async (t) => {
  const address = await publish(t, POST);
  const { page, errors } = await preparedTab(t, {});
  await page.goto(address);
  await page.click('switch-yard button');
  await (await new Host(page, errors, new URL(address).origin).embedded()).untilText(/Kill node/);
  assert.equal(await page.textContent('figcaption'), 'Kill a node and watch the cluster recover.');
  assert.deepEqual(errors, []);
});

test('the post in the manual gives a light figure, whatever the defaults of the 3D element are', WITH_HUGO, async (t) => {
  const post = (await readFile(new URL('../../docs/embed/figures.md', import.meta.url), 'utf8')).match(/^```markdown\n(.*?)^```/ms)?.[1] ?? '';
  const address = await publish(t, `${post}\n{{< switchyard figure="raft" >}}`, '[params.switchyard]\ncontrols = "full"\n');
  const { page, errors } = await preparedTab(t, { settings: { reducedMotion: 'reduce' } });
  await page.goto(address);
  await page.getByText('Your job started at 00:10 instead of 01:30.').waitFor();
  await page.getByText('A is the leader in term 1.').waitFor();
  assert.deepEqual(errors, []);
});

test('figures share one script and the defaults, keep text as text, and are links without JavaScript', WITH_HUGO, async (t) => {
  const text = '"><b>bold</b> &amp; \'more\'';
  const figures = ['', `label=\`${text}\` caption=\`${text}\``, 'state="https://example.org/#v=1&i=600:heal" seed=0 t=1.5 theme="light" sandbox=""'];
  figures.push('hero=true hint="none" color-running="#14b8a6" color-surface="var(--card)"', 'figure="raft" scale=1.5 hero=false slides=true');
  const address = await publish(t, `---\ntitle: Several\n---\n${figures.map((figure) => `{{< switchyard ${figure} >}}`).join('\n\n')}`, DEFAULTS);
  const page = await newTab(t, { javaScriptEnabled: false });
  await page.goto(address);
  const attributes = (/** @type {string} */ selector) =>
    page.locator(selector).evaluateAll((all) => all.map((one) => Object.fromEntries([...one.attributes].map(({ name, value }) => [name, value]))));
  const folder = `${new URL(address).pathname}demos/switchyard/`;
  assert.deepEqual(await attributes('script, b'), [{ src: `${folder}embed.js` }]);
  assert.deepEqual(await attributes('switch-yard'), [
    { theme: 'dark' },
    { theme: 'dark', label: text },
    { theme: 'light', state: 'https://example.org/#v=1&i=600:heal', seed: '0', t: '1.5', sandbox: '' },
    { theme: 'dark', hero: '', hint: 'none', style: '--switchyard-running:#14b8a6;--switchyard-surface:var(--card)' },
    { theme: 'dark', figure: 'raft', scale: '1.5', slides: '' },
  ]);
  assert.equal(await page.textContent('figcaption'), text);
  assert.equal((await attributes('a'))[2].href, `${folder}#v=1&i=600:heal&seed=0&t=1.5`);
  assert.equal((await attributes('a img'))[2].src, `${folder}poster.svg#light`);
});

test('a poster that is named without a folder comes from static/', WITH_HUGO, async (t) => {
  const address = await publish(t, '---\ntitle: Poster\n---\n{{< switchyard poster="saved.webp" >}}');
  const page = await newTab(t, { javaScriptEnabled: false });
  await page.goto(address);
  assert.equal(await page.getAttribute('switch-yard', 'poster'), `${new URL(address).pathname}saved.webp`);
});

test('a wrong parameter stops the build with its place', WITH_HUGO, async (t) => {
  const said = await publish(t, '---\ntitle: Wrong\n---\n{{< switchyard labb="a" >}}\n{{< switchyard backfill >}}\n{{< switchyard hero="yes" color-yours="red;top:0" >}}').catch((error) => error.stdout + error.stderr);
  assert.match(said, /_index\.md:4.*no parameter "labb"\. Valid parameters: lab, /);
  assert.match(said, /_index\.md:5.*such as lab="backfill"/);
  assert.match(said, /_index\.md:6.*hero must be true or false/);
  assert.match(said, /_index\.md:6.*color-yours=.* must be a CSS color/);
});
