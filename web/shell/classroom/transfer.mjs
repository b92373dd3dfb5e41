// How a student's work leaves the page and comes back: as a file, as text or as a link.

import { make } from '../make.mjs';
import { options } from '../options.mjs';
import { MOST_CHARACTERS } from './address.mjs';
import { phrase } from './phrases.mjs';
import { ask } from './service.mjs';
import { MOST_BYTES } from './uploads.mjs';
import { button, buttons, copyField, download, field, hint, MAIN, onDrop, pick, QUIET, say, showDialog } from './widgets.mjs';
import { saved } from './work.mjs';

/** @import { Work } from './work.mjs' */

/** Says how long the work will last here. @param {Work} work @param {() => unknown} back */
export function storageNotice(work, back) {
  if (!work.isStored) return make('p', { className: 'warning' }, phrase('storage_blocked'));
  if (!options.framed) return hint(phrase('saved_here'));
  // Temporary storage looks just like the lasting kind, so every frame warns.
  return make('div', {},
    make('p', { className: 'fine warning' }, phrase('frame_warning')),
    buttons(button(phrase('separate_tab'), () => showWorkLink(work, back), QUIET), button(phrase('download_backup'), () => showSubmission(work, true, back), QUIET)));
}

/**
 * A page can't find out whether a download was blocked, so the text is always offered too.
 * @param {Work} work @param {boolean} downloads @param {() => unknown} back
 */
export async function showSubmission(work, downloads, back) {
  if (work.version > 2 && !(work.student.name.trim() && work.student.id.trim())) throw new Error(phrase('name_needed'));
  say(phrase('replaying'));
  const { page, text } = await work.handIn();
  const unfinished = work.labs.filter((lab) => !work.isFinished(lab)).map(({ title, standing }) => (work.version > 1 && standing?.remark ? `${title} (${standing.remark})` : title));
  const warning = unfinished.length > 0 ? ` ${phrase('unfinished', { labs: unfinished.join(', ') })}` : '';
  if (downloads) download(`${work.student.id} ${work.student.name} ${work.title}`, 'html', page);
  if (downloads && !options.framed) return say(`${phrase('send_file')}${warning}`);
  const blocked = downloads ? `${phrase('download_blocked')} ` : '';
  const { shown, copy } = copyField(phrase('submission'), text, phrase('copy_text'), phrase('copied'));
  showDialog(phrase('submit_title'), make('p', {}, `${blocked}${phrase('send_text')}${warning}`), shown, buttons(copy, button(phrase('back'), back)));
}

/** @param {Work} work @param {() => unknown} back */
export async function showWorkLink(work, back) {
  const hash = `${work.link}&${await ask({ pack_work: work.labs.map(saved) })}`;
  if (hash.length >= MOST_CHARACTERS) throw new Error('Your work is too large for a link. Use Show as text to keep it.');
  const { href } = Object.assign(new URL(location.href), { search: '', hash });
  const { shown, copy } = copyField(phrase('link'), href, phrase('copy_link'), phrase('copied'));
  const open = button(phrase('new_tab'), () => window.open(href) ?? say('This page can’t open tabs. Copy the link, and paste it into a new tab.'));
  const about = hint(phrase('work_link_help'));
  showDialog(phrase('work_link'), about, shown, buttons(copy, open, button(phrase('back'), back)));
}

/** @param {Work} work @param {() => unknown} back */
export function showResume(work, back) {
  /** @param {Blob[]} files */
  async function resume([file]) {
    say(phrase('reading'));
    const { version = 1, title, name, id = '', partner, labs } = await ask('read_hand_in', file.slice(0, MOST_BYTES + 1));
    const titles = await Promise.all(labs.map(async (/** @type {{ file: string }} */ lab) => (await ask('read_lab', new Blob([lab.file]))).title));
    const isSame = title === work.title && version === work.version && String(titles) === String(work.labs.map((lab) => lab.title));
    if (!isSame) throw new Error(`That submission is for another assignment, “${title}”.`);
    const own = work.student.id.trim();
    if (own && ![id, partner?.id].some((one) => one?.toLowerCase() === own.toLowerCase())) throw new Error(`That submission has the ID ${id}, but the work here has ${own}. Correct the ID, or click Switch student first.`);
    await work.resume(labs);
    work.student = { ...work.student, name, id, ...(partner && { partnerName: partner.name, partnerId: partner.id }), time: Date.now() };
    await back();
    say(phrase('resumed'));
  }
  const text = make('textarea', { className: 'link', rows: 3 });
  const dialog = showDialog(
    phrase('resume_title'),
    hint(phrase('resume_help')),
    field(phrase('paste_text'), text),
    buttons(button(phrase('choose_file'), () => pick({ multiple: false }, resume), MAIN), button(phrase('use_text'), () => resume([new Blob([text.value])])), button(phrase('back'), back)),
  );
  onDrop(dialog, resume);
}
