// The fields that set the goal of a board from Raft or Jobs by hand. They change the board in place.

import { make } from '../../make.mjs';
import { typedNumber } from '../../number.mjs';
import { ask } from '../service.mjs';
import { counted } from '../summary.mjs';
import { field, hint } from '../widgets.mjs';

/** @import { Board, RaftBoard, Step, TableBoard } from './types.js' */
/** @typedef {{ fields: HTMLElement[], sentence: () => string, check?: () => void }} GoalForm `sentence` states the goal for students, and `check` throws if it can't be used. */

/** As in crates/interaction/exercises/src/raft_by_hand/logs.rs. */
const MOST_ENTRIES = 24;

const CHECKING = 'They can check their answer as often as they like, and the class page shows you their wrong ones.';

/** @param {Board} board @param {number} [roundedTo] @returns {Promise<GoalForm & { task: string } | undefined>} */
async function formOf({ raft, table, waits, candidates }, roundedTo) {
  if (raft) return { task: 'Reach a goal by making moves', ...raftGoal(raft) };
  if (table) return { task: 'Find a schedule with a shorter mean wait', ...await tableGoal(table, roundedTo) };
  if (waits) {
    const fields = [hint(`Students see the jobs and the policy, but no schedule. ${CHECKING}`)];
    return { task: 'Work out the waits under this policy', fields, sentence: () => 'How long does each job wait? Count all the time between its arrival and its end when it isn’t running.' };
  }
  if (!candidates) return undefined;
  const fields = [hint(`Students see the logs, but can’t make moves. Messages in flight are dropped. ${CHECKING}`)];
  return { task: 'Select the replicas that can win an election', fields, sentence: () => 'Which replicas could win the next election? Select each one, and enter the most votes that it could get in a new term, including its own.' };
}

/**
 * The form for a step's board, or for choosing one of several.
 * @param {Step} step @param {Board[]} boards @param {number} [roundedTo] @returns {Promise<GoalForm | undefined>}
 */
export async function goalForm(step, boards = [step.board ?? {}], roundedTo = 0) {
  const forms = await Promise.all(boards.map((board) => formOf(board, roundedTo)));
  if (!forms[0]) return undefined;
  const task = make('select', { ariaLabel: 'Task' }, ...forms.map((form) => new Option(form?.task)));
  const own = make('div', {});
  const chosen = () => forms[task.selectedIndex];
  function choose() {
    step.board = boards[task.selectedIndex];
    own.replaceChildren(...chosen()?.fields ?? []);
  }
  task.oninput = choose;
  choose();
  const fields = boards.length > 1 ? [make('div', { className: 'pair' }, field('Task', task)), own] : [own];
  return { fields, sentence: () => chosen()?.sentence() ?? '', check: () => chosen()?.check?.() };
}

/** @param {RaftBoard} board @returns {GoalForm} */
function raftGoal(board) {
  const letters = [...'ABCDEFG'.slice(0, board.logs.split(',').length)];
  const names = board.names?.split(',') ?? letters;
  const goals = [
    ...letters.map((letter, index) => new Option(`Make ${names[index]} the leader`, `leader ${letter}`)),
    new Option('Get two replicas to act as the leader at once', 'two_leaders'),
    new Option('Break one of Raft’s guarantees', 'violation'),
    ...letters.map((letter, index) => new Option(`Make ${names[index]} lose a log entry`, `overwrite ${letter}`)),
    ...Array.from({ length: MOST_ENTRIES }, (_, index) => new Option(`Commit entry ${index + 1}`, `commit ${index + 1}`)),
  ];
  const goal = make('select', { ariaLabel: 'Goal' }, ...goals);
  board.goal ??= 'leader C';
  goal.value = board.goal;
  goal.oninput = () => { board.goal = goal.value; };
  const most = make('input', { inputMode: 'numeric', placeholder: 'No limit', value: String(board.most ?? '') });
  most.oninput = () => { board.most = most.value.trim() ? Number(most.value) : undefined; };
  return {
    fields: [
      make('div', { className: 'pair' }, field('Goal', goal), field('Moves allowed', most)),
      hint('Students can make any move except changing a rule, and repeating Deliver all counts as one. Solve it yourself before you share it, because not every goal can be reached.'),
    ],
    sentence: () => `${goal.selectedOptions[0]?.text}${board.most ? ` within ${counted(board.most, 'move')}` : ''}. Select a replica or a message to act on it.`,
    check() {
      if (!/^([1-9]\d{0,2})?$/.test(most.value.trim())) throw new Error('Moves allowed must be a number from 1 to 999, or empty.');
    },
  };
}

/** @param {TableBoard} board @param {number} [roundedTo] @returns {Promise<GoalForm>} */
async function tableGoal(board, roundedTo) {
  const [fcfs, backfill, best] = await ask({ mean_waits: board });
  const goal = make('input', { inputMode: 'decimal', value: String(board.goal) });
  const warning = make('p', { className: 'fine warning', ariaLive: 'polite' });
  function follow() {
    board.goal = typedNumber(goal.value);
    // The search may miss the best schedule, so a lower target isn't refused.
    warning.textContent = board.goal < best ? 'Switchyard found no schedule that reaches this target. Solve it yourself before you share it.' : '';
  }
  goal.oninput = follow;
  follow();
  const waits = best < fcfs
    ? `The mean wait is ${fcfs} under FCFS, ${backfill} under backfill with exact time limits, and ${best} in the best schedule that Switchyard found.`
    : 'Switchyard found nothing better than FCFS for these jobs, so students will have nothing to improve.';
  return {
    fields: [
      field('Target mean wait, in minutes', goal),
      warning,
      hint(`${waits} Students see the jobs in order of arrival, and can’t preempt them.${roundedTo ? ` Times are rounded up to ${roundedTo}-minute steps.` : ''}`),
    ],
    sentence: () => `Get the mean wait down to ${board.goal || 0} min. Drag the jobs onto the nodes. No job can start before it arrives.`,
    check() {
      if (board.goal !== best && !(board.goal < fcfs)) throw new Error(`Enter a mean wait below ${fcfs}, with up to two decimals.`);
    },
  };
}
