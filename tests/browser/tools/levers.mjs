// Tries every setting in Side by side, and prints how long the list takes.
// cargo xtask dist && node tests/browser/tools/levers.mjs

import { launch } from '../harness/browser.mjs';
import { deferDrawing } from '../harness/drawing.mjs';
import { serveSite } from '../harness/server.mjs';
import { longestFrame } from '../harness/tracing.mjs';
import { Visit } from '../harness/visit.mjs';

const CHART_TARGET_MS = 3_000;
const FRAME_TARGET_MS = 50;

/**
 * Runs in the page. It watches for the announcement to screen readers, because publishing the state would slow the frames down.
 * @returns {Promise<number>} the milliseconds until the last row has all its workloads
 */
async function measure() {
  const began = performance.now();
  for (const intent of ['play', { edit_setting: { key: 'strip', value: 'levers' } }]) window.wasmBindings.switchyard_act(JSON.stringify(intent));
  while (performance.now() - began < 120_000) {
    await new Promise(requestAnimationFrame);
    if (document.body.textContent.includes('more answers')) return performance.now() - began;
  }
  throw new Error('the list was never complete');
}

const [site, browser] = await Promise.all([serveSite(), launch()]);
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  await page.addInitScript(deferDrawing);
  await page.goto(`${site.address}#v=1&scene=compare&t=185min&speed=300&paused=1`);
  const visit = new Visit(page, []);
  await visit.ready();
  // This loads the engine. The levers start a new worker, and reuse none of these replays.
  await visit.until('the first pair', (state) => state.findings?.stage === 'done', 120_000);
  let chart = 0;
  const frame = await longestFrame(browser, visit, async () => {
    chart = await page.evaluate(measure);
  });
  console.log('| Measure | Result | Target |\n|---|--:|--:|');
  for (const [what, times] of Object.entries({ 'The whole chart': [chart, CHART_TARGET_MS], 'Longest frame, CPU time': [frame, FRAME_TARGET_MS] })) {
    console.log(`| ${what} | ${times.map((millis) => `${Math.round(millis).toLocaleString('en-US')} ms`).join(' | ')} |`);
  }
} finally {
  await Promise.all([browser.close(), site.stop()]);
}
