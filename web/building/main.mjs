// Shows how far `cargo xtask serve` is with its build, and opens the requested page when it is ready.

/**
 * @typedef {object} Status
 * @property {'building' | 'failed' | 'stopped' | 'ready'} state
 * @property {string} [detail] what the build is doing
 * @property {number | null} [fraction] how much of it is done, if that is known
 * @property {string} [output] what a failed build printed
 */

const POLL_MS = 1000;
const TEXT = {
  building: ['Building Switchyard', 'The first build takes several minutes. This page reloads when it’s ready.'],
  failed: ['The build failed', 'It restarts when you save a source file. Your terminal has the full output.'],
  stopped: ['The server has stopped', 'Run “cargo xtask serve” again, and this page will reconnect.'],
  ready: ['Opening Switchyard', 'The app is ready.'],
};

/** @param {string} id */
const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
const bar = /** @type {HTMLProgressElement} */ (document.querySelector('progress'));

/** @returns {Promise<Status>} */
async function fetchStatus() {
  try {
    const response = await fetch(`/.build/status${location.pathname}`);
    // Another server has taken over the port.
    if (response.status === 404) return { state: 'ready' };
    return await response.json();
  } catch {
    return { state: 'stopped' };
  }
}

/** @param {Status['state']} state */
function showState(state) {
  document.body.dataset.state = state;
  [element('heading').textContent, element('advice').textContent] = TEXT[state];
  element('meter').hidden = state === 'failed' || state === 'stopped';
  element('preview').hidden = state === 'failed';
  element('essays').hidden = state !== 'building';
  element('output').hidden = state !== 'failed';
}

/** @param {Status} status */
function showProgress({ state, detail = '', fraction }) {
  const [heading] = TEXT[state];
  element('detail').textContent = detail;
  if (typeof fraction === 'number') {
    bar.value = fraction;
    document.title = `${Math.floor(100 * fraction)}% · ${heading}`;
  } else {
    bar.removeAttribute('value');
    document.title = heading;
  }
}

/** @param {string} output */
function showOutput(output) {
  const lines = output.split('\n').map((text) => {
    const line = document.createElement('div');
    line.textContent = `${text}\n`;
    line.classList.toggle('error', text.startsWith('error'));
    return line;
  });
  element('output').replaceChildren(...lines);
  // Many warnings may come before the first error.
  const error = lines.find((line) => line.classList.contains('error')) ?? lines[0];
  element('output').scrollTop = error.offsetTop - lines[0].offsetTop;
}

/** @param {Status} [previous] */
async function poll(previous) {
  const status = await fetchStatus();
  // Rewriting unchanged text would clear the selection, and make screen readers repeat it.
  if (status.state !== previous?.state) showState(status.state);
  if (status.output !== previous?.output) showOutput(status.output ?? '');
  showProgress(status);
  if (status.state === 'ready') location.reload();
  else setTimeout(poll, POLL_MS, status);
}

poll();
