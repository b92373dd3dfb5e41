// Shows an embed with the real element, from this page's own folder.

import { make } from '../make.mjs';

/** @type {Promise<unknown> | undefined} */
let loading;

/** A classic script also loads from disk. A failed download is tried again. */
function defineElement() {
  loading ??= new Promise((onload, onerror) => document.head.append(make('script', { src: 'embed.js', onload, onerror })));
  loading.catch(() => { loading = undefined; });
  return loading;
}

/** @param {HTMLElement} box @param {Record<string, string>} attributes */
export function showPreview(box, attributes) {
  const element = make('switch-yard', {});
  for (const [name, value] of Object.entries({ ...attributes, start: 'visible' })) element.setAttribute(name, value);
  box.replaceChildren(element);
  defineElement().catch(() => element.replaceWith(make('p', {}, 'The preview couldn’t be loaded. You can still copy the code.')));
}

/**
 * Changes the look without restarting the run.
 * @param {HTMLElement} box
 * @param {string} theme `light` or `dark`
 * @param {Record<string, string>} colors
 */
export function paintPreview(box, theme, colors) {
  box.dataset.page = theme;
  box.removeAttribute('style');
  for (const [role, color] of Object.entries(colors)) box.style.setProperty(`--switchyard-${role}`, color);
  box.querySelector('switch-yard')?.setAttribute('theme', theme);
}
