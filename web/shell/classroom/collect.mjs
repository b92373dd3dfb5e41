// The teacher drops submissions, and gets a table and a CSV.

import { whenReady } from '../loading.mjs';
import { make } from '../make.mjs';
import { ask } from './service.mjs';
import { attempt, button, buttons, download, hint, MAIN, pick, say, showDialog } from './widgets.mjs';

/** @typedef {{ name: string, file: File }} Named */

export const MOST_HAND_INS = 2000;
/** As in crates/classroom/src/hand_in.rs. */
const MOST_BYTES = 4 * 2 ** 20;

/** @param {Named[]} files */
export async function hasHandIn(files) {
  for (const { file } of files) {
    const head = await file.slice(0, 512).text().catch(() => '');
    if (head.replaceAll('\0', '').includes('data-switchyard-hand-in')) return true;
  }
  return false;
}

export function pickHandIns() {
  pick({}, (files) => collect(files.map((file) => ({ name: file.name, file }))));
}

/** @param {Named[]} all */
export async function collect(all) {
  await whenReady;
  // The folder may hold the CSV of an earlier check.
  const files = all.filter(({ name }) => !/\.csv$/i.test(name));
  if (all.length > MOST_HAND_INS) return say(`You can check up to ${MOST_HAND_INS} submissions at a time. For more, use the command line.`);
  const bar = make('progress', { max: files.length, value: 0, ariaLabel: 'Submissions checked' });
  const dialog = showDialog('Checking submissions', bar);
  await attempt(async () => {
    for (const { name, file } of files) {
      if (!dialog.isConnected) break;
      const bytes = await file.slice(0, MOST_BYTES + 1).arrayBuffer().catch(() => undefined);
      await ask({ check: name }, bytes && new Blob([bytes]));
      bar.value += 1;
    }
  });
  await attempt(async () => {
    const book = await ask('finish');
    if (dialog.isConnected && bar.value === files.length) showTable(book);
  });
}

/** @param {{ summary: string, columns: string[], rows: string[][], csv: string }} book */
function showTable({ summary, columns, rows, csv }) {
  const hasChallenges = rows.some((cells) => cells[columns.indexOf('challenges')]);
  const lines = rows.map((cells) => {
    const row = Object.fromEntries(columns.map((column, index) => [column, cells[index]]));
    const score = Number(row.questions) > 0 ? `${row.correct} of ${row.questions}` : '';
    const notes = row.problem ? `${row.file}: ${row.problem}` : [row.scripts, row.answers].filter(Boolean).join('; ');
    const challenges = hasChallenges ? [row.challenges && `${row.challenges_met} of ${row.challenges}`] : [];
    const shown = [row.name, row.lab, row.status, row.progress, row.attempts, score, ...challenges, notes];
    return make('tr', { className: row.problem ? 'problem' : '' }, ...shown.map((text) => make('td', {}, text)));
  });
  const last = hasChallenges ? ['Challenges met', 'Scripts on hidden seeds, and first answers'] : ['First answers'];
  const heads = ['Name', 'Lab', 'Status', 'Progress', 'Attempts', 'Correct', ...last].map((text) => make('th', {}, text));
  const table = make('table', {}, make('tr', {}, ...heads), ...lines);
  const save = button('Download CSV', () => download('submissions', 'csv', csv), { ...MAIN, autofocus: true });
  showDialog('Submissions', hint(summary), make('div', { className: 'table', tabIndex: 0 }, table), buttons(save)).className = 'widest';
}
