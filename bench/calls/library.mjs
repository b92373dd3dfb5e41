// Times one call of the JavaScript library.

import { importBuilt, time } from './timed.mjs';

/** @type {typeof import('../../web/engine/api.js')} */
const { cluster, compare, file, forecast, jobs, replay, whatIf } = await importBuilt('index.js');

const inputs = () => ({ trace: file('jobs.txt'), fleet: file('fleet.json'), site: file('site.json') });
const plain = () => ({ ...inputs(), policy: 'easy-machine' });
const open = () => cluster({ scenario: file('scenario.json'), files: [file('jobs.txt')] });
/** @type {object[]} */
let table = [];

await time({
  jobs: () => jobs({ trace: file('jobs.txt') }),
  replay: () => replay(plain()),
  'replay a table': () => replay({ ...plain(), trace: table }),
  'replay with a priority': () => replay({ ...plain(), scheduler: (job) => -job.limit_minutes }),
  compare: () => compare({ ...inputs(), policies: ['fcfs', 'easy-machine'] }),
  'what if': () => whatIf({ ...plain(), changes: 'policy=fcfs' }),
  forecast: () => forecast({ snapshot: file('snapshot.txt') }),
  async 'finish a cluster'() {
    const live = await open();
    live.finish();
    return [live.jobs(), live.nodes(), live.events()];
  },
  async 'watch a cluster'() {
    const live = await open();
    live.advance('1min');
    live.copy().inject({ crash_node: 3 });
    live.jobs();
    while (!live.state().done) live.advance('1min');
  },
}, async (call) => {
  if (call === 'replay a table') ({ table } = await jobs({ trace: file('jobs.txt') }));
});
