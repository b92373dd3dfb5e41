// Keeps the attempts and drafts of each scheduler challenge across reloads.

import { activeProfile } from '../classroom/profiles.mjs';
import { keep, load } from '../classroom/service.mjs';
import { options } from '../options.mjs';

/**
 * @typedef {{ secs: number, text: string, excess: string | null }} Wait `excess` is by how much it misses the goal
 * @typedef {{ script: string, waits: Wait[], is_met: boolean, backfill?: boolean }} Scored `waits` has the mean and the longest
 * @typedef {Scored & { number: number }} Attempt
 * @typedef {{ lab: string, step: string }} Key
 * @typedef {Key & { attempts: Attempt[], drafts: string[] }} Work
 */

const NAME = 'script-attempts';
const MOST_ATTEMPTS = 50;
const MOST_DRAFTS = 5;
const MOST_CHALLENGES = 12;
/** An embedded page leaves nothing behind once its tab is closed. */
const storage = options.framed ? 'sessionStorage' : 'localStorage';

/** @type {Map<string, Work[] | undefined>} Each profile's work, if the browser has refused to store it. */
const unsaved = new Map();

export const isSaved = () => !unsaved.get(activeProfile());

/** @param {Attempt} attempt */
function isAttempt(attempt) {
  return typeof attempt?.script === 'string' && Number.isInteger(attempt.number) && Array.isArray(attempt.waits) && attempt.waits.length === 2
    && attempt.waits.every((wait) => Number.isFinite(wait?.secs) && wait.secs >= 0 && typeof wait.text === 'string');
}

/** Reads the storage each time, because another tab may have added to it. @returns {Work[]} */
function allWork() {
  const all = unsaved.get(activeProfile()) ?? load(storage, NAME + activeProfile());
  const isValid = (/** @type {Work} */ work) => Array.isArray(work?.attempts) && work.attempts.every(isAttempt)
    && Array.isArray(work.drafts) && work.drafts.every((draft) => typeof draft === 'string');
  return Array.isArray(all) ? all.filter(isValid) : [];
}

/** @param {Work} work */
function save(work) {
  const all = [...allWork().filter(({ lab, step }) => lab !== work.lab || step !== work.step), work].slice(-MOST_CHALLENGES);
  unsaved.set(activeProfile(), keep(storage, NAME + activeProfile(), all) ? undefined : all);
}

/**
 * The built-in policies' scores identify the jobs, so rewording a lab loses no attempts.
 * @param {import('./attempts.mjs').Challenge} challenge
 * @returns {Key}
 */
export function keyOf({ rivals, step, goals }) {
  return { lab: rivals.map(({ waits }) => waits[0].secs.toFixed(3)).join(), step: [step, ...goals.map((goal) => goal?.secs.toFixed(3))].join() };
}

/** @param {Partial<Scored>} one @param {Partial<Scored>} other */
export const isSameAttempt = (one, other) => one.script === other.script && Boolean(one.backfill) === Boolean(other.backfill);

/** @param {Key} key @returns {Work} */
export function workOf(key) {
  return allWork().find(({ lab, step }) => lab === key.lab && step === key.step) ?? { ...key, attempts: [], drafts: [] };
}

/** @param {Key} key */
export function challengesMet(key) {
  return allWork().filter(({ lab, attempts }) => lab === key.lab && attempts.some((attempt) => attempt.is_met)).length;
}

/** A script that has been run before keeps its number. @param {Key} key @param {Scored} result */
export function addAttempt(key, { script, waits, is_met, backfill }) {
  const { attempts, drafts } = workOf(key);
  const known = attempts.find((attempt) => isSameAttempt(attempt, { script, backfill }));
  if (known) Object.assign(known, { waits, is_met });
  else {
    const number = (attempts.at(-1)?.number ?? 0) + 1;
    if (attempts.length >= MOST_ATTEMPTS) attempts.splice(Math.max(0, attempts.findIndex((attempt) => !attempt.is_met)), 1);
    attempts.push({ script, waits, is_met, backfill, number });
  }
  save({ ...key, attempts, drafts: drafts.filter((draft) => draft !== script) });
}

/** Keeps text that is about to leave the editor, unless it is listed already. @param {Key} key @param {string} text */
export function addDraft(key, text) {
  const work = workOf(key);
  if (!text || work.drafts.includes(text) || work.attempts.some(({ script }) => script === text)) return;
  save({ ...work, drafts: [text, ...work.drafts].slice(0, MOST_DRAFTS) });
}
