// The Embed half of the Share dialog. links.test.mjs covers the Link half, and next.test.mjs builds the React code.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { FORMATS } from '../../web/shell/share/code.mjs';
import { kindsFor } from '../../web/shell/share/kinds.mjs';
import { siteAddress, useBrowser } from './harness/browser.mjs';
import { untilStatus, yardAt } from './harness/element.mjs';
import { AXE, axeFindings } from './harness/figures.mjs';
import { visitHost } from './harness/host.mjs';
import { drawStudioFrames, shareAs } from './harness/studio.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

const STATE = 'v=2&nodes=8&t=900&paused=1';
const settings = /** @type {const} */ ({ reducedMotion: 'reduce' });
const jobColor = (/** @type {import('playwright-core').Page} */ page) => page.locator('.fill-running').first().evaluate((shape) => getComputedStyle(shape).fill);

test('Share previews an embed and writes its code', async (t) => {
  const visited = await visitReady(t, { hash: STATE, settings });
  const [{ page }, site] = [visited, await siteAddress()];
  const choose = (/** @type {string} */ name) => page.getByRole('radio', { name, exact: true }).check();
  const embedAs = (/** @type {string} */ name) => page.getByLabel('Embed as').selectOption(name);
  const code = (/** @type {string} */ format) => choose(format).then(() => page.getByLabel('Embed code').inputValue());
  await shareAs(visited, 'Embed');

  await t.test('for the 3D cluster', async () => {
    await page.getByRole('button', { name: 'Copy embed code' }).click();
    await page.getByText('Embed code copied.').waitFor();
    const copied = await page.evaluate(() => navigator.clipboard.readText());
    const [, label, poster] = copied.match(/ label="(.+?)" poster="(switchyard-\w+\.webp)"/) ?? [];
    assert.equal(label, (await visited.state()).captions.title);
    const element = `<switch-yard state="${STATE.replaceAll('&', '&amp;')}" label="${label}" poster="${poster}" style="display: block; height: clamp(360px, 95svh, 520px)">`;
    assert.equal(copied, `<script src="${site}embed.js"></script>\n${element}</switch-yard>`);
    assert.equal(await code('Hugo'), `{{< switchyard state="${STATE}" label="${label}" poster="${poster}" >}}`);
    assert.equal(await code('Frame URL'), `${site}?embed=1#${STATE}`);
  });

  await t.test('with a path as the address, which a link can’t use', async () => {
    await page.getByLabel('Public address').fill('/switchyard');
    assert.equal(await code('Frame URL'), `/switchyard/?embed=1#${STATE}`);
    assert.match(await code('HTML'), /^<script src="\/switchyard\/embed.js">/);
    await page.getByRole('button', { name: 'Link', exact: true }).click();
    await page.getByText('This link only works on your computer').waitFor();
    await page.getByLabel('Public address').fill('');
    await page.getByRole('button', { name: 'Embed', exact: true }).click();
  });

  await t.test('for a hero, which plays and has no frame URL', async () => {
    await embedAs('Hero of this run');
    assert.match(await page.getByLabel('Embed code').inputValue(), /<switch-yard hero /);
    await page.getByLabel('Jobs 1').fill('#010203');
    await choose('Light');
    assert.equal(await code('Hugo'), '{{< switchyard hero=true state="v=2&nodes=8&t=900" theme="light" color-running="#010203" color-reserved="#4da2ed" color-yours="#e773b4" >}}');
  });

  await t.test('for each light figure, in the colors of the preview', async (t) => {
    const codes = [];
    for (const name of ['Raft logs', 'pending jobs', 'Gantt chart', 'nodes']) {
      await embedAs(`Light figure: ${name}`);
      codes.unshift(await code('HTML'));
    }
    assert.equal(await jobColor(page), 'rgb(1, 2, 3)');
    await page.getByText(/^Readers download (about \d+|several) MB as the figure/).waitFor();
    const host = await visitHost(t, codes.join('\n'), { settings });
    const times = await host.page.evaluate(() => Promise.all([...document.querySelectorAll('switch-yard')].map(async (figure) => (await figure.getState()).t)));
    assert.deepEqual(times, [900, 900, 4500, 900]);
    assert.equal(await jobColor(host.page), 'rgb(1, 2, 3)');
    await host.page.goto(await code('Frame URL'));
    assert.equal(await jobColor(host.page), 'rgb(1, 2, 3)');
    assertNoErrors(host);
  });

  await t.test('Reset removes the colors', async () => {
    await page.getByRole('button', { name: 'Reset colors' }).click();
    assert.doesNotMatch(await code('HTML'), /--switchyard/);
    assert.notEqual(await jobColor(page), 'rgb(1, 2, 3)');
  });

  await t.test('it fits a phone, and axe finds nothing', async () => {
    await page.setViewportSize({ width: 320, height: 640 });
    for (const name of ['Link', 'Embed']) await page.getByRole('button', { name, exact: true }).click();
    await untilStatus(page, 'ready');
    assert.ok(await page.locator('#share > .card').evaluate((card) => card.scrollWidth <= card.clientWidth));
    await page.evaluate(AXE);
    assert.deepEqual(await page.evaluate(axeFindings), []);
  });
  assertNoErrors(visited);
});

test('the poster that Share saves is the one that its code names, and shows the prepared state under its caption', async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&nodes=8&i=880:crash_node:n3&t=900&paused=1', settings });
  const { page } = visited;
  await shareAs(visited, 'Embed');
  await page.locator('#share switch-yard').evaluate((/** @type {HTMLElementTagNameMap['switch-yard']} */ preview) => preview.load());
  await drawStudioFrames(page.frames()[1]);
  const [saved] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Save poster' }).click()]);
  const bytes = await readFile(await saved.path());
  assert.ok(bytes.length > 10_000 && bytes.length < 120_000, `${bytes.length} bytes`);

  const code = await page.getByLabel('Embed code').inputValue();
  const prepare = (/** @type {import('playwright-core').Page} */ host) => host.route(`**/${saved.suggestedFilename()}`, (route) => route.fulfill({ body: bytes, contentType: 'image/webp' }));
  const host = await visitHost(t, code, { settings, prepare });
  const poster = host.page.getByRole('button', { name: /n0?4 is down.* Start/ }).locator('img');
  assert.equal(await poster.evaluate((/** @type {HTMLImageElement} */ image) => image.decode().then(() => image.naturalWidth)), 1024);
  assertNoErrors(host);
  assertNoErrors(visited);
});

test('an embed of a killed node starts before the kill, stops where its author was, and leaves most of its height to the scene', async (t) => {
  const visited = await visitReady(t, { hash: 'v=2&scene=cluster&workload=level&i=12min:crash_node:n13&t=1110&paused=1', settings });
  await shareAs(visited, 'Embed');
  const code = await visited.page.getByLabel('Embed code').inputValue();
  assert.match(code, /t=570&amp;end=1110&amp;replay=1" .*controls="kill-node"/);

  // The host doesn't have the poster's file.
  const host = await visitHost(t, `<main style="max-width: 680px">${code.replace(/ poster="[^"]*"/, '')}</main>`);
  await (await yardAt(host.page)).evaluate((yard) => yard.load());
  const reader = await host.embedded('switch-yard iframe');
  await reader.act({ set_speed: 3600 });
  await reader.locate('Replay');
  await reader.untilText(/with n13 up/, 'Metrics');
  assert.equal((await reader.state()).now_micros, 1110e6);
  assert.deepEqual(await reader.frame.getByRole('button', { name: /^(Kill|Partition)/ }).allInnerTexts(), ['Kill a node']);
  const sceneShare = () => reader.frame.locator('[data-room="scene"]').evaluate((scene) => scene.clientHeight / innerHeight);
  assert.ok(await sceneShare() >= 2 / 3, `${await sceneShare()}`);
  await host.page.setViewportSize({ width: 390, height: 664 });
  await reader.frames(12);
  assert.ok(await sceneShare() >= 2 / 3, `${await sceneShare()} on a phone`);

  await reader.press('Replay');
  await reader.until('the run to start again', (state) => state.now_micros < 1110e6);
  assertNoErrors(host);
});

test('the code of every kind of embed has its final size before the script arrives', async (t) => {
  const site = await siteAddress();
  const embeds = kindsFor(STATE).map(({ attributes }) => ({ page: site, attributes, colors: {} }));
  for (const embed of embeds) assert.match(FORMATS.React.write(embed), /display: 'block',\s+(aspectRatio|height): '/);
  const { page } = await visitHost(t, embeds.map((embed) => FORMATS.HTML.write(embed).split('\n')[1]).join(''), { settings });
  const boxes = () => page.locator('switch-yard').evaluateAll((all) => all.map((one) => [one.clientWidth, one.scrollHeight]));
  const reserved = await boxes();
  await page.addScriptTag({ url: `${site}embed.js` });
  assert.deepEqual(await boxes(), reserved);
});

test('only the 3D cluster shows a run that needs files or is very large', () => {
  assert.deepEqual(kindsFor('v=1&scene=raft', { standaloneScene: 'Raft by hand' }).map(({ name }) => name), ['Raft by hand']);
  for (const state of ['v=1&trace=0123abcd', 'v=1&incident=7', 'v=1&nodes=257']) {
    assert.deepEqual(kindsFor(state).filter(({ attributes }) => attributes.state).map(({ name }) => name), ['3D cluster']);
  }
});
