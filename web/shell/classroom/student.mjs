// The student opens an assignment's link, plays its labs, and saves a submission.

import { whenReady } from '../loading.mjs';
import { make } from '../make.mjs';
import { options } from '../options.mjs';
import { ask, fetchLab, keep, load } from './service.mjs';
import { attempt, button, buttons, closeDialog, download, field, hint, MAIN, say, showBar, showDialog } from './widgets.mjs';

/** @import { Lab } from './service.mjs' */
/** @typedef {Lab & { name?: string, attempts: string[][], isFinished: boolean }} Work */

/** As in crates/classroom/src/hand_in.rs. */
const MOST_ATTEMPTS = 50;

/** @type {{ key: string, title: string, name: string, labs: Work[] } | undefined} */
let current;

/** Opens the assignment in the address, or the one that this tab had before a reload. */
export function watchAssignments() {
  if (options.framed) return;
  const inAddress = () => (/[#&]assignment=/.test(location.hash) ? location.hash : undefined);
  const first = inAddress();
  const kept = load('sessionStorage', 'assignment');
  whenReady.then(() => attempt(() => (first ? open(first).then(showLabs) : kept && open(kept))));
  addEventListener('hashchange', () => {
    const link = inAddress();
    if (link) whenReady.then(() => attempt(() => open(link).then(showLabs)));
  });
}

/** @param {string} file the text of a lab */
export const isAssigned = (file) => current?.labs.some((work) => work.file === file) ?? false;

/** @param {string} link */
async function open(link) {
  const assignment = await ask({ open: link });
  const key = `work-${JSON.stringify(assignment)}`;
  /** @type {typeof current | null} */
  const earlier = load('localStorage', key);
  /** @type {Work[]} */
  const labs = [];
  for (const { name, file } of assignment.labs) {
    const lab = await ask('read_lab', name ? await (await fetchLab(name)).blob() : new Blob([file]));
    // Moves make sense only in the lab file in which they were made.
    labs.push(earlier?.labs.find((work) => work.file === lab.file) ?? { ...lab, name, attempts: [], isFinished: false });
  }
  current = { key, title: assignment.title, name: earlier?.name ?? '', labs };
  keep('sessionStorage', 'assignment', link);
  update();
}

/**
 * Saves the work, and returns whether that is possible.
 * @param {boolean} [isAtEnd] whether the lab on the page has just ended
 */
function update(isAtEnd = false) {
  if (!current) return false;
  const finished = current.labs.filter((lab) => lab.isFinished).length;
  const leave = button('×', () => {
    current = undefined;
    keep('sessionStorage', 'assignment', null);
    showBar('Assignment');
  }, { ariaLabel: 'Close assignment' });
  const next = isAtEnd ? button('Next assigned lab', showLabs, MAIN) : button('Show assignment', showLabs);
  const show = finished === current.labs.length ? button('Submit work', showLabs, MAIN) : next;
  showBar('Assignment', make('p', {}, make('b', {}, `${finished} of ${current.labs.length} finished`), ` ${current.title}`), show, leave);
  return keep('localStorage', current.key, { name: current.name, labs: current.labs });
}

/**
 * Called by the app after each move. Going back and choosing differently starts another attempt.
 * @param {string} file
 * @param {string[]} moves
 * @param {boolean} isFinished
 */
export function played(file, moves, isFinished) {
  const lab = current?.labs.find((work) => work.file === file);
  if (!lab || moves.length === 0) return;
  // The app keeps only the latest choice of each setting, so those moves don't tell attempts apart.
  const way = (/** @type {string[]} */ all) => all.filter((move) => !move.startsWith('s')).map((move) => `${move}\n`).join('');
  // Nor does running another script in the same step.
  const step = (/** @type {string[]} */ all) => (all.at(-1)?.startsWith('x') ? way(all.slice(0, -1)) : undefined);
  const continued = lab.attempts.findIndex((other) => way(moves).startsWith(way(other)) || (step(moves) ?? null) === step(other));
  if (continued >= 0) lab.attempts[continued] = moves;
  else if (!lab.attempts.some((other) => way(other).startsWith(way(moves)))) lab.attempts[Math.min(lab.attempts.length, MOST_ATTEMPTS - 1)] = moves;
  lab.isFinished ||= isFinished;
  update(isFinished);
}

function showLabs() {
  if (!current) return;
  const assignment = current;
  const next = assignment.labs.find((lab) => !lab.isFinished);
  const rows = assignment.labs.map((lab) => {
    const unfinished = lab.isFinished ? undefined : lab.attempts.at(-1);
    const start = () => {
      closeDialog();
      const path = unfinished ? `&path=${unfinished.map(encodeURIComponent).join(',')}` : '';
      window.wasmBindings.switchyard_open_link((lab.name ? `v=1&lab=${lab.name}` : lab.link ?? '') + path);
    };
    const [state, label] = lab.isFinished ? ['Finished', 'Try again'] : unfinished ? ['Started', 'Continue'] : ['', 'Start'];
    return make('li', {}, make('span', {}, lab.title), hint(state), button(label, start, { ariaLabel: `${label}: ${lab.title}`, ...(lab === next && MAIN) }));
  });
  const name = make('input', { maxLength: 100, autocomplete: 'name', value: assignment.name });
  name.oninput = () => { assignment.name = name.value; };
  name.onchange = () => update();

  async function handIn() {
    say('Replaying your attempts…');
    const labs = assignment.labs.map(({ file, attempts }) => ({ file, attempts }));
    const page = await ask({ hand_in: { name: name.value.trim(), title: assignment.title, labs } });
    download(`${name.value} ${assignment.title}`, 'html', page);
    const unfinished = assignment.labs.filter((lab) => !lab.isFinished).map((lab) => lab.title);
    const warning = unfinished.length > 0 ? ` You haven’t finished: ${unfinished.join(', ')}.` : '';
    say(`Saved. Send the file to your teacher without changing it.${warning}`);
  }

  function erase() {
    if (!confirm('Erase your name and all attempts from this browser?')) return;
    assignment.name = '';
    for (const lab of assignment.labs) Object.assign(lab, { attempts: [], isFinished: false });
    showLabs();
  }

  const where = update() ? 'Your work stays in this browser until you send it.' : 'This browser can’t save your work, so keep this tab open.';
  showDialog(
    assignment.title,
    hint(`Your submission lists every attempt, and scores your first answer to each question. ${where}`),
    make('ol', { className: 'rows' }, ...rows),
    field('Your name', name),
    buttons(button('Download submission', handIn, next ? {} : MAIN), button('Erase my work', erase)),
  );
}
