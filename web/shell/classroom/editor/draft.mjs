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

/** One line for each key of the lab or of a step. @param {LabFile} lab */
export function fileOf(lab) {
  /** @type {(object: object, indent: string) => string} */
  const block = (object, indent) => {
    const lines = Object.entries(object).filter(([, value]) => value !== undefined).map(([key, value]) => {
      const text = value === lab.steps ? `[\n${lab.steps.map((step) => block(step, '    ')).join(',\n')}\n  ]` : JSON.stringify(value);
      return `${indent}  ${JSON.stringify(key)}: ${text}`;
    });
    return `${indent}{\n${lines.join(',\n')}\n${indent}}`;
  };
  return `${block(lab, '')}\n`;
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
