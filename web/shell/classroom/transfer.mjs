// How a student's work leaves the page and comes back: as a file, as text or as a link.

import { make } from '../make.mjs';
import { options } from '../options.mjs';
import { MOST_CHARACTERS } from './address.mjs';
import { ask } from './service.mjs';
import { MOST_BYTES } from './uploads.mjs';
import { button, buttons, copyField, download, field, hint, MAIN, onDrop, pick, QUIET, say, showDialog } from './widgets.mjs';
import { saved } from './work.mjs';

/** @import { Work } from './work.mjs' */

/** Says how long the work will last here. @param {Work} work @param {() => unknown} back */
export function storageNotice(work, back) {
  if (!work.isStored) return make('p', { className: 'warning' }, 'Your work can’t be saved here, because storage is blocked. Before you close or reload this page, click Link to my work.');
  if (!options.framed) return hint('Your work is saved in this browser, which may clear it. To be safe, download your submission when you stop, and resume from it later.');
  // Temporary storage looks just like the lasting kind, so every frame warns.
  return make('div', {},
    make('p', { className: 'fine warning' }, 'Safari, and any browser on an iPhone or iPad, erases the work in this frame when it quits. Use a separate tab, or download a backup when you stop.'),
    buttons(button('Use a separate tab', () => showWorkLink(work, back), QUIET), button('Download a backup', () => showSubmission(work, true, back), QUIET)));
}

/**
 * A page can't find out whether a download was blocked, so the text is always offered too.
 * @param {Work} work @param {boolean} downloads @param {() => unknown} back
 */
export async function showSubmission(work, downloads, back) {
  say('Replaying your attempts…');
  const { page, text } = await work.handIn();
  const unfinished = work.labs.filter((lab) => !work.isFinished(lab)).map(({ title, standing }) => (work.version > 1 && standing?.remark ? `${title} (${standing.remark})` : title));
  const warning = unfinished.length > 0 ? ` You haven’t finished: ${unfinished.join(', ')}.` : '';
  if (downloads) download(`${work.student.id} ${work.student.name} ${work.title}`, 'html', page);
  if (downloads && !options.framed) return say(`Send the downloaded file to your teacher without changing it. If no file was saved, use Copy as text.${warning}`);
  const blocked = downloads ? 'If a file was downloaded, send it to your teacher. If not, this course page blocks downloads, so use this text instead. ' : '';
  const { shown, copy } = copyField('Submission', text, 'Copy text');
  showDialog('Submit your work', make('p', {}, `${blocked}Paste the whole text into your course site’s text box or an email.${warning}`), shown, buttons(copy, button('Back', back)));
}

/** @param {Work} work @param {() => unknown} back */
export async function showWorkLink(work, back) {
  const hash = `${work.link}&${await ask({ pack_work: work.labs.map(saved) })}`;
  if (hash.length >= MOST_CHARACTERS) throw new Error('Your work is too large for a link. Use Copy as text to keep it.');
  const { href } = Object.assign(new URL(location.href), { search: '', hash });
  const { shown, copy } = copyField('Link', href, 'Copy link');
  const open = button('Open in a new tab', () => window.open(href) ?? say('This page can’t open tabs. Copy the link, and paste it into a new tab.'));
  const about = hint('This link opens the assignment with your work so far, in any browser. It contains your answers, so don’t share it.');
  showDialog('Link to my work', about, shown, buttons(copy, open, button('Back', back)));
}

/** @param {Work} work @param {() => unknown} back */
export function showResume(work, back) {
  /** @param {Blob[]} files */
  async function resume([file]) {
    say('Reading your submission…');
    const { version = 1, title, name, id = '', partner, labs } = await ask('read_hand_in', file.slice(0, MOST_BYTES + 1));
    const titles = await Promise.all(labs.map(async (/** @type {{ file: string }} */ lab) => (await ask('read_lab', new Blob([lab.file]))).title));
    const isSame = title === work.title && version === work.version && String(titles) === String(work.labs.map((lab) => lab.title));
    if (!isSame) throw new Error(`That submission is for another assignment, “${title}”.`);
    const own = work.student.id.trim();
    if (own && ![id, partner?.id].some((one) => one?.toLowerCase() === own.toLowerCase())) throw new Error(`That submission has the ID ${id}, but the work here has ${own}. Correct the ID, or click Switch student first.`);
    await work.resume(labs);
    work.student = { ...work.student, name, id, ...(partner && { partnerName: partner.name, partnerId: partner.id }), time: Date.now() };
    await back();
    say('Your earlier work was added.');
  }
  const text = make('textarea', { className: 'link', rows: 3 });
  const dialog = showDialog(
    'Resume your work',
    hint('Choose or drop the submission that you downloaded earlier. It is added to the work that you have here.'),
    field('Or paste its text', text),
    buttons(button('Choose file', () => pick({ multiple: false }, resume), MAIN), button('Use pasted text', () => resume([new Blob([text.value])])), button('Back', back)),
  );
  onDrop(dialog, resume);
}
