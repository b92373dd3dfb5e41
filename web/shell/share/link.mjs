// The Link half of the Share dialog: the link, and the report.

import { make } from '../make.mjs';
import { linkTo } from '../public-address.mjs';
import { copyField } from './widgets.mjs';

/** Some mail and chat programs cut longer addresses. */
const SAFE_LENGTH = 2000;

/** @param {string} fragment @param {string} about @param {string} report */
export function linkPanel(fragment, about, report) {
  const { field, status, copy } = copyField();
  const names = fragment ? ['Link', 'Report'] : ['Report'];
  const url = () => linkTo(fragment);
  if (url().length > SAFE_LENGTH) status.textContent = `This link is ${url().length.toLocaleString('en')} characters long. Some chat apps may truncate it.`;

  function update(name = field.ariaLabel ?? names[0]) {
    field.ariaLabel = name;
    field.value = name === 'Link' ? url() : report + (fragment && `\nLink: ${url()}`);
  }

  /** @param {string} name */
  function showAndCopy(name) {
    update(name);
    return copy();
  }

  const buttons = names.map((name) => make('button', { onclick: () => showAndCopy(name) }, `Copy ${name.toLowerCase()}`));
  if (fragment && matchMedia('(pointer: coarse)').matches && navigator.canShare?.({ url: url() })) {
    const onclick = () => navigator.share({ title: document.title, url: url() }).catch((error) => (error.name === 'AbortError' ? undefined : showAndCopy('Link')));
    buttons.unshift(make('button', { onclick }, 'Send…'));
  }
  buttons[0].className = 'first';
  return { element: make('div', {}, make('p', {}, about), field, make('div', { className: 'buttons' }, ...buttons), status), update };
}
