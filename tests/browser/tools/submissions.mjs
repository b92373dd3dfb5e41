// Prints the seconds from giving the page a zip of submissions until it shows the class summary.
// cargo xtask dist && node tests/browser/tools/submissions.mjs FOLDER

import assert from 'node:assert/strict';
import { readFolder } from '../../../xtask/publish/files.mjs';
import { zip } from '../../../xtask/publish/zip.mjs';
import { launch } from '../harness/browser.mjs';
import { deferDrawing } from '../harness/drawing.mjs';
import { serveSite } from '../harness/server.mjs';
import { Visit } from '../harness/visit.mjs';

const files = readFolder(process.argv[2]);
const buffer = await zip(files, 'class');
const [site, browser] = await Promise.all([serveSite(), launch()]);
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  // Without a graphics card, drawing would take the cores that the workers need.
  await page.addInitScript(deferDrawing);
  await page.goto(`${site.address}#v=1&paused=1`);
  await new Visit(page, []).ready();
  const start = performance.now();
  await page.setInputFiles('#file-picker', { name: 'class.zip', mimeType: 'application/zip', buffer });
  await page.locator('#class progress:not([value="0"])').waitFor();
  await page.locator('#class progress').waitFor({ state: 'detached', timeout: 600_000 });
  await page.locator('#class .summary').waitFor();
  console.log(((performance.now() - start) / 1000).toFixed(1));
  assert.equal(await page.locator('#class tbody tr').count(), files.size);
} finally {
  await Promise.all([browser.close(), site.stop()]);
}
