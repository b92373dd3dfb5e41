// Plots each attempt's longest wait against its mean wait, with the goal and the built-in policies.

import { make } from '../make.mjs';
import { axisEnd, ticks } from './axis.mjs';
import { histogram, showHistogram } from './histogram.mjs';

/** @import { Attempt, Wait } from './attempt-store.mjs' */
/** @import { Challenge } from './attempts.mjs' */

/**
 * @typedef {{ challenge: Challenge, attempts: Attempt[], current: Attempt | undefined, restore: (attempt: Attempt) => void }} Data
 * @typedef {{ x: number, y: number }} Point in pixels from the plot's top left corner
 * @typedef {Point & { width: number, height: number }} Box
 */

/** For each axis: see `axisEnd`. */
const STRETCH = [2, 6];
/** The histogram goes below a plot that is smaller than this. */
const ROOMY = { width: 520, height: 300 };

const plot = make('div', { className: 'plot', role: 'img' });
const axisName = make('p', {});
const legend = [['dot', 'Your attempts'], ['diamond', 'Built-in policies']].map(([className, name]) => make('span', { ariaHidden: 'true' }, make('i', { className }), name));
export const chart = make('div', { className: 'chart pane' }, make('div', { className: 'legend' }, make('h3', {}, 'Longest wait'), ...legend), plot, axisName, histogram);

/** @type {Data | undefined} */
let shown;
/** @type {Box[]} The points and labels that have been drawn, which nothing may cover. */
let taken = [];

/** @param {Data | undefined} data */
export function showChart(data) {
  shown = data;
  const result = data?.challenge.result;
  histogram.hidden = !result;
  axisName.textContent = data ? `Mean wait of the same ${data.challenge.jobs}` : 'Replaying all jobs…';
  const rivals = data?.challenge.rivals.map(({ name, waits }) => ` ${name}: mean wait ${waits[0].text}, longest wait ${waits[1].text}.`) ?? [];
  plot.ariaLabel = `Chart of your attempts against the goal.${rivals.join('')}`;
  if (result) showHistogram(data.current ? `Attempt ${data.current.number}` : 'Starting script', result, data.challenge.goals[1]);
  layOut();
}

function layOut() {
  if (!shown || !chart.clientWidth) return plot.replaceChildren();
  chart.classList.add('floating');
  const isRoomy = plot.clientWidth >= ROOMY.width && plot.clientHeight >= ROOMY.height;
  if (isRoomy && floatHistogram(draw(shown))) return;
  chart.classList.remove('floating');
  draw(shown);
}

/** @param {HTMLElement} element @param {Point & Partial<Box>} place */
function move(element, { x, y, ...size }) {
  for (const [name, pixels] of Object.entries({ left: x, top: y, ...size })) element.style.setProperty(name, `${pixels}px`);
  return element;
}

/** @param {string} className @param {Point & Partial<Box>} place */
const put = (className, place, text = '') => plot.appendChild(move(make('span', { className }, text), place));
/** @param {Point} point @param {number} radius @returns {Box} */
const around = ({ x, y }, radius) => ({ x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius });
/** The area that two boxes share. @param {Box} a @param {Box} b */
const overlap = (a, b) => Math.max(0, Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)) * Math.max(0, Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y));
/** @param {Box} box */
const covered = (box) => taken.reduce((sum, other) => sum + overlap(box, other), 0);
/** The point of a box that is nearest to `point`. @param {Box} box @param {Point} point */
const nearest = ({ x, y, width, height }, point) => ({ x: Math.min(Math.max(point.x, x), x + width), y: Math.min(Math.max(point.y, y), y + height) });
/** @param {Point} a @param {Point} b */
const distance = (a, b) => Math.hypot(b.x - a.x, b.y - a.y);

/** @param {string} kind @param {Point} from @param {Point} to */
function line(kind, from, to) {
  put(`line ${kind}`, { ...from, width: distance(from, to) }).style.rotate = `${Math.atan2(to.y - from.y, to.x - from.x)}rad`;
}

/**
 * Puts a label on the side of a point where it covers least, and preferably close to it.
 * @param {string} className
 * @param {string} text
 * @param {Point} point
 * @param {number} gap
 */
function label(className, text, point, gap) {
  const element = put(`label ${className}`, point, text);
  const { offsetWidth: width, offsetHeight: height } = element;
  const room = { x: 3, y: -8, width: plot.clientWidth + 10 - width, height: plot.clientHeight + 8 - height };
  const sides = [[1, 0], [-1, 0], [0, -1], [0, 1], [1, -1], [1, 1], [-1, -1], [-1, 1]];
  const places = [gap, gap + 12, gap + 24].flatMap((away) => sides.map(([right, down]) => ({
    ...nearest(room, { x: point.x + right * away + ((right - 1) * width) / 2, y: point.y + down * away + ((down - 1) * height) / 2 }), width, height,
  })));
  const best = places.reduce((a, b) => (covered(b) < covered(a) - 1 ? b : a));
  move(element, best);
  taken.push(best);
}

/** Names the goal in a free corner of its box. @param {Box} goal */
function labelGoal(goal) {
  const element = put('label goal-name', { x: 0, y: 0 }, 'Goal');
  if (goal.height > 70 && goal.width > 170) element.append(make('small', {}, 'Land anywhere in here'));
  const { offsetWidth: width, offsetHeight: height } = element;
  const corners = [goal.y + goal.height - height, goal.y].flatMap((y) => [Math.max(0, goal.width - width), 0].map((x) => ({ x, y, width, height })));
  const best = corners.reduce((a, b) => (covered(b) < covered(a) ? b : a));
  move(element, best).style.textAlign = best.x ? 'right' : 'left';
  taken.push(best);
}

/** Returns where the goal and the last script's point are. @param {Data} data */
function draw({ challenge: { goals, rivals, result }, attempts, current, restore }) {
  plot.replaceChildren();
  const { clientWidth: width, clientHeight: height } = plot;
  const scripts = result && !current ? [...attempts, result] : attempts;
  const ends = goals.map((goal, axis) => {
    const secs = (/** @type {{ waits: Wait[] }} */ { waits }) => waits[axis].secs;
    return axisEnd([1.15 * (goal?.secs ?? 0), ...rivals.map(secs)], scripts.map(secs), STRETCH[axis]);
  });
  const x = (secs = Infinity) => width * Math.min(1, secs / ends[0]);
  const y = (secs = Infinity) => height * (1 - Math.min(1, secs / ends[1]));
  const at = (/** @type {{ waits: Wait[] }} */ { waits }) => ({ x: x(waits[0].secs), y: y(waits[1].secs) });

  for (const { secs, text, className } of ticks(ends[0], width / 66, goals[0])) if (secs) put(className, { x: x(secs), y: height }, text);
  for (const { secs, text, className } of ticks(ends[1], Math.min(6, height / 36), goals[1])) {
    put(`${className} beside`, { x: 0, y: y(secs) }, text);
    if (secs) line('rule', { x: 0, y: y(secs) }, { x: width, y: y(secs) });
  }
  const goal = { x: 0, y: y(goals[1]?.secs), width: x(goals[0]?.secs), height: height - y(goals[1]?.secs) };
  put('goal', goal);
  for (const [index, attempt] of attempts.entries()) {
    if (index > 0) line('', at(attempts[index - 1]), at(attempt));
    const dot = put(attempt === current ? 'dot chosen' : 'dot', at(attempt), String(attempt.number));
    Object.assign(dot, { title: `Mean wait ${attempt.waits[0].text}, longest wait ${attempt.waits[1].text}`, onclick: () => restore(attempt) });
  }
  taken = [...scripts.map((one) => around(at(one), one === current ? 21 : 13)), ...rivals.map((rival) => around(at(rival), 7))];
  for (const rival of rivals) {
    put('diamond', at(rival));
    label('rival', rival.name, at(rival), 11);
  }
  for (const one of scripts) {
    const beyond = one.waits.flatMap(({ secs, text }, axis) => (secs > ends[axis] ? `${['mean', 'longest'][axis]} ${text}` : []));
    if (beyond.length) label('outlier', `Off the chart: ${beyond.join(', ')}`, at(one), 16);
  }
  labelGoal(goal);
  taken.push({ ...goal, height: 2 }, { ...goal, x: goal.width, width: 2 });
  if (!result) return { goal };
  const point = at(result);
  if (!current) {
    put('dot hollow', point);
    label('', 'Starting script', point, 16);
  }
  const excess = result.waits[1].excess ?? result.waits[0].excess;
  if (current && excess) {
    const edge = nearest(goal, point);
    line('miss', point, edge);
    const middle = { x: (point.x + edge.x) / 2, y: (point.y + edge.y) / 2 };
    taken.push({ x: edge.x - 1, y: point.y - 1, width: point.x - edge.x + 2, height: edge.y - point.y + 2 });
    label('worst', `${excess} over the goal`, middle, 12);
  }
  return { goal, point };
}

/**
 * Moves the histogram to a place in the plot that has no point or label, and returns whether there is one.
 * @param {{ goal: Box, point?: Point }} drawn
 */
function floatHistogram({ goal, point }) {
  if (!point) return true;
  const { offsetWidth: width, offsetHeight: height } = histogram;
  /** @type {Box[]} */
  const places = [];
  for (let x = plot.clientWidth - width; x >= 8; x -= 12) {
    for (let y = 0; y + height <= plot.clientHeight - 8; y += 12) places.push({ x, y, width, height });
  }
  const best = places.find((place) => covered(place) === 0 && overlap(place, goal) === 0);
  if (!best) return false;
  move(histogram, { x: plot.offsetLeft + best.x, y: plot.offsetTop + best.y });
  line('tie', point, nearest(best, point));
  return true;
}

new ResizeObserver(() => requestAnimationFrame(layOut)).observe(chart);
document.fonts.addEventListener('loadingdone', layOut);
