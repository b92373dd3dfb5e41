// Runs all browser tests in one process, so that they share one browser.

import { readdirSync } from 'node:fs';
import { describe } from 'node:test';
import { useBrowser } from './harness/browser.mjs';

useBrowser();

// Two files at a time: a page that simulates keeps only one core busy.
describe('browser', { concurrency: 2 }, () => {
  for (const folder of ['./', '../compatibility/']) {
    const files = readdirSync(new URL(folder, import.meta.url)).filter((name) => name.endsWith('.test.mjs'));
    for (const file of files.sort()) describe(file, { concurrency: 1 }, () => import(folder + file));
  }
});
