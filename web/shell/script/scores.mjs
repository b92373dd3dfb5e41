// The scores of Write a scheduler: a dot for each attempt, and the last one's waits. crates/page/view/src/script/goal_plot.rs draws the plot.
import { make } from '../make.mjs';
import { addAttempt, isSameAttempt, keyOf, workOf } from './attempt-store.mjs';
import { scoreboard } from './board.mjs';

/** @import { Attempt, Wait } from './attempt-store.mjs' */
/** @import { Challenge } from './attempts.mjs' */
/** @import { Board } from './board.mjs' */

const title = make('span', {});
const toggle = make('button', { type: 'button', className: 'quiet', onclick: () => showTable(!plot.hidden) });
const plot = make('div', { className: 'plot', role: 'group', ariaLabel: 'Your attempts' });
const table = make('div', {});
const waits = make('div', { className: 'waits', role: 'status' });
export const scores = make('div', { className: 'scores pane' }, make('div', { className: 'title' }, title, toggle), plot, table, waits);

/** @type {{ goal: Challenge, attempts: Attempt[], current: Attempt | undefined, restore: (attempt: Attempt) => void } | undefined} */
let shown;

/** @param {boolean} isTable */
function showTable(isTable) {
  [plot.hidden, table.hidden] = [isTable, !isTable];
  [title.textContent, toggle.textContent] = isTable ? ['Against the built-in policies', 'Show the plot'] : ['Maximum wait (log scale)', 'All scores'];
}

/**
 * @param {{ goal: Challenge | null, board: Board, is_busy: boolean, error: unknown }} view
 * @param {(attempt: Attempt) => void} restore
 * @returns {number | undefined} the number of the attempt that was scored last
 */
export function showScores({ goal, board, is_busy, error }, restore) {
  const result = goal?.result;
  if (result) addAttempt(keyOf(goal), result);
  const attempts = goal ? workOf(keyOf(goal)).attempts : [];
  const current = attempts.find((attempt) => result && isSameAttempt(attempt, result));
  shown = goal ? { goal, attempts, current, restore } : undefined;
  scores.ariaBusy = String(is_busy);
  table.replaceChildren(scoreboard(board));
  const source = goal ? `In a replay of ${goal.jobs}` : '';
  const note = is_busy ? 'Replaying all jobs…' : error && result ? 'From your last working script' : source;
  const parts = [wait('Maximum wait', result?.waits[1]), wait('Mean wait', result?.waits[0]), make('p', {}, note)];
  // Screen readers announce every change.
  if (parts.map((part) => part.textContent).join('') !== waits.textContent) waits.replaceChildren(...parts);
  draw();
  return current?.number;
}

/** @param {string} name @param {Wait} [value] */
function wait(name, value) {
  const [number, unit = ''] = value?.text.split(/\s/) ?? ['–'];
  const [className, verdict] = !value ? ['', 'Not run yet'] : value.excess ? ['over', `${value.excess} over the goal`] : ['within', 'Meets the goal'];
  return make('p', { className }, name, make('strong', {}, `${number} `, make('small', {}, unit)), make('span', {}, verdict));
}

/** @param {{ waits: Wait[] }} scored */
const seconds = (scored) => scored.waits.map(({ secs }) => secs);

function draw() {
  if (!shown || !plot.clientWidth) return plot.replaceChildren();
  const { goal, attempts, current, restore } = shown;
  const focused = plot.querySelector(':focus')?.textContent;
  const { svg, points } = JSON.parse(window.wasmBindings.switchyard_chart(JSON.stringify({
    size: [plot.clientWidth, plot.clientHeight],
    goals: goal.goals.map((limit) => limit?.secs),
    baseline: goal.baseline,
    rivals: goal.rivals.map((rival) => [rival.name, seconds(rival)]),
    attempts: attempts.map(seconds),
    current: current && attempts.indexOf(current),
  })));
  // The drawing crate escapes all text.
  plot.innerHTML = `<svg aria-hidden="true">${svg}</svg>`;
  for (const [index, attempt] of attempts.entries()) {
    const ariaLabel = `Attempt ${attempt.number}: mean wait ${attempt.waits[0].text}, maximum wait ${attempt.waits[1].text}, backfill ${attempt.backfill ? 'on' : 'off'}`;
    const className = attempt === current ? 'dot chosen' : 'dot';
    const dot = make('button', { type: 'button', className, ariaLabel, title: `${ariaLabel}. Click to restore its code.`, onclick: () => restore(attempt) }, String(attempt.number));
    Object.assign(plot.appendChild(dot).style, { left: `${points[index][0]}px`, top: `${points[index][1]}px` });
    if (dot.textContent === focused) dot.focus({ preventScroll: true });
  }
}

showTable(false);
new ResizeObserver(() => requestAnimationFrame(draw)).observe(plot);
