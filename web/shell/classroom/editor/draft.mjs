// The lab that is being edited. It is always valid, and the browser keeps it with the other drafts.

import { options } from '../../options.mjs';
import { ask, keep, load } from '../service.mjs';

/** @import { Lab } from '../service.mjs' */
/** @import { LabFile, Recording, SavedDraft } from './types.js' */

/** The frames of a page share their session storage, so they don't use it. @param {string} key */
const resumed = (key) => (options.framed ? null : load('sessionStorage', key));
const newId = () => crypto.getRandomValues(new Uint32Array(2)).join('-');

/** @type {LabFile | null} */
export let draft = resumed('draft');
/** @type {Recording | undefined} */
export let recording = resumed('editing')?.recording;
/** Which saved draft this is, and when it was saved as far as this tab knows. @type {{ id: string, time: number }} */
let { id, time } = resumed('editing') ?? { id: newId(), time: 0 };

/** The latest comes first. @returns {SavedDraft[]} */
export function savedDrafts() {
  const all = load('localStorage', 'drafts');
  return Array.isArray(all) ? all.filter((one) => Array.isArray(one?.lab?.steps)) : [];
}

/** Whether the draft would survive closing the tab. Storage can be blocked or full. */
export const isSaved = () => savedDrafts().some((one) => one.id === id && JSON.stringify(one.lab) === JSON.stringify(draft));

/** @param {string} unwanted its ID */
export const deleteDraft = (unwanted) => keep('localStorage', 'drafts', savedDrafts().filter((one) => one.id !== unwanted));

/** Switches to a new draft or a saved one. @param {Partial<SavedDraft> & { lab: LabFile }} other */
export function openDraft(other) {
  const same = savedDrafts().find((one) => !one.recording && JSON.stringify(one.lab) === JSON.stringify(other.lab));
  ({ id, time } = { id: newId(), time: 0, ...same, ...other });
  // The page isn't showing the recorded run yet.
  const last = other.recording?.stops.at(-1);
  setDraft(other.lab, last && other.recording && { returnsTo: last.link, ...other.recording });
}

/** @param {LabFile | null} lab null to close the draft, which stays saved @param {Recording | undefined} source */
export function setDraft(lab, source) {
  [draft, recording] = [lab, source];
  if (lab) {
    const all = savedDrafts();
    // If another tab has saved this draft in the meantime, both versions are kept.
    if (all.some((one) => one.id === id && one.time > time)) id = newId();
    time = Math.max(Date.now(), time + 1);
    keep('localStorage', 'drafts', [{ id, time, lab, recording }, ...all.filter((one) => one.id !== id)]);
  }
  if (options.framed) return;
  keep('sessionStorage', 'draft', lab);
  keep('sessionStorage', 'editing', { id, time, recording });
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

/** Runs each combination of settings, which can take seconds. @param {LabFile} lab @returns {Promise<string[]>} warnings */
export async function tryExperiments(lab) {
  if (!lab.steps.some(({ experiment }) => experiment)) return [];
  return ask('try_experiments', new Blob([fileOf(lab)])).catch(({ message }) => [`The experiments can’t be run: ${message}.`]);
}

/** @param {LabFile} lab @returns {Promise<Lab>} */
export const publish = (lab) => ask('read_lab', new Blob([fileOf(lab)]));
