// Opens the device check in Safari, and prints its report. It has never run, because the project has no Mac.
// cargo xtask build && sudo safaridriver --enable && node tests/browser/tools/safari.mjs

import { spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { serveSite } from '../harness/server.mjs';

const PORT = 4723;
const PATIENCE_MS = 20 * 60_000;

/** @param {string} path @param {object} [body] without one, the request is DELETE */
async function command(path, body) {
  const reply = await fetch(`http://127.0.0.1:${PORT}/session${path}`, { method: body ? 'POST' : 'DELETE', body: JSON.stringify(body) });
  const { value } = await reply.json();
  if (!reply.ok) throw new Error(`${path}: ${value.message}`);
  return value;
}

const site = await serveSite();
const driver = spawn('safaridriver', ['--port', String(PORT)], { stdio: 'inherit' });
try {
  await sleep(3000);
  const { sessionId } = await command('', { capabilities: { alwaysMatch: { browserName: 'safari' } } });
  const run = (/** @type {string} */ script) => command(`/${sessionId}/execute/sync`, { script, args: [] });
  const textOf = (/** @type {string} */ id) => run(`return document.getElementById('${id}').textContent`);
  await command(`/${sessionId}/url`, { url: `${site.address}check/index.html` });
  await run("document.getElementById('start').click()");
  const end = Date.now() + PATIENCE_MS;
  while (!(await run("return !document.getElementById('start').disabled")) && Date.now() < end) await sleep(2000);
  const report = await textOf('report');
  console.log(report, await textOf('status'));
  process.exitCode = /^FAIL/m.test(report) || Date.now() >= end ? 1 : 0;
  await command(`/${sessionId}`);
} finally {
  driver.kill();
  await site.stop();
}
