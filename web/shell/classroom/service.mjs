// Sends requests to the worker of crates/page/worker/src/classroom.rs, and keeps what a reload must not lose.

import { fetchFile } from '../site.mjs';
import * as stored from '../stored.mjs';
import * as workers from '../workers.mjs';

/** @typedef {{ title: string, file: string, link: string | null }} Lab */

/** A worker that answers one request at a time. It starts with the first one, and again after `stop`. */
export function connect() {
  let worker = 0;
  /** @type {Promise<unknown>} */
  let last = Promise.resolve();

  /**
   * Rejects with a sentence for the user.
   * @param {unknown} request
   * @param {Blob} [file]
   */
  function ask(request, file) {
    const reply = last.then(async () => {
      worker ||= workers.start(undefined, 'classroom', '', []);
      const files = file ? [stored.store(file)] : [];
      workers.send(worker, JSON.stringify(request), files);
      files.forEach(stored.release);
      const { Ok, Err } = JSON.parse(await workers.reply(worker));
      if (Err) throw new Error(Err);
      return Ok;
    });
    last = reply.catch(() => {});
    return reply;
  }

  function stop() {
    workers.stop(worker);
    worker = 0;
  }
  return { ask, stop };
}

export const { ask } = connect();

/** @param {string} name of a lab, or `index` */
export async function fetchLab(name) {
  const response = await fetchFile(`labs/${name}.json`).catch(() => undefined);
  if (!response?.ok) throw new Error(`Couldn’t download labs/${name}.json. Check your connection and try again.`);
  return response;
}

/**
 * @param {'localStorage' | 'sessionStorage'} storage
 * @param {string} key
 */
export function load(storage, key) {
  try {
    return JSON.parse(window[storage].getItem(`switchyard-${key}`) ?? 'null');
  } catch {
    return null;
  }
}

/**
 * Returns false if the browser denies it.
 * @param {'localStorage' | 'sessionStorage'} storage
 * @param {string} key
 * @param {unknown} value
 */
export function keep(storage, key, value) {
  try {
    window[storage].setItem(`switchyard-${key}`, JSON.stringify(value));
    return true;
  } catch {
    return false;
  }
}
