// The page on which anyone can check their own device.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DIGEST } from '../../web/check/checks.js';
import { siteAddress, TIMEOUT_MS, useBrowser } from './harness/browser.mjs';
import { BUILT_IN, onTheCommandLine } from './harness/first-yard.mjs';
import { FULL } from './harness/published.mjs';
import { preparedTab } from './harness/visit.mjs';

useBrowser();

/** @param {import('node:test').TestContext} t @param {() => void} device an init script */
async function check(t, device) {
  const [{ page }, site] = [await preparedTab(t, { settings: { viewport: { width: 390, height: 844 } }, prepare: (page) => page.addInitScript(device) }), await siteAddress()];
  /** @type {string[]} */
  const requests = [];
  page.on('request', (request) => requests.push(`${request.method()} ${request.url()}`));
  await page.goto(`${site}check/`);
  await page.getByRole('button', { name: 'Run the check' }).click();
  await page.getByText(/^(All checks|Finished)/).waitFor({ timeout: 3 * TIMEOUT_MS });
  await page.getByRole('button', { name: 'Copy report' }).click();
  assert.deepEqual(requests.filter((request) => !request.startsWith(`GET ${site}`)), []);
  return page.evaluate(() => navigator.clipboard.readText());
}

test('the check expects the digest of the command line', async () => {
  const actions = [{ at: 620e6, do: { crash_node: 'n3' } }, { at: 700e6, do: { crash_replica: 'A' } }];
  assert.equal((await onTheCommandLine(BUILT_IN, actions, 1800)).digest, DIGEST);
});

test('the check fails the one scene that a device doesn’t draw, reports the slow ones, and sends nothing', FULL, async (t) => {
  const report = await check(t, () => {
    // The check's own clock runs fast, so even 60 frames per second count as slow.
    if (window === top) performance.now = () => 4 * Date.now();
    let reads = 0;
    WebGL2RenderingContext.prototype.readPixels = new Proxy(WebGL2RenderingContext.prototype.readPixels, {
      apply(read, gl, args) {
        // The last check shows the first scene's cluster again.
        if (reads++ > 0) window.deferredDrawing?.draw();
        Reflect.apply(read, gl, args);
      },
    });
  });
  assert.deepEqual(report.match(/^(PASS|SLOW|FAIL|SKIP)/gm)?.join(' '), 'PASS PASS FAIL SLOW SLOW SLOW SLOW SLOW PASS PASS', report);
  assert.match(report, /Graphics: .*SwiftShader.*version \d.*16,384 GPUs: (under )?\d+ fps/s);
});

test('without WebGL2 the check still gives a report', async (t) => {
  const report = await check(t, () => { HTMLCanvasElement.prototype.getContext = () => null; });
  assert.match(report, /Graphics: no WebGL2.*FAIL {2}Startup: .*needs WebGL2.*SKIP {2}Simulation/s);
});
