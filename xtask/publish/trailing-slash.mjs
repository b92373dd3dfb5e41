// Some hosts serve `folder/index.html` as `folder`, where all of its relative URLs point one level too high.

import { transform } from 'esbuild';

/**
 * Runs in a page whose style sheet has failed to load. It can't be a file, since the page finds none, and it can't redirect, since
 * the host may redirect back. Unlike an inline script, a handler that never runs isn't a problem for a content security policy.
 */
function restoreSlash() {
  if (/(\/|\/index|\.html)$/.test(location.pathname)) return;
  // In a handler, a bare name would be a method of the element.
  window.addEventListener('load', async () => {
    history.replaceState(history.state, '', `${location.pathname}/${location.search}${location.hash}`);
    const reload = (/** @type {string} */ selector) => [...document.querySelectorAll(selector)].map((old) => new Promise((done) => {
      const copy = document.createElement(old.localName);
      for (const { name, value } of old.attributes) copy.setAttribute(name, value);
      old.replaceWith(Object.assign(copy, { async: false, onload: done, onerror: done }));
    }));
    await Promise.all(reload('link[rel=stylesheet]'));
    reload('script[src], img, link[rel~=icon]');
  });
}

/** @param {import('./files.mjs').Files} files */
export async function surviveMissingSlash(files) {
  const { code } = await transform(`(${restoreSlash})()`, { minify: true });
  const handler = code.trim().replace(/[&"<>]/g, (character) => `&#${character.charCodeAt(0)};`);
  for (const [name, html] of files) {
    if (/(^|\/)index\.html$/.test(name)) files.set(name, Buffer.from(String(html).replace(/<link rel="stylesheet" href=".*?"/, (link) => `${link} onerror="${handler}"`)));
  }
}
