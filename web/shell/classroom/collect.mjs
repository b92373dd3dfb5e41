// The class page: the teacher adds submissions, and several workers check them.

import { whenReady } from '../loading.mjs';
import { make } from '../make.mjs';
import { cores } from '../workers.mjs';
import { exportControls, showFiles } from './export.mjs';
import { isClassOpen } from './loader.mjs';
import { ask, connect } from './service.mjs';
import { counted, summary } from './summary.mjs';
import { isZip, LIMITS, listUploads } from './uploads.mjs';
import { button, buttons, closeDialog, field, hint, MAIN, pick, showDialog, showPage } from './widgets.mjs';

/** @import { Book } from './types.js' */
/** @import { Named } from './uploads.mjs' */
/** @import { Entry } from './zip.mjs' */

const MOST_WORKERS = 8;
/** Each worker starts by simulating the labs for itself, which only pays off with this many files. */
const FILES_PER_WORKER = 10;

/** The result of each file as JSON, so that a file that is added twice counts once. @type {Set<string>} */
const results = new Set();
/** The name of the zip, while all results come from it. */
let source = '';
/** @type {Book | undefined} */
let book;
/** @type {Promise<unknown>} */
let queue = Promise.resolve();

/** Adds files to the class page. If it was closed, they start a new class. @param {Named[]} files */
export function collect(files) {
  queue = queue.then(async () => {
    await whenReady;
    if (!isClassOpen()) {
      results.clear();
      book = undefined;
    }
    const entries = await listUploads(files);
    if (entries.length === 0) throw new Error('No submissions were found. To use a roster, click Export.');
    source = results.size === 0 && files.length === 1 && isZip(files[0]) ? files[0].name : '';
    const checked = await checkAll(entries);
    for (const result of checked) results.add(result);
    book = await ask({ summarize: [...results].map((result) => JSON.parse(result)) });
    if (isClassOpen()) showClass(0, checked.length < entries.length ? `Stopped after ${checked.length} of ${entries.length} files, so these results are incomplete.` : '');
  }).catch((error) => showClass(0, error.message));
}

/** @param {Entry[]} entries */
async function checkAll(entries) {
  const bar = make('progress', { max: entries.length, value: 0, ariaLabel: 'Files checked' });
  const count = make('p', {}, `0 of ${counted(entries.length, 'file')}`);
  const pool = Array.from({ length: Math.min(cores(), MOST_WORKERS, Math.ceil(entries.length / FILES_PER_WORKER)) }, connect);
  const pending = entries.entries();
  /** @type {string[]} */
  const checked = [];
  /** @param {ReturnType<typeof connect>} worker */
  async function work(worker) {
    for (const [index, { name, read }] of pending) {
      if (!bar.isConnected) return;
      const refuse = (/** @type {Error} */ error) => worker.ask({ check: { name, problem: error.message } });
      const check = (/** @type {Blob} */ file) => bar.isConnected && worker.ask({ check: { name } }, file).catch((error) => {
        // The file may have crashed the worker, so the others get a fresh one.
        worker.stop();
        return refuse(error);
      });
      const result = await read().then(check, refuse);
      checked[index] = JSON.stringify(result);
      bar.value += 1;
      count.textContent = `${bar.value} of ${counted(entries.length, 'file')}`;
    }
  }
  try {
    await new Promise((resolve, reject) => {
      const stop = button('Stop', () => resolve(undefined));
      frame('Checking submissions…', 'Each one is replayed to verify its score.', make('div', { className: 'empty' }, bar, count, stop)).addEventListener('close', resolve);
      Promise.all(pool.map(work)).then(resolve, reject);
    });
  } finally {
    bar.remove();
    for (const worker of pool) worker.stop();
  }
  return checked.filter(Boolean);
}

/** @param {string} title @param {string} subtitle @param {(Node | string)[]} contents */
function frame(title, subtitle, ...contents) {
  closeDialog();
  window.wasmBindings.switchyard_act('"pause"');
  const leave = () => window.wasmBindings.switchyard_act('{"lab":"show_list"}');
  return showPage({ id: 'class', title, subtitle, back: 'Back to Learn', leave }, ...contents);
}

function paste() {
  const text = make('textarea', { className: 'link', rows: 6 });
  function add() {
    const parts = text.value.split(/(?=BEGIN-SWITCHYARD-SUBMISSION)/).filter((part) => part.startsWith('BEGIN-'));
    if (parts.length === 0) throw new Error('A submission starts with the line BEGIN-SWITCHYARD-SUBMISSION.');
    collect(parts.map((part, index) => ({ name: `Pasted text ${results.size + index + 1}`, file: new Blob([part]) })));
  }
  showDialog('Paste submissions', hint('Students who can’t download a file send text instead. You can paste several at once.'), field('Text', text), buttons(button('Add', add, MAIN)));
}

/** The files that don't count, and other reasons to look twice. @param {string[]} warnings */
function problems(warnings) {
  const files = book?.problems ?? [];
  const lost = files.filter(({ status }) => status !== 'OtherLabs').map(({ file, problem }) => `${file}: ${problem}`);
  const doubts = [...files.filter(({ status }) => status === 'OtherLabs').map(({ file, problem }) => `${file} is counted. ${problem}`), ...warnings];
  const all = [...lost, ...doubts];
  if (all.length === 0) return '';
  const title = [lost.length > 0 && `${counted(lost.length, 'file')} couldn’t be counted`, doubts.length > 0 && counted(doubts.length, 'warning')].filter(Boolean).join(', ');
  return make('details', { className: 'problems', open: all.length <= 3 || !book?.classes.length }, make('summary', {}, title), make('ul', { tabIndex: 0 }, ...all.map((text) => make('li', {}, text))));
}

/**
 * @param {number} [index] of the assignment, if the files belong to several
 * @param {string} [problem]
 */
export function showClass(index = 0, problem = '') {
  const shown = book?.classes[index];
  const add = button('Add submissions', () => pick({}, (files) => collect(files.map((file) => ({ name: file.name, file })))), shown ? {} : MAIN);
  const tools = [add, button('Paste text', paste), book?.rows.length ? button('All files', () => book && showFiles(book)) : ''];
  const notes = [problem && make('p', { className: 'problems', role: 'alert' }, problem), problems(shown?.warnings ?? [])];
  const privacy = 'These files never leave this browser.';
  if (!book || !shown) {
    const drop = make('div', { className: 'empty' }, make('h2', {}, 'Drop the zip from your course site here'), make('p', {}, `Single files and folders work too. ${LIMITS}`), buttons(...tools));
    return frame('Check submissions', privacy, ...notes, drop);
  }
  const files = `${counted(shown.files, 'submission')} from ${counted(shown.students.length, 'student')}`;
  const choice = make('select', { onchange: () => showClass(choice.selectedIndex).querySelector('select')?.focus() },
    ...book.classes.map((one) => make('option', { selected: one === shown }, `${one.title} (${counted(one.students.length, 'student')})`)));
  const isOnly = book.classes.length === 1;
  return frame(
    shown.headline,
    `${(isOnly && source) || shown.title} has ${files}. Each student is counted once.`,
    isOnly ? '' : make('label', { className: 'problems' }, `These files belong to ${book.classes.length} assignments. Show `, choice),
    ...notes,
    summary(shown),
    make('footer', {}, ...tools, make('p', {}, privacy), ...exportControls(shown, index)),
  );
}
