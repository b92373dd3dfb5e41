// Exports a class's grades for Canvas, Moodle or a spreadsheet, and shows the table of all files.

import { make } from '../make.mjs';
import { options } from '../options.mjs';
import { ask } from './service.mjs';
import { counted } from './summary.mjs';
import { MOST_BYTES } from './uploads.mjs';
import { button, buttons, copyField, download, hint, MAIN, onDrop, pick, showDialog } from './widgets.mjs';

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
    upload: 'In Moodle, open Grades and import this CSV file. Identify users by ID number or email address, and map the points or the percentage to your grade item.',
  },
};

let format = 'Canvas';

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
  return [
    make('div', { className: 'format', role: 'radiogroup', ariaLabel: 'Format' }, 'Format', make('div', {}, ...choices)),
    button(`Export ${counted(shown.students.length, 'grade')}`, () => showExport(shown, index), MAIN),
  ];
}

/** @param {Class} shown @param {number} index @param {File} [roster] */
async function showExport(shown, index, roster) {
  const { csv, grades, unmatched, absent, scaled_to: scaledTo } = await ask({ export: [index, format.toLowerCase(), Boolean(roster)] }, roster?.slice(0, MOST_BYTES + 1));
  const site = SITES[format];
  const saveGrades = () => save(`${shown.title} ${site ? format : ''} grades`, csv);
  if (!site) return saveGrades();
  const useRoster = (/** @type {File[]} */ [file]) => showExport(shown, index, file);
  const choose = () => pick({ multiple: false, accept: '.csv,.txt' }, useRoster);
  /** @param {string} title @param {string[]} lines @param {boolean} open */
  const list = (title, lines, open) => (lines.length === 0 ? '' : make('details', { open },
    make('summary', { className: open ? 'warning' : '' }, `${title} (${lines.length})`),
    make('ul', { className: 'rows table', tabIndex: 0 }, ...lines.map((line) => make('li', {}, make('span', {}, line))))));
  const hasIds = shown.version > 1;
  const contents = roster ? [
    make('p', {}, `Matched ${grades} of ${counted(shown.students.length, 'student')} in ${roster.name}.${scaledTo ? ` Scores are scaled to the assignment’s ${counted(scaledTo, 'point')}.` : ''}`),
    list('Not matched, so enter these grades by hand', unmatched, true),
    list('In the roster, with no matching submission', absent, false),
    hint(site.upload),
    buttons(grades > 0 ? button(`Download ${counted(grades, 'grade')}`, saveGrades, MAIN) : '', button('Choose another roster', choose)),
  ] : [
    make('p', {}, `Add your roster, so that each grade gets ${format}’s own ID. ${site.roster} Then choose or drop that file here.`),
    hint(hasIds ? site.without : 'These submissions have no IDs, so they are matched by name.'),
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
    const shown = [row.name, row.lab, row.status, row.progress, row.attempts, score, ...challenges, notes];
    return make('tr', { className: row.problem ? 'problem' : '' }, ...shown.map((text) => make('td', {}, text)));
  });
  const last = hasChallenges ? ['Challenges met', 'Scripts and first answers'] : ['First answers'];
  const heads = ['Name', 'Lab', 'Status', 'Progress', 'Attempts', 'Correct', ...last].map((text) => make('th', {}, text));
  const table = make('table', {}, make('tr', {}, ...heads), ...lines);
  const saveAll = button('Download CSV', () => save('submissions', csv), { ...MAIN, autofocus: true });
  showDialog('All files', hint(summary), make('div', { className: 'table', tabIndex: 0 }, table), buttons(saveAll)).className = 'widest';
}
