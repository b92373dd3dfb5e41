// The Share dialog. It is HTML: a browser copies or shares only within a real click, and text in a canvas can't be selected.

import { make } from './make.mjs';
import { publicAddressField } from './public-address.mjs';
import { embedPanel } from './share/embed.mjs';
import { linkPanel } from './share/link.mjs';
import { choice } from './share/widgets.mjs';

/**
 * @param {string} fragment empty if the run fits into no link
 * @param {string} about what the link carries, or why there is none
 * @param {string} report
 */
export function share(fragment, about, report) {
  document.getElementById('share')?.remove();
  const link = linkPanel(fragment, about, report);
  /** Made on demand, because its preview downloads and runs a second simulation. @type {typeof link | undefined} */
  let embed;
  const body = make('div', {});
  const mode = choice('Share as', { link: 'Link', embed: 'Embed' }, show);
  function show() {
    if (mode.value === 'embed') embed ??= embedPanel(fragment);
    const panel = (mode.value === 'embed' && embed) || link;
    if (body.firstChild !== panel.element) body.replaceChildren(panel.element);
    panel.update();
  }
  show();

  const close = make('button', { className: 'close', ariaLabel: 'Close', onclick: () => dialog.close() }, '×');
  const title = make('div', { className: 'title' }, make('h1', {}, 'Share'), fragment && mode.element);
  const card = make('div', { className: 'card' }, title, body, fragment && publicAddressField(show), close);
  const dialog = make('dialog', { id: 'share', ariaLabel: 'Share' }, card);
  dialog.onclose = () => dialog.remove();
  dialog.onpointerdown = (event) => { if (event.target === dialog) dialog.close(); };
  // The app listens on the document, and would take the clipboard for its own fields.
  dialog.oncopy = dialog.oncut = dialog.onpaste = (event) => event.stopPropagation();
  document.body.append(dialog);
  dialog.showModal();
  link.element.querySelector('button')?.focus({ preventScroll: true });
}
