// Prints the seconds from asking a what-if question to its first and its final answer, as one line of JSON.
// cargo xtask dist && node tests/browser/tools/what-if.mjs [LINK]     LINK is a fragment with a `what_if` key

import { launch } from '../harness/browser.mjs';
import { deferDrawing } from '../harness/drawing.mjs';
import { serveSite } from '../harness/server.mjs';
import { Visit } from '../harness/visit.mjs';

/** A 54-day training run on 16,384 GPUs. */
const LARGE_RUN = 'v=1&hardware=dgx-h100&nodes=2048&workload=training&run_nodes=2000&run_days=54&load=100'
  + '&failure_rate=3.79&checkpoint=30m&checkpoint_write=10s&what_if=checkpoint:1h';

/**
 * Runs in the page. The clock starts when the link has opened and the form appears.
 * @param {string} link
 */
async function measure(link) {
  const app = window.wasmBindings;
  const opened = performance.now();
  app.switchyard_open_link(link);
  /** @type {number | undefined} */
  let asked;
  /** @type {number | undefined} */
  let first;
  /** @param {number} millis */
  const seconds = (millis) => Math.round(millis / 10) / 100;
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, 50));
    const { planner } = JSON.parse(app.switchyard_state() || '{}');
    const now = performance.now();
    if (!planner && now - opened > 300_000) throw new Error('the link didn’t open the New cluster form');
    if (!planner) continue;
    if (planner.stage === 'refused') throw new Error(planner.words);
    asked ??= now;
    if (planner.preliminary || planner.stage === 'done') first ??= now;
    if (planner.stage === 'done' && first) {
      return {
        open_s: seconds(asked - opened),
        first_answer_s: seconds(first - asked),
        final_answer_s: seconds(now - asked),
        cores: navigator.hardwareConcurrency,
        headline: planner.words,
      };
    }
  }
}

const [site, browser] = await Promise.all([serveSite(), launch()]);
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  // Without a graphics card, drawing would take the cores that the workers need.
  await page.addInitScript(deferDrawing);
  await page.goto(`${site.address}#v=1&nodes=1&t=0&paused=1`);
  await new Visit(page, []).ready();
  console.log(JSON.stringify(await page.evaluate(measure, process.argv[2] ?? LARGE_RUN)));
} finally {
  await Promise.all([browser.close(), site.stop()]);
}
