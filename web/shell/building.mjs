// `cargo xtask serve` opens the app first, and then builds the parts that load on demand.

import { make } from './make.mjs';
import { build } from './site.mjs';

const POLL_MS = 1000;

/**
 * Waits while a file is still being built, and says so. On a published site, it returns at once.
 * @param {string} path
 * @param {string} what the file's name in a sentence
 */
export async function untilBuilt(path, what) {
  if (build.worker) return;
  const status = make('p', { className: 'still-building', role: 'status' }, `Still building ${what}. This will continue automatically.`);
  while (await fetch(path, { method: 'HEAD' }).then(({ headers }) => headers.has('Switchyard-Building'), () => false)) {
    if (!status.isConnected) (document.querySelector(':modal') ?? document.body).append(status);
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
  status.remove();
}
