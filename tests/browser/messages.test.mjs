// A host page drives and follows the page in a plain frame.

import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { COMMANDS } from '../../web/shell/messages-requests.mjs';
import { siteAddress, useBrowser } from './harness/browser.mjs';
import { visitHost } from './harness/host.mjs';
import { opened } from './harness/links.mjs';
import { Conversation, fitsSchema, MANUAL, mutations, RECORDER, request } from './harness/messages.mjs';
import { FULL, temporaryFolder } from './harness/published.mjs';
import { preparedTab } from './harness/visit.mjs';

/** @import { TestContext } from 'node:test' */
/** @import { Page } from 'playwright-core' */
/** @import { Report } from './harness/messages.mjs' */

useBrowser();

const LAB = 'lab=backfill&t=600&paused=1';
const ALLOWED = '{{site}}?embed=1&origin={{host}}';
/** The shell then runs without the app. @param {Page} page */
const withholdApp = (page) => page.route(/\.wasm/, () => {});

/**
 * @param {TestContext} t
 * @param {Parameters<typeof visitHost>[2] & { src?: string, link?: string, attributes?: string, more?: string }} options
 */
async function framed(t, { src = ALLOWED, link = LAB, attributes = '', more = '', ...options } = {}) {
  const host = await visitHost(t, `${RECORDER}<iframe width="700" height="440" src="${src}#${link}" ${attributes}></iframe><div style="height: 5000px"></div>${more}`, options);
  return { host, talk: new Conversation(host.page) };
}

/** @type {(found: object | null, expected: object) => void} */
const assertHas = (found, expected) => assert.deepEqual(found, { ...found, ...expected });
/** @param {Report[]} heard */
const eventsOf = (heard) => heard.filter(({ type }) => type === 'event').map(({ payload }) => payload);

test('a conversation with a host', async (t) => {
  let release = () => {};
  const held = new Promise((resolve) => { release = () => resolve(undefined); });
  const { host, talk } = await framed(t, { prepare: (page) => page.route(/\.wasm/, (route) => held.then(() => route.continue())) });
  /** Opens the lab anew; the result gives what was heard since. */
  async function afresh(link = LAB) {
    assertHas(await talk.ask('setState', { link }), { seeking: false });
    const { length } = await talk.heard();
    return async () => (await talk.heard()).slice(length);
  }

  await t.test('requests before ready wait for it, in order', async () => {
    await talk.until('loading');
    await talk.send([request('seek', { t: 700 }, 0), request('setSpeed', { speed: 5 }, ''), request('hello', undefined, 'hi')]);
    await host.page.waitForFunction('heard.filter(({ payload }) => payload.kind === "loading").length === 2');
    release();
    await talk.until('hi');
    const answers = (await talk.heard()).filter(({ type, id }) => type === 'ready' || id !== undefined);
    assert.deepEqual(answers.map(({ type, id, payload }) => [type, id, payload.t]), [['ready', undefined, 600], ['state', 0, 700], ['state', '', 700], ['ready', 'hi', 700]]);
    assertHas(answers[3].payload, { speed: 5, playing: false });
  });
  const app = await host.embedded();

  await t.test('seek, policy and options take effect, and the link restores the run', async () => {
    const since = await afresh();
    assertHas(await talk.ask('seek', { t: 3700.5 }), { t: 3700.5, playing: false, finished: 1, utilisation: 1 });
    assertHas(await talk.ask('seek', { t: 300 }), { t: 300, pending: 8, running: 2, idleNodes: 10 });
    assert.deepEqual(eventsOf(await since()), []);
    for (let twice = 0; twice < 2; twice += 1) assertHas(await talk.ask('setPolicy', { policy: 'easy' }), { policy: 'easy', policyInForce: 'fcfs' });
    const kept = await talk.ask('seek', { t: 400 });
    assertHas(kept, { policyInForce: 'easy', backfilled: 3 });
    await afresh();
    assert.deepEqual(await talk.ask('setState', { link: `#${kept.link}` }), kept);
    await talk.ask('setOptions', { theme: 'light', controls: 'full' });
    await app.locate('Learn');
    await app.frame.waitForFunction(() => getComputedStyle(document.documentElement).colorScheme === 'light');
  });

  await t.test('every command does what its name says', async () => {
    await afresh();
    /** @type {[string, object, RegExp | ((state: Report['payload']) => unknown)][]} A pattern is for the event. */
    const cases = [
      ['selectJob', { job: 7 }, ({ selectedJob }) => selectedJob?.id === 7],
      ['setTimeLimit', { job: 7, limit: 1500 }, ({ selectedJob }) => selectedJob?.limit === 1500],
      ['holdJob', { job: 7 }, ({ selectedJob }) => selectedJob?.reason?.includes('Held')],
      ['releaseJob', { job: 7 }, ({ selectedJob }) => selectedJob?.reason === 'Priority'],
      ['cancelJob', { job: 7 }, ({ selectedJob }) => selectedJob?.state === 'cancelled'],
      ['submitJob', { nodes: 2, runtime: 60, limit: 90 }, ({ queue }) => queue.at(-1)?.limit === 90],
      ['selectNode', { node: 3 }, ({ link }) => link.includes('sel=node:3')],
      ['clearSelection', {}, ({ link }) => !link.includes('sel=')],
      ['openTab', { tab: 'raft' }, ({ link }) => link.includes('tab=raft')],
      ['colorBy', { by: 'utilization' }, ({ link }) => /colou?r=utili[sz]ation/.test(link)],
      ['colourBy', { by: 'wait' }, ({ link }) => /colou?r=wait/.test(link)],
      ['killNode', { node: 31 }, ({ idleNodes }) => idleNodes === 9],
      ['restartNode', { node: 31 }, ({ idleNodes }) => idleNodes === 10],
      ['killRack', { rack: 7 }, ({ idleNodes }) => idleNodes === 6],
      ['restartRack', { rack: 7 }, ({ idleNodes }) => idleNodes === 10],
      ['drainNode', { node: 30 }, /drain/i],
      ['resumeNode', { node: 30 }, /back into service/],
      ['setBackfill', { on: true }, ({ backfill, backfilled }) => backfill && backfilled > 0],
      ['killReplica', { replica: 'B' }, async () => !(await app.state()).replicas[1].up],
      ['restartReplica', { replica: 'B' }, async () => (await app.state()).replicas[1].up],
      ['partition', { replicas: ['D', 'E'], nodes: [0] }, /D.*E/],
      ['heal', {}, async () => (await app.state()).partitions === 0],
      ['killLeader', {}, ({ leader }) => leader === null],
    ];
    assert.deepEqual([...cases.map(([name]) => name), 'lookAt', 'resetCamera', 'setCaptions'].sort(), Object.keys(COMMANDS).sort());
    // Only a figure without controls gives up the caption's band.
    await talk.ask('setOptions', { controls: 'none' });
    for (const on of [true, true, false]) {
      await talk.ask('command', { name: 'setCaptions', on });
      await app.until(`captions: ${on}`, ({ captions }) => (captions.bubbles.length > 0) === on);
    }
    await talk.ask('setOptions', { controls: 'full' });
    for (const [name, rest, effect] of cases) {
      const answer = await talk.ask('command', { name, ...rest });
      assert.equal(answer.message, undefined, name);
      const later = await talk.ask('seek', { t: answer.t + 5 });
      if (effect instanceof RegExp) assert.match(eventsOf(await talk.heard()).at(-1)?.text ?? '', effect);
      else assert.ok(await effect(later), `${name}: ${JSON.stringify(later)}`);
    }
    assert.match((await talk.ask('setState', { link: `${LAB}&cam=job:3` })).link, /cam=/);
    assert.doesNotMatch((await talk.ask('command', { name: 'resetCamera' })).link, /cam=/);
  });

  await t.test('a refusal comes with the id, and changes nothing', async () => {
    await afresh();
    const before = await talk.ask('getState');
    assert.deepEqual(await talk.ask('command', { name: 'heal' }), { code: 'refused', message: 'The network has no such cut, so there is nothing to heal.' });
    for (const command of [{ name: 'killNode', node: 32 }, { name: 'killReplica', replica: 'Z' }, { name: 'selectJob', job: 99 }, { name: 'partition', replicas: [], nodes: [1e6] }]) {
      assertHas(await talk.ask('command', command), { code: 'refused' });
    }
    assertHas(await talk.ask('setPolicy', { policy: 'nonesuch' }), { code: 'refused' });
    assertHas(await talk.ask('setState', { link: `${LAB}&policy=nonesuch` }), { code: 'link' });
    assert.deepEqual(await talk.ask('getState'), before);
  });

  await t.test('a playing run tells its events, and its state at most ten times a second', async () => {
    const clock = () => app.frame.evaluate(() => performance.now());
    const since = await afresh('lab=backfill&t=3480&speed=120&paused=1');
    const began = await clock();
    assertHas(await talk.ask('play'), { playing: true });
    await talk.until('jobStarted');
    assertHas(await talk.ask('pause'), { playing: false });
    const heard = await since();
    assert.deepEqual(eventsOf(heard).slice(0, 2).map(({ kind, job }) => [kind, job]), [['jobEnded', 2], ['jobStarted', 3]]);
    const unasked = heard.filter(({ type, id, payload }) => type === 'state' && id === undefined && payload.playing).length;
    assert.ok(unasked > 0 && unasked <= ((await clock()) - began) / 100 + 1, `${unasked} states`);
  });

  await t.test('in a flood every request is answered, and the last seek counts', async () => {
    const since = await afresh();
    await talk.send(Array.from({ length: 1000 }, (_, n) => (n % 2 ? request('seek', { t: n }, n) : request('getState', undefined, `flood ${n}`))));
    assertHas((await talk.until(999)).payload, { t: 999 });
    const answers = (await since()).filter(({ id }) => id !== undefined);
    assert.equal(answers.length, 1000);
    assert.ok(answers.some(({ payload }) => payload.code === 'busy'));
    assert.ok(answers.every(({ id, type }) => typeof id === 'string' || type === 'state'));
  });

  await t.test('10,000 malformed or hostile messages leave the page alive, unchanged and quiet', async () => {
    const since = await afresh();
    const look = async () => [await talk.ask('getState'), (await app.state()).digest, await app.frame.evaluate(() => [location.href, Object.keys(Object.prototype)])];
    const before = await look();
    const bad = mutations().filter((message) => !fitsSchema(message));
    assert.ok(bad.length >= 10_000, `${bad.length}`);
    const began = Date.now();
    await talk.send(bad.map((message, n) => ({ id: `bad ${n}`, ...message })));
    const beyondJson = await host.page.evaluate(() => {
      const cycle = { t: {} };
      cycle.t = cycle;
      const values = [cycle, NaN, Infinity, 1n, Object(5), new Date(), /x/, new Map(), new Error('panicked at'), new Blob([]), new Uint8Array(1e6), Array(2), Array(1e9), 'x'.repeat(1e6), null];
      const envelope = { target: 'switchyard', version: 1 };
      const messages = values.flatMap((value) => [{ type: value }, { type: 'seek', payload: value }, { type: 'seek', payload: { t: value } }, { type: 'command', payload: { name: 'partition', replicas: value } }]);
      for (const message of [...values, ...messages.map((rest, n) => ({ ...envelope, id: `odd ${n}`, ...rest }))]) window[0].postMessage(message, '*');
      return messages.length;
    });
    assert.deepEqual(await look(), before);
    const heard = (await since()).filter(({ id }) => !String(id).startsWith('ask'));
    // None is `busy`: each was read and refused for what it is.
    assert.deepEqual(new Set(heard.map(({ payload }) => payload.code)), new Set(['invalid', 'version']));
    const answered = heard.filter(({ id }) => id !== undefined).length;
    assert.equal(answered, bad.filter((message) => message.target === 'switchyard' && !('id' in message)).length + beyondJson);
    assert.ok(heard.length - answered <= 11 + (Date.now() - began) / 1000);
    assert.deepEqual(host.errors, []);
  });

  await t.test('requests are carried out while the frame is out of view', async () => {
    await host.page.evaluate(() => scrollTo(0, 4000));
    await app.frame.evaluate(() => new Promise((resolve) => {
      new IntersectionObserver((changes) => changes.some((change) => !change.isIntersecting) && resolve(0)).observe(document.documentElement);
    }));
    await afresh('lab=fair-share&t=100&paused=1');
    assertHas(await talk.ask('seek', { t: 1900 }), { t: 1900, pending: 11 });
    assertHas(await talk.ask('command', { name: 'killLeader' }), { leader: null });
    await talk.ask('play');
    assertHas(await talk.ask('getState'), { t: 1900, playing: true });
    await host.page.evaluate(() => scrollTo(0, 0));
    await talk.until('leaderElected');
  });

  await t.test('nothing of a dropped trace, scenario or lab reaches the host', async () => {
    const lab = JSON.parse(await readFile(new URL('../../traces/labs/backfill.json', import.meta.url), 'utf8'));
    const jobs = lab.jobs.map((/** @type {string} */ row) => row.replace(/language|genomics/, 'secret'));
    const scenario = { ...lab.scenario, name: 'secret' };
    const files = { 'secret.csv': jobs.join('\n'), 'secret.json': JSON.stringify(scenario), 'backfill.json': JSON.stringify({ ...lab, jobs, scenario }) };
    for (const [name, text] of Object.entries(files)) {
      const since = await afresh();
      await app.dropBytes(name, text);
      if (name.endsWith('.csv')) {
        await app.until('the import report', (state) => state.import);
        await app.act({ run_imported: { fleet: 'yard' } });
      }
      await app.until(`the run of ${name}`, (state) => state.scenario.includes('secret'));
      assertHas(await talk.ask('play'), { private: true });
      await app.seek(100);
      assertHas(await talk.ask('command', { name: 'selectJob', job: 1 }), { code: 'private' });
      assertHas(await talk.ask('seek', { t: 1 }), { code: 'private' });
      const heard = await since();
      assert.doesNotMatch(JSON.stringify(heard), /secret/);
      assert.deepEqual(heard.filter(({ type, payload }) => type !== 'error' && !payload.private && payload.t !== 600), []);
    }
    await afresh();
  });

  await t.test('a pause ends a far seek, and an unreadable link ends what it replaces', async () => {
    await afresh('nodes=64&t=0');
    await talk.send([request('seek', { t: 2_592_000 }, 'ended')]);
    const paused = await talk.ask('pause');
    assertHas(paused, { playing: false, seeking: false, t: (await talk.until('ended')).payload.t });
    for (const far of [request('seek', { t: 2_592_000 }), request('setState', { link: 't=1e99' })]) {
      await talk.send([far]);
      assertHas(await talk.ask('getState'), { seeking: true });
      assertHas(await talk.ask('setState', { link: 'v=3' }), { code: 'link' });
      assertHas(await talk.ask('getState'), { seeking: false, nodes: 64 });
    }
  });

  await t.test('the sample forecast is not private', async () => {
    const state = await talk.ask('setState', { link: 'v=1&scene=forecast' });
    assertHas(state, { private: false });
    assert.match(state.link, /tab=now/);
  });

  await t.test('a scenario that the host gave is not private under another seed', async () => {
    assertHas(await talk.ask('setState', { link: 'scenario={"version":1,"name":"a"}&seed=77' }), { private: false });
  });

  await t.test('Esc is told, a long seek holds up no getState, and a failure ends open and later requests', async () => {
    await afresh('paused=1&nodes=512');
    await app.key('Escape');
    await talk.until('leave');
    await talk.send([request('seek', { t: 2_592_000 }, 'far')]);
    assertHas(await talk.ask('getState'), { seeking: true });
    await app.frame.evaluate(() => window.switchyardShell.fail('panic', 'secret'));
    assertHas((await talk.until('far')).payload, { code: 'failed', kind: 'panic' });
    assertHas(await talk.ask('hello'), { code: 'failed' });
    const heard = await talk.heard();
    assert.equal(heard.filter(({ id, payload }) => id === undefined && payload.code === 'failed').length, 1);
    assert.doesNotMatch(JSON.stringify(heard), /secret/);
    const ids = heard.flatMap(({ id }) => id ?? []);
    assert.equal(new Set(ids).size, ids.length);
  });
});

/**
 * Sends requests, and then a last message that the test has the frame echo: any answer would have come before that.
 * @param {Page} page
 * @param {Conversation} talk
 */
async function assertIgnored(page, talk) {
  await page.frames()[1].evaluate(() => addEventListener('message', ({ data, source }) => data === 'last' && source?.postMessage('last', { targetOrigin: '*' })));
  await talk.send([request('hello'), request('play', undefined, 1), request('nonesuch', undefined, 2), 'last']);
  await talk.window.waitForFunction('heard.includes("last")', undefined, { polling: 10 });
  assert.deepEqual(await talk.window.evaluate('[...new Set(heard.splice(0))]'), ['last']);
}

test('a host of another origin is neither obeyed nor told anything', async (t) => {
  const { host, talk } = await framed(t, { src: '{{site}}?embed=1&origin=https://example.org' });
  const app = await host.embedded();
  await assertIgnored(host.page, talk);
  await opened(app);
  const { frames } = await app.state();
  // The app takes one request with each frame.
  assertHas(await app.until('later frames', (state) => state.frames > frames + 3), { playing: false, now_micros: 600e6 });
  await app.frame.evaluate(() => window.switchyardShell.fail('panic'));
  await assertIgnored(host.page, talk);
  assert.deepEqual(host.errors, []);
});

test('only the parent is answered, and only by an exact origin', FULL, async (t) => {
  for (const query of ['', '?origin=*', '?origin=null', '?origin=http://127.0.0.1']) {
    const { host, talk } = await framed(t, { src: `{{site}}${query}`, prepare: withholdApp });
    await assertIgnored(host.page, talk);
  }
  const { host, talk } = await framed(t, { prepare: withholdApp, more: '<iframe src="/sibling"></iframe>', files: { '/sibling': RECORDER } });
  await assertIgnored(host.page, new Conversation(host.page.frames()[2]));
  await talk.ask('nonesuch');
  assert.deepEqual((await talk.heard()).map(({ payload }) => payload.kind ?? payload.code), ['loading', 'invalid']);
});

test('the same origin, a sandboxed frame, and opaque hosts that are named get answers', FULL, async (t) => {
  const sandboxedHost = { headers: { 'Content-Security-Policy': 'sandbox allow-scripts' }, prepare: withholdApp };
  for (const options of [{ src: '/switchyard/' }, { attributes: 'sandbox="allow-scripts"' }, { ...sandboxedHost, src: '{{site}}?origin=null' }]) {
    const { talk } = await framed(t, { prepare: withholdApp, ...options });
    assertHas(await talk.ask('nonesuch'), { code: 'invalid' });
  }
  const unnamed = await framed(t, { ...sandboxedHost, src: '/switchyard/' });
  await assertIgnored(unnamed.host.page, unnamed.talk);

  const folder = await temporaryFolder(t);
  await writeFile(join(folder, 'host.html'), `${RECORDER}<iframe src="${await siteAddress()}?origin=null"></iframe>`);
  const { page } = await preparedTab(t, { prepare: withholdApp });
  await page.goto(pathToFileURL(join(folder, 'host.html')).href);
  assertHas(await new Conversation(page).ask('nonesuch'), { code: 'invalid' });
});

test('a sandboxed frame answers while the host hides it, from the start or later', FULL, async (t) => {
  const { host, talk } = await framed(t, { attributes: 'sandbox="allow-scripts" style="display: none"' });
  for (const [step, style] of ['display: none', '', 'visibility: hidden', '', 'display: none'].entries()) {
    await host.page.locator('iframe').evaluate((frame, style) => frame.setAttribute('style', style), style);
    for (const moment of [700 + step, 300]) assertHas(await talk.ask('seek', { t: moment }), { t: moment });
    if (!style) await host.page.frames()[1].waitForSelector(':root:not([data-unseen])', { state: 'attached' });
  }
});

test('a first link that waits for a trace holds up ready', FULL, async (t) => {
  const { host, talk } = await framed(t, { link: 'trace=00000000' });
  const app = await host.embedded();
  await app.state();
  await app.frame.locator('#opening').getByRole('button', { name: 'Cancel' }).click();
  assertHas((await talk.until('ready')).payload, { private: false, nodes: 32 });
});

test('the example of the manual runs', async (t) => {
  const script = MANUAL.match(/```js\n(.*?)```/s)?.[1].replace('https://example.org/switchyard/', '{{site}}');
  const host = await visitHost(t, `<body><script>${script}</script>`);
  await host.page.waitForFunction(() => /^\d+ jobs are running/.test(document.title));
  assert.deepEqual(host.errors, []);
});
