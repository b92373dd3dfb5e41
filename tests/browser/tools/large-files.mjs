// Prints the longest tasks of the page's thread, frames among them, while a large dump is read and its run begins.
// Usage: node tests/browser/tools/large-files.mjs

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { useBrowser } from '../harness/browser.mjs';
import { timeFrames } from '../harness/clock.mjs';
import { DUMP_CONF, dump } from '../harness/dump.mjs';
import { temporaryFolder } from '../harness/published.mjs';
import { visitReady } from '../harness/visit.mjs';

useBrowser();

for (const jobs of [60_000, 600_000]) {
  test(`${jobs} jobs`, async (t) => {
    const folder = await temporaryFolder(t);
    const [trace, conf] = [join(folder, 'jobs.txt'), join(folder, 'slurm.conf')];
    await Promise.all([writeFile(trace, dump(jobs)), writeFile(conf, DUMP_CONF)]);
    const visited = await visitReady(t, { drawEveryFrame: true, prepare: timeFrames });
    const devtools = await visited.devtools();
    /**
     * Takes the thread's own processor time from a trace, so that a busy machine matters little.
     * @param {string} name
     * @param {() => Promise<unknown>} work
     */
    async function measure(name, work) {
      /** @type {Record<string, unknown>[]} */
      const events = [];
      devtools.on('Tracing.dataCollected', ({ value }) => events.push(...value));
      await devtools.send('Tracing.start', { categories: 'devtools.timeline,disabled-by-default-devtools.timeline' });
      const began = Date.now();
      await work();
      const secs = (Date.now() - began) / 1000;
      await visited.frames(10);
      await Promise.all([new Promise((done) => devtools.once('Tracing.tracingComplete', done)), devtools.send('Tracing.end')]);
      const main = events.find((event) => event.name === 'FireAnimationFrame');
      const tasks = events.filter((event) => event.name === 'RunTask' && event.pid === main?.pid && event.tid === main?.tid);
      const longest = tasks.map((task) => Math.round(Number(task.tdur ?? 0) / 1000)).sort((a, b) => b - a).slice(0, 3);
      t.diagnostic(`${name}: ${secs.toFixed(1)} s, longest tasks ${longest.join(', ')} ms`);
    }
    await visited.frames(60);
    await measure('read', async () => {
      await visited.page.setInputFiles('#file-picker', [trace, conf]);
      await visited.until('the report', (state) => state.import);
    });
    await measure('start', async () => {
      await visited.act({ run_imported: { fleet: 'described' } });
      await visited.until('the run', (state) => state.jobs === jobs);
    });
    await measure('play', () => visited.frames(120));
    await measure('leave', () => visited.act({ new_run: { seed: 1 } }));
  });
}
