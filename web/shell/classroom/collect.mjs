// The class page: the teacher adds submissions, and sees their summary.

import { whenReady } from '../loading.mjs';
import { make } from '../make.mjs';
import { options } from '../options.mjs';
import { assignmentIn } from './address.mjs';
import { checkAll } from './checking.mjs';
import { exportControls, showFiles } from './export.mjs';
import { emptyClass, keepClass, loadClass } from './kept-class.mjs';
import { isClassOpen } from './loader.mjs';
import { ask, fetchLab, keep } from './service.mjs';
import { counted, summary } from './summary.mjs';
import { isZip, LIMITS, listUploads } from './uploads.mjs';
import { button, buttons, closeDialog, confirmDialog, field, hint, MAIN, pick, showBar, showDialog, showPage } from './widgets.mjs';

/** @import { Kept } from './kept-class.mjs' */
/** @import { Book } from './types.js' */
/** @import { Named } from './uploads.mjs' */

/** @typedef {'page' | 'bar' | null} View how the class is shown, which a reload restores */

let kept = emptyClass();
let isStored = true;
/** @type {Book | undefined} */
let book;
/** @type {Promise<unknown> | undefined} */
let queue;

/** Runs one task at a time, after restoring this tab's class. @param {() => unknown} task */
function inTurn(task) {
  const report = (/** @type {Error} */ error) => showClass(0, error.message);
  queue ??= whenReady.then(loadClass).then(update).catch(report);
  queue = queue.then(task).catch(report);
  return queue;
}

/** @param {Partial<Kept>} changes */
async function update(changes) {
  kept = { ...kept, ...changes };
  isStored = await keepClass(kept);
  book = kept.results.length > 0 ? await ask({ summarize: [kept.results.map((result) => JSON.parse(result)), kept.rubrics] }) : undefined;
}

export const openClass = () => inTurn(() => showClass());

/** @param {View} view */
export const resumeClass = (view) => inTurn(() => (view === 'page' ? showClass() : showClassBar()));

/** Adds files to the class. @param {Named[]} files */
export function collect(files) {
  inTurn(async () => {
    const entries = await listUploads(files);
    if (entries.length === 0) throw new Error('No submissions were found. To use a roster, click Export.');
    const checked = await checkAll(entries, (progress) => frame('Checking submissions…', 'Each one is replayed to verify its score.', progress));
    await update({
      results: [...new Set([...kept.results, ...checked])],
      source: kept.results.length === 0 && files.length === 1 && isZip(files[0]) ? files[0].name : '',
      warning: checked.length < entries.length ? `Stopped after ${checked.length} of ${entries.length} files, so these results are incomplete.` : '',
    });
    const titles = new Set(checked.map((result) => JSON.parse(result).rows[0].assignment));
    if (isClassOpen()) showClass(Math.max(0, book?.classes.findIndex(({ title }) => titles.has(title)) ?? 0));
    else showClassBar();
  });
}

/** @param {View} view @param {(Node | string)[]} bar */
function setView(view, ...bar) {
  if (!options.framed) keep('sessionStorage', 'class-view', view);
  showBar('Class', ...bar);
}

/** Leads back to the class while its page is closed. */
function showClassBar() {
  if (!book) return setView(null);
  const text = make('p', {}, make('b', {}, 'Your class'), ` has ${counted(kept.results.length, 'file')}.`);
  setView('bar', text, button('Show class', openClass), button('×', () => setView(null), { ariaLabel: 'Hide' }));
}

/** @param {string} title @param {string} subtitle @param {(Node | string)[]} contents */
function frame(title, subtitle, ...contents) {
  closeDialog();
  setView('page');
  window.wasmBindings.switchyard_act('"pause"');
  const leave = () => window.wasmBindings.switchyard_act('{"lab":"show_list"}');
  const page = showPage({ id: 'class', title, subtitle, back: 'Back to Learn', leave }, ...contents);
  page.addEventListener('close', showClassBar);
  return page;
}

function paste() {
  const text = make('textarea', { className: 'link', rows: 6 });
  function add() {
    const parts = text.value.split(/(?=BEGIN-SWITCHYARD-SUBMISSION)/).filter((part) => part.startsWith('BEGIN-'));
    if (parts.length === 0) throw new Error('A submission starts with the line BEGIN-SWITCHYARD-SUBMISSION.');
    collect(parts.map((part, index) => ({ name: `Pasted text ${kept.results.length + index + 1}`, file: new Blob([part]) })));
  }
  showDialog('Paste submissions', hint('Students who can’t download a file send text instead. You can paste several at once.'), field('Text', text), buttons(button('Add', add, MAIN)));
}

function askForAssignment() {
  const link = make('textarea', { className: 'link', rows: 4 });
  async function grade() {
    const given = assignmentIn(link.value.trim());
    if (!given) throw new Error('That isn’t an assignment’s link. The right one contains “assignment=”.');
    const assignment = await ask({ open: given });
    const withFile = async (/** @type {{ name?: string }} */ lab) => (lab.name ? { file: await (await fetchLab(lab.name)).text() } : lab);
    const rubric = await ask({ rubric: { ...assignment, labs: await Promise.all(assignment.labs.map(withFile)) } });
    // A second link with the same title corrects the first.
    await inTurn(() => update({ rubrics: [...kept.rubrics.filter(({ title }) => title !== rubric.title), rubric] }).then(() => showClass()));
  }
  const help = hint('Paste the link that your students opened. A lab then only earns points if it has the same goals as yours.');
  showDialog('Add the assignment', help, field('Link', link), buttons(button('Grade', grade, MAIN)));
}

function startNewClass() {
  const start = () => inTurn(() => update(emptyClass()).then(() => showClass()));
  confirmDialog('Start a new class?', 'This removes all results from this page, including pasted submissions. Export the grades first if you need them.', 'Remove the results', closeDialog, start);
}

/** The work that doesn't count, and other reasons to look twice. @param {string[]} warnings */
function problems(warnings) {
  const rows = book?.problems ?? [];
  const lost = new Set(rows.map(({ file }) => file)).size;
  const all = [...rows.map(({ file, problem }) => `${file}: ${problem}`), ...warnings];
  if (all.length === 0) return '';
  const title = [lost > 0 && `${counted(lost, 'file')} with a problem`, warnings.length > 0 && counted(warnings.length, 'warning')].filter(Boolean).join(', ');
  return make('details', { className: 'problems', open: all.length <= 3 || !book?.classes.length }, make('summary', {}, title), make('ul', { tabIndex: 0 }, ...all.map((text) => make('li', {}, text))));
}

/**
 * @param {number} [index] of the assignment, if the files belong to several
 * @param {string} [problem]
 */
function showClass(index = 0, problem = kept.warning) {
  const shown = book?.classes[index];
  const missing = book?.missing.join(' ');
  const add = button('Add submissions', () => pick({}, (files) => collect(files.map((file) => ({ name: file.name, file })))), shown || missing ? {} : MAIN);
  const assignment = button('Add the assignment', askForAssignment, missing ? MAIN : {});
  const tools = [add, button('Paste text', paste), book ? button('All files', () => book && showFiles(book)) : '', kept.results.length > 0 ? button('New class', startNewClass) : ''];
  const notes = [problem && make('p', { className: 'problems', role: 'alert' }, problem), problems(shown?.warnings ?? [])];
  const privacy = `These files never leave this browser.${isStored ? '' : ' The results can’t be saved, so export the grades before you reload.'}`;
  if (!book || !shown) {
    const prompt = missing
      ? [make('h2', {}, 'Which labs did you assign?'), make('p', {}, missing), assignment]
      : [make('h2', {}, 'Drop the zip from your course site here'), make('p', {}, `Single files and folders work too. ${LIMITS}`)];
    return frame('Check submissions', privacy, ...notes, make('div', { className: 'empty' }, ...prompt, buttons(...tools)));
  }
  const files = `${counted(shown.files, 'submission')} from ${counted(shown.students.length, 'student')}`;
  const choice = make('select', { onchange: () => showClass(choice.selectedIndex).querySelector('select')?.focus() },
    ...book.classes.map((one) => make('option', { selected: one === shown }, `${one.title} (${counted(one.students.length, 'student')})`)));
  const graded = kept.rubrics.length > 0 ? ` Graded against your assignment ${kept.rubrics.map(({ title }) => `“${title}”`).join(' and ')}.` : '';
  const isOnly = book.classes.length === 1;
  return frame(
    shown.headline,
    `${(isOnly && !missing && kept.source) || shown.title} has ${files}. Each student is counted once.${graded}`,
    isOnly ? '' : make('label', { className: 'problems' }, `These files belong to ${book.classes.length} assignments. Show `, choice),
    missing ? make('p', { className: 'problems', role: 'alert' }, `${missing} Add the assignment to score them.`) : '',
    ...notes,
    summary(shown),
    make('footer', {}, ...tools, assignment, make('p', {}, privacy), exportControls(shown, index)),
  );
}
