// The time until the app runs: bytes of the module while it arrives, then "starting" until the app shows its first picture
// and sets `data-ready="1"` on the root element.

import { element, find } from './elements.mjs';

// For src/features/labs/fetch.rs.
export { fetchFile } from './site.mjs';

const bar = find('#progress', HTMLProgressElement);
const text = element('progress-text');
const MEGABYTE = 1e6;

/**
 * `current` of `total` bytes have arrived. The total is 0 if it is unknown.
 * @param {{ current: number, total: number }} bytes
 */
export function progress({ current, total }) {
  bar.value = total > 0 ? current / total : 0;
  const ofTotal = total > 0 ? ` of ${(total / MEGABYTE).toFixed(1)}` : '';
  text.textContent = `Loading ${(current / MEGABYTE).toFixed(1)}${ofTotal} MB`;
}

/** All is there; what is left can't be measured. */
export function starting() {
  bar.removeAttribute('value');
  text.textContent = 'Starting…';
}

/** @type {Promise<void>} Settles when the app has drawn its first picture. */
export const whenReady = new Promise((resolve) => {
  const root = document.documentElement;
  const observer = new MutationObserver(() => {
    if (root.dataset.ready !== '1') return;
    observer.disconnect();
    // The poster fades out for a while; screen readers lose it at once.
    element('loading').inert = true;
    resolve();
  });
  observer.observe(root, { attributeFilter: ['data-ready'] });
});
