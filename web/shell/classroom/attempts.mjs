// How a student's attempts and scripts add up. New moves, another tab's work and a resumed file all go through these rules.

/** @typedef {{ moves: string[], time: number, hasEnded: boolean }} Attempt */
/** @typedef {{ step: string, script: string, time: number, missed?: boolean }} Solution `missed` is unset until it is scored. */

/** As in crates/interaction/classroom/src/submission.rs. */
const MOST_ATTEMPTS = 50;

/** As in crates/interaction/lessons/src/lab/adjustment.rs. */
const FIRST_BOARD_MOVE = 110;
const RUN_MOVE = 's113.';

/** @param {Attempt} attempt */
const hasRun = ({ moves }) => moves.some((move) => move.startsWith(RUN_MOVE));

/** The app drops or reorders the moves of a tuning or a slider, but not those of a board. @param {string} move */
const isSetting = (move) => move.startsWith('s') && Number.parseInt(move.slice(1), 10) < FIRST_BOARD_MOVE;

/** Settings don't tell attempts apart. @param {string[]} moves */
const way = (moves) => moves.filter((move) => !isSetting(move)).map((move) => `${move}\n`).join('');

/** @param {string[]} start @param {string[]} moves */
export const leadsTo = (start, moves) => way(moves).startsWith(way(start));

/** Nor does running another script in the same step. @param {Attempt} one @param {Attempt} other */
function continues({ moves }, other) {
  const replacesScript = other.moves.at(-1)?.startsWith('x') && way(moves).startsWith(`${way(other.moves.slice(0, -1))}x`);
  return replacesScript || way(moves).startsWith(way(other.moves));
}

/**
 * Drops each attempt that another one continues. Going back and choosing differently makes a separate attempt.
 * @param {Attempt[]} attempts
 * @param {number} version of the assignment
 * @param {string[][]} winners the moves that have decided a goal's point
 */
export function mergeAttempts(attempts, version, winners = []) {
  /** Its closing answer counts, so nothing may replace it. @param {Attempt} attempt */
  const isFinal = (attempt) => version > 1 && attempt.hasEnded;
  /**
   * Whether a third attempt ran an exercise between these two. Merging them would then change which try came first.
   * @param {Attempt} one @param {Attempt} other
   */
  const isInterrupted = (one, other) => version > 2 && hasRun(other)
    && attempts.some((third) => other.time < third.time && third.time < one.time && hasRun(third) && !continues(one, third));
  /** @param {Attempt} one @param {Attempt} other */
  const covers = (one, other) => {
    if (String(one.moves) === String(other.moves)) return one.time <= other.time;
    if (isFinal(other) || !continues(one, other) || isInterrupted(one, other)) return false;
    return one.time >= other.time || (way(one.moves).startsWith(way(other.moves)) && !continues(other, one));
  };
  /** @type {Attempt[]} */
  const kept = [];
  for (const attempt of version > 2 ? [...attempts].sort((one, other) => one.time - other.time) : attempts) {
    if (kept.some((other) => covers(other, attempt))) continue;
    const index = kept.findIndex((other) => covers(attempt, other));
    kept[index < 0 ? kept.length : index] = attempt;
  }
  if (version > 1) kept.sort((one, other) => one.time - other.time);
  const scoring = [kept.find(isFinal), ...winners.map((moves) => kept.find((one) => leadsTo(moves, one.moves)))];
  for (let index = kept.length - 2; kept.length > MOST_ATTEMPTS; index -= 1) {
    if (!scoring.includes(kept[index])) kept.splice(index, 1);
  }
  return kept;
}

/** @param {Solution} solution */
export const scriptKey = ({ step, script }) => JSON.stringify([step, script]);

/**
 * Keeps each challenge's best script, and those that aren't scored yet, oldest first.
 * @param {Solution[]} scripts
 */
export function mergeScripts(scripts) {
  /** @type {Map<string, Solution>} */
  const distinct = new Map();
  for (const one of scripts) {
    const key = scriptKey(one);
    if (distinct.get(key)?.missed === undefined) distinct.set(key, one);
  }
  const all = [...distinct.values()].sort((one, other) => one.time - other.time);
  return all.filter((one) => one.missed === undefined || one === bestScript(all.filter(({ missed }) => missed !== undefined), one.step));
}

/** The latest script that meets a step's goal, or else its latest. @param {Solution[]} scripts @param {string} step */
export function bestScript(scripts, step) {
  const own = scripts.filter((one) => one.step === step);
  return own.filter(({ missed }) => missed === false).at(-1) ?? own.at(-1);
}
