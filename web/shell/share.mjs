// Share or export. Its Link and Embed tabs are here, because a browser copies or shares only within a real click.
// crates/page/panels/src/export.rs has the Export tab.

import { make } from './make.mjs';
import { publicAddressField } from './public-address.mjs';
import { embedPanel } from './share/embed.mjs';
import { linkPanel } from './share/link.mjs';
import { scriptChoice } from './share/scripts.mjs';

const TITLE = 'Share or export';
const WITH_SCRIPT = 'The link includes your script exactly as shown above.';

/**
 * @typedef {object} Options
 * @property {boolean} [opensEmbed]
 * @property {boolean} [canExport]
 * @property {boolean} [canHandOut] whether the scene can become an exercise
 * @property {string | null} [standaloneScene] the scene's name, if it has no cluster for a hero or a figure to show
 * @property {'needed' | 'included' | null} [ownFiles] whether the link asks for the visitor's files, or contains one
 * @property {import('./share/scripts.mjs').Withheld | null} [withheld]
 * @property {string[] | null} [actions] the actions that the visitor has used, or null outside the ordinary cluster
 * @property {number | null} [firstChange] in simulated seconds
 * @property {string | null} [caption] the headline for this moment of the run, outside labs and incidents
 */

/**
 * @param {string} fragment empty if the run fits into no link
 * @param {string} about what the link carries, or why there is none
 * @param {string} report
 * @param {string} options the `Options`, as JSON
 */
export function share(fragment, about, report, options = '{}') {
  /** @type {Options} */
  const { opensEmbed, canExport, canHandOut, withheld, ...run } = JSON.parse(options);
  document.getElementById('share')?.remove();
  let link = linkPanel(fragment, about, report);
  let chosen = fragment;
  /** Made on demand, because its preview downloads and runs a second simulation. @type {typeof link | undefined} */
  let embed;
  let isEmbed = Boolean(opensEmbed && fragment);
  const body = make('div', {});
  const [linkTab, embedTab] = ['Link', 'Embed'].map((name, index) => make('button', { onclick() { isEmbed = index === 1; show(); } }, name));
  function show() {
    if (isEmbed) embed ??= embedPanel(chosen, about, run);
    const panel = (isEmbed && embed) || link;
    [linkTab.ariaPressed, embedTab.ariaPressed] = [String(!isEmbed), String(isEmbed)];
    if (body.firstChild !== panel.element) body.replaceChildren(panel.element, fragment && publicAddressField(panel.update, isEmbed ? 'embed' : 'link'));
    panel.update();
  }
  show();
  const scripts = withheld && scriptChoice(withheld, (whole) => {
    chosen = whole ?? fragment;
    [link, embed] = [linkPanel(chosen, whole ? WITH_SCRIPT : about, report), undefined];
    show();
  });

  /** @param {object} intent */
  function continueWith(intent) {
    dialog.close();
    window.wasmBindings.switchyard_html('intents', '', JSON.stringify([intent]));
  }
  const exportTab = make('button', { hidden: !canExport, ariaPressed: 'false', onclick: () => continueWith({ export: 'open' }) }, 'Export');
  if (canHandOut) {
    const handOut = make('button', { title: 'Turn this into an exercise for students', onclick: () => continueWith({ teach: 'hand_out' }) }, 'Hand out');
    link.element.querySelector('.buttons')?.append(handOut);
  }
  const close = make('button', { className: 'close', ariaLabel: 'Close', onclick: () => dialog.close() });
  const tabs = make('div', { className: 'segments tabs' }, linkTab, fragment && embedTab, exportTab);
  const card = make('div', { className: 'card' }, make('h1', {}, TITLE), tabs, scripts ?? '', body, close);
  const dialog = make('dialog', { id: 'share', ariaLabel: TITLE }, card);
  dialog.onclose = () => dialog.remove();
  dialog.onpointerdown = (event) => { if (event.target === dialog) dialog.close(); };
  // The app listens on the document, and would take the clipboard for its own fields.
  dialog.oncopy = dialog.oncut = dialog.onpaste = (event) => event.stopPropagation();
  document.body.append(dialog);
  dialog.showModal();
  (isEmbed ? embedTab : link.element.querySelector('button'))?.focus({ preventScroll: true });
}
