// How the class answered each question, next to each student's score.

import { make } from '../make.mjs';
import { button, MAIN, QUIET, showPage } from './widgets.mjs';

/** @import { Chart, Class, Detail } from './types.js' */
/** @typedef {(pressed: HTMLElement, students: number[], label: string) => void} Filter */

/** @param {number} count @param {string} noun */
export const counted = (count, noun) => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** @param {boolean} isCorrect */
const mark = (isCorrect) => make('i', { className: isCorrect ? 'right' : 'wrong', role: 'img', ariaLabel: isCorrect ? 'Correct' : 'Incorrect' });

/** @param {string} title @param {string} note */
const heading = (title, note) => make('h3', {}, title, make('span', {}, ` (${note})`));

/** @param {Class} shown */
function headings({ version }) {
  if (version > 3) return [heading('First answers', 'not graded'), heading('Goals', 'graded')];
  return [heading('Predicted', 'not graded'), heading(version > 2 ? 'Goals and closing question' : version > 1 ? 'Answered afterward' : 'Answered', 'graded')];
}

/** @param {Chart['kind']} kind */
const isGraded = (kind) => kind === 'question' || kind === 'goal';

/**
 * Without a filter, this is the chart for the projector.
 * @param {Chart} chart @param {number} longest the count that fills a bar @param {Filter} [filter]
 */
function barChart({ kind, text, bars, mistakes, missing, has_rounds: hasRounds }, longest, filter) {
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
  const isCommon = kind !== 'goal' && mistake && mistake.students.length > bars[0].students.length;
  const question = filter ? (text.match(/^.*[?？؟]/)?.[0] ?? text) : text;
  return make('div', { className: `chart ${kind}`, role: 'group', ariaLabel: question },
    make('p', { title: text }, kind === 'closing' ? make('small', {}, 'Closing question: ') : '', make('bdi', {}, question)),
    ...bars.map((bar) => barLine(bar, kind === 'goal' ? `Goal ${bar.text}` : bar.text)),
    ...mistakes.map((bar) => barLine(bar, `${hasRounds ? 'Missed a round' : 'Wrong first try'}: ${bar.text}`)),
    isCommon ? make('p', { className: 'bad' }, `Most common wrong answer: “${mistake.text}”`) : '',
    missing.length > 0 ? line('missing', missing, 'No answer', `${counted(missing.length, 'student')} didn’t ${kind === 'goal' ? 'try' : 'answer'}.`) : '');
}

/** A lab's ungraded answers, and its graded work. @param {Class} shown @param {number} index @param {Filter} [filter] */
function columns(shown, index, filter) {
  const longest = Math.max(1, ...shown.labs.flatMap((lab) => lab.charts).flatMap((chart) => chart.bars).map((bar) => bar.students.length));
  return headings(shown).map((title, column) => {
    const charts = shown.labs[index].charts.filter(({ kind }) => isGraded(kind) === (column === 1));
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

/** @param {Detail} detail */
function detailOf({ kind, text, answer, tries }) {
  const line = (/** @type {[string, boolean]} */ [words, isCorrect]) => make('li', {}, mark(isCorrect), make('bdi', {}, words));
  const label = { prediction: 'Prediction', question: 'Question', closing: 'Closing question', goal: `Goal ${answer?.[0] ?? 'not tried'}` }[kind];
  const lines = kind === 'goal' ? tries.map(line) : [answer ? line(answer) : make('li', {}, make('small', {}, 'No answer'))];
  const tone = kind === 'goal' && answer ? (answer[1] ? 'good' : 'bad') : '';
  return make('div', {}, make('p', {}, make('b', { className: tone }, `${label}: `), make('bdi', {}, text)), lines.length > 0 ? make('ul', {}, ...lines) : '');
}

/** Every answer and try of one student. @param {Class} shown @param {number} index */
function showStudent(shown, index) {
  const { id, name, score, possible, points, details } = shown.students[index];
  const labs = shown.labs.map((lab, at) =>
    make('section', {}, make('h2', {}, make('bdi', {}, lab.title), make('small', {}, `${points[at] ?? 0} of ${lab.possible}`)), ...details[at].map(detailOf)));
  const step = (/** @type {string} */ label, /** @type {number} */ to) => button(label, () => showStudent(shown, to), { disabled: !shown.students[to] });
  showPage({ id: 'class-student', title: id ? `${name} (${id})` : name, subtitle: `Score: ${score} of ${possible}. Tries are listed in order.`, back: 'Back to summary' },
    make('div', { className: 'student-work', tabIndex: 0 }, ...labs),
    make('footer', {}, make('p', {}, `Student ${index + 1} of ${shown.students.length}`), step('Previous', index - 1), step('Next', index + 1)));
}

/**
 * Says which of the labs' columns are in view, and scrolls to the others. A scrollbar alone is often invisible.
 * @param {HTMLElement} scroller @param {HTMLElement[]} heads of which the first and the last stay in place
 */
function columnPager(scroller, heads) {
  const labs = heads.slice(1, -1);
  /** How far each lab's column reaches under the first column, and under the last. */
  function overlaps() {
    const [first, last] = [heads[0], heads[heads.length - 1]].map((head) => head.getBoundingClientRect());
    return labs.map((head) => head.getBoundingClientRect()).map(({ left, right }) => [first.right - left, right - last.left]);
  }
  const hidden = (/** @type {number} */ side) => overlaps().map((both) => both[side]).filter((pixels) => pixels > 2);
  const arrows = [-1, 1].map((sign, side) => button('', () => scroller.scrollBy(sign * Math.min(...hidden(side)), 0), QUIET));
  const pager = make('p', { className: 'pager' }, ...arrows);
  function update() {
    const counts = [0, 1].map((side) => hidden(side).length);
    pager.hidden = counts[0] + counts[1] === 0;
    arrows[0].textContent = `‹ ${counted(counts[0], 'earlier lab')}`;
    arrows[1].textContent = `${counted(counts[1], 'more lab')} ›`;
    const hadFocus = arrows.some((arrow, side) => counts[side] === 0 && arrow.matches(':focus'));
    for (const [side, arrow] of arrows.entries()) arrow.style.visibility = counts[side] > 0 ? '' : 'hidden';
    if (hadFocus) scroller.focus();
  }
  scroller.onscroll = update;
  // Showing the pager resizes the scroller, which must not happen within the observer's callback.
  const observer = new ResizeObserver(() => setTimeout(update));
  for (const element of [scroller, heads[0]]) observer.observe(element);
  return pager;
}

/** @param {Class} shown */
function studentTable(shown) {
  const { students, labs, possible, version } = shown;
  const rows = students.map(({ id, name, partner, files, date, points, tries, score, possible }, student) => {
    const cells = points.map((earned, index) => {
      if (earned === null) return [make('small', {}, 'No score')];
      const count = tries[index] > 0 ? make('small', { className: 'tries' }, tries[index] === 1 ? '1 try' : `${tries[index]} tries`) : '';
      return [labs[index].possible === 1 ? mark(earned === 1) : `${earned} of ${labs[index].possible}`, count];
    });
    const title = date ? `${name}, saved ${new Date(date).toLocaleString()}` : name;
    const names = id && make('small', { className: 'who' }, make('bdi', {}, name), partner ? `, with ${partner}` : '');
    // Its click reaches the row.
    const open = make('button', { ...QUIET, ariaLabel: `Show the work of ${id || name}` }, make('bdi', {}, id || name));
    const who = make('th', { scope: 'row', title }, open, files > 1 ? make('small', {}, ` ${files} files`) : '', names);
    return make('tr', { onclick: () => showStudent(shown, student) }, who, ...[...cells, [`${score} of ${possible}`]].map((cell) => make('td', {}, ...cell)));
  });
  const heads = [version > 1 ? 'Student' : 'Name', ...labs.map((lab) => lab.title), 'Score'].map((text) => make('th', { scope: 'col' }, text));
  const [body, status] = [make('tbody', {}), make('span', { role: 'status' })];
  const clear = button('Show all', () => {
    active?.focus({ preventScroll: true });
    active?.click();
  }, QUIET);
  const mean = students.reduce((sum, { score }) => sum + score, 0) / students.length;
  const scroller = make('div', { tabIndex: 0 }, make('table', {}, make('thead', {}, make('tr', {}, ...heads)), body));
  const panel = make('section', { className: 'students', ariaLabel: 'Students' },
    columnPager(scroller, heads),
    scroller,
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
