// Exports a class's grades for Canvas, Moodle or a spreadsheet, and shows the table of all files.

import { make } from '../make.mjs';
import { typedNumber } from '../number.mjs';
import { options } from '../options.mjs';
import { ask } from './service.mjs';
import { counted } from './summary.mjs';
import { MOST_BYTES } from './uploads.mjs';
import { button, buttons, copyField, download, field, hint, MAIN, onDrop, pick, showDialog } from './widgets.mjs';

/** @import { Book, Class } from './types.js' */

/** @type {Record<string, { roster: string, without: string, upload: string }>} */
const SITES = {
  Canvas: {
    roster: 'In Canvas, open Grades and export the gradebook.',
    without: 'Without a roster, students must have entered their SIS ID or login ID.',
    upload: 'In Canvas, open Grades, click Import and choose this file.',
  },
  Moodle: {
    roster: 'In Moodle, open Grades and export them as a plain text file.',
    without: 'Without a roster, one mistyped ID makes Moodle reject the whole file.',
    upload: 'In Moodle, open Grades and import this CSV file.',
  },
};

/** @typedef {{ header: string, points: number | null }} Column an assignment in Canvas, or a grade item in Moodle */

let format = 'Canvas';
/** This starts at Moodle's own default. */
let moodleMaximum = '100';

/** A frame may block the download without telling the page. @param {string} name @param {string} csv */
function save(name, csv) {
  download(name, 'csv', csv);
  if (!options.framed) return;
  const { shown, copy } = copyField('CSV', csv, 'Copy text');
  showDialog('Save the CSV', hint('If no file was downloaded, this course page blocks downloads. Paste this text into a file that ends in .csv.'), shown, buttons(copy));
}

/** @param {Class} shown @param {number} index of the class in the worker's summary */
export function exportControls(shown, index) {
  const choices = [...Object.keys(SITES), 'CSV'].map((name) =>
    make('label', {}, make('input', { type: 'radio', name: 'format', checked: name === format, onchange: () => { format = name; } }), name));
  return make('div', { className: 'export' },
    make('div', { className: 'format', role: 'radiogroup', ariaLabel: 'Format' }, 'Format', make('div', {}, ...choices)),
    button(`Export ${counted(shown.students.length, 'grade')}`, () => showExport(shown, index), MAIN));
}

/** @param {HTMLInputElement} input */
function pointsIn({ value, readOnly }) {
  const points = readOnly ? Number(value) : typedNumber(value);
  if (!Number.isNaN(points)) return points;
  if (!value.trim()) throw new Error('Enter the number of points.');
  if (/\d[.,\s]\d{3}/.test(value)) throw new Error('Enter the points without a thousands separator, as in 1000 or 12.5.');
  throw new Error(`“${value}” isn’t a number of points. Enter one such as 100 or 12.5.`);
}

/**
 * Canvas imports scores into an existing assignment without scaling them, so the teacher has to say which one it is.
 * @param {Class} shown @param {Column[]} columns of the roster @param {number | null} sameTitle the index of the default
 */
function columnFields({ title, possible }, columns, sameTitle) {
  const points = make('input', { inputMode: 'decimal', value: String(possible) });
  const name = columns.length > 0 ? make('select', {}, new Option('Choose…', '')) : make('input', { value: title });
  if (name instanceof HTMLSelectElement) {
    name.append(...columns.map(({ header }) => new Option(header, header)));
    if (sameTitle === null) name.append(new Option(`New assignment: ${title}`, title));
    else name.selectedIndex = sameTitle + 1;
    const showPoints = () => {
      const column = columns[name.selectedIndex - 1];
      points.value = String(column ? column.points ?? '' : possible);
      points.readOnly = Boolean(column?.points);
    };
    name.onchange = showPoints;
    showPoints();
  }
  return {
    fields: [make('div', { className: 'pair' }, field('Assignment in Canvas', name), field('Points in Canvas', points)), hint('Scores are scaled to these points. Set the assignment to display its grade as Points, because Complete/Incomplete gives full credit for any score above zero.')],
    chosen() {
      if (!name.value && columns.length > 0) throw new Error('Choose the Canvas assignment that gets these grades.');
      return { header: name.value, points: pointsIn(points) };
    },
  };
}

/**
 * Moodle doesn't scale scores either, and its roster doesn't have the maximum.
 * @param {Class} shown @param {string | null} identifier the column that every student has
 */
function gradeItemFields({ title }, identifier) {
  const points = make('input', { inputMode: 'decimal', value: moodleMaximum, oninput: () => { moodleMaximum = points.value; } });
  const users = identifier ? `Under Identify user by, choose “${identifier}” for both Map from and Map to.` : 'No column identifies every student, so fill in the missing IDs.';
  return {
    fields: [field('Maximum grade in Moodle', points), hint(`Scores are scaled to this maximum. ${users} Then map “${title}” to your grade item.`)],
    chosen: () => ({ header: title, points: pointsIn(points) }),
  };
}

/** @param {Class} shown @param {number} index @param {File} [roster] */
async function showExport(shown, index, roster) {
  const write = (/** @type {Column | undefined} */ column) => ask({ export: [index, format.toLowerCase(), Boolean(roster), column] }, roster?.slice(0, MOST_BYTES + 1));
  const { csv, grades, unmatched, absent, columns, identifier, same_title: sameTitle } = await write(undefined);
  const site = SITES[format];
  if (!site) return save(`${shown.title} grades`, csv);
  const target = format === 'Canvas' ? columnFields(shown, columns, sameTitle) : gradeItemFields(shown, identifier);
  const saveGrades = async () => save(`${shown.title} ${format} grades`, (await write(target.chosen())).csv);
  const useRoster = (/** @type {File[]} */ [file]) => showExport(shown, index, file);
  const choose = () => pick({ multiple: false, accept: '.csv,.txt' }, useRoster);
  /** @param {string} title @param {string[]} lines @param {boolean} open */
  const list = (title, lines, open) => (lines.length === 0 ? '' : make('details', { open },
    make('summary', { className: open ? 'warning' : '' }, `${title} (${lines.length})`),
    make('ul', { className: 'rows table', tabIndex: 0 }, ...lines.map((line) => make('li', {}, make('span', {}, line))))));
  const hasIds = shown.version > 1;
  const contents = roster ? [
    make('p', {}, `Matched ${grades} of ${counted(shown.students.length, 'student')} in ${roster.name}.`),
    list('Not matched, so enter these grades by hand', unmatched, true),
    list('In the roster, with no matching submission', absent, false),
    ...target.fields,
    hint(site.upload),
    buttons(grades > 0 ? button(`Download ${counted(grades, 'grade')}`, saveGrades, MAIN) : '', button('Choose another roster', choose)),
  ] : [
    make('p', {}, `Add your roster, so that each grade gets ${format}’s own ID. ${site.roster} Then choose or drop that file here.`),
    hint(hasIds ? site.without : 'These submissions have no IDs, so they are matched by name.'),
    ...(hasIds ? target.fields : []),
    buttons(button('Choose roster', choose, MAIN), hasIds ? button('Download without a roster', saveGrades) : ''),
  ];
  onDrop(showDialog(`Export for ${format}`, ...contents), useRoster);
}

/** One row for each lab of each file. @param {Book} book */
export function showFiles({ summary, columns, rows, csv }) {
  const hasChallenges = rows.some((cells) => cells[columns.indexOf('challenges')]);
  const lines = rows.map((cells) => {
    const row = Object.fromEntries(columns.map((column, index) => [column, cells[index]]));
    const score = Number(row.questions) > 0 ? `${row.correct} of ${row.questions}` : '';
    const notes = row.problem ? `${row.file}: ${row.problem}` : [row.scripts, row.answers].filter(Boolean).join('; ');
    const challenges = hasChallenges ? [row.challenges && `${row.challenges_met} of ${row.challenges}`] : [];
    const shown = [row.name, row.lab, row.status, row.progress, row.points && `${row.points} of ${row.points_possible}`, row.attempts, score, ...challenges, notes];
    return make('tr', { className: row.problem ? 'problem' : '' }, ...shown.map((text) => make('td', {}, text)));
  });
  const last = hasChallenges ? ['Challenges met', 'Scripts and first answers'] : ['First answers'];
  const heads = ['Name', 'Lab', 'Status', 'Progress', 'Points', 'Attempts', 'Correct', ...last].map((text) => make('th', {}, text));
  const table = make('table', {}, make('tr', {}, ...heads), ...lines);
  const saveAll = button('Download CSV', () => save('submissions', csv), { ...MAIN, autofocus: true });
  showDialog('All files', hint(summary), make('div', { className: 'table', tabIndex: 0 }, table), buttons(saveAll)).className = 'widest';
}
