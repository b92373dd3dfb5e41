// A scenario file that is dropped on the page plays there.

import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { useBrowser } from './harness/browser.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

test('a scenario plays to its end, tells its story, and starts again', async (t) => {
  const visited = await visitReady(t);
  await visited.drop(fileURLToPath(new URL('../../traces/scenarios/raft/c01-figure-8.json', import.meta.url)));
  await visited.until('the scenario', (state) => state.jobs === 0);
  await visited.act({ set_speed: 60 });
  const { digest } = await visited.until('its end', (state) => !state.playing);
  await visited.untilText(/All expectations were met/);
  await visited.untilText(/term \d/, 'Events');
  await visited.act({ set_speed: 0.01 });
  await visited.press('Restart');
  await visited.until('its start', (state) => state.playing);
  await visited.act({ set_speed: 60 });
  await visited.until('the same end', (state) => state.digest === digest);

  await visited.act({ set_speed: 0.01 });
  await visited.press('Restart');
  await visited.until('its second start', (state) => state.playing && state.now_micros > 0);
  await visited.press('Pause');
  await visited.press('Restart');
  await visited.until('a paused start', (state) => !state.playing && state.now_micros === 0);
  assertNoErrors(visited);
});

test('a scenario waits for the trace that it names, and a mistake is told with its line', async (t) => {
  const visited = await visitReady(t);
  await visited.dropBytes('typo.json', Buffer.from('{"version": 1, "name": "Mine",\n"replicas": five}'));
  await visited.until('the mistake', (state) => state.notice.startsWith('typo.json: scenario, line 2'));
  await visited.dropBytes('mine.json', Buffer.from(JSON.stringify({ version: 1, name: 'Mine', workload: { trace: { file: 'logs/one.swf' } } })));
  await visited.until('what is missing', (state) => state.notice.includes('one.swf. Add that file too'));
  await visited.dropBytes('one.swf', Buffer.from('; MaxProcs: 4\n1 0 -1 10 1 -1 -1 1 60 -1 1 1 1 -1 -1 -1 -1 -1\n'));
  await visited.until('its job', (state) => state.scenario === 'Mine' && state.finished === 1);
  assertNoErrors(visited);
});
