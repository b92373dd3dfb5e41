// Every scene as an embed at its default height, in a blog's column and on a phone.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SCENES } from '../../web/embed/scenes.js';
import { useBrowser } from './harness/browser.mjs';
import { yardAt } from './harness/element.mjs';
import { visitHost } from './harness/host.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors } from './harness/visit.mjs';

useBrowser();

const ARTICLE = `<meta name="viewport" content="width=device-width"><script src="{{site}}embed.js"></script>
  <body style="margin: 10px; height: 9000px"><switch-yard></switch-yard>`;
const [COLUMN, PHONE] = [{ width: 660, height: 720 }, { width: 360, height: 680 }];
/** Each scene's main control, and the label of its result. @type {Record<string, RegExp[]>} */
const ESSENTIALS = {
  cluster: [/^Kill (a )?node/, /^Pending jobs/],
  llama3: [/^Checkpoint every/, /^GPU-hours lost/],
  inference: [/^Scale up early/, /^Demand served/],
  raft: [/^Next timer/, /^Deliver all/],
  jobs: [/^Next event/, /^Mean/],
  quotas: [/^Reclaim/, /^The lender's wait/],
  nvl72: [/Two racks/, /^Time to finish/],
  compare: [/^Add a change/, /^Mean wait/],
  forecast: [/^Try resuming/, /^Likely start/],
  scheduler: [/^Run/, /^Mean wait/],
  operations: [/^Stall/, /^Started so far/],
};

/** The names of the controls and texts that nothing clips. This runs in the frame. @returns {Promise<string[]>} */
function namesInView() {
  return new Promise((resolve) => {
    const observer = new IntersectionObserver((entries) => {
      observer.disconnect();
      resolve(entries.filter((entry) => entry.intersectionRatio > 0.95).map(({ target }) => target.ariaLabel ?? target.textContent));
    });
    for (const element of document.querySelectorAll('#controls *, #script *')) observer.observe(element);
  });
}

/** @param {import('./harness/visit.mjs').Visit} figure @param {number} y */
async function assertSwipeScrollsHost(figure, y) {
  const [{ page }, devtools] = [figure, await figure.devtools()];
  // The swipe ends seconds after its last move, so that nothing is flung.
  const timestamp = Date.now() / 1000 - 5;
  for (let step = 0; step <= 3; step += 1) {
    const type = step === 0 ? 'touchStart' : 'touchMove';
    await devtools.send('Input.dispatchTouchEvent', { type, touchPoints: [{ x: 180, y: y - 20 * step }], timestamp: timestamp + step / 10 });
  }
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await page.waitForFunction(() => scrollY > 0);
  await page.evaluate(() => scrollTo(0, 0));
}

test('every scene keeps its result and its main control, and lets a swipe scroll the article', FULL, async (t) => {
  const host = await visitHost(t, ARTICLE, { settings: { viewport: PHONE, isMobile: true, hasTouch: true, reducedMotion: 'reduce' } });
  const { page } = host;
  await page.getByRole('button', { name: 'Start' }).tap();
  const figure = await host.embedded();
  for (const { name, title } of SCENES) {
    await t.test(title, async () => {
      await (await yardAt(page)).evaluate((yard, name) => {
        yard.state = `scene=${name}`;
        return yard.getState();
      }, name);
      // A worker has to find the remedy first.
      if (name === 'forecast') await figure.untilText(/Try resuming/);
      for (const viewport of [COLUMN, PHONE]) {
        await page.setViewportSize(viewport);
        await figure.settle();
        await figure.text();
        const names = await figure.frame.evaluate(namesInView);
        assert.deepEqual(ESSENTIALS[name].filter((pattern) => !names.some((found) => pattern.test(found))), [], `out of view at ${viewport.width} pixels`);
        await figure.keepPicture(`blog-${viewport.width}-${name}`);
      }
      for (const y of [250, 430]) await assertSwipeScrollsHost(figure, y);
    });
  }
  assertNoErrors(host);
});

test('the examples show every scene with its own title and poster', async (t) => {
  const host = await visitHost(t, '', { path: '/switchyard/examples/index.html' });
  const pictureOf = (/** @type {string} */ title) => host.page.getByRole('button', { name: `Switchyard: ${title}` }).locator('svg, img:visible').evaluate((picture) => picture.outerHTML);
  const pictures = await Promise.all(SCENES.map(({ title }) => pictureOf(title)));
  await host.page.locator('switch-yard').first().evaluate((yard) => Object.assign(yard, { state: '', lab: 'fair-share.3' }));
  assert.equal(new Set([...pictures, await pictureOf('Fair share (lab)')]).size, SCENES.length + 1);
  assertNoErrors(host);
});
