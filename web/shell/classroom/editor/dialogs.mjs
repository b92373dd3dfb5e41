// The lab editor's smaller dialogs, and the parts that its forms share.

import { make } from '../../make.mjs';
import { assign } from '../assign.mjs';
import { listPhrases } from '../phrases.mjs';
import { button, buttons, download, field, hint, linkField, MAIN, QUIET, say, showDialog } from '../widgets.mjs';

/** @import { Lab } from '../service.mjs' */

/** @param {number} number @param {string} text @param {string} about @param {Record<string, () => unknown>} tools by label @param {string} warning */
export function stepRow(number, text, about, tools, warning) {
  const controls = Object.entries(tools).map(([label, action]) => button(label, action, { ...QUIET, ariaLabel: `${label} step ${number}` }));
  return make('li', { className: 'step' }, make('span', {}, `${number}. `, make('bdi', {}, text.replaceAll('{{', '{')), make('small', {}, about), make('small', { className: 'warning' }, warning)), ...controls);
}

/** Shows a form that asks before Escape or the close button would lose what was typed. @param {string} title @param {(Node | string)[]} contents */
export function showForm(title, ...contents) {
  const dialog = showDialog(title, ...contents);
  let hasChanges = false;
  dialog.oninput = () => { hasChanges = true; };
  /** @param {Event} event */
  function warn(event) {
    if (!hasChanges) return;
    hasChanges = false;
    event.preventDefault();
    event.stopImmediatePropagation();
    say('Your changes aren’t saved. Close this again to discard them.');
  }
  dialog.oncancel = warn;
  dialog.querySelector('.close')?.addEventListener('click', warn, true);
  return dialog;
}

/** @typedef {{ language?: string, phrases?: Record<string, string> }} Translation */

/** @param {Translation} translation @param {(translation: Translation) => unknown} save @param {() => unknown} cancel */
export async function editPhrases({ language = '', phrases = {} }, save, cancel) {
  const tag = make('input', { value: language, placeholder: 'Such as de or zh-Hans', maxLength: 35 });
  const rows = (await listPhrases()).filter(([key, , , isRetired]) => !isRetired || key in phrases).map(([key, english, isForAssignments]) => {
    const input = make('input', { name: key, placeholder: `Key: ${key}`, maxLength: 300, dir: 'auto', value: phrases[key] ?? '' });
    const shown = field(english, input);
    shown.classList.toggle('long', english.length > 40);
    return { input, shown, isForAssignments };
  });
  const group = (/** @type {boolean} */ wanted) => make('div', { className: 'pair phrases' }, ...rows.filter((row) => row.isForAssignments === wanted).map((row) => row.shown));
  const typed = () => Object.fromEntries(rows.map(({ input }) => [input.name, input.value.trim()]).filter(([, text]) => text));
  showForm(
    'Translate',
    hint('Translate the lab’s buttons and messages, keeping any names in braces. Empty fields stay in English. Phrases don’t cover the scene, diagrams or boards, but a student’s browser can translate those.'),
    field('Language', tag),
    group(false),
    make('details', {}, make('summary', {}, 'The assignment’s bar and dialogs'), group(true)),
    buttons(button('Save phrases', () => save({ language: tag.value.trim() || undefined, phrases: typed() }), MAIN), button('Cancel', cancel)),
  ).className = 'wide';
}

/** @param {Lab} lab @param {() => unknown} edit @param {string[]} [warnings] */
export function showResult(lab, edit, warnings = []) {
  const notes = warnings.map((warning) => make('p', { className: 'warning' }, warning));
  const others = [button('Download lab file', () => download(lab.title, 'json', lab.file)), button('Edit this lab', edit)];
  if (!lab.link) return showDialog(lab.title, ...notes, hint('This lab is too large for a link. To play it, drop its file on the page.'), buttons(...others));
  const { shown, copy } = linkField(lab.link);
  showDialog(lab.title, ...notes, hint('To play the lab, open its link or drop its file on the page.'), shown, buttons(copy, button('Share as assignment', () => assign(lab)), ...others));
}

/** @param {Lab} lab */
export function previewLink({ link }) {
  if (!link) throw new Error('This lab is too large for a link. To preview it, download it and drop the file on the page.');
  return link;
}
