// The card about one attempt: how long its jobs wait, and the button that follows the one that waits longest.

import { make } from '../make.mjs';
import { ticks } from './axis.mjs';

/** @import { Goal, Result } from './attempts.mjs' */

const title = make('h3', {});
const bars = make('div', { className: 'bars', role: 'img' });
const follow = make('button', { type: 'button', title: 'Watch this job wait in the cluster' });
follow.addEventListener('click', () => window.wasmBindings.switchyard_act(JSON.stringify({ script: 'follow' })));
export const histogram = make('div', { className: 'histogram' }, title, bars, follow);

/** @param {string} name @param {Result} result @param {Goal} goal for the longest wait */
export function showHistogram(name, { histogram: { width, counts, summary }, waits, job }, goal) {
  const end = width * counts.length;
  const at = (/** @type {number} */ secs, /** @type {string} */ className, text = '') => {
    const mark = make('span', { className }, text);
    mark.style.left = `${(100 * secs) / end}%`;
    return mark;
  };
  const columns = counts.map((count, index) => {
    const bar = make('i', { className: goal && (index + 0.5) * width > goal.secs ? 'worst' : '', title: count === 1 ? '1 job' : `${count} jobs` });
    bar.style.height = count ? `max(3px, ${(100 * count) / Math.max(...counts)}%)` : '0';
    return bar;
  });
  bars.replaceChildren(...columns, make('small', {}, 'Jobs by wait'), ...ticks(0.97 * end, 5, goal).map(({ secs, className, text }) => at(secs, className, text)));
  if (goal) bars.append(at(goal.secs, 'limit'));
  const longest = (counts.map(Boolean).lastIndexOf(true) + 0.5) * width;
  bars.classList.toggle('short', longest < 0.6 * end);
  if (job) bars.append(at(longest, waits[1].excess ? 'job worst' : 'job', `Job ${job}`));
  bars.ariaLabel = `Histogram of the jobs' waits. The longest is ${waits[1].text}.`;
  title.textContent = `${name}: ${summary}`;
  Object.assign(follow, { textContent: `Follow job ${job}`, hidden: !job });
}
