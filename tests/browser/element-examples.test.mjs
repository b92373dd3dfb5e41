// The examples for plain HTML, React and Vue, and the snippets of the quickstart and docs/embed/element.md.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { compileScript, parse } from 'vue/compiler-sfc';
import { useBrowser } from './harness/browser.mjs';
import { untilStatus, yardAt } from './harness/element.mjs';
import { visitHost } from './harness/host.mjs';
import { documented, FULL } from './harness/published.mjs';
import { assertNoErrors } from './harness/visit.mjs';

useBrowser();

const ENTRIES = {
  React: `import { StrictMode } from 'react';
    import { createRoot } from 'react-dom/client';
    import Cluster from './react.tsx';
    createRoot(document.querySelector('main')).render(<StrictMode><Cluster /></StrictMode>);`,
  Vue: `import { createApp } from 'vue';
    import Cluster from './vue.vue';
    createApp(Cluster).mount('main');`,
};

/** @type {import('esbuild').Plugin} */
const vue = {
  name: 'vue',
  setup: (build) => build.onLoad({ filter: /\.vue$/ }, async ({ path }) => {
    const { descriptor } = parse(await readFile(path, 'utf8'), { templateParseOptions: { isCustomElement: (tag) => tag === 'switch-yard' } });
    return { contents: compileScript(descriptor, { id: 'example', inlineTemplate: true }).content, loader: 'ts' };
  }),
};

/** @param {import('./harness/host.mjs').Host} host */
async function tryExample(host) {
  const { page } = host;
  await page.getByRole('button', { name: 'Start' }).first().press('Enter');
  await page.getByText(/Leader: [A-E]\. Running jobs: \d+/).waitFor();
  await page.getByLabel('Seed').fill('8');
  assert.match((await (await yardAt(page)).evaluate((yard) => yard.pause())).link, /seed=8/);
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  await page.getByText('Leader: none').waitFor();
  assertNoErrors(host);
}

test('the example in plain HTML', async (t) => {
  await tryExample(await visitHost(t, '', { path: '/switchyard/examples/plain.html' }));
});

for (const [name, contents] of Object.entries(ENTRIES)) {
  test(`the example in ${name}`, FULL, async (t) => {
    const resolveDir = fileURLToPath(new URL('../../web/examples', import.meta.url));
    const { outputFiles } = await build({ stdin: { contents, resolveDir, loader: 'jsx' }, jsx: 'automatic', bundle: true, write: false, plugins: [vue] });
    await tryExample(await visitHost(t, '<main></main><script src="/main.js"></script>', { files: { '/main.js': outputFiles[0].text } }));
  });
}

test('the snippets of the manual do what it says', FULL, async (t) => {
  const manual = await readFile(new URL('../../docs/embed/element.md', import.meta.url), 'utf8');
  const [, quickStart] = documented('Quickstart', 'embed/choose.md');
  const [moment, css, event, script, frame, ...untested] = [...manual.matchAll(/```\w+\n(.*?)```/gs)].map((match) => match[1]);
  assert.deepEqual(untested, []);
  const host = await visitHost(t, quickStart, {
    files: { '/moment': `<!doctype html><style>${css}</style>${moment}`, '/event': `<!doctype html><script src="/switchyard/embed.js"></script>${event}`, '/frame': frame, '/snippet.js': script },
  });
  const { page, origin } = host;
  await page.getByRole('button', { name: 'Start' }).click();
  await (await host.embedded()).untilText(/Kill a node/);
  await page.goto(`${origin}/frame`);
  await (await host.embedded()).until('the lab', (state) => state.lab?.name === 'backfill');

  await page.goto(`${origin}/event`);
  await page.getByRole('button', { name: 'Start' }).click();
  await (await host.embedded()).locate('Replay');

  await page.goto(`${origin}/moment`);
  const reserved = await page.locator('switch-yard').boundingBox();
  await page.addScriptTag({ url: '/switchyard/embed.js' });
  await untilStatus(page, 'ready');
  assert.deepEqual(await page.locator('iframe').boundingBox(), reserved);
  const yard = await yardAt(page);
  const opened = await yard.evaluate((yard) => yard.getState());
  assert.deepEqual([opened.t, opened.playing, opened.policy, opened.backfilled], [1800, false, 'fcfs', 0]);
  await page.evaluate('import("/snippet.js")');
  const state = await (await host.embedded()).until('00:15', (state) => state.now_micros === 900e6);
  assert.ok(state.nodes.every((node) => node.up));
  assert.equal(await page.title(), `Pending jobs: ${state.pending}`);
  assertNoErrors(host);
});
