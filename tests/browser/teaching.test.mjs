// How an assigned lab ends. class.test.mjs goes the whole way from a recording to the grades.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

test('an assigned lab ends with the way to the submission, not to the next lab of the course', FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&t=60&paused=1' });
  const { page } = visited;
  await visited.act({ teach: 'assign' });
  await page.locator('#classroom').getByLabel('MIG', { exact: true }).check();
  await page.locator('#classroom').getByLabel('Title', { exact: true }).fill('Week 2');
  await page.getByRole('button', { name: 'Create link' }).click();
  await page.goto(await page.locator('#classroom textarea').inputValue());
  await page.getByRole('button', { name: 'Start: MIG' }).click();
  await visited.until('the lab has begun', ({ lab }) => lab?.name === 'mig' && lab.ready);
  await page.evaluate(() => window.wasmBindings.switchyard_open_link('v=1&lab=mig.3&path=n,n,s200.7,s201.5,s202.1,n,n'));
  await visited.until('the closing question', ({ lab }) => lab?.step === 'question' && lab.ready);
  await visited.act({ lab: { answer: 0 } });
  await visited.untilText(/All labs/);
  await page.getByRole('button', { name: 'Submit work' }).waitFor();
  assert.doesNotMatch(await visited.text(), /Next lab/);

  await page.evaluate(() => window.wasmBindings.switchyard_open_link('v=1&lab=backfill&step=answer'));
  await visited.untilText(/Next lab/);
  await page.evaluate(() => window.wasmBindings.switchyard_open_link('v=1&lab=mig.3&step=answer'));
  await visited.until('the assigned lab is back', ({ lab }) => lab?.name === 'mig' && lab.ready);

  await page.getByRole('button', { name: 'Close assignment' }).click();
  await visited.untilText(/Next lab/);
  assertNoErrors(visited);
});
