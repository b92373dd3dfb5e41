// A way through each lab, with guesses that don't come true.

/** @import { Visit } from './visit.mjs' */

/**
 * The step to wait for, the button to press there (a single letter is a key), and what the card must say before.
 * @typedef {[string, string, RegExp?]} Move
 */

/** @type {Record<string, Move[]>} */
export const WAYS = {
  backfill: [
    ['look', 'Next', /10 machines stand idle, 8 jobs wait/], ['guess', 'Later.'], ['act', 'b'],
    ['see', 'Next', /Mean wait.+34 min.+130 min\sYou said: Later.\sIt would, if/], ['goal', '10 min'],
    ['too-short', 'Try another limit', /stopped unfinished/], ['goal', '30 min'], ['met', 'Next', /00:25/],
    ['why', 'Show the command', /26.2 ± 4.7 h/], ['why', 'Next lab', /switchyard compare/],
  ],
  'time-limits': [
    ['look', 'Next'], ['guess', 'Shorter.'], ['act', 'Make all limits exact'], ['gap', 'Next'],
    ['see', 'Next', /103 min.+7 min/], ['because', 'Next'], ['story', 'Next'], ['real-log', 'Next'], ['why', 'Next lab'],
  ],
  priorities: [
    ['look', 'Next'], ['guess', 'Grows.'], ['act', 'Small first'], ['see', 'Next', /77 min.+173 min/],
    ['goal', 'Size: small', /Not met/], ['goal', 'Next', /4.5 h.+7.8 h/], ['why', 'Next lab'],
  ],
  'fair-share': [
    ['look', 'Next'], ['guess', 'Two each.'], ['act', 'Switch fair share on'], ['places', 'Next', /remembers/],
    ['see', 'Next', /30 min.+150 min/], ['why', 'Next lab'],
  ],
  'leader-lost': [
    ['look', 'Next'], ['guess', 'They stop.'], ['act', 'k'], ['see', 'Next', /They would, if/], ['guess-count', 'Just show me'],
    ['second', 'Switch the leader off'], ['third', 'k'], ['stuck', 'Switch C on again'], ['recovered', 'Next'], ['why', 'Next lab'],
  ],
  partition: [
    ['look', 'Cut R1 off'], ['guess', 'At once.'], ['twice', 'How is it done here?', /Copies of job 1, 2/],
    ['stopped', 'Next'], ['why', 'Next lab'],
  ],
  durable: [
    ['look', 'Submit my job'], ['accepted', 'Pull the plug', /after 2.0 s/], ['dark', 'Power on'], ['kept', 'Make it faster'],
    ['guess', 'On some of them.'], ['hasty', 'Submit my job'], ['fast', 'Next'], ['started', 'Pull the plug'],
    ['dark-hasty', 'Power on'], ['lost', 'Next', /0 of 5/], ['counted', 'Next'], ['why', 'Next lab'],
  ],
  'figure-8': [
    ['look', 'Cut, and submit my job'], ['two', 'k'], ['rival', 'E off, A on'], ['guess', 'No, a majority has it.'],
    ['silent', 'A off, E on', /4 of 5/], ['gone', 'Again, without that caution'], ['choose', 'Drop both rules'],
    ['promised', 'A off, E on'], ['broken', 'Next'], ['counted', 'Next'], ['why', 'Next lab'],
  ],
  'accounting-down': [
    ['look', 'Next'], ['guess', 'Everything.'], ['act', 'Freeze the database'], ['see', 'Thaw the database', /four records wait/],
    ['complete', 'Next'], ['guess-storage', 'New jobs.'], ['act-storage', 'Make it read-only'], ['refused', 'Next', /Yes\./], ['why', 'Next lab'],
  ],
  kubernetes: [
    ['look', 'Next'], ['guess', 'Much later.'], ['act', 'Run by Kubernetes'], ['see', 'Next', /Job 17 waits/], ['order', 'Next'], ['why', 'Next lab'],
  ],
  gangs: [
    ['look', 'Next'], ['guess', 'Job 2 takes them, and waits.'], ['torn', 'Next', /holds 24 GPUs idle/], ['act', 'Try it with Slurm'],
    ['see', 'Next', /Stranded GPU-hours/], ['why', 'Next lab'],
  ],
  fragmentation: [
    ['look', 'Next'], ['guess', 'All.'], ['three', 'Next', /0 %.+25 %.+100 %/s], ['act', 'Again, with bin packing'], ['see', 'Next'], ['why', 'Next lab'],
  ],
  'broken-database': [
    ['look', 'Next'], ['guess', 'Is slurmdbd running?'], ['act', 'Lock the table'], ['symptom', 'Next'], ['checks', 'Next'], ['see', 'Next', /It would, if/], ['why', 'Next lab'],
  ],
  'broken-storage': [['look', 'Next'], ['guess', 'Whoever submits a job.'], ['act', 'Stall the volume'], ['see', 'Next'], ['cause', 'Next'], ['why', 'Next lab']],
  'broken-controller': [['look', 'Next'], ['guess', 'They are refused.'], ['act', 'Start the loops'], ['see', 'Next', /waited 28 s/], ['why', 'Next lab']],
  'broken-limits': [['look', 'Next'], ['guess', 'They are refused.'], ['act', 'Limit climate to one job'], ['see', 'Lift the limit'], ['why', 'Next lab']],
  'broken-gpu': [
    ['look', 'Next'], ['guess', 'Only job 1.'], ['act', 'Break the GPU'], ['see', 'Next'], ['again', 'Break it, with the check'], ['drained', 'Next'],
    ['driver', 'Hang the driver'], ['hung', 'Next'], ['why', 'Next lab'],
  ],
  'broken-fabric': [['look', 'Next'], ['guess', 'None.'], ['act', 'Damage the port'], ['see', 'Next'], ['cause', 'Next'], ['why', 'Next lab']],
  'key-rotation': [['look', 'Next'], ['guess', 'sinfo.'], ['act', 'Rotate the key'], ['inside', 'Next'], ['see', 'Next'], ['why', 'Next lab']],
  'absent-evidence': [
    ['look', 'Let the reaper act'], ['guess', 'Take no reading for 0 %.'], ['act', 'Cut the readings'], ['see', 'Next', /548 GPU-hours/],
    ['again', 'Cut the readings again'], ['why', 'Next lab'],
  ],
  sandbox: [
    ['dares', 'Twenty faults in an hour'], ['faults', 'k'], ['faults', 'Other dares', /1 so far/], ['dares', 'Lose an accepted job'],
    ['lose', 'Check'], ['survived', 'Just tell me'], ['impossible', 'Other dares'], ['dares', 'Finish'], ['why', 'All labs'],
  ],
};

/**
 * Waits for a step, and stops its clock. Steps that are only watched pass as fast as the machine can.
 * @param {Visit} visited
 * @param {string} name
 * @param {string} step
 */
export async function reach(visited, name, step) {
  await visited.frame.waitForFunction(([name, step]) => {
    // Within the page, so that no frame passes between the look and the act.
    const app = window.wasmBindings;
    const { lab, playing } = JSON.parse(app.switchyard_state() || '{}');
    if (!lab?.ready) return false;
    const isThere = lab.name === name && lab.step === step;
    if (playing && isThere) app.switchyard_act('"pause"');
    else if (playing) app.switchyard_seek(1e12);
    return isThere && !playing;
  }, [name, step]);
  return visited.state();
}
