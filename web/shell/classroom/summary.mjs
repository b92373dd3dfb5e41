// How the class answered each question, next to each student's score.

import { make } from '../make.mjs';
import { button, MAIN, QUIET, showPage } from './widgets.mjs';

/** @import { Chart, Class } from './types.js' */
/** @typedef {(pressed: HTMLElement, students: number[], label: string) => void} Filter */

/** @param {number} count @param {string} noun */
export const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** @param {boolean} isCorrect */
const mark = (isCorrect) => make('i', { className: isCorrect ? 'right' : 'wrong', role: 'img', ariaLabel: isCorrect ? 'Correct' : 'Incorrect' });

/** @param {string} title @param {string} note */
const heading = (title, note) => make('h3', {}, title, make('span', {}, ` (${note})`));

/** @param {Class} shown */
const headings = ({ version }) => [heading('Predicted', 'not graded'), heading(version > 2 ? 'Goals and closing question' : version > 1 ? 'Answered afterward' : 'Answered', 'graded')];

/**
 * Without a filter, this is the chart for the projector.
 * @param {Chart} chart @param {number} longest the count that fills a bar @param {Filter} [filter]
 */
function barChart({ kind, text, bars, mistakes, missing }, longest, filter) {
  /** @param {string} className @param {number[]} students @param {string} label @param {(Node | string)[]} contents */
  function line(className, students, label, ...contents) {
    if (!filter) return make('div', { className }, ...contents);
    const made = make('button', { className, ariaPressed: 'false', title: 'Show these students' }, ...contents);
    made.onclick = () => filter(made, students, label);
    return made;
  }
  const mistake = kind === 'prediction' ? undefined : bars.find((bar) => !bar.is_correct && bar.students.length > 0);
  /** @param {Chart['bars'][number]} bar @param {string} label */
  function barLine(bar, label) {
    const fill = make('span', { className: 'fill' });
    fill.style.setProperty('--share', String(bar.students.length / longest));
    const tone = bar.is_correct ? 'good' : bar === mistake ? 'bad' : '';
    const amount = make('span', { className: 'amount' }, fill, ` ${bar.students.length}`);
    return line(`bar ${tone}`, bar.students, `“${label}”`, tone ? mark(bar.is_correct) : make('i', {}), make('bdi', {}, label), amount);
  }
  const isCommon = kind === 'question' && mistake && mistake.students.length > bars[0].students.length;
  const question = filter ? (text.match(/^.*[?？؟]/)?.[0] ?? text) : text;
  return make('div', { className: `chart ${kind}`, role: 'group', ariaLabel: question },
    kind === 'goal' ? '' : make('p', { title: text }, make('bdi', {}, question)),
    ...bars.map((bar) => barLine(bar, kind === 'goal' ? `${text}: ${bar.text}` : bar.text)),
    ...mistakes.map((bar) => barLine(bar, `Wrong first try: ${bar.text}`)),
    isCommon ? make('p', { className: 'bad' }, `Most common wrong answer: “${mistake.text}”`) : '',
    missing.length > 0 ? line('missing', missing, 'No answer', `${counted(missing.length, 'student')} didn’t ${kind === 'goal' ? 'try' : 'answer'}.`) : '');
}

/** A lab's predictions, and its graded work. @param {Class} shown @param {number} index @param {Filter} [filter] */
function columns(shown, index, filter) {
  const longest = Math.max(1, ...shown.labs.flatMap((lab) => lab.charts).flatMap((chart) => chart.bars).map((bar) => bar.students.length));
  return headings(shown).map((title, column) => {
    const charts = shown.labs[index].charts.filter(({ kind }) => (kind === 'prediction') === (column === 0));
    if (!filter) title.ariaLevel = '2';
    if (charts.length === 0) return filter ? make('div', {}, title, make('small', {}, 'None')) : '';
    return make('div', {}, title, ...charts.map((chart) => barChart(chart, longest, filter)));
  });
}

/** One lab's charts in large type, with no names or IDs. @param {Class} shown @param {number} index */
function present(shown, index) {
  const { title, perfect } = shown.labs[index];
  const go = (/** @type {number} */ by) => shown.labs[index + by] && present(shown, index + by);
  const steps = make('footer', {},
    make('p', {}, `Lab ${index + 1} of ${shown.labs.length}`),
    button('Previous', () => go(-1), { disabled: index === 0 }),
    button('Next', () => go(1), { ...MAIN, disabled: index + 1 === shown.labs.length }));
  const subtitle = `${perfect} of ${counted(shown.students.length, 'student')} earned full credit.`;
  const charts = make('div', { className: 'projected', tabIndex: 0 }, ...columns(shown, index));
  showPage({ id: 'class-slide', title, subtitle, back: 'Back to summary' }, charts, shown.labs.length > 1 ? steps : '').onkeydown = ({ key }) => {
    if (key === 'ArrowRight' || key === 'PageDown') go(1);
    if (key === 'ArrowLeft' || key === 'PageUp') go(-1);
  };
}

/** @param {Class} shown */
function studentTable({ students, labs, possible, version }) {
  const rows = students.map(({ id, name, partner, files, date, points, score, possible }) => {
    const cells = points.map((earned, index) => {
      if (earned === null) return make('small', {}, 'Skipped');
      return labs[index].possible === 1 ? mark(earned === 1) : `${earned} of ${labs[index].possible}`;
    });
    const title = date ? `${name}, saved ${new Date(date).toLocaleString()}` : name;
    const names = id && make('small', { className: 'who' }, make('bdi', {}, name), partner ? `, with ${partner}` : '');
    const who = make('th', { scope: 'row', title }, make('bdi', {}, id || name), files > 1 ? make('small', {}, ` ${files} files`) : '', names);
    return make('tr', {}, who, ...[...cells, `${score} of ${possible}`].map((cell) => make('td', {}, cell)));
  });
  const heads = [version > 1 ? 'Student' : 'Name', ...labs.map((lab) => lab.title), 'Score'].map((text) => make('th', { scope: 'col' }, text));
  const [body, status] = [make('tbody', {}), make('span', { role: 'status' })];
  const clear = button('Show all', () => {
    active?.focus({ preventScroll: true });
    active?.click();
  }, QUIET);
  const mean = students.reduce((sum, { score }) => sum + score, 0) / students.length;
  const panel = make('section', { className: 'students', ariaLabel: 'Students' },
    make('div', { tabIndex: 0 }, make('table', {}, make('thead', {}, make('tr', {}, ...heads)), body)),
    make('p', {}, status, clear, make('b', {}, `Class mean: ${mean.toFixed(1)} of ${possible}`)));

  /** @type {HTMLElement | undefined} */
  let active;
  /** @param {HTMLElement[]} listed @param {string} prefix */
  function list(listed, prefix) {
    body.replaceChildren(...listed);
    status.textContent = prefix + counted(listed.length, 'student');
    clear.hidden = !active;
  }
  /** @type {Filter} */
  function filter(pressed, indexes, label) {
    if (active) active.ariaPressed = 'false';
    active = active === pressed ? undefined : pressed;
    if (!active) return list(rows, '');
    active.ariaPressed = 'true';
    list(indexes.map((index) => rows[index]), `${label}: `);
    panel.scrollIntoView({ block: 'nearest' });
  }
  list(rows, '');
  return { panel, filter };
}

/** @param {Class} shown */
export function summary(shown) {
  const { panel, filter } = studentTable(shown);
  const total = shown.students.length;
  const labs = shown.labs.map(({ title, perfect, charts }, index) => {
    const isQuestion = shown.version > 1 && charts.every(({ kind }) => kind !== 'goal');
    const about = make('div', { className: 'about' },
      make('h2', {}, make('bdi', {}, title)),
      make('p', { className: 2 * perfect < total ? 'bad' : 'good' }, make('b', {}, String(perfect)), ` of ${total}`),
      make('small', {}, isQuestion ? 'correct afterward' : 'earned full credit'),
      button('Show in class', () => present(shown, index), { ...QUIET, ariaLabel: `Show in class: ${title}` }));
    return make('div', { className: index === shown.review ? 'lab review' : 'lab' }, about, ...columns(shown, index, filter));
  });
  // The lab that the headline names comes first.
  labs.unshift(...labs.splice(shown.review ?? 0, 1));
  const head = make('div', { className: 'lab head', ariaHidden: 'true' }, make('h3', {}, 'Lab'), ...headings(shown));
  return make('div', { className: 'summary' }, make('section', { className: 'labs', ariaLabel: 'Answers' }, head, ...labs), panel);
}
