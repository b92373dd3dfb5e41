// Downloads and compiles the engine module when a worker first needs it. If that fails, the work waits for the visitor to retry.

import { downloadModule } from './download.mjs';
import { make } from './make.mjs';
import { keepModule } from './offline/register.mjs';
import { build } from './site.mjs';

const FILE = { path: build.engineModule ?? 'worker/full_bg.wasm', gzip: build.engineGzip, bytes: build.engineBytes };
/** A faster download shows no progress. */
const QUIET_MS = 1000;

/** The URL of the module's JavaScript bindings. The published worker script has them built in. */
export const engineBindings = new URL('worker/full.js', document.baseURI).href;

/** @type {Promise<WebAssembly.Module> | undefined} */
let loading;
/** One for each worker that is waiting for the module. @type {Set<AbortSignal>} */
const waiting = new Set();
/** @type {HTMLDialogElement | undefined} */
let dialog;

/**
 * All callers share one download. It rejects if the visitor gives up, and the next call starts over.
 * @param {AbortSignal} signal aborted when the caller no longer needs the module
 */
export function loadEngine(signal) {
  waiting.add(signal);
  signal.addEventListener('abort', () => {
    waiting.delete(signal);
    // Checked later, because the app often replaces a worker within one frame.
    queueMicrotask(() => waiting.size === 0 && dialog?.close());
  });
  loading ??= compileWithRetries();
  return loading.finally(() => waiting.delete(signal));
}

async function compileWithRetries() {
  for (;;) {
    try {
      return await compile();
    } catch (cause) {
      if (waiting.size > 0 && (await askToRetry(cause))) continue;
      // Otherwise, the next of several dropped files would bring the dialog right back.
      if (waiting.size > 0) window.wasmBindings.switchyard_act('{"import":"cancel"}');
      loading = undefined;
      throw new Error('the analysis tools couldn’t be loaded', { cause });
    }
  }
}

async function compile() {
  const bar = make('progress', { ariaLabel: 'Download progress' });
  const status = make('p', { id: 'engine-progress', role: 'status' }, 'Downloading the analysis tools…', bar);
  const timer = setTimeout(() => document.body.append(status), QUIET_MS);
  try {
    const response = await downloadModule(FILE, {
      onProgress({ current, total }) {
        if (total > 0) bar.value = current / total;
      },
    });
    return await WebAssembly.compileStreaming(keepModule(FILE.path, response));
  } finally {
    clearTimeout(timer);
    status.remove();
  }
}

/**
 * The dialog is modal, because it may have to appear above one of the classroom's dialogs.
 * @param {unknown} cause
 * @returns {Promise<boolean>}
 */
function askToRetry(cause) {
  const title = 'Couldn’t load the analysis tools';
  const advice = location.protocol === 'file:'
    ? 'Check that you have the whole Switchyard folder, and try again.'
    : 'Check your connection and try again. If the site was updated since you opened it, reload the page.';
  const retry = make('button', { className: 'gold', onclick: () => dialog?.close('retry') }, 'Try again');
  const cancel = make('button', { onclick: () => dialog?.close() }, 'Cancel');
  const card = make('div', { className: 'card' },
    make('h1', {}, title),
    make('p', {}, `Switchyard loads them the first time you open a file, compare runs or use an assignment. ${advice}`),
    make('p', { className: 'fine' }, cause instanceof Error ? cause.message : String(cause)),
    make('div', { className: 'buttons' }, retry, cancel));
  const shown = make('dialog', { id: 'engine-failure', role: 'alertdialog', ariaLabel: title }, card);
  dialog = shown;
  document.body.append(shown);
  shown.showModal();
  return new Promise((resolve) => {
    shown.onclose = () => {
      shown.remove();
      dialog = undefined;
      resolve(shown.returnValue === 'retry');
    };
  });
}
