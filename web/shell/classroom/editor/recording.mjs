// The editor's recorded steps. Each stop is the page's link at one moment, and the worker turns the stops into steps.

import { make } from '../../make.mjs';
import { ask } from '../service.mjs';
import { button, buttons, field, hint, MAIN } from '../widgets.mjs';
import { showForm } from './dialogs.mjs';
import { parse } from './draft.mjs';
import { showStep } from './forms.mjs';
import { replaceRecorded } from './steps.mjs';

/** @import { LabFile, Listed, Recording, Stop } from './types.js' */

export async function pausedLink() {
  window.wasmBindings.switchyard_act('"pause"');
  // The link follows at the end of the frame that pauses.
  for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
  return window.wasmBindings.switchyard_link();
}

/**
 * Gives the lab the run and the steps of these stops, and keeps its other steps. This can take seconds late in a run.
 * @param {LabFile} lab @param {Recording} before @param {Stop[]} stops @returns {Promise<Recording>}
 */
export async function applyStops(lab, before, stops) {
  const outdated = before.steps.map(({ id }) => id);
  if (stops.length === 0) {
    replaceRecorded(lab, outdated, []);
    return { ...before, stops, steps: [] };
  }
  /** @type {{ file: string, steps: Listed[] }} */
  const made = await ask({ record: { title: lab.title, stops, is_translated: Object.keys(lab.phrases ?? {}).length > 0 } });
  const { steps, ...run } = await parse(new Blob([made.file]));
  Object.assign(lab, run, { hide: undefined, focused: undefined });
  replaceRecorded(lab, outdated, steps);
  return { ...before, stops, steps: made.steps.map((listed, index) => ({ ...listed, id: steps[index].id })) };
}

/**
 * Edits the part of a stop that one kind of step shows.
 * @param {Stop} stop @param {string} kind @param {(stop: Stop) => unknown} save @param {() => unknown} cancel
 */
export function showStop(stop, kind, save, cancel) {
  /** @param {string} title @param {'task' | 'watching'} key @param {string} label @param {string} about */
  function showText(title, key, label, about) {
    const properties = { dir: 'auto', value: stop[key] ?? '' };
    const text = key === 'task' ? make('input', { ...properties, maxLength: 40 }) : make('textarea', { ...properties, rows: 3 });
    showForm(title, field(label, text), hint(about), buttons(button('Save step', () => save({ ...stop, [key]: text.value }), MAIN), button('Cancel', cancel)));
  }
  if (kind === 'watch') return showText('Edit step', 'watching', 'Text while students watch', 'If you leave it empty, the text of the previous step stays.');
  if (kind === 'task') {
    const about = 'The lab waits until students take this action, with a button or in the scene. If you leave it empty, they only watch.';
    return showText('The student does this', 'task', 'Instruction, such as “Kill the leader”', about);
  }
  const title = stop.text ? 'Edit step' : 'Add a step';
  return showStep({ id: '', text: stop.text, answers: stop.answers }, { title, mayAsk: true, cancel, save: ({ text, answers }) => save({ ...stop, text, answers }) });
}
