// <switch-yard> with the app in it.

import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { assertSentence, SCRIPT, untilStatus, yardAt } from './harness/element.mjs';
import { visitHost } from './harness/host.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors } from './harness/visit.mjs';

useBrowser();

/** @param {string} name of an interface in embed.d.ts */
async function declaredKeys(name) {
  const types = await readFile(new URL('../../web/embed.d.ts', import.meta.url), 'utf8');
  return types.split(`interface ${name} {`)[1].split('\n}')[0].match(/(?<=^ {2})\w+/gm) ?? [];
}

test('methods, attributes and events work in a sandbox, under a strict policy of the host', async (t) => {
  const policy = "default-src 'none'; script-src {{site}}; frame-src {{site}}; img-src 'self' {{site}}; require-trusted-types-for 'script'; trusted-types 'none'";
  const host = await visitHost(t, `${SCRIPT}<switch-yard sandbox seed="7" t="300" state="paused=1" width="700"></switch-yard>`, { headers: { 'Content-Security-Policy': policy } });
  const yard = await yardAt(host.page);
  const entries = await host.page.evaluate(() => history.length);
  const opened = await yard.evaluate((yard) => {
    window.got = [];
    for (const type of ['ready', 'error']) yard.addEventListener(type, () => window.got.push(type));
    return yard.load();
  });
  assert.deepEqual([opened.t, opened.playing], [300, false]);
  assert.deepEqual(await host.page.locator('iframe').boundingBox(), { x: 8, y: 8, width: 700, height: 520 });
  assert.deepEqual(Object.keys(opened).sort(), ['private', ...(await declaredKeys('Playback')), ...(await declaredKeys('Figures'))].sort());
  assert.deepEqual(Object.keys(opened.queue?.[0] ?? {}).sort(), (await declaredKeys('Job')).sort());
  assert.equal(await yard.evaluate((yard) => yard.command({ name: 'heal' }).catch((error) => error.code)), 'refused');

  const left = await yard.evaluate(async (yard) => {
    const elected = new Promise((resolve) => yard.addEventListener('event', ({ detail }) => detail.kind === 'leaderElected' && resolve(0)));
    await Promise.all([yard.setSpeed(10), yard.command(new Proxy({ name: 'killLeader' }, {})), yard.play(), elected]);
    const { t } = await yard.pause();
    await yard.setPolicy('sjf');
    yard.t = Math.ceil(t) + 100;
    // Unlike `pause` and `getState`, this waits for a seek however long it takes.
    return yard.setSpeed(10);
  });
  assert.deepEqual([left.t, left.speed, left.policyInForce], [await yard.evaluate((yard) => Number(yard.t)), 10, 'sjf']);
  assert.notEqual(left.leader, opened.leader);

  await yard.evaluate((yard) => yard.unload());
  assert.equal(await host.page.locator('iframe').count(), 0);
  assert.deepEqual(await yard.evaluate((yard) => yard.load()), left);
  assert.deepEqual(await yard.evaluate((yard, link) => yard.setState(`https://example.org/#${link}`), opened.link), opened);
  assert.deepEqual(await yard.evaluate((yard, state) => Object.assign(yard, { state, t: null, seed: null }).pause(), left.link), left);
  assert.deepEqual(await host.page.evaluate(() => [window.got, history.length]), [['ready', 'ready'], entries]);
  assertNoErrors(host);
});

test('an unknown lab or policy is named, and a failure of the app ends all calls', FULL, async (t) => {
  const host = await visitHost(t, `${SCRIPT}<switch-yard lab="bakfill" start="visible"></switch-yard>`);
  const yard = await yardAt(host.page);
  await assertSentence(host.page, /bakfill/);
  await yard.evaluate((yard) => void Object.assign(yard, { lab: null, policy: 'fastest' }));
  await assertSentence(host.page, /fastest/);
  const mended = await yard.evaluate(async (yard) => {
    // The refusal of this one arrives after the mistake has been mended.
    await Object.assign(yard, { policy: 'sj' });
    return Object.assign(yard, { policy: 'sjf' }).pause();
  });
  assert.equal(mended.policy, 'sjf');
  assert.equal(await host.page.getByRole('alert').count(), 0);

  await (await host.embedded()).frame.evaluate(() => window.switchyardShell.fail('context-lost'));
  await untilStatus(host.page, 'failed');
  assert.equal(await yard.evaluate((yard) => yard.play().catch((error) => error.code)), 'failed');
});

test('the wheel scrolls over three figures, keys stay with the host, and Esc gives them back', FULL, async (t) => {
  const figures = ['minimal', 'none', 'full'].map((controls) => `<switch-yard id="${controls}" controls="${controls}" state="paused=1" start="visible" width="700" height="500"></switch-yard><p style="height: 500px; margin: 0"><a href="#">After ${controls}</a></p>`);
  const host = await visitHost(t, `${SCRIPT}<body style="margin: 0 0 2000px"><input style="position: fixed; right: 0">${figures.join('')}`);
  const { page } = host;
  await page.focus('input');
  for (const index of [0, 1, 2]) {
    await untilStatus(page, 'ready', index);
    await page.keyboard.type('k ');
    await page.mouse.move(350 + index, 200);
    await page.mouse.wheel(0, 1000);
    await page.waitForFunction((y) => scrollY === y, 1000 * (index + 1));
  }
  assert.equal(await page.inputValue('input'), 'k k k ');

  await page.evaluate(() => scrollTo(0, 100));
  const app = await host.embedded('#minimal iframe');
  await app.frame.evaluate(() => document.querySelector('canvas')?.focus({ preventScroll: true }));
  await page.keyboard.press('Escape');
  await page.locator('#minimal [role=group]:focus').waitFor();
  await page.keyboard.press('Tab');
  assert.deepEqual(await page.evaluate(() => [document.activeElement?.textContent, scrollY]), ['After minimal', 100]);
  await page.keyboard.press('Space');
  await page.waitForFunction(() => scrollY > 100);
  assert.equal((await (await yardAt(page)).evaluate((yard) => yard.getState())).playing, false);
  assertNoErrors(host);
});

test('Restart returns to what the author gave, also after unloading', FULL, async (t) => {
  const host = await visitHost(t, `${SCRIPT}<switch-yard state="i=20:set_backfill:false&t=30&paused=1" width="700" height="100%"></switch-yard>`);
  const yard = await yardAt(host.page);
  const first = await yard.evaluate((yard) => yard.load());
  assert.equal((await host.page.locator('iframe').boundingBox())?.height, 525, 'a percentage of no height');
  await yard.evaluate((yard) => yard.command({ name: 'killNode', node: 1 }).then(() => yard.unload()).then(() => yard.load()));
  const app = await host.embedded();
  await app.press('Restart');
  await app.until('the node is back', (state) => state.nodes[1].up && !state.playing);
  assert.equal((await yard.evaluate((yard) => yard.getState())).link, first.link);
  await yard.evaluate((yard) => yard.setState('lab=backfill&step=guess'));
  await app.act({ new_run: { seed: 1, nodes: 1 } });
  await app.until('one node', (state) => state.nodes.length === 1);
  await app.act('same_start_again');
  await app.until('the step', (state) => state.lab?.step === 'guess');
  assertNoErrors(app);
});
