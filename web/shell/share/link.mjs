// The Link half of the Share dialog: the link, and the report.

import { make } from '../make.mjs';
import { linkTo } from '../public-address.mjs';
import { copyField } from './widgets.mjs';

/** Some mail and chat programs cut longer addresses. */
const SAFE_LENGTH = 2000;

/** @param {string} fragment @param {string} about @param {string} report */
export function linkPanel(fragment, about, report) {
  const { field, status, copy } = copyField();
  const url = () => linkTo(fragment);
  const asLink = { name: 'Link', button: 'Copy link', text: url };
  const asReport = { name: 'Report', button: 'Copy report', text: () => report + (fragment && `\nLink: ${url()}`) };
  const forms = fragment ? [asLink, asReport] : [asReport];
  let [shown] = forms;
  if (url().length > SAFE_LENGTH) status.textContent = `This link is ${url().length.toLocaleString('en')} characters long. Some chat apps may truncate it.`;

  function update() {
    field.ariaLabel = shown.name;
    [field.rows, field.wrap] = shown === asLink ? [1, 'off'] : [5, 'soft'];
    field.value = shown.text();
  }

  /** @param {typeof shown} form */
  function showAndCopy(form) {
    shown = form;
    update();
    return copy();
  }

  const buttons = forms.map((form) => make('button', { onclick: () => showAndCopy(form) }, form.button));
  if (fragment && matchMedia('(pointer: coarse)').matches && navigator.canShare?.({ url: url() })) {
    const onclick = () => navigator.share({ title: document.title, url: url() }).catch((error) => (error.name === 'AbortError' ? undefined : showAndCopy(asLink)));
    buttons.unshift(make('button', { onclick }, 'Send…'));
  }
  buttons[0].className = 'gold';
  return { element: make('div', {}, make('p', {}, about), make('div', { className: 'buttons' }, ...buttons), field, status), update };
}
