// The scales of the attempts chart and its histogram. Values are in seconds.

const STEPS = [1, 5, 15, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 10_800, 21_600, 43_200];
const DAY = 86_400;

/**
 * Round values from 0 to `end`, and the goal, which replaces those that are too close to it.
 * @param {number} end
 * @param {number} most how many labels there is room for
 * @param {import('./attempts.mjs').Goal} goal
 */
export function ticks(end, most, goal) {
  const room = end / Math.max(most, 2);
  const step = STEPS.find((secs) => secs >= room) ?? DAY * Math.ceil(room / DAY);
  const [unit, name] = step >= 3600 ? [3600, 'h'] : step >= 60 ? [60, 'min'] : [1, 's'];
  const round = Array.from({ length: Math.floor(end / step) + 1 }, (_, index) => index * step)
    .filter((secs) => !goal || Math.abs(secs - goal.secs) > 0.75 * room)
    .map((secs) => ({ secs, text: secs ? `${secs / unit} ${name}` : '0', className: 'tick' }));
  return goal ? [...round, { ...goal, className: 'tick best' }] : round;
}

/**
 * Where an axis ends. Attempts stretch it only so far, because the goal has to stay large enough to aim at.
 * @param {number[]} fixed the goal and the built-in policies
 * @param {number[]} attempts
 * @param {number} stretch the most that an attempt may multiply its length by
 */
export function axisEnd(fixed, attempts, stretch) {
  const least = Math.max(60, ...fixed);
  return 1.12 * Math.max(least, ...attempts.map((secs) => (secs <= stretch * least ? secs : 1.4 * least)));
}
