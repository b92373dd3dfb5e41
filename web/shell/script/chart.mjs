// Shows a challenge's attempts and the last one's histogram. crates/page/view/src/script/chart.rs draws both.

import { make } from '../make.mjs';

/** @import { Attempt, Wait } from './attempt-store.mjs' */
/** @import { Challenge } from './attempts.mjs' */

/** @typedef {{ challenge: Challenge, attempts: Attempt[], current: Attempt | undefined, restore: (attempt: Attempt) => void }} Data */

/** The histogram goes below a plot that is smaller than this. */
const ROOMY = { width: 580, height: 340 };

const title = make('h3', {});
const bars = make('div', { className: 'bars', role: 'img' });
const follow = make('button', { type: 'button', title: 'Watch this job wait in the cluster' });
follow.addEventListener('click', () => window.wasmBindings.switchyard_act(JSON.stringify({ script: 'follow' })));
const histogram = make('div', { className: 'histogram' }, title, bars, follow);
const plot = make('div', { className: 'plot', role: 'img' });
const axisName = make('p', {});
const legend = [['dot', 'Your attempts'], ['diamond', 'Built-in policies']].map(([className, name]) => make('span', { ariaHidden: 'true' }, make('i', { className }), name));
export const chart = make('div', { className: 'chart pane' }, make('div', { className: 'legend' }, make('h3', {}, 'Longest wait'), ...legend), plot, axisName, histogram);

/** @type {Data | undefined} */
let shown;

/** @param {Data | undefined} data */
export function showChart(data) {
  shown = data;
  const result = data?.challenge.result;
  histogram.hidden = !result;
  axisName.textContent = data ? `Mean wait of the same ${data.challenge.jobs}` : 'Replaying all jobs…';
  const rivals = data?.challenge.rivals.map(({ name, waits }) => ` ${name}: mean wait ${waits[0].text}, longest wait ${waits[1].text}.`) ?? [];
  plot.ariaLabel = `Chart of your attempts against the goal.${rivals.join('')}`;
  if (result) {
    title.textContent = `${data.current ? `Attempt ${data.current.number}` : 'Starting script'}: ${result.histogram.summary}`;
    bars.ariaLabel = `Histogram of the jobs' waits. The longest is ${result.waits[1].text}.`;
    Object.assign(follow, { textContent: `Follow job ${result.job}`, hidden: !result.job });
  }
  layOut();
}

/** @param {HTMLElement} element @param {object} request @returns {{ points: number[][], card: number[] | null }} */
function draw(element, request) {
  const [size, goals] = [[element.clientWidth, element.clientHeight], shown?.challenge.goals.map((goal) => goal?.secs)];
  const drawn = JSON.parse(window.wasmBindings.switchyard_chart(JSON.stringify({ size, goals, ...request })));
  // The drawing crate escapes all text.
  element.innerHTML = `<svg aria-hidden="true">${drawn.svg}</svg>`;
  return drawn;
}

/** @param {HTMLElement} element @param {number[]} position */
const move = (element, [x, y]) => Object.assign(element.style, { left: `${x}px`, top: `${y}px` });
/** @param {{ waits: Wait[] }} scored */
const seconds = ({ waits }) => waits.map(({ secs }) => secs);

function layOut() {
  if (!shown || !chart.clientWidth) return plot.replaceChildren();
  const { challenge: { rivals, result }, attempts, current, restore } = shown;
  const request = {
    rivals: rivals.map((rival) => [rival.name, seconds(rival)]),
    attempts: attempts.map(seconds),
    current: current && attempts.indexOf(current),
    starting: result && !current ? seconds(result) : null,
  };
  chart.classList.add('floating');
  const isRoomy = plot.clientWidth >= ROOMY.width && plot.clientHeight >= ROOMY.height;
  let drawn = isRoomy ? draw(plot, { ...request, card: [histogram.offsetWidth, histogram.offsetHeight] }) : undefined;
  if (drawn?.card) move(histogram, [plot.offsetLeft + drawn.card[0], plot.offsetTop + drawn.card[1]]);
  else {
    chart.classList.remove('floating');
    drawn = draw(plot, request);
  }
  for (const [index, point] of drawn.points.entries()) {
    const attempt = attempts[index];
    const dot = attempt ? make('span', {
      className: attempt === current ? 'dot chosen' : 'dot',
      title: `Mean wait ${attempt.waits[0].text}, longest wait ${attempt.waits[1].text}`,
      onclick: () => restore(attempt),
    }, String(attempt.number)) : make('span', { className: 'dot hollow' });
    move(plot.appendChild(dot), point);
  }
  if (result) draw(bars, { histogram: [result.histogram.width, result.histogram.counts, result.job] });
}

// The legend's words change their size when the font arrives. Safari has no event for that.
const sizes = new ResizeObserver(() => requestAnimationFrame(layOut));
for (const part of [chart, ...legend]) sizes.observe(part);
