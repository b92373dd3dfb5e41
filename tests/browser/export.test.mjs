// Out of the page: every file of the export dialog is downloaded, and its command is run.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { PNG } from 'pngjs';
import { useBrowser } from './harness/browser.mjs';
import { temporaryFolder } from './harness/published.mjs';
import { CHECKOUT, CLI } from './harness/first-yard.mjs';
import { saveScreenshot, shareAs } from './harness/studio.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { TestContext } from 'node:test' */

useBrowser();

/** @param {TestContext} t */
async function visitWithDownloads(t) {
  const folder = await temporaryFolder(t);
  const visited = await visitReady(t);
  /** @param {string} button */
  async function download(button) {
    const [file] = await Promise.all([visited.page.waitForEvent('download'), visited.press(button)]);
    const path = join(folder, file.suggestedFilename());
    await file.saveAs(path);
    return readFile(path);
  }
  async function runCommand() {
    await download('Scenario as JSON');
    await visited.press('Copy the command');
    const [program, command, file, ...flags] = (await visited.page.evaluate(() => navigator.clipboard.readText())).split(' ');
    assert.equal(program, 'switchyard');
    const run = JSON.parse(String(execFileSync(CLI[0], [...CLI.slice(1), command, join(folder, file), ...flags, '--json'], { stdio: 'pipe', cwd: CHECKOUT })));
    assert.equal(run.digest, (await visited.state()).digest);
    assert.match(await visited.text('Share or export'), new RegExp(run.digest));
    return run;
  }
  return { visited, download, runCommand };
}

/** @param {Buffer} csv */
function rows(csv) {
  const [keys, ...lines] = String(csv).trim().split('\n').map((line) => line.split(','));
  return lines.map((values) => Object.fromEntries(keys.map((key, column) => [key, values[column]])));
}

/** @param {Buffer} png */
function colours(png) {
  return new Set(new Uint32Array(new Uint8Array(PNG.sync.read(png).data).buffer)).size;
}

test('tables, pictures and the command are of the run that is shown', async (t) => {
  const { visited, download, runCommand } = await visitWithDownloads(t);
  await visited.act('toggle_backfill');
  await visited.frames(2);
  await visited.seek(1800);
  await shareAs(visited, 'Export');
  await visited.untilText(/This run and its baseline/, 'Share or export');
  await visited.until('the baseline has caught up', (state) => state.baseline?.at_micros === state.now_micros);
  const run = await runCommand();

  const starts = rows(await download('Schedule as CSV'));
  assert.deepEqual([starts.length, starts.filter((row) => row.end === '').length], [run.running + run.finished, run.running]);
  const [metrics] = rows(await download('Metrics as CSV'));
  assert.ok(Math.abs(Number(metrics.mean_wait_s) - run.mean_wait_s) < 1e-5);
  assert.equal(Number(metrics.never_started), run.pending);

  assert.match(String(await download('Charts as SVG')), new RegExp(`>${run.pending} \\(\\d+ with backfill\\).*>with backfill<`, 's'));
  assert.ok(colours(await download('Charts as PNG')) > 50);
  // The harness draws a frame only on demand.
  await visited.page.evaluate(() => {
    const { save } = window.switchyardShell;
    window.switchyardShell.save = { ...save, scene(name, part) {
      window.deferredDrawing?.draw();
      save.scene(name, part);
    } };
  });
  assert.ok(colours(await saveScreenshot(visited)) > 1000);

  await visited.key('Escape');
  await visited.until('time goes on', (state) => state.playing);
  assertNoErrors(visited);
});

test('limits that are changed by hand in a dropped trace are repeated with its jobs file', async (t) => {
  const { visited, download, runCommand } = await visitWithDownloads(t);
  const job = (/** @type {number} */ id) => `${id} ${100 + id} -1 90000 4 -1 -1 4 99000 -1 1 7 3 -1 -1 -1 -1 -1\n`;
  await visited.dropBytes("my 'own' jobs.swf", `; MaxProcs: 4\n${[1, 2, 3].map(job).join('')}4 damaged\n`);
  await visited.untilText(/3 jobs/);
  await visited.act({ run_imported: { fleet: 'yard' } });
  await visited.until('the first job runs', (state) => state.jobs === 3 && state.running === 1);

  await visited.key('s');
  await visited.press('Time limits: Exact');
  await visited.key('Escape');
  await visited.act({ select: { job: 1 } });
  await visited.press('More info');
  await visited.press('All fields');
  await visited.fill('Time limit in minutes', '1\n');
  await visited.untilText(/: Timed out/, 'Jobs panel');

  await shareAs(visited, 'Export');
  await download('Jobs as JSON');
  assert.equal((await runCommand()).finished, 1);
  assert.match(String(await download('Scenario as JSON')), /"set_limits":"exact".*"limit":"60 s"/s);
  assertNoErrors(visited);
});
