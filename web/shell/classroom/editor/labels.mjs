// An experiment's labels don't change its run, so a number in one must not be edited on its own.

/** @import { Experiment } from './types.js' */

/** @param {string} text @returns {string[]} */
const numbersIn = (text = '') => text.normalize('NFKC').replace(/(?<=\d),/g, '.').match(/\d+(\.\d+)?/g) ?? [];

/** A condition's other numbers are the IDs of jobs. @param {string} condition @returns {string[]} */
const limitsIn = (condition = '') => Array.from(condition.matchAll(/[<>=]\s*(\d+(?:\.\d+)?)/g), ([, limit]) => limit);

/**
 * A number in the edited label that no longer describes the run. A translation may add digits to a label that had none.
 * @param {{ text: string, when?: string }} before @param {{ text: string, when?: string }} after
 */
function strayNumber(before, after) {
  const oldLabel = numbersIn(before.text);
  const [oldCondition, condition] = [before.when, after.when].map(limitsIn);
  if (oldLabel.length === 0 && !before.text.includes('{limit}')) return undefined;
  return numbersIn(after.text).find((number) => !condition.includes(number) && (!oldLabel.includes(number) || oldCondition.includes(number)));
}

/** Throws if a label would say something that the run doesn't do. @param {Experiment} before @param {Experiment} after */
export function checkLabels(before, after) {
  for (const [index, goal] of after.goals.entries()) {
    const number = goal.when && strayNumber(before.goals[index], goal);
    if (number) throw new Error(`Goal ${index + 1} says ${number}, but its condition doesn’t. Set the number in the condition, and write {limit} in the goal.`);
  }
  const [old, edited] = [before, after].map(({ settings = [] }) => settings.flatMap(([, options]) => options));
  for (const [index, option] of edited.entries()) {
    if (strayNumber(old[index], option)) throw new Error(`“${option.text}” would still run as “${old[index].text}”. To change what an option does, use Edit the file.`);
  }
}
