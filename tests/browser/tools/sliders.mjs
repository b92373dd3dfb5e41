// Moves the sliders of the Llama 3 and inference scenes at noon, and prints how long the page takes to respond.
// cargo xtask dist && node tests/browser/tools/sliders.mjs

import { launch } from '../harness/browser.mjs';
import { deferDrawing } from '../harness/drawing.mjs';
import { serveSite } from '../harness/server.mjs';
import { longestFrame } from '../harness/tracing.mjs';
import { Visit } from '../harness/visit.mjs';

const NOON_MICROS = 43_200e6;
const SCENES = [
  { name: 'Llama 3', scene: 'llama3', move: { edit_setting: { key: 'checkpoint', value: '10min' } }, answer: 'lost \\(estimate\\): \\d' },
  { name: 'Inference, as advised', scene: 'inference', move: { edit_service: 'chat:early=45min' }, answer: 'Cost to training today: [1-9]' },
  // The page hasn't replayed this step in the background yet.
  { name: 'Inference, another value', scene: 'inference', move: { edit_service: 'chat:early=30min' }, answer: 'Cost to training today: [1-9]' },
];

/**
 * Runs in the page. It reads the page's text, because publishing the state would slow the frames down.
 * @param {{ move: object, answer: string }} scene
 */
async function measure({ move, answer }) {
  const began = performance.now();
  window.wasmBindings.switchyard_act(JSON.stringify(move));
  const frames = [];
  let [last, answered] = [began, 0];
  while (last - began < 300_000) {
    await new Promise(requestAnimationFrame);
    const [now, text] = [performance.now(), document.body.textContent ?? ''];
    frames.push(now - last);
    last = now;
    if (!answered && new RegExp(answer).test(text)) answered = now - began;
    if (answered && !/^(By |Simulating )/.test(document.querySelector('.title h2')?.textContent ?? '')) {
      frames.sort((a, b) => a - b);
      return { answer: answered, 'simulation caught up': now - began, 'median frame': frames[frames.length >> 1], 'longest frame': Math.max(...frames) };
    }
  }
  throw new Error(`the page never showed ${answer}, or never caught up`);
}

const [site, browser] = await Promise.all([serveSite(), launch()]);
try {
  console.log('| Scene | Answer | Simulation caught up | Median frame | Longest frame | Longest frame, CPU time |\n|---|--:|--:|--:|--:|--:|');
  for (const scene of SCENES) {
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
    await page.addInitScript(deferDrawing);
    await page.goto(`${site.address}#v=1&scene=${scene.scene}&t=12h&paused=1`);
    const visit = new Visit(page, []);
    await visit.ready();
    await visit.until('noon', (state) => state.now_micros === NOON_MICROS, 300_000);
    await visit.untilText(/ would /);
    /** @type {Record<string, number>} */
    const times = {};
    times['longest frame, CPU time'] = await longestFrame(browser, visit, async () => Object.assign(times, await page.evaluate(measure, scene)));
    const cells = Object.values(times).map((millis) => Math.round(millis).toLocaleString('en-US'));
    console.log(`| ${scene.name} | ${cells.join(' | ')} |`);
    await page.close();
  }
} finally {
  await Promise.all([browser.close(), site.stop()]);
}
