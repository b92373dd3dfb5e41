// Adds, moves and removes the steps of a lab without breaking the paths through it.

/** @import { LabFile, Question, Step } from './types.js' */

const END = 'That was the last exercise.';

/** A lab for steps that bring their own cluster. @param {string} title @returns {LabFile} */
export function emptyLab(title) {
  const fleet = { name: 'small', classes: [{ name: 'n', count: 8, node: { cpus: 8, gpus: 8, memory_mib: 0 }, nodes_per_rack: 4 }] };
  return {
    lab: 1,
    title,
    focused: true,
    hide: ['replicas', 'queue'],
    scenario: { version: 1, name: 'Exercises', seed: 1, fleet, replicas: 1, instant: true },
    steps: [{ id: 'end', text: END }],
  };
}

/** @param {Step} step */
export const hasOwnGoal = ({ board }) => Boolean(board?.raft ?? board?.table ?? board?.waits ?? board?.candidates);

/** Whether it neither changes the run nor depends on another step. @param {Step} step */
export const isIndependent = (step) => Object.keys(step).every((key) => key === 'id' || key === 'text' || (key === 'board' && hasOwnGoal(step)));

/** @param {LabFile} lab @param {string} from @param {string} to */
function redirect(lab, from, to) {
  for (const step of lab.steps) {
    for (const way of [step, ...step.buttons ?? [], ...step.answers ?? []]) {
      // biome-ignore lint/suspicious/noThenProperty: This is a key of the lab format.
      if (way.then === from) way.then = to;
    }
    for (const branch of step.branches ?? []) {
      if (branch[1] === from) branch[1] = to;
    }
  }
}

/** @param {LabFile} lab */
function unusedId({ steps }) {
  let number = 1;
  while (steps.some(({ id }) => id === `added-${number}`)) number += 1;
  return `added-${number}`;
}

/** Every path leads to the end of a lab, so a new step goes there, before a summary if there is one. @param {LabFile} lab @param {Omit<Step, 'id'>} step */
export function addStep(lab, step) {
  const id = unusedId(lab);
  const last = lab.steps[lab.steps.length - 1];
  const isSummary = !lab.question || lab.measured || last.id === 'end';
  redirect(lab, isSummary ? last.id : 'question', id);
  lab.steps.splice(lab.steps.length - (isSummary ? 1 : 0), 0, { ...step, id });
}

/** @param {LabFile} lab @param {number} index */
export function removeStep(lab, index) {
  const [removed] = lab.steps.splice(index, 1);
  redirect(lab, removed.id, lab.steps[index]?.id ?? 'question');
}

/** The IDs stay in place, so that every path still passes both steps. @param {LabFile} lab @param {number} index */
export function moveUp({ steps }, index) {
  const [upper, lower] = steps.slice(index - 1);
  steps.splice(index - 1, 2, { ...lower, id: upper.id }, { ...upper, id: lower.id });
}

/** A closing step takes its place if the lab would otherwise end on something to do. @param {LabFile} lab */
export function removeQuestion(lab) {
  const { board, exercise, challenge, run, answers, buttons } = lab.steps[lab.steps.length - 1];
  if (board || exercise || challenge || run || answers || buttons) lab.steps.push({ id: unusedId(lab), text: END });
  redirect(lab, 'question', lab.steps[lab.steps.length - 1].id);
  lab.question = undefined;
}

/** A prediction needs a second step, which shows the reply. @param {LabFile} lab @param {Question} question */
export function addPrediction(lab, question) {
  addStep(lab, question);
  addStep(lab, { text: question.text, reply: true });
}

/** Whether this step and the next one are such a pair. @param {LabFile} lab @param {number} index */
export function isAddedPrediction({ steps }, index) {
  if (index < 0 || index + 1 >= steps.length) return false;
  const [{ answers, ...question }, { reply, ...result }] = steps.slice(index);
  return Boolean(answers && reply) && question.text === result.text && isIndependent(question) && isIndependent(result);
}

/** A recording brings its own cluster, so no step may depend on the lab's. @param {LabFile} lab */
export const canRecordInto = (lab) => !lab.sweep && !lab.scene && lab.steps.every((step, index) => isIndependent(step) || isAddedPrediction(lab, index) || isAddedPrediction(lab, index - 1));

/** Added steps go before a closing step, which keeps them out of the recorded ones. @param {LabFile} lab */
export function ensureClosingStep(lab) {
  if (!lab.question && !isIndependent(lab.steps[lab.steps.length - 1])) lab.steps.push({ id: 'end', text: END });
}

/** @param {LabFile} lab @param {string[]} outdated the IDs of the steps that were recorded before @param {Step[]} recorded */
export function replaceRecorded(lab, outdated, recorded) {
  const start = lab.steps.findIndex(({ id }) => outdated.includes(id) || id === 'end');
  lab.steps = lab.steps.filter(({ id }) => !outdated.includes(id));
  lab.steps.splice(start < 0 ? lab.steps.length : start, 0, ...recorded);
  // The recording's last step can end the lab, in the teacher's own words.
  const [previous, last] = lab.steps.slice(-2);
  if (last?.text === END && recorded.includes(previous)) lab.steps.pop();
  const end = lab.steps.at(-1);
  if (!end || (hasOwnGoal(end) && !lab.question)) lab.steps.push({ id: 'end', text: END });
}
