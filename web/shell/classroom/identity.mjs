// Asks who is working: which of this browser's students, and their name, ID and partner.

import { make } from '../make.mjs';
import { phrase } from './phrases.mjs';
import { newProfile, storedProfiles } from './profiles.mjs';
import { button, buttons, field, hint, QUIET, showDialog } from './widgets.mjs';

/** @import { Work } from './work.mjs' */

/** @param {string} key of the assignment @param {(profile: string) => unknown} choose */
export function showStudents(key, choose) {
  const rows = storedProfiles(key).map(({ profile, name, time }) => {
    const words = make('span', {}, make('bdi', {}, name || phrase('no_name')), make('small', {}, time ? phrase('last_worked', { date: new Date(time).toLocaleString() }) : ''));
    return make('li', {}, words, button(phrase('continue'), () => choose(profile), { ariaLabel: name ? phrase('continue_as', { name }) : 'Continue without a name' }));
  });
  showDialog(phrase('student_title'), hint(phrase('student_help')), make('ul', { className: 'rows' }, ...rows),
    buttons(button(phrase('new_student'), () => choose(newProfile()))));
}

/**
 * A name and an ID that were entered earlier are locked, so that the next student doesn't just type over them.
 * @param {Work} work @param {() => unknown} switchStudent
 */
export function identityFields(work, switchStudent) {
  const keys = /** @type {const} */ (['name', 'id', 'partnerName', 'partnerId']);
  const inputs = keys.map((key) => {
    const input = make('input', { maxLength: 100, dir: 'auto', spellcheck: false, autocomplete: key === 'name' ? 'name' : 'off' });
    input.oninput = () => {
      work.student = { ...work.student, [key]: input.value, time: Date.now() };
      work.save();
    };
    return input;
  });
  const [name, id, partnerName, partnerId] = inputs;
  const partner = make('div', { className: 'pair' });
  const addPartner = button(phrase('add_partner'), () => {
    showPartner();
    partnerName.focus();
  }, QUIET);
  function showPartner() {
    if (!partner.hasChildNodes()) partner.append(field(phrase('partner_name'), partnerName), field(phrase('partner_id'), partnerId));
    addPartner.remove();
  }
  const isLocked = Boolean(work.student.name && (work.student.id || work.version === 1));
  for (const input of [name, id]) input.readOnly = isLocked;
  const unlock = button(phrase('fix_typo'), () => {
    for (const input of [name, id]) input.readOnly = false;
    name.focus();
    unlock.remove();
  }, QUIET);
  return {
    fields: [
      make('div', { className: 'pair' }, field(phrase('your_name'), name), work.version > 1 ? field(phrase('student_id'), id) : ''),
      partner,
      buttons(work.isStored ? button(phrase('switch_student'), switchStudent, QUIET) : '', work.version > 2 ? addPartner : '', isLocked ? unlock : ''),
    ],
    update() {
      for (const [index, key] of keys.entries()) {
        if (inputs[index].value !== work.student[key]) inputs[index].value = work.student[key];
      }
      if (partnerName.value || partnerId.value) showPartner();
    },
  };
}
