// Inference beside training: the example, the Inference view, and a dropped demand curve.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inflateSync } from 'node:zlib';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { linkOf, openLink } from './harness/links.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

const PANEL = 'Inference panel';
/** Four nodes, on which demand steps from one to three at 00:30. */
const SMALL = `v=1&hardware=dgx-h100&nodes=4&policy=kai&grace=10min&paused=1&tab=inference&service=${encodeURIComponent('chat:gpus=8,min=1,max=3,load=5min,demand=0h:1/30min:3/20h:1')}`;

/**
 * The service in a link, which is in its compressed part.
 * @param {string} link
 */
function serviceOf(link) {
  const packed = new URLSearchParams(link).get('z');
  return new URLSearchParams(packed ? inflateSync(Buffer.from(packed, 'base64url')).toString() : '').get('service') ?? '';
}

test('the example is short in the morning, and scaling up early fixes that at the same moment', FULL, async (t) => {
  const visited = await visitReady(t);
  await visited.act({ open_tab: 'charts' });
  await visited.press('Choose a metric');
  assert.doesNotMatch(await visited.text(), /^Inference$/m);
  await visited.press('Fragmentation');
  await visited.act({ show_page: 'scenes' });
  await visited.press('Inference beside training');
  await visited.untilCaption(/^Inference and training share/);
  await visited.runTo(29_400);
  await visited.untilText(/Scaling up 45 min early/);
  assert.doesNotMatch(await visited.text(), /6,144 GPU-hours/, 'Details starts closed');
  await visited.untilCaption(/^Demand rose faster than inference could scale up\. .* takes 45 min/);
  await visited.untilNote(/Loading the model/);
  await visited.untilText(/Short by up to \d+/);
  await visited.settle();
  await visited.keepPicture('inference');

  await visited.press(/^Scaling up 45 min early/);
  await visited.untilText(/Cost to training today: \d+ GPU-hours/);
  await visited.until('the same moment', (state) => state.now_micros === 29_400e6 && !state.playing);
  assert.match(serviceOf(await linkOf(visited)), /early=45min/);
  await visited.act({ open_tab: 'inference' });
  await visited.untilText(/6,144 GPU-hours \(\$18,432\), 100\.0%/, PANEL);
  await visited.untilText(/Demand served: (100|99\.[89])%/, PANEL);
  assertNoErrors(visited);
});

test('both sliders work by keyboard, a changed service keeps a killed node, and a price adds dollars', async (t) => {
  const visited = await visitReady(t);
  await openLink(visited, `${SMALL}&t=600`);
  await visited.untilText(/24 hours: 768 GPU-hours, 100\.0%/, PANEL);
  await visited.act({ kill: { node: 3 } });
  const slider = (/** @type {string} */ name) => visited.page.getByRole('slider', { name });
  await slider('Time of day').focus();
  await visited.frames(4);
  await visited.key('ArrowRight');
  await visited.until('ten minutes later', (state) => state.now_micros === 1200e6);

  await slider('Scale up early by').focus();
  await visited.frames(4);
  await visited.key('ArrowRight');
  await visited.frames(10);
  const state = await visited.until('the same moment', (now) => now.now_micros === 1200e6);
  assert.equal(state.nodes[3].up, false);
  assert.match(serviceOf(await linkOf(visited)), /early=5min/);

  await visited.fill('Price in dollars per GPU-hour', '2');
  await visited.untilText(/768 GPU-hours \(\$1,536\)/, PANEL);
  assertNoErrors(visited);
});

test('a dropped demand curve needs a service, and stays out of the address', FULL, async (t) => {
  const visited = await visitReady(t, { settings: PHONE });
  const csv = 'time,replicas\n0,2\n3600,3\n7200,1\n';
  await visited.dropBytes('demand.csv', csv);
  await visited.untilCaption(/needs a run with exactly one inference service/);

  await openLink(visited, SMALL);
  await visited.dropBytes('demand.csv', 'time,replicas\n0,many\n');
  await visited.untilCaption(/demand\.csv: line 2/);
  await visited.dropBytes('demand.csv', csv);
  await visited.untilCaption(/The demand of chat now comes from demand\.csv/);
  assert.match(serviceOf(await linkOf(visited)), /demand=0\w*:2\/1h:3\/2h:1/);
  await visited.settle();
  assert.equal(serviceOf(new URL(visited.page.url()).hash.slice(1)), '');
  assertNoErrors(visited);
});
