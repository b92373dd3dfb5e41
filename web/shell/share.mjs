// The Share dialog. It is HTML: a browser copies or shares only within a real click, and text in a canvas can't be selected.

import { make } from './make.mjs';
import { linkTo, publicAddressField } from './public-address.mjs';
import { copyText } from './report.mjs';

/** Some mail and chat programs cut longer addresses. */
const SAFE_LENGTH = 2000;
/** The values of the element's `figure` attribute, with their names. */
const FIGURES = { '': '3D cluster', nodes: 'Light figure: nodes', gantt: 'Light figure: Gantt chart', chart: 'Light figure: pending jobs', raft: 'Light figure: Raft logs' };
/** As in crates/figure/src/shared.rs. */
const FIGURE_NODES = 256;

/** @param {string} text */
function attribute(text) {
  return text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;');
}

/** A light figure can't ask its reader for files, or show a very large cluster. @param {string} fragment */
function hasFigures(fragment) {
  const keys = new URLSearchParams(fragment);
  return fragment !== '' && ![...keys.keys()].some((key) => /^(trace|incident)/.test(key)) && Number(keys.get('nodes')) <= FIGURE_NODES;
}

/** @param {string} name `Embed code` or `Shortcode` @param {string} url @param {string} fragment @param {string} figure */
function code(name, url, fragment, figure) {
  const before = figure && `figure="${figure}" ${figure === 'nodes' || figure === 'gantt' ? 'height="520" ' : ''}`;
  // Hugo drops HTML from Markdown.
  if (name === 'Shortcode') return `{{< switchyard ${before}state="${fragment}" >}}`;
  return `<script src="${attribute(new URL('embed.js', url).href)}"></script>\n<switch-yard ${before}state="${attribute(fragment)}"></switch-yard>`;
}

/**
 * @param {string} fragment empty if the run fits into no link
 * @param {string} about what the link carries, or why there is none
 * @param {string} report
 */
export function share(fragment, about, report) {
  document.getElementById('share')?.remove();
  let url = linkTo(fragment);
  const texts = fragment
    ? [['Copy link', 'Link'], ['Copy embed code', 'Embed code'], ['Copy Hugo shortcode', 'Shortcode'], ['Copy report', 'Report']]
    : [['Copy report', 'Report']];
  const field = make('textarea', { readOnly: true, rows: 5, spellcheck: false });
  const warning = url.length > SAFE_LENGTH ? `This link is ${url.length.toLocaleString('en')} characters long. Some chat apps may truncate it.` : '';
  const status = make('p', { className: 'fine', role: 'status' }, warning);

  const kind = make('select', {}, ...Object.entries(FIGURES).map(([value, name]) => make('option', { value }, name)));
  kind.onchange = () => show('Embed code');
  const embedAs = make('p', { hidden: !hasFigures(fragment) }, make('label', {}, 'Embed as ', kind));
  const address = fragment && publicAddressField(() => {
    url = linkTo(fragment);
    show(field.ariaLabel ?? 'Link');
  });
  show(texts[0][1]);

  /** @param {string} name */
  function show(name) {
    const value = { Link: url, Report: fragment ? `${report}\nLink: ${url}` : report }[name] ?? code(name, url, fragment, kind.value);
    Object.assign(field, { ariaLabel: name, value });
  }

  /** @param {string} name */
  async function copy(name) {
    show(name);
    let copied = await copyText(field.value);
    if (!copied) {
      field.focus({ preventScroll: true });
      field.select();
      // The older way needs no permission, and works without HTTPS.
      copied = document.execCommand('copy');
    }
    status.textContent = copied ? `${name} copied.` : 'The browser blocked access to the clipboard. Copy the selected text manually.';
  }

  const buttons = texts.map(([words, name]) => make('button', { onclick: () => copy(name) }, words));
  if (fragment && matchMedia('(pointer: coarse)').matches && navigator.canShare?.({ url })) {
    const onclick = () => navigator.share({ title: document.title, url }).catch((error) => (error.name === 'AbortError' ? undefined : copy('Link')));
    buttons.unshift(make('button', { onclick }, 'Send…'));
  }
  buttons[0].className = 'first';
  const close = make('button', { className: 'close', ariaLabel: 'Close', onclick: () => dialog.close() }, '×');
  const card = make('div', { className: 'card' }, make('h1', {}, 'Share'), make('p', {}, about), make('div', { className: 'buttons' }, ...buttons), embedAs, field, address, status, close);
  const dialog = make('dialog', { id: 'share', ariaLabel: 'Share' }, card);
  dialog.onclose = () => dialog.remove();
  dialog.onpointerdown = (event) => { if (event.target === dialog) dialog.close(); };
  // The app listens on the document, and would take the clipboard for its own fields.
  dialog.oncopy = dialog.oncut = dialog.onpaste = (event) => event.stopPropagation();
  document.body.append(dialog);
  dialog.showModal();
}
