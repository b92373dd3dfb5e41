// Runs all browser tests in one process, so that they share one browser, and prints how long each file took.
// Arguments select files: `node tests/browser/all.mjs shell labs`.

import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { after, before, describe } from 'node:test';
import { useBrowser } from './harness/browser.mjs';

const SUFFIX = '.test.mjs';
const all = ['./', '../compatibility/'].flatMap((folder) =>
  readdirSync(new URL(folder, import.meta.url)).filter((name) => name.endsWith(SUFFIX)).sort().map((name) => folder + name));
const selected = process.argv.slice(2).flatMap((name) => {
  const files = all.filter((file) => basename(file, SUFFIX) === name);
  assert.ok(files.length > 0, `There is no test file ${name}${SUFFIX}.`);
  return files;
});
/** @type {{ file: string, seconds: number }[]} */
const durations = [];

useBrowser();

// Two files at a time: a page that simulates keeps only one core busy.
describe('browser', { concurrency: 2 }, () => {
  for (const file of selected.length > 0 ? selected : all) {
    describe(basename(file), { concurrency: 1 }, async () => {
      let start = 0;
      before(() => { start = performance.now(); });
      after(() => { durations.push({ file, seconds: (performance.now() - start) / 1000 }); });
      await import(file);
    });
  }
});

process.once('exit', () => {
  const rows = durations.sort((a, b) => b.seconds - a.seconds).map(({ file, seconds }) => `${seconds.toFixed(0).padStart(7)}  ${file}`);
  console.log(['\nseconds  file', ...rows].join('\n'));
});
