// The page that says what went wrong: no WebGL2, a lost context, a panic, a start that failed.
// The first failure counts; what follows from it goes into the report.

import { copyText } from './clipboard.mjs';
import { element, find } from './elements.mjs';
import { hasOpenedFiles } from './files.mjs';
import { keepRun } from './kept.mjs';
import { blockStage } from './regions.mjs';
import { composeReport } from './report.mjs';
import { build } from './site.mjs';

/** @type {Record<string, { title: string, advice: string }>} */
const PAGES = {
  'no-webgl2': {
    title: 'Switchyard needs WebGL2, which isn’t available in this browser.',
    advice: 'Use a current version of Chrome, Edge, Firefox, or Safari. If you already do, check that hardware acceleration is turned on in the browser’s settings.',
  },
  'context-lost': {
    title: 'The browser lost its connection to the graphics card.',
    advice: 'This can happen after sleep, after a graphics driver restarts, or when many WebGL pages are open. Reload to continue where you left off.',
  },
  panic: {
    title: 'Switchyard stopped because of an internal error.',
    advice: 'Reload to return to your simulation, paused where it stopped. The error report has the details, and is never sent automatically.',
  },
  start: {
    title: 'Switchyard couldn’t start.',
    advice: location.protocol === 'file:' && !build.version
      ? 'This copy of Switchyard can’t be opened directly from disk. Serve its folder with a web server, such as python3 -m http.server.'
      : 'A file failed to download, or the browser blocked it. Check your connection and reload the page.',
  },
};

/** @type {string[]} */
const details = [];

/**
 * Shows the failure page of this kind; `detail` is an error or a text for the report.
 * @param {string} kind
 * @param {unknown} [detail]
 */
export function fail(kind, detail) {
  if (detail !== undefined) details.push(hasOpenedFiles() ? placesIn(describe(detail)) : describe(detail));
  const root = document.documentElement;
  root.dataset.failed ??= kind;
  const page = PAGES[root.dataset.failed] ?? PAGES.panic;
  element('failure-title').textContent = page.title;
  element('failure-advice').textContent = page.advice;
  element('report').textContent = composeReport(root.dataset.failed, details);
  // The minimal folder has no essay.
  element('failure-essay').hidden = root.dataset.failed !== 'no-webgl2' || Boolean(build.worker && !build.version);
  element('loading').hidden = true;
  if (!element('failure').hidden) return;
  element('failure').hidden = false;
  const hadFocus = document.hasFocus();
  blockStage(true);
  // A page that frames this one keeps its focus.
  if (window.top === window || hadFocus) element('reload').focus({ preventScroll: true });
}

/** Listens to everything by which the app can end. */
export function watchForFailures() {
  element('reload').addEventListener('click', reload);
  element('copy-report').addEventListener('click', copyReport);
  watchPanics();
  // In the capture phase, for a script that can't be loaded does not bubble.
  addEventListener('error', onError, true);
  addEventListener('unhandledrejection', onRejection);
}

function reload() {
  keepRun({ paused: document.documentElement.dataset.failed === 'panic' });
  location.reload();
}

/** A panic in the app reaches the page as a call of console.error; what it throws afterwards says nothing. */
function watchPanics() {
  const print = console.error;
  console.error = (...words) => {
    print.apply(console, words);
    const text = words.map(String).join(' ');
    if (text.includes('panicked at')) fail('panic', text);
  };
}

/** @param {ErrorEvent} event */
function onError(event) {
  if (event.target instanceof HTMLScriptElement) {
    // site.mjs answers for the scripts that only carry data.
    if (event.target.className !== 'data') fail('start', `Failed to load ${event.target.src || 'a script'}`);
  } else if (event.error instanceof Error) {
    fail(kindNow(), event.error);
  }
}

/** @param {PromiseRejectionEvent} event */
function onRejection(event) {
  if (event.reason instanceof Error && !isDenial(event.reason)) {
    fail(kindNow(), event.reason);
  }
}

/**
 * Once it runs, a browser that denies something, such as the clipboard, ends nothing.
 * @param {unknown} reason
 */
function isDenial(reason) {
  return reason instanceof DOMException && kindNow() === 'panic';
}

function kindNow() {
  return document.documentElement.dataset.ready === '1' ? 'panic' : 'start';
}

/** @param {unknown} detail */
function describe(detail) {
  const message = String(detail);
  const stack = (detail instanceof Error && detail.stack) || '';
  // Only V8 starts the stack with the message.
  return stack.startsWith(message) ? stack : `${message}\n${stack}`.trimEnd();
}

/**
 * Only the places in the code that an error names, because its message can quote the visitor's files.
 * @param {string} error
 */
function placesIn(error) {
  return (error.match(/[\w./-]+\.(rs|m?js):\d+(:\d+)?|wasm-function\[\d+]/g) ?? []).map((place) => `at ${place}`).join('\n');
}

async function copyReport() {
  const report = element('report');
  const copied = await copyText(report.textContent);
  find('#failure details', HTMLDetailsElement).open = !copied;
  if (!copied) getSelection()?.selectAllChildren(report);
  element('copy-report').textContent = copied ? 'Copied' : 'Press Ctrl+C or ⌘C to copy';
}
