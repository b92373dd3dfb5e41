// Checks submissions in several workers, and shows their progress.

import { make } from '../make.mjs';
import { cores } from '../workers.mjs';
import { connect } from './service.mjs';
import { counted } from './summary.mjs';
import { button } from './widgets.mjs';

/** @import { Entry } from './zip.mjs' */

const MOST_WORKERS = 8;
/** Each worker starts by simulating the labs for itself, which only pays off with this many files. */
const FILES_PER_WORKER = 10;

/**
 * Returns the result of each file as JSON, up to where the teacher stopped.
 * @param {Entry[]} entries @param {(progress: HTMLElement) => HTMLDialogElement} show
 */
export async function checkAll(entries, show) {
  const bar = make('progress', { max: entries.length, value: 0, ariaLabel: 'Files checked' });
  const count = make('p', {}, `0 of ${counted(entries.length, 'file')}`);
  const pool = Array.from({ length: Math.min(cores(), MOST_WORKERS, Math.ceil(entries.length / FILES_PER_WORKER)) }, connect);
  const pending = entries.entries();
  /** @type {string[]} */
  const checked = [];
  /** @param {ReturnType<typeof connect>} worker */
  async function work(worker) {
    for (const [index, { name, read }] of pending) {
      if (!bar.isConnected) return;
      const refuse = (/** @type {Error} */ error) => worker.ask({ check: { name, problem: error.message } });
      const check = (/** @type {Blob} */ file) => bar.isConnected && worker.ask({ check: { name } }, file).catch((error) => {
        // The file may have crashed the worker, so the others get a fresh one.
        worker.stop();
        return refuse(error);
      });
      const result = await read().then(check, refuse);
      checked[index] = JSON.stringify(result);
      bar.value += 1;
      count.textContent = `${bar.value} of ${counted(entries.length, 'file')}`;
    }
  }
  try {
    await new Promise((resolve, reject) => {
      const stop = button('Stop', () => resolve(undefined));
      show(make('div', { className: 'empty' }, bar, count, stop)).addEventListener('close', resolve);
      Promise.all(pool.map(work)).then(resolve, reject);
    });
  } finally {
    bar.remove();
    for (const worker of pool) worker.stop();
  }
  return checked.filter(Boolean);
}
