// The harness notices a click that misses and a scene that isn't drawn. Otherwise, other tests could pass without clicking or drawing.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { newTab, siteAddress, useBrowser } from './harness/browser.mjs';
import { deferDrawing } from './harness/drawing.mjs';
import { Visit, visitReady } from './harness/visit.mjs';

useBrowser();

const PAUSED = 'v=1&scene=cluster&paused=1';

test('a click that lands elsewhere fails at once, and a control that moves on hover is followed', async (t) => {
  const visited = await visitReady(t, { hash: PAUSED });
  const { mouse } = visited.page;
  const click = mouse.click.bind(mouse);
  const elsewhere = await visited.locate('Kill a node');
  const misdirected = t.mock.method(mouse, 'click', () => click(...elsewhere));
  // The first control is painted, and the second is HTML.
  for (const name of ['Timeline', 'Learn']) await assert.rejects(visited.press(name), /missed/);
  misdirected.mock.restore();

  await visited.page.locator('#controls').getByText('Learn', { exact: true }).evaluate((control) => {
    control.addEventListener('pointerenter', () => control.animate({ translate: '-70px' }, { fill: 'forwards' }));
  });
  await visited.press('Learn');
});

test('a draw call that throws, is invalid or draws nothing fails the test', async (t) => {
  const page = await newTab(t, { viewport: { width: 640, height: 400 } });
  // This comes first, so that the harness treats it as the browser's own function.
  await page.addInitScript(() => {
    const { drawArraysInstanced } = WebGL2RenderingContext.prototype;
    /** @type {typeof drawArraysInstanced} */
    WebGL2RenderingContext.prototype.drawArraysInstanced = function (mode, ...rest) {
      const { fault } = document.body.dataset;
      if (fault === 'throws') throw new Error('broken on purpose');
      if (fault !== 'skipped') drawArraysInstanced.call(this, fault === 'invalid' ? -1 : mode, ...rest);
    };
  });
  await page.addInitScript(deferDrawing);
  await page.goto(`${await siteAddress()}#${PAUSED}`);
  const visited = new Visit(page, []);
  await visited.ready();
  await visited.untilLoaded();
  await visited.assertSceneDrawn();
  for (const [fault, error] of Object.entries({ throws: /broken on purpose/, invalid: /WebGL/, skipped: /blank/ })) {
    await page.evaluate((fault) => { document.body.dataset.fault = fault; }, fault);
    await assert.rejects(visited.assertSceneDrawn(), error);
  }
});
