// The teacher picks labs and gets a link.

import { make } from '../make.mjs';
import { openClass } from './collect.mjs';
import { ask, fetchLab, keep, load } from './service.mjs';
import { attempt, button, buttons, field, hint, linkField, MAIN, pick, showDialog } from './widgets.mjs';

/** @import { Lab } from './service.mjs' */

/** @param {Lab} [recorded] starts out checked */
export function assign(recorded) {
  /** @type {Lab[]} */
  const own = load('sessionStorage', 'own-labs') ?? [];
  /** @type {Map<HTMLInputElement, { name: string } | { file: string }>} */
  const choices = new Map();
  /** @type {Map<string, HTMLElement>} */
  const groups = new Map();
  /** @type {string[]} */
  const titles = [];
  const list = make('div', { className: 'chapters' });
  const title = make('input', { maxLength: 100, placeholder: 'Week 3: Scheduling' });

  /** @param {string} chapter @param {string} label @param {{ name: string } | { file: string }} lab */
  function offer(chapter, label, lab, checked = false) {
    const group = groups.get(chapter) ?? list.appendChild(make('fieldset', {}, make('legend', {}, chapter)));
    const box = make('input', { type: 'checkbox', checked });
    groups.set(chapter, group);
    // Versions of one lab, or several handouts, may have the same title.
    titles.push(`${chapter} ${label}`);
    const count = titles.filter((other) => other === titles.at(-1)).length;
    choices.set(box, lab);
    group.append(make('label', {}, box, count > 1 ? `${label} (${count})` : label));
  }

  /** @param {Lab} lab */
  function add(lab) {
    if (!lab.link) throw new Error(`“${lab.title}” is too large for a link.`);
    const known = [...choices].find(([, other]) => 'file' in other && other.file === lab.file);
    if (known) known[0].checked = true;
    else {
      offer('Your labs', lab.title, { file: lab.file }, true);
      own.push(lab);
      keep('sessionStorage', 'own-labs', own);
    }
  }

  async function share() {
    const labs = [...list.querySelectorAll('input')].filter((box) => box.checked).map((box) => choices.get(box));
    const { shown, copy } = linkField(await ask({ assign: { version: 4, title: title.value.trim(), labs } }));
    const next = hint('Students open the link, do the labs, and send you one file each. The link also works in a frame on your course page. To check the files, drop them or your course site’s zip on this page.');
    showDialog(title.value, next, shown, buttons(copy));
  }

  const addFiles = () => pick({ accept: '.json' }, async (files) => {
    for (const file of files) add(await ask('read_lab', file));
  });
  const dialog = showDialog(
    'Share as assignment',
    hint('The link contains the whole assignment, so it needs no server and no accounts.'),
    field('Title', title),
    list,
    buttons(button('Create link', share, MAIN), button('Add a lab file', addFiles), button('Check submissions', openClass)),
  );
  dialog.className = 'wide';
  for (const lab of own) offer('Your labs', lab.title, { file: lab.file });
  attempt(() => recorded && add(recorded));
  attempt(async () => {
    for (const { name, title, chapter, edition } of await (await fetchLab('index')).json()) {
      // The edition is pinned, so that the whole class plays the same lab.
      if (chapter) offer(chapter, title, { name: edition ? `${name}.${edition}` : name });
    }
  });
}
