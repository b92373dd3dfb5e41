// Some hosts serve `folder/index.html` as `folder`, where all of its relative URLs point one level too high.

/**
 * Corrects the address of a page whose style sheet has failed, and loads its files again. It must be inline, since such a page
 * finds no file, and it can't redirect, since the host may redirect back. Avoid changing it: hosts list its hash in their
 * content security policies, as docs/embed/hosting.md does.
 */
function restoreSlash() {
  if (/(\/|\/index|\.html)$/.test(location.pathname)) return;
  let hasFailed = false;
  addEventListener('error', ({ target }) => { hasFailed ||= Object(target).rel === 'stylesheet'; }, true);
  addEventListener('load', async () => {
    if (!hasFailed) return;
    history.replaceState(history.state, '', `${location.pathname}/${location.search}${location.hash}`);
    for (const selector of ['link[rel=stylesheet]', 'script[src], img, link[rel~=icon]']) {
      await Promise.all([...document.querySelectorAll(selector)].map((old) => new Promise((done) => {
        const copy = document.createElement(old.localName);
        for (const { name, value } of old.attributes) copy.setAttribute(name, value);
        old.replaceWith(Object.assign(copy, { async: false, onload: done, onerror: done }));
      })));
    }
  });
}

const INLINE_SCRIPT = `(${restoreSlash})()`.replace(/\s+/g, ' ');

/** @param {import('./files.mjs').Files} files */
export function surviveMissingSlash(files) {
  for (const [name, html] of files) {
    if (/(^|\/)index\.html$/.test(name)) files.set(name, Buffer.from(String(html).replace('<link rel="stylesheet"', (link) => `<script>${INLINE_SCRIPT}</script>${link}`)));
  }
}
