// A student's work on one assignment. Every save first merges what other tabs have stored.

import { leadsTo, mergeAttempts, mergeScripts, scriptKey } from './attempts.mjs';
import { storedProfiles } from './profiles.mjs';
import { ask, fetchLab, keep, load } from './service.mjs';

/** @import { Attempt, Solution } from './attempts.mjs' */
/** @import { Lab } from './service.mjs' */
/**
 * @typedef {{ points: number, possible: number, is_finished: boolean, remark: string, ended: boolean[], scripts: Solution[],
 *   valid_moves: number[], winners: number[], graded: { step: string, phrase: string }[] }} Standing see crates/interaction/classroom/src/score.rs
 */
/** @typedef {Lab & { attempts: Attempt[], scripts: Solution[], standing?: Standing, scored?: string, winners?: string[][], damaged?: Map<string, number> }} LabWork `damaged` has the number of valid moves of each attempt that can't be replayed. */
/** @typedef {{ file: string, attempts: string[][], times?: number[], scripts?: Solution[], ended?: boolean[] }} Saved as in a submission */

/** @param {LabWork} lab @returns {Saved} */
export function saved({ file, attempts, scripts }) {
  return { file, scripts, attempts: attempts.map(({ moves }) => moves), times: attempts.map(({ time }) => time), ended: attempts.map(({ hasEnded }) => hasEnded) };
}

/** @param {Saved} work @param {number} version @returns {Promise<Standing>} */
const score = (work, version) => ask({ score: [work, version] });

/** @param {unknown} assignment */
export const keyOf = (assignment) => `work-${JSON.stringify(assignment)}`;

const NOBODY = { name: '', id: '', partnerName: '', partnerId: '', time: 0 };

export class Work {
  /** @type {LabWork[]} */
  labs = [];
  /** `time` is when the student last edited the name or the ID. */
  student = NOBODY;
  /** When the work was last erased. A tab that hasn't seen that yet must not bring it back. */
  erased = 0;
  isStored = false;
  /** Whether each scored script lost to another or missed its goal, by its lab and `scriptKey`. @type {Map<string, boolean | undefined>} */
  #missed = new Map();

  /** @param {string} link `assignment=DATA` @param {{ title: string, version?: number }} assignment @param {string} profile */
  constructor(link, assignment, profile) {
    this.link = link;
    this.profile = profile;
    this.assignmentKey = keyOf(assignment);
    this.key = this.assignmentKey + profile;
    this.title = assignment.title;
    this.version = assignment.version ?? 1;
  }

  /** @param {string} link `assignment=DATA` @param {string} profile */
  static async open(link, profile) {
    const assignment = await ask({ open: link });
    const work = new Work(link, assignment, profile);
    const stored = load('localStorage', work.key);
    for (const [index, { name, file }] of assignment.labs.entries()) {
      let lab = await ask('read_lab', name ? await (await fetchLab(name)).blob() : new Blob([file]));
      if (name) lab.link = `v=1&lab=${name}`;
      const earlier = stored?.labs?.[index];
      // Work survives a change of wording. If the site changed the lab's steps, the student keeps the lab that they started.
      if (earlier?.attempts?.length > 0 && earlier.file !== lab.file) {
        const [before, now] = await Promise.all([earlier.file, lab.file].map((text) => score({ ...earlier, file: text }, work.version).then(JSON.stringify, () => '')));
        if (before !== now) lab = await ask('read_lab', new Blob([earlier.file]));
      }
      work.labs.push({ ...lab, attempts: [], scripts: [] });
    }
    work.save();
    return work;
  }

  /** @param {LabWork} lab @param {Saved} other */
  #merge(lab, { attempts, times, ended, scripts = [] }) {
    const theirs = attempts.map((moves, index) => ({ moves, time: times?.[index] ?? index, hasEnded: ended?.[index] ?? false }));
    lab.attempts = mergeAttempts([...theirs, ...lab.attempts], this.version, lab.winners);
    lab.scripts = mergeScripts([...scripts, ...lab.scripts].map((one) => ({ ...one, missed: this.#missed.get(lab.link + scriptKey(one)) ?? one.missed })));
  }

  /** Merges the stored work, and returns whether it lacks any of this tab's attempts. */
  pull() {
    const stored = load('localStorage', this.key);
    if (stored?.labs?.length !== this.labs.length || (stored.erased ?? 0) < this.erased) return true;
    if (stored.erased > this.erased) this.#clear(stored.erased);
    const { name, id = '', partnerName = '', partnerId = '', time = 0 } = stored;
    if (time > this.student.time || this.student.time === 0) this.student = { name, id, partnerName, partnerId, time };
    for (const [index, lab] of this.labs.entries()) this.#merge(lab, stored.labs[index]);
    return this.labs.some((lab, index) => String(saved(lab).attempts) !== String(stored.labs[index].attempts));
  }

  save() {
    this.pull();
    this.isStored = keep('localStorage', this.key, { ...this.student, erased: this.erased, labs: this.labs.map(saved) });
  }

  /** @param {number} time */
  #clear(time) {
    this.erased = time;
    this.#missed.clear();
    this.student = NOBODY;
    for (const lab of this.labs) Object.assign(lab, { attempts: [], scripts: [], standing: undefined, winners: [], damaged: undefined });
  }

  erase() {
    this.#clear(Date.now());
    this.save();
  }

  /**
   * Returns whether the moves can have changed the score.
   * @param {LabWork} lab @param {string[]} moves @param {string} step @param {boolean} hasEnded
   */
  record(lab, moves, step, hasEnded) {
    this.pull();
    // Later than all earlier work, even if that came from a computer with a fast clock.
    const time = Math.max(Date.now(), ...lab.attempts.map((attempt) => attempt.time + 1));
    const last = moves[moves.length - 1];
    const scripts = last.startsWith('x') ? [{ step, script: JSON.parse(last.slice(1)).script, time }] : [];
    lab.attempts = mergeAttempts([...lab.attempts, { moves, time, hasEnded }], this.version, lab.winners);
    lab.scripts = mergeScripts([...lab.scripts, ...scripts]);
    this.save();
    // Any move on a board can meet a goal.
    return hasEnded || scripts.length > 0 || this.version > 2;
  }

  /** Whether only another student in this browser has made these moves. @param {LabWork} lab @param {string[]} moves */
  isSomeoneElses(lab, moves) {
    if (moves.length === 0 || lab.attempts.some((own) => leadsTo(moves, own.moves))) return false;
    const others = storedProfiles(this.assignmentKey).filter(({ profile }) => profile !== this.profile);
    return others.some(({ attempts }) => attempts[this.labs.indexOf(lab)]?.some((theirs) => leadsTo(moves, theirs)));
  }

  /** Adds the work from a submission or a link. @param {Saved[]} labs */
  async resume(labs) {
    if (labs.length !== this.labs.length) throw new Error('That work is for an assignment with different labs.');
    const standings = await Promise.all(this.labs.map(({ file }, index) => score({ ...labs[index], file }, this.version)));
    this.pull();
    for (const [index, { ended, scripts }] of standings.entries()) this.#merge(this.labs[index], { ...labs[index], ended, scripts });
    this.save();
  }

  /** Brings each lab's `standing` up to date. */
  async score() {
    for (const lab of this.labs) {
      const sent = saved(lab);
      if (lab.standing && lab.scored === JSON.stringify(sent)) continue;
      const standing = await score(sent, this.version);
      lab.winners = standing.winners.map((index) => sent.attempts[index]);
      lab.damaged = new Map(standing.valid_moves.flatMap((valid, index) => (valid < sent.attempts[index].length ? [[String(sent.attempts[index]), valid]] : [])));
      for (const one of sent.scripts ?? []) this.#missed.set(lab.link + scriptKey(one), true);
      for (const one of standing.scripts) this.#missed.set(lab.link + scriptKey(one), one.missed);
      this.#merge(lab, { file: lab.file, attempts: [] });
      [lab.standing, lab.scored] = [standing, JSON.stringify(sent)];
    }
  }

  /** @param {LabWork} lab */
  isFinished({ standing }) {
    return Boolean(this.version > 1 ? standing?.is_finished : standing?.ended.includes(true));
  }

  /** Writes the submission. @returns {Promise<{ page: string, text: string }>} */
  handIn() {
    const { version, title, student } = this;
    const labs = this.labs.map(saved);
    const partner = { name: student.partnerName.trim(), id: student.partnerId.trim() };
    const rest = version > 1
      ? { labs, partner: partner.name || partner.id ? partner : undefined, id: student.id.trim(), date: `${new Date().toISOString().slice(0, 19)}Z` }
      : { labs: labs.map(({ file, attempts }) => ({ file, attempts })) };
    return ask({ hand_in: { version, title, name: student.name.trim(), ...rest } });
  }
}
