// A way through each lab up to its closing question, mostly with predictions that don't come true.

import { TIMEOUT_MS } from './browser.mjs';

/** @import { Visit } from './visit.mjs' */

/** The region of the page that shows a step's text. Its tables and goals are in the region "Lab", and on a desktop a reply is in "Your answer". */
export const CAPTION = 'What is happening';

/**
 * The step to wait for, the button to press there (a single letter is a key), what the page must say before that,
 * and the region that says it, if that is not "Lab".
 * @typedef {[string, string, RegExp?, string?]} Move
 */

const SKIP = 'Skip the challenge';
const NEW_NUMBERS = 'Practice on new numbers';
/** @type {Move[]} */
const STREAK = [['practice', 'Skip the practice'], ['rounds', SKIP]];
/** @type {Move[]} */
const PRACTICE = [['try', 'Run it'], ['try', 'Skip the practice']];

/**
 * Chooses these options, runs an experiment, and continues once its goals are met.
 * @param {string} step
 * @param {string[]} options
 * @returns {Move[]}
 */
const meet = (step, ...options) => [...[...options, 'Run it'].map((name) => /** @type {Move} */ ([step, name])), [`${step}-result`, 'Next', /Met:/]];
/** @type {(step: string, start?: string) => Move[]} */
const miss = (step, start = 'Start the clock') => [[step, start], [`${step}-result`, SKIP, /Not met:/]];

/** @type {Record<string, Move[]>} */
export const WAYS = {
  backfill: [
    ['look', 'Be the scheduler', /2 nodes are idle, yet 5 jobs are pending/, CAPTION], ['place', 'Run my schedule', /88 min.+Goal: 38 min/s, 'Diagram'],
    ['slow', 'See what backfill does'], ['guess', 'It needs few nodes'], ['rule', 'Play three rounds', /No\. Job 4 needs only one node/],
    ['round-1', 'Skip this round'], ['round-2', 'Skip this round'], ['round-3', 'Skip this round'],
    ['why', 'Show the command', /26.2 ± 4.7 h/], ['why', 'Test yourself', /switchyard compare/],
  ],
  'time-limits': [
    ...PRACTICE, ['rule', 'Next'], ['look', 'Next'], ['guess', 'Shorten it'], ['gap', 'Next'], ['see', 'Next', /103 min.+ 7 min/], ['because', 'Next'],
    ['why', NEW_NUMBERS], ...STREAK,
  ],
  priorities: [
    ['guess', 'A little later'], ['see', 'Next'], ...meet('weights', 'Favor: Small jobs', 'Points per minute: 10'),
    ['why', 'Test yourself'],
  ],
  'fair-share': [
    ...PRACTICE, ['rule', 'Next'], ['look', 'Next'], ['guess', 'Two from each team'], ['places', 'Next', /Your answer: Two from each team\sNo/],
    ['see', NEW_NUMBERS, /30 min.+150 min/], ...STREAK, ['why', 'Test yourself'],
  ],
  'own-scheduler': [
    ['look', 'Next'], ['mean-wait', 'Skip the challenge'], ['starvation', 'Skip the challenge'], ['backfill', 'Skip the challenge'], ['why', 'Test yourself'],
  ],
  'inside-a-node': [
    ['look', 'Next'], ['guess', 'About 10% slower'], ['compare', 'Next', /1\.20 s.+Over PCIe.+3\.96 s/, 'Diagram'], ['guess-again', 'It slows down'],
    ['act', 'Fail NVSwitch 2'], ['see', 'Next', /Job 1 aborted/, CAPTION], ['why', 'Test yourself'],
  ],
  placement: [
    ['guess', 'Both, equally'], ['see', 'Next', /49% longer/, CAPTION], ...meet('place', 'Dense, 4 h: Two racks', 'MoE, 1 h: Two racks'),
    ['why', 'Test yourself'],
  ],
  'start-now-or-run-fast': [
    ['look', 'Next'], ['guess', 'Splitting is faster'], ['act', 'Submit with --segment=8'],
    ['started', 'Next', /49% longer/, CAPTION], ['see', 'Next', /still finished first/, CAPTION], ['why', 'Test yourself'],
  ],
  mig: [
    ['guess', 'It fits exactly'], ['see', 'Next'], ['place', 'Start at slot 6'], ['place', 'Start at slot 4'], ['place', 'Start at slot 0'],
    ['place', 'Next', /Goal met/, CAPTION],
    ['why', 'Test yourself'],
  ],
  checkpoints: [
    ...PRACTICE, ['rule', NEW_NUMBERS, /Save every 35 min/, 'Diagram'], ...STREAK,
  ],
  scale: [
    ['look', 'Next'], ['guess', 'A few months'], ['act', 'Run 24 hours'], ['see', 'Next', /interrupted 11 times/, CAPTION],
    ['why', 'Test yourself'],
  ],
  'leader-lost': [
    ['look', 'Next'], ['kill', 'Kill C'], ['kill', 'Submit a job'], ['started', 'Try again'], ['kill', 'Kill A'], ['kill', 'Kill B'], ['kill', 'Submit a job'],
    ['met', 'Next'], ['guess', 'They stop'], ['act', 'k'], ['see', 'Next', /No, they keep running/], ['why', 'Test yourself'],
  ],
  minority: [
    ['cut', 'Submit a job'], ['accepted', 'Show the answer'], ['told', 'Next'], ['lose', 'Submit a job to A'], ['kept', 'Show the answer'],
    ['replay', 'Next', /A: Leader.+2 of 5: no quorum/, 'Diagram'], ['heal', 'Heal the network'], ['erased', 'Next'], ['why', 'Test yourself'],
  ],
  partition: [
    ['look', 'Try to break it'], ['cut', 'Cut the link between A and Rack R1'], ['cut', 'Run the cluster'], ['twice', 'Next'],
    ...PRACTICE, ['rule', 'Next'], ['stopped', 'Next'], ...STREAK,
  ],
  durable: [
    ['look', 'Submit a job'], ['accepted', 'Cut the power', /after 2.0 s/, CAPTION], ['dark', 'Restore power'], ['kept', 'Make it faster'],
    ['guess', 'It survives on some'], ['hasty', 'Submit a job'], ['fast', 'Next'], ['started', 'Cut the power'],
    ['dark-hasty', 'Restore power'], ['lost', 'Next', /0 of 5/], ['counted', 'Next'], ['why', 'Test yourself'],
  ],
  'figure-8': [
    ['lose', SKIP], ['guess', 'It would be safe'], ['see', 'Next'], ['protect', SKIP],
    ['why', 'Test yourself'],
  ],
  'accounting-down': [
    ['look', 'Next'], ['guess', 'Everything'], ['act', 'Freeze the database'], ['see', 'Unfreeze the database', /four accounting records are queued/, CAPTION],
    ['complete', 'Next'], ['guess-storage', 'New submissions'], ['act-storage', 'Make it read-only'], ['refused', 'Next', /Yes\./], ['why', 'Test yourself'],
  ],
  kubernetes: [
    ['look', 'Next'], ['guess', 'Much later'], ['act', 'Switch to Kubernetes'], ['see', 'Next', /Job 17's wait/], ['order', 'Next'], ['why', 'Test yourself'],
  ],
  gangs: [
    ['guess', 'It runs more slowly'], ['see', 'Next'], ...meet('schedule', 'Place pods: All or none', 'Prefer: Full nodes'), ...miss('repair', 'Run it'),
    ['why', 'Test yourself'],
  ],
  fragmentation: [
    ['look', 'Next'], ['guess', 'All of them'], ['three', 'Next', /pending pod: 0%.+25%.+100%/s, 'Diagram'], ['act', 'Replay with bin packing'], ['see', 'Next'], ['why', 'Test yourself'],
  ],
  quotas: [
    ['guess', 'As soon as it asks'], ['see', 'Next'], ...miss('reclaim'),
    ['why', 'Test yourself'],
  ],
  'quota-without-room': [
    ['look', 'Next'], ['guess', 'Job 3'], ['stuck', 'Try a timeout', /Your answer: Job 3\sNo/],
    ['timed-out', 'Let Kueue see the nodes', /job 4 waited 29 min/, CAPTION],
    ['packed', 'Test yourself'],
  ],
  packing: [
    ['place', SKIP], ['guess', '28 GPUs are plenty'], ['blocked', 'Tell binpack about GPUs'], ['packed', "Try KAI's consolidation"], ['kai', 'Start KAI'],
    ['why', 'Test yourself'],
  ],
  'five-schedulers': [
    ['guess', 'Vision'], ['see', 'Next'], ...meet('worse', 'Scheduler: Kueue'), ...miss('better', 'Run it'),
    ['why', 'Test yourself'],
  ],
  inference: [
    ['look', 'Prepare for the morning', /Demand peaks at 6/, 'Diagram'], ...PRACTICE, ['evicting', 'Next', /6 needed and 2 ready/, 'Diagram'],
    ['cost', 'Next', /short for 45 min/, CAPTION], ['rule', NEW_NUMBERS], ...STREAK,
  ],
  'broken-database': [
    ['look', 'Next'], ['guess', 'Check slurmdbd'], ['act', 'Lock the table'], ['symptom', 'Next'], ['checks', 'Next'],
    ['see', 'Next', /No, a blocked daemon still looks healthy/], ['why', 'Test yourself'],
  ],
  'broken-storage': [
    ['guess', 'New jobs'], ...meet('runbook', 'Alert on: sacct', 'Then restart: Storage'), ['see', 'Next'], ...miss('reject'),
    ['why', 'Test yourself'],
  ],
  'broken-controller': [['look', 'Next'], ['guess', 'They are rejected'], ['act', 'Start the loop'], ['see', 'Next', /waited 28 s/, CAPTION], ['why', 'Test yourself']],
  'broken-limits': [['look', 'Next'], ['guess', 'They are rejected'], ['act', 'Limit climate to one job'], ['see', 'Remove the limit'], ['why', 'Test yourself']],
  'broken-gpu': [
    ['look', 'Next'], ['guess', 'Only job 1'], ['act', 'Break the GPU'], ['see', 'Next'], ['again', 'Break the GPU again'], ['drained', 'Next'],
    ['driver', 'Hang the driver'], ['hung', 'Next'], ['why', 'Test yourself'],
  ],
  'broken-fabric': [['look', 'Next'], ['guess', 'None of them'], ['act', 'Degrade the port'], ['see', 'Next'], ['cause', 'Next'], ['why', 'Test yourself']],
  'key-rotation': [
    ['guess', 'Running jobs'], ...meet('runbook', 'Alert on: Test job', 'Then: Roll back the key'), ['see', 'Next'],
    ['why', 'Test yourself'],
  ],
  'absent-evidence': [
    ['guess', 'It only hides problems'], ...miss('trick'), ['see', 'Next'], ...meet('rule', 'No data is: Unknown'),
    ['why', 'Test yourself'],
  ],
  sandbox: [
    ['dares', 'Survive 20 faults'], ['faults', 'k'], ['faults', 'Other challenges', /1 so far/], ['dares', 'Lose an accepted job'],
    ['lose', 'Check the result'], ['survived', 'Show the answer'], ['impossible', 'Other challenges'], ['dares', 'Finish'], ['why', 'Test yourself'],
  ],
};

/**
 * Waits for a step, and stops its clock. Steps that are only watched pass as fast as the machine can.
 * @param {Visit} visited
 * @param {string} name
 * @param {string} step
 */
export async function reach(visited, name, step) {
  // Within the page, so that no frame passes between the look and the act.
  await visited.frame.evaluate(async ({ name, step, timeoutMs }) => {
    const app = window.wasmBindings;
    for (const end = Date.now() + timeoutMs; Date.now() < end; await (window.nextFrame?.() ?? new Promise(requestAnimationFrame))) {
      const { lab, playing } = JSON.parse(app.switchyard_state() || '{}');
      if (!lab?.ready) continue;
      const isThere = lab.name === name && lab.step === step;
      if (isThere && !playing) return;
      if (isThere) app.switchyard_act('"pause"');
      else if (playing) app.switchyard_seek(1e12);
      else app.switchyard_act('{"lab": "continue"}');
    }
    throw new Error(`the lab ${name} didn't reach the step ${step}`);
  }, { name, step, timeoutMs: TIMEOUT_MS });
  return visited.state();
}
