// Chromium, Firefox and WebKitGTK behind one small interface. Playwright can only drive its own builds of the last two,
// so these are the system's, driven by WebDriver commands on a virtual X server.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { newTab, TIMEOUT_MS } from './browser.mjs';

/** @import { ChildProcess } from 'node:child_process' */
/** @import { TestContext } from 'node:test' */

/**
 * @typedef {object} Engine
 * @property {(url: string) => Promise<unknown>} goto
 * @property {<Argument, Result>(run: (argument: Argument) => Result, argument?: Argument) => Promise<Awaited<Result>>} evaluate
 * @property {(text: string) => Promise<unknown>} type `\n` is Enter
 * @property {(x: number, y: number) => Promise<unknown>} move
 * @property {() => Promise<unknown>} click where the mouse is
 * @property {() => Promise<Buffer>} screenshot
 * @property {string[]} problems errors and WebGL warnings that the browser has logged
 */

/** @typedef {keyof typeof MARIONETTE_COMMANDS} Command */
/** @typedef {(command: Command, body?: object) => Promise<unknown>} Send */

const SIZE = { width: 1000, height: 700 };
const ENTER = '\uE007';
/** Firefox also logs errors of its own, which have `resource:` URLs. Its note on filtering depth textures is harmless. */
const PROBLEM = /^JavaScript error: (http|blob):|CONSOLE (\w+ )?ERROR|WebGL: INVALID_|WebGL context was lost|WebGL warning: (?!.*Depth texture comparison)/;

const MARIONETTE_COMMANDS = {
  session: 'NewSession', timeouts: 'SetTimeouts', url: 'Navigate', 'execute/sync': 'ExecuteScript', actions: 'PerformActions', screenshot: 'TakeScreenshot',
};

const FIREFOX_PREFERENCES = {
  'marionette.port': 0,
  'devtools.console.stdout.content': true,
  // The rest turns off background traffic.
  'network.dns.disabled': true,
  'network.proxy.type': 0,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'app.update.disabledForTesting': true,
  'app.normandy.enabled': false,
  'extensions.update.enabled': false,
  'media.gmp-manager.updateEnabled': false,
  'dom.push.connection.enabled': false,
  'browser.newtabpage.enabled': false,
  'browser.region.network.url': '',
  'browser.safebrowsing.update.enabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'datareporting.healthreport.uploadEnabled': false,
  'datareporting.usage.uploadEnabled': false,
  'toolkit.telemetry.enabled': false,
  'services.settings.server': 'data:,#remote-settings-dummy/v1',
};

/** An X server and an empty home folder. Everything that was started in it is stopped when the test ends. */
class Desktop {
  home = mkdtempSync(join(tmpdir(), 'switchyard-browser-'));
  /** @type {string[]} */
  problems = [];
  /** @type {string[]} */
  #output = [];
  /** @type {ChildProcess[]} */
  #children = [];
  /** @type {NodeJS.ProcessEnv} */
  #env = { PATH: process.env.PATH, HOME: this.home, LANG: 'C.UTF-8', NO_AT_BRIDGE: '1', MOZ_CRASHREPORTER_DISABLE: '1', MOZ_REMOTE_SETTINGS_DEVTOOLS: '1' };

  /** @param {TestContext} t */
  static async open(t) {
    const desktop = new Desktop();
    const stop = () => desktop.#stop();
    const interrupt = () => process.exit(130);
    process.on('exit', stop).on('SIGINT', interrupt).on('SIGTERM', interrupt);
    t.after(() => {
      process.off('exit', stop).off('SIGINT', interrupt).off('SIGTERM', interrupt);
      stop();
    });
    await desktop.run(['Xvfb'], ['-displayfd', '1', '-screen', '0', '1280x800x24', '-nolisten', 'tcp']);
    desktop.#env.DISPLAY = await desktop.retry(() => {
      const display = desktop.#output.find((line) => /^\d+$/.test(line));
      if (!display) throw new Error('Xvfb has no display');
      return `:${display}`;
    });
    return desktop;
  }

  /** @param {string[]} names the first that is installed is run @param {string[]} args */
  async run(names, args) {
    const folders = (process.env.PATH ?? '').split(delimiter);
    const program = names.flatMap((name) => folders.map((folder) => resolve(folder, name))).find(existsSync);
    if (!program) throw new Error(`${names.join(' or ')} was not found. Install it, or set BROWSERS=chromium to test only Chromium.`);
    // Its own process group, so that its helper processes can be stopped with it.
    const child = spawn(program, args, { env: this.#env, detached: true });
    await once(child, 'spawn');
    this.#children.push(child);
    for (const input of [child.stdout, child.stderr]) {
      createInterface({ input }).on('line', (line) => {
        this.#output.push(line);
        if (PROBLEM.test(line)) this.problems.push(line);
      });
    }
  }

  /**
   * Waits for a program to finish starting.
   * @template T
   * @param {() => T} attempt
   */
  async retry(attempt) {
    for (const end = Date.now() + TIMEOUT_MS; ; await sleep(200)) {
      try {
        return await attempt();
      } catch (error) {
        if (Date.now() > end) throw new Error(`${error}\n${this.#output.slice(-20).join('\n')}`);
      }
    }
  }

  #stop() {
    for (const [index, { pid }] of [...this.#children.splice(0).entries()].reverse()) {
      try {
        // The X server must remove its socket. A browser that shut down in order would still be writing to its home.
        if (pid) process.kill(-pid, index === 0 ? 'SIGTERM' : 'SIGKILL');
      } catch {
        // It has already exited.
      }
    }
    rmSync(this.home, { recursive: true, force: true, maxRetries: 10 });
  }
}

/**
 * Firefox needs no driver: it speaks Marionette, which is WebDriver's commands as `length:JSON` over TCP.
 * @param {Desktop} desktop
 * @returns {Promise<Send>}
 */
async function startFirefox(desktop) {
  const profile = mkdtempSync(join(desktop.home, 'profile-'));
  writeFileSync(join(profile, 'user.js'), Object.entries(FIREFOX_PREFERENCES).map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`).join(''));
  const names = process.env.FIREFOX ? [process.env.FIREFOX] : ['firefox-esr', 'firefox'];
  await desktop.run(names, ['--marionette', '--no-remote', '--profile', profile, '--width', `${SIZE.width}`, '--height', `${SIZE.height}`]);
  const socket = await desktop.retry(async () => {
    const socket = connect(Number(readFileSync(join(profile, 'MarionetteActivePort'), 'utf8')), '127.0.0.1');
    await once(socket, 'connect');
    return socket;
  });
  const chunks = socket[Symbol.asyncIterator]();
  let buffer = Buffer.alloc(0);
  async function read() {
    for (;;) {
      const start = buffer.indexOf(':') + 1;
      const end = start + Number(buffer.subarray(0, start - 1));
      if (start > 0 && buffer.length >= end) {
        const message = JSON.parse(String(buffer.subarray(start, end)));
        buffer = buffer.subarray(end);
        return message;
      }
      const { value, done } = await chunks.next();
      if (done) throw new Error('Firefox exited unexpectedly.');
      buffer = Buffer.concat([buffer, value]);
    }
  }
  let id = 0;
  /** @type {Send} */
  async function send(command, body = {}) {
    const text = JSON.stringify([0, ++id, `WebDriver:${MARIONETTE_COMMANDS[command]}`, body]);
    socket.write(`${Buffer.byteLength(text)}:${text}`);
    const [, , error, result] = await read();
    if (error) throw new Error(error.message);
    return result?.value;
  }
  await read();
  await send('session');
  return send;
}

/**
 * @param {Desktop} desktop
 * @returns {Promise<Send>}
 */
async function startWebKit(desktop) {
  const spare = createServer();
  await once(spare.listen(0, '127.0.0.1'), 'listening');
  const { port } = /** @type {import('node:net').AddressInfo} */ (spare.address());
  await once(spare.close(), 'close');
  await desktop.run(['WebKitWebDriver'], ['--host=127.0.0.1', `--port=${port}`]);
  /** @param {string} path @param {object} [body] */
  async function request(path, body) {
    // Never reuse a connection: on a busy machine, the driver may be closing it at that moment.
    const headers = { Connection: 'close' };
    const response = await fetch(`http://127.0.0.1:${port}/${path}`, { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(value.message || value.error);
    return value;
  }
  await desktop.retry(() => request('status'));
  const folders = [...readdirSync('/usr/lib').map((name) => `/usr/lib/${name}`), '/usr/lib', '/usr/libexec'];
  const binary = folders.flatMap((folder) => ['4.1', '4.0'].map((version) => `${folder}/webkit2gtk-${version}/MiniBrowser`)).find(existsSync);
  const args = ['--automation', '--enable-write-console-messages-to-stdout=true', `--geometry=${SIZE.width}x${SIZE.height}`];
  const capabilities = { alwaysMatch: { 'webkitgtk:browserOptions': { binary, args } } };
  // The driver gives up on a browser that takes a few seconds to start.
  const { sessionId } = await desktop.retry(() => request('session', { capabilities }));
  return (command, body) => request(`session/${sessionId}/${command}`, body);
}

/**
 * @param {TestContext} t
 * @param {(desktop: Desktop) => Promise<Send>} start
 * @returns {Promise<Engine>}
 */
async function overWebDriver(t, start) {
  const desktop = await Desktop.open(t);
  const send = await start(desktop);
  await send('timeouts', { script: TIMEOUT_MS, pageLoad: TIMEOUT_MS });
  /** @param {'key' | 'pointer'} type @param {object[]} actions */
  const perform = (type, actions) => send('actions', { actions: [{ type, id: type, actions }] });
  return {
    problems: desktop.problems,
    goto: (url) => send('url', { url }),
    // JSON text both ways, because drivers convert values differently.
    async evaluate(run, argument) {
      const script = `return Promise.resolve((${run})(...JSON.parse(arguments[0]))).then((result) => JSON.stringify([result]));`;
      return JSON.parse(String(await send('execute/sync', { script, args: [JSON.stringify([argument])] })))[0];
    },
    type: (text) => perform('key', [...text.replaceAll('\n', ENTER)].flatMap((value) => [{ type: 'keyDown', value }, { type: 'keyUp', value }])),
    move: (x, y) => perform('pointer', [{ type: 'pointerMove', x, y }]),
    click: () => perform('pointer', [{ type: 'pointerDown', button: 0 }, { type: 'pointerUp', button: 0 }]),
    screenshot: async () => Buffer.from(String(await send('screenshot')), 'base64'),
  };
}

/**
 * @param {TestContext} t
 * @returns {Promise<Engine>}
 */
async function overPlaywright(t) {
  const page = await newTab(t, { viewport: SIZE, serviceWorkers: 'allow' });
  /** @type {string[]} */
  const problems = [];
  page.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
  return {
    problems,
    goto: (url) => page.goto(url),
    evaluate: (run, argument) => page.evaluate(`(${run})(${JSON.stringify(argument) ?? ''})`),
    type: (text) => page.keyboard.type(text),
    move: (x, y) => page.mouse.move(x, y),
    click: () => page.mouse.down().then(() => page.mouse.up()),
    screenshot: () => page.screenshot(),
  };
}

/** @type {Record<string, (t: TestContext) => Promise<Engine>>} Each opens a tab, which is closed when the test ends. */
export const ENGINES = {
  chromium: overPlaywright,
  firefox: (t) => overWebDriver(t, startFirefox),
  webkit: (t) => overWebDriver(t, startWebKit),
};
