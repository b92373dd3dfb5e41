// Times one task of the page's workers, by sending the page's requests to the services of crates/page/worker.

import { readdirSync, readFileSync } from 'node:fs';
import { importBuilt, time } from './timed.mjs';

const { WorkerService } = await (await importBuilt('load.js')).loadFull();
// Progress and chunks would go to the page.
globalThis.postMessage = () => {};

const POLICIES = ['fcfs', 'easy-machine'];
const readScenario = () => JSON.parse(readFileSync('scenario.json', 'utf8'));

/** An `InputFile`. @param {string} name */
function input(name, has_waits = false) {
  return { name, checksums: { exact: 0, lf: 0, crlf: 0 }, has_waits, is_dump: false, is_inline: false };
}

/** A `RunSource`. @param {object} scenario @param {object} jobs @param {string} file @param {string[][]} settings */
function source(scenario, jobs, file, settings) {
  const request = { settings, files: [], trace: [file], scale: false, skip_damaged: true, has_link_defaults: false };
  return { request, scenario, jobs, instant: false, is_guessed: false, hidden: [] };
}

function traceRun(hasWaits = false) {
  return source({ ...readScenario(), interventions: [] }, { File: input('jobs.txt', hasWaits) }, 'jobs.txt', [['fleet', 'switchyard-fleet.json']]);
}

/**
 * Starts a service, and returns the function that sends it a request.
 * @param {string} name
 * @returns {(request: unknown, ...files: string[]) => any}
 */
function start(name, run = traceRun()) {
  const read = (/** @type {string[]} */ files) => files.map((file) => readFileSync(file));
  const service = new WorkerService(name, JSON.stringify(run), read(run.request.trace));
  return (request, ...files) => {
    const reply = JSON.parse(service.handle(JSON.stringify(request), read(files)));
    if (reply.Err ?? reply.Ok?.Err) throw new Error(JSON.stringify(reply));
    return reply.Ok;
  };
}

/** @param {(request: unknown) => any} send @param {unknown} request @param {string} key that only the last reply has set */
function repeat(send, request, key) {
  while (!send(request)[key]);
}

function compare() {
  const send = start('compare');
  send({ Run: { policies: POLICIES, limits: ['as-given'], workloads: 1, calibrate: false } });
  return send;
}

await time({
  compare,
  report: () => compare()({ Save: 'report' }),
  'open a trace'() {
    const send = start('reader');
    const [checksums] = send({ Examine: input('jobs.txt') }, 'jobs.txt').Examined;
    send({ Prepare: { ...traceRun(), jobs: { File: { ...input('jobs.txt'), checksums } } } }, 'jobs.txt');
  },
  export: () => start('reader')({ Export: traceRun() }, 'jobs.txt'),
  baseline() {
    const acts = readScenario().interventions;
    repeat(start('baseline'), { acts, at: Number.parseInt(acts.at(-1).at, 10) * 1e6 }, 'Done');
  },
  'survey two policies': () => repeat(start('survey'), { Changes: POLICIES }, 'is_done'),
  'survey the levers': () => repeat(start('survey'), { Levers: POLICIES[1] }, 'is_done'),
  'check a replay': () => start('replay-check', traceRun(true))({ excluded: [] }),
  scoreboard: () => start('scoreboard')({ limits: 'as-given' }),
  'what if'() {
    const [send, question] = [start('what-if'), 'policy=fcfs'];
    for (let known = []; ;) {
      const { Missing } = send({ question, known, task: { Conclude: { wants_preliminary: false } } });
      if (!Missing) return;
      known = Array.from({ length: Missing.size }, (_, index) => send({ question, known: [], task: { Replay: { batch: Missing.batch, index } } }).Replayed);
    }
  },
  forecast() {
    const scenario = { version: 2, name: 'snapshot', workload: { trace: { file: 'snapshot', as_is: true } } };
    const send = start('now', source(scenario, { Snapshot: [input('snapshot.txt')] }, 'snapshot.txt', []));
    repeat(send, { find: '', what_ifs: [], remedies: true, rows: 20, seed: 0, effort: 1 }, 'Done');
  },
  grade() {
    const names = readdirSync('.');
    const send = start('classroom', source({}, {}, names[0], []));
    send({ summarize: [names.map((name) => send({ check: { name } }, name)), []] });
  },
});
