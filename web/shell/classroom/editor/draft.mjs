// The lab that is being edited. It is always valid, and lasts as long as the tab.

import { options } from '../../options.mjs';
import { ask, keep, load } from '../service.mjs';

/** @import { Lab } from '../service.mjs' */
/** @import { LabFile } from './types.js' */

/** The frames of a page share their session storage, so they don't use it. @type {LabFile | null} */
export let draft = options.framed ? null : load('sessionStorage', 'draft');

/** @param {LabFile | null} lab */
export function setDraft(lab) {
  draft = lab;
  if (!options.framed) keep('sessionStorage', 'draft', lab);
}

/** One line for each step or other key. @param {LabFile} lab */
export function fileOf(lab) {
  const steps = `[\n    ${lab.steps.map((step) => JSON.stringify(step)).join(',\n    ')}\n  ]`;
  const entries = Object.entries(lab).filter(([, value]) => value !== undefined);
  return `{\n${entries.map(([key, value]) => `  ${JSON.stringify(key)}: ${key === 'steps' ? steps : JSON.stringify(value)}`).join(',\n')}\n}\n`;
}

/** The worker reads it first, because it knows every encoding and explains mistakes. @param {Blob} file @returns {Promise<LabFile>} */
export async function parse(file) {
  return JSON.parse((await ask('read_lab', file)).file, (key, value) => {
    if (Number.isInteger(value) && !Number.isSafeInteger(value)) throw new Error(`The editor would round the number in “${key}”. Edit this lab in a text editor instead.`);
    return value;
  });
}

/** @param {LabFile} lab @param {boolean} rehearses whether to click through it too, which can take seconds */
export const check = (lab, rehearses) => ask({ check_lab: rehearses }, new Blob([fileOf(lab)]));

/** @param {LabFile} lab @returns {Promise<Lab>} */
export const publish = (lab) => ask('read_lab', new Blob([fileOf(lab)]));
