// Adds, moves and removes the steps of a lab without breaking the paths through it.

/** @import { LabFile, Step } from './types.js' */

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
export const hasOwnGoal = ({ board }) => Boolean(board?.raft ?? board?.table);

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
