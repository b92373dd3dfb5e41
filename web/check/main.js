// Runs the checks one after another, and writes the report.

import { CHECKS, describeDevice } from './checks.js';

/** A check fails after this many seconds in a visible tab. */
const PATIENCE_SECS = 120;

const [start, copy, status, stage, report] = ['start', 'copy', 'status', 'stage', 'report'].map((id) => /** @type {HTMLElement} */ (document.getElementById(id)));

/** @param {Promise<import('./checks.js').Result>} check @returns {Promise<import('./checks.js').Result>} */
function outcomeOf(check) {
  let [timer, seconds] = [0, 0];
  const timeout = new Promise((_, reject) => {
    timer = window.setInterval(() => !document.hidden && ++seconds >= PATIENCE_SECS && reject(new Error('Timed out.')), 1000);
  });
  return Promise.race([check, timeout]).catch((error) => ['FAIL', error.message]).finally(() => clearInterval(timer));
}

/** @param {Record<import('./checks.js').Result[0], number>} counts */
function summary({ PASS, SLOW, FAIL, SKIP }) {
  if (FAIL + SKIP > 0) return `Finished: ${PASS} passed, ${SLOW} slow, ${FAIL} failed, ${SKIP} skipped.`;
  return SLOW > 0 ? 'Finished: drawing is correct, but slow. Check that hardware acceleration is on in your browser’s settings.' : 'All checks passed.';
}

start.onclick = async () => {
  start.toggleAttribute('disabled', true);
  report.hidden = copy.hidden = false;
  report.textContent = `Switchyard device check\n${describeDevice().join('\n')}\n\n`;
  const yard = Object.assign(document.createElement('switch-yard'), { theme: 'dark', controls: 'none', height: 'min(480px, 60svh)', state: 'v=1&paused=1', inert: true });
  stage.append(yard);
  const counts = { PASS: 0, SLOW: 0, FAIL: 0, SKIP: 0 };
  for (const [index, [name, check]] of CHECKS.entries()) {
    status.textContent = `Check ${index + 1} of ${CHECKS.length}: ${name}. Keep this tab in front.`;
    const [verdict, detail] = index > 0 && yard.status !== 'ready' ? /** @type {const} */ (['SKIP', 'The app isn’t running.']) : await outcomeOf(check(yard));
    counts[verdict] += 1;
    report.append(`${verdict}  ${name}: ${detail}\n`);
  }
  // The app's own error report has the details, such as a shader compiler's message.
  const failure = yard.shadowRoot?.querySelector('iframe')?.contentDocument?.getElementById('report')?.textContent;
  if (failure) report.append(`\n${failure}\n`);
  yard.remove();
  status.textContent = summary(counts);
  start.removeAttribute('disabled');
};

copy.onclick = async () => {
  try {
    await navigator.clipboard.writeText(report.textContent);
    status.textContent = 'Report copied.';
  } catch {
    getSelection()?.selectAllChildren(report);
    status.textContent = 'The browser blocked access to the clipboard. Copy the selected text manually.';
  }
};

status.textContent = '';
start.removeAttribute('disabled');
