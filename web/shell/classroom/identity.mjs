// Asks who is working: which of this browser's students, and their name, ID and partner.

import { make } from '../make.mjs';
import { newProfile, storedProfiles } from './profiles.mjs';
import { button, buttons, field, hint, QUIET, showDialog } from './widgets.mjs';

/** @import { Work } from './work.mjs' */

/** @param {string} key of the assignment @param {(profile: string) => unknown} choose */
export function showStudents(key, choose) {
  const rows = storedProfiles(key).map(({ profile, name, time }) => {
    const words = make('span', {}, make('bdi', {}, name || 'No name yet'), make('small', {}, time ? `Last worked ${new Date(time).toLocaleString()}` : ''));
    return make('li', {}, words, button('Continue', () => choose(profile), { ariaLabel: name ? `Continue as ${name}` : 'Continue without a name' }));
  });
  showDialog('Who is working?', hint('This browser keeps each student’s work separately.'), make('ul', { className: 'rows' }, ...rows),
    buttons(button('Start as someone else', () => choose(newProfile()))));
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
  const addPartner = button('Add a partner', () => {
    showPartner();
    partnerName.focus();
  }, QUIET);
  function showPartner() {
    if (!partner.hasChildNodes()) partner.append(field('Partner’s name', partnerName), field('Partner’s ID', partnerId));
    addPartner.remove();
  }
  const isLocked = Boolean(work.student.name && (work.student.id || work.version === 1));
  for (const input of [name, id]) input.readOnly = isLocked;
  const unlock = button('Fix a typo', () => {
    for (const input of [name, id]) input.readOnly = false;
    name.focus();
    unlock.remove();
  }, QUIET);
  return {
    fields: [
      make('div', { className: 'pair' }, field('Your name', name), work.version > 1 ? field('Student ID', id) : ''),
      partner,
      buttons(work.isStored ? button('Switch student', switchStudent, QUIET) : '', work.version > 2 ? addPartner : '', isLocked ? unlock : ''),
    ],
    update() {
      for (const [index, key] of keys.entries()) {
        if (inputs[index].value !== work.student[key]) inputs[index].value = work.student[key];
      }
      if (partnerName.value || partnerId.value) showPartner();
    },
  };
}
