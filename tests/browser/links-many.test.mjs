// Links in numbers: random states there and back, those that were kept, and bad ones.

import assert from 'node:assert/strict';
import { readdir, readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { deflateSync } from 'node:zlib';
import { useBrowser } from './harness/browser.mjs';
import { linkOf, openLink, opened } from './harness/links.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { Intent, State } from './harness/types.js' */

useBrowser();

const KEPT = new URL('../compatibility/', import.meta.url);
const SMALL = { viewport: { width: 720, height: 400 } };

/** Draws whole numbers below a bound, the same ones in every run. */
function dice() {
  let state = 18;
  /** @param {number} bound */
  const below = (bound) => {
    state = (state * 48271) % 0x7fffffff;
    return state % bound;
  };
  /** @template T @param {T[]} all */
  const pick = (all) => all[below(all.length)];
  return { below, pick };
}

test('200 random states come back from their links with the same digest', FULL, async (t) => {
  const { below, pick } = dice();
  const scenario = await readFile(new URL('files/operator.json', KEPT), 'utf8');
  const act = () => pick([
    'kill_leader', 'toggle_backfill', 'cut_selected', 'heal', { kill: { node: below(4) } }, { restart: { replica: below(5) } },
    { set_policy: pick(['fcfs', 'easy', 'conservative']) }, { order: { cancel: 1 + below(9) } },
    { do: { submit: { nodes: 1, runs: 1 + below(9e7), limit: '2 min' } } },
  ]);
  const move = () => pick([{ run_to: pick(['event', 'message', 'word']) }, { run_to: 'start' }, { run_to: 'pass' }, { seek: { secs: below(2e7) / 1e6 } }, { switch_branch: below(2) }]);
  const look = () => pick([{ open_tab: pick(['queue', 'raft', 'compare']) }, 'toggle_dock', { select_also: { node: 0 } }, { show: { replica: below(3) } }, 'home', { set_speed: 1 + below(500) }, { colour_by: 'wait' }]);
  /** @type {Intent[][]} */
  const turns = Array.from({ length: 200 }, (_, turn) => [
    ...(turn % 10 === 0 && turn % 50 !== 0 ? [{ new_run: { seed: below(1e9), nodes: pick([1, 5, 32, 64]) } }] : []),
    'pause', move(), act(), move(), look(), ...(below(5) === 0 ? ['swap_baseline'] : []),
  ]);
  const visited = await visitReady(t, { settings: SMALL });
  await visited.state();
  const { sent, received } = await visited.page.evaluate(async ({ turns, scenario }) => {
    const app = window.wasmBindings;
    /** @returns {State} */
    const state = () => JSON.parse(app.switchyard_state() || '{"frames":0,"opening":true}');
    const still = async () => {
      const { frames } = state();
      while (state().frames === frames || state().opening || state().playing) await new Promise(requestAnimationFrame);
      const { digest, now_micros, speed, selected } = state();
      return { link: app.switchyard_link(), digest, now_micros, speed, selected };
    };
    const sent = [];
    const received = [];
    for (const [turn, intents] of turns.entries()) {
      if (turn % 50 === 0) app.switchyard_open_file('a.json', new TextEncoder().encode(scenario));
      for (const intent of intents) if (app.switchyard_act(JSON.stringify(intent))) throw new Error(JSON.stringify(intent));
      // The intents wait while a worker reads the file, and until then, each turn would record the same old state.
      while (turn % 50 === 0 && state().scenario !== JSON.parse(scenario).name) await new Promise(requestAnimationFrame);
      sent.push(await still());
    }
    for (const { link } of sent) received.push(app.switchyard_open_link(link) ?? (await still()));
    return { sent, received };
  }, { turns, scenario });
  for (const [turn, state] of sent.entries()) assert.deepEqual(received[turn], state);
  assert.ok(new Set(sent.map(({ digest }) => digest)).size > 150);
  for (const key of ['z', 'i', 'end', 'baseline', 'cam', 'compare']) assert.ok(sent.some(({ link }) => link.includes(`&${key}=`)), key);
  assertNoErrors(visited);
});

test('kept links open with their digests', async (t) => {
  const visited = await visitReady(t, { settings: SMALL });
  for (const name of ['sacct.txt', 'slurm.conf']) await visited.dropBytes(name, await readFile(new URL(`files/${name}`, KEPT)));
  for (const file of await readdir(new URL('links/', KEPT))) {
    for (const [, digest, link] of (await readFile(new URL(`links/${file}`, KEPT), 'utf8')).matchAll(/^(\w{16}) (.+)$/gm)) {
      assert.equal((await openLink(visited, `${link}&paused=1`)).digest, digest, link);
    }
  }
  assertNoErrors(visited);
});

test('10,000 malformed or hostile hashes leave the page alive, unchanged and quiet', FULL, async (t) => {
  const { below, pick } = dice();
  /** @param {string} text */
  const packed = (text) => `z=${deflateSync(text).toString('base64url')}`;
  /** @param {object} rest */
  const scenario = (rest) => packed(`scenario=${JSON.stringify({ version: 1, name: 'a', ...rest })}`);
  const noise = () => String.fromCodePoint(...Array.from({ length: below(30) }, () => 39 + below(pick([88, 50_000]))));
  const odd = () => `${pick(['<img src=x onerror=alert(1)>', '../', '/', '%00', '%ff', '{"__proto__":', '['.repeat(300), 'javascript:'])}${noise()}~`;
  const sound = packed(`i=${Array.from({ length: 30 }, (_, node) => `${node}:crash_node:n${node}`)}`);
  const large = [packed('0'.repeat(2e7)), `t=${'1'.repeat(40_000)}`, packed(`i=${'1:heal,'.repeat(2001)}`), packed(`scenario=${'['.repeat(2e5)}`), packed(`i=1:${'order:'.repeat(4e4)}`)];
  const kinds = [
    () => `${pick(['v', 't', 'seed', 'nodes', 'speed', 'paused', 'end', 'from', 'i', 'path', 'z', 'policy', 'trace', 'scenario', 'lab_file'])}=${odd()}`,
    () => `lab=${odd()}`,
    () => `v=${2 + below(1e6)}`,
    () => sound.slice(0, 2 + below(sound.length - 2)),
    () => packed(`i=1:${odd()}`),
    () => scenario({ workload: { generate: { name: 'yard', jobs: 5001 + below(2e9), seed: 1 } } }),
    () => scenario({ workload: { jobs: [{ at: 0, nodes: 2049 + below(2e9), runs: 1, limit: 1 }] } }),
    () => scenario({ timing: { [pick(['tick_micros', 'report_micros', 'client_retry_micros'])]: below(1e4) } }),
  ];
  const hashes = Array.from({ length: 10_000 }, (_, count) => `seed=${count}&tab=raft&${count % 200 === 0 ? pick(large) : pick(kinds)()}`);
  // These read well, and fail only as they are run.
  const late = ['i=5:crash_node:n99', 'i=5:heal', 'compare=none', scenario({ replicas: 4e9 }), scenario({ workload: { trace: { file: 'labs/index.json' } } }), 't=1e6&i=9:{"hold":{"on":"*-*"}}'];

  const visited = await visitReady(t, { hash: 'v=1&seed=3&t=50&paused=1&tab=queue', settings: SMALL });
  const { page } = visited;
  const [before, link] = [await opened(visited), await linkOf(visited)];
  /** @type {string[]} */
  const heard = [];
  page.on('console', (message) => heard.push(message.text()));
  page.on('dialog', (dialog) => heard.push(dialog.message()));
  page.on('request', (request) => ['font', 'other'].includes(request.resourceType()) || heard.push(request.url()));
  // As events: a browser allows a page only some hundred changes of its address in a row.
  const unanswered = await page.locator('#notice').evaluate((notice, hashes) => hashes.filter((hash) => {
    notice.textContent = '';
    dispatchEvent(new HashChangeEvent('hashchange', { oldURL: location.href, newURL: new URL(`#${hash}`, location.href).href }));
    return !/^(This link|Links don't support) [^\n]{10,700}\.$/.test(notice.textContent) || notice.children.length > 0;
  }), hashes);
  assert.deepEqual(unanswered, []);
  for (const hash of [...late, ...hashes.slice(0, 20)]) {
    await page.locator('#notice').evaluate((notice, hash) => {
      notice.textContent = '';
      location.hash = hash;
    }, hash);
    await page.waitForFunction(() => document.getElementById('notice')?.textContent);
  }
  assert.deepEqual([(await opened(visited)).digest, await linkOf(visited), heard], [before.digest, link, []]);
  await visited.act('play');
  await visited.until('time passes', (state) => state.now_micros > before.now_micros);
  assertNoErrors(visited);
});
