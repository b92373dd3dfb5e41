// A visit to the page: open it, wait until it is ready, touch it, read its state.

import assert from 'node:assert/strict';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { newTab, siteAddress, TIMEOUT_MS } from './browser.mjs';
import { allowSkippingTime, slowUnwatchedFrames } from './clock.mjs';
import { findControl } from './controls.mjs';
import { deferDrawing } from './drawing.mjs';
import { prepareHeroWorkers } from './hero.mjs';
import { IS_RELEASE } from './published.mjs';

/** @import { TestContext } from 'node:test' */
/** @import { BrowserContextOptions, CDPSession, Frame, Page } from 'playwright-core' */
/** @import { Control } from './controls.mjs' */
/** @import { Intent, State } from './types.js' */

/**
 * @typedef {object} VisitOptions
 * @property {string} [query] the part of the address after `?`
 * @property {string} [hash] the part of the address after `#`
 * @property {(page: Page) => Promise<unknown>} [prepare] runs before anything is loaded
 * @property {BrowserContextOptions} [settings]
 * @property {string[]} [flags] starts a separate browser with these
 * @property {boolean} [drawEveryFrame] otherwise only screenshots are drawn
 */

/** @typedef {{ wait?: boolean }} Waiting `wait: false` skips `untilLoaded`, for a test of what happens during loading */

const ARTEFACTS = new URL('../../../artefacts/', import.meta.url);
const CANVAS = '#switchyard-canvas';
/** A wait that takes more tries than this is probably for a computation, and slows down. */
const QUICK_TRIES = 4;
/** A control stands still if it moves less than this between two updates. */
const STILL_PIXELS = 3;
/** In a lab, the page ignores a press that comes this soon after another one nearby. See web/shell/text/input.mjs. */
const DOUBLE_CLICK = { milliseconds: 500, pixels: 5 };
const MIN_SCENE_COVERAGE = 0.05;

/**
 * A fresh tab that collects errors, and whose frames all get the harness's clock and drawing.
 * @param {TestContext} t
 * @param {VisitOptions} [options]
 */
export async function preparedTab(t, { prepare, settings, flags, drawEveryFrame = false } = {}) {
  const page = await newTab(t, settings, flags);
  /** @type {string[]} */
  const errors = [];
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  page.on('pageerror', (error) => errors.push(String(error)));
  await page.addInitScript(allowSkippingTime);
  await page.addInitScript(isolateClipboard);
  if (drawEveryFrame) await page.addInitScript(() => Reflect.set(window, 'switchyardQuality', 4));
  else await page.addInitScript(deferDrawing);
  if (!drawEveryFrame) await page.addInitScript(slowUnwatchedFrames);
  if (!drawEveryFrame) prepareHeroWorkers(page, deferDrawing);
  await prepare?.(page);
  return { page, errors };
}

/** Runs in the page. The browser has one clipboard for all tests that run at the same time. */
function isolateClipboard() {
  let copied = '';
  if (!navigator.clipboard) return;
  navigator.clipboard.writeText = async (text) => { copied = text; };
  navigator.clipboard.write = async ([item]) => { copied = await (await item.getType('text/plain')).text(); };
  navigator.clipboard.readText = async () => copied;
}

/**
 * Opens the page in a fresh tab.
 * @param {TestContext} t
 * @param {VisitOptions} [options]
 */
export async function visit(t, { query = '', hash = '', ...options } = {}) {
  const { page, errors } = await preparedTab(t, options);
  await page.goto((await siteAddress()) + (query && `?${query}`) + (hash && `#${hash}`));
  return new Visit(page, errors);
}

/**
 * Opens the page and waits until the app has drawn its first picture and opened its link.
 * @param {TestContext} t
 * @param {VisitOptions & Waiting} [options]
 */
export async function visitReady(t, { wait = true, ...options } = {}) {
  const visited = await visit(t, options);
  await visited.ready();
  if (wait) await visited.untilLoaded();
  return visited;
}

export class Visit {
  /** @type {Promise<CDPSession> | undefined} */
  #devtools;
  #lastPress = { name: '', x: 0, y: 0, time: 0 };

  /**
   * @param {Page} page
   * @param {string[]} errors
   * @param {Frame} frame where the app runs; positions count from its corner
   */
  constructor(page, errors, frame = page.mainFrame()) {
    this.page = page;
    this.frame = frame;
    /** What the page printed as errors, and exceptions that nobody caught. */
    this.errors = errors;
  }

  /** Waits for the first picture; a failure page ends the wait with its text. */
  async ready() {
    await this.frame.waitForSelector(':root[data-ready="1"], :root[data-failed]', { state: 'attached', timeout: TIMEOUT_MS });
    const failed = await this.frame.evaluate(() => 'failed' in document.documentElement.dataset && document.getElementById('report')?.textContent);
    assert.equal(failed, false, `the page failed: ${failed}\n${this.errors.join('\n')}`);
  }

  /** Waits until no link is opening and no file is being read. Either one can replace the run, or move the controls. */
  async untilLoaded() {
    await this.frame.evaluate(() => window.switchyardShell.whenFilesDelivered());
    await this.frames(2);
    await this.until('the link and the files', (state) => !state.opening && state.reading === null && !state.reading_preview);
  }

  /**
   * What the app says about itself, as of its last frame.
   * @returns {Promise<State>}
   */
  async state() {
    // Playwright transfers a string much faster than a large object.
    const json = await this.frame.evaluate(async () => {
      // Nobody asked before: it begins to keep its state with the next frame.
      while (window.wasmBindings.switchyard_state() === '') await new Promise(requestAnimationFrame);
      return window.wasmBindings.switchyard_state();
    });
    return JSON.parse(json);
  }

  /**
   * Hands the app an intent, as a button or a key would.
   * @param {Intent} intent
   */
  act(intent) {
    return this.frame.evaluate((json) => {
      window.endFramePause?.();
      return window.wasmBindings.switchyard_act(json);
    }, JSON.stringify(intent));
  }

  /**
   * Waits until `holds(state)`, and answers that state; `what` names it should it never come.
   * @param {string} what
   * @param {(state: State) => unknown} holds
   */
  async until(what, holds, withinMs = TIMEOUT_MS) {
    const end = Date.now() + withinMs;
    for (let tries = 1; ; tries += 1) {
      const state = await this.state();
      if (holds(state)) return state;
      assert.ok(Date.now() < end, `waited ${withinMs / 1000} s in vain: ${what}; last state ${JSON.stringify(state)}`);
      await (tries < QUICK_TRIES ? this.frames(2) : this.#slowFrames(1));
    }
  }

  /**
   * Waits for frames without hurrying them, which leaves the processor to the simulation and the workers.
   * @param {number} count
   */
  #slowFrames(count) {
    return this.frame.evaluate(async (count) => {
      for (let frame = 0; frame < count; frame += 1) await new Promise((resolve) => requestAnimationFrame(resolve));
    }, count);
  }

  /**
   * Simulates as fast as possible up to this second, and plays on.
   * @param {number} secs
   */
  async seek(secs) {
    await this.frame.evaluate((micros) => window.wasmBindings.switchyard_seek(micros), secs * 1e6);
    return this.until(`second ${secs}`, (state) => state.now_micros >= secs * 1e6);
  }

  /**
   * Simulates as fast as possible, and pauses exactly at this second.
   * @param {number} secs
   */
  async runTo(secs) {
    await this.frame.evaluate((micros) => {
      window.wasmBindings.switchyard_stop_at(micros);
      window.wasmBindings.switchyard_seek(micros);
      window.wasmBindings.switchyard_act('"play"');
    }, secs * 1e6);
    return this.until(`a stop at ${secs} s`, (state) => !state.playing && state.now_micros === secs * 1e6);
  }

  /**
   * Waits until the caption on screen matches, with its title and supporting line joined by a space.
   * @param {RegExp} pattern
   */
  untilCaption(pattern) {
    return this.until(`the caption ${pattern}`, ({ captions }) => pattern.test(`${captions.title} ${captions.body}`.trim()));
  }

  /**
   * Waits until the scene shows a matching note, and returns it.
   * @param {RegExp} pattern
   */
  async untilNote(pattern) {
    const find = (/** @type {State} */ state) => state.captions.notes.find((note) => pattern.test(note.text));
    return find(await this.until(`the note ${pattern}`, find)) ?? assert.fail();
  }

  /**
   * Runs the yard of the first screen again from its start, and stops exactly at this second.
   * @param {number} secs
   */
  async pauseAt(secs) {
    const { seed } = await this.state();
    await this.frame.evaluate(async ([seed, micros]) => {
      const app = window.wasmBindings;
      app.switchyard_act(JSON.stringify({ new_run: { seed } }));
      app.switchyard_act('"pause"');
      // A new run forgets a stop that is set in the same frame.
      for (let frame = 0; frame < 2; frame += 1) await new Promise(requestAnimationFrame);
      app.switchyard_stop_at(micros);
      app.switchyard_seek(micros);
      app.switchyard_act('"play"');
    }, [seed, secs * 1e6]);
    const state = await this.until(`a stop at ${secs} s`, (state) => !state.playing && state.now_micros === secs * 1e6);
    // Where the camera stands would otherwise depend on when it was last fitted to the yard.
    await this.act('home');
    return state;
  }

  /** Lets 15 seconds pass on the page's clock within 30 frames, so that animations and notices end. */
  settle() {
    return this.frame.evaluate(async () => {
      for (let frame = 0; frame < 30; frame += 1) {
        window.skipTime(500);
        window.endFramePause?.();
        await new Promise(requestAnimationFrame);
      }
    });
  }

  /** A session of the DevTools protocol with this page. */
  devtools() {
    this.#devtools ??= this.page.context().newCDPSession(this.page);
    return this.#devtools;
  }

  /**
   * Presses and releases a key, each seen by a frame of its own.
   * @param {string} name
   */
  async key(name) {
    if (!(await this.frame.evaluate(() => Boolean(document.activeElement?.closest('#controls'))))) await this.frame.focus(CANVAS);
    // Within one frame, the app would act on the key before an intent that was sent earlier.
    await this.frames(2);
    await this.page.keyboard.down(name);
    await this.frames(2);
    await this.page.keyboard.up(name);
    await this.frames(2);
  }

  /**
   * Where a point of the app is for `page.mouse`.
   * @param {number} x
   * @param {number} y
   * @returns {Promise<[number, number]>}
   */
  async onPage(x, y) {
    const corner = this.frame.parentFrame() && (await this.frame.locator(':root').boundingBox());
    if (!corner) return [x, y];
    // A slide deck scales the frame.
    const scale = Math.round((100 * corner.width) / (await this.frame.evaluate(() => innerWidth))) / 100;
    return [corner.x + x * scale, corner.y + y * scale];
  }

  /**
   * Clicks on the canvas, each part seen by a frame of its own.
   * @param {number} x
   * @param {number} y
   * @param {'left' | 'right'} button
   */
  async click(x, y, button = 'left') {
    await this.page.mouse.move(...(await this.onPage(x, y)));
    await this.frames(2);
    await this.page.mouse.down({ button });
    await this.frames(2);
    await this.page.mouse.up({ button });
    await this.frames(2);
  }

  /**
   * Touches the canvas with a finger. The page's clock stands still meanwhile, or a slow machine would make it a long press.
   * @param {number} x
   * @param {number} y
   */
  async tap(x, y) {
    const [left, top] = await this.onPage(x, y);
    const devtools = await this.devtools();
    await this.frame.evaluate(() => {
      const now = performance.now();
      performance.now = () => now;
    });
    await devtools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: left, y: top }] });
    await this.frames(2);
    await devtools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await this.frames(3);
    await this.frame.evaluate(() => Reflect.deleteProperty(performance, 'now'));
  }

  /**
   * Has the app update the HTML mirror of its controls, after scrolling the one with this id into sight.
   * @param {string} id
   */
  async #refresh(id = '') {
    await this.frame.evaluate((id) => window.wasmBindings.switchyard_control('reveal', id, ''), id);
    await this.frames(3);
  }

  /**
   * Waits for an enabled control, scrolls it into sight, and returns its middle once it stands still.
   * @param {string | RegExp} name without its key cap
   * @param {string} [region] the name of a region, dialog or group
   * @param {{ hover?: boolean }} [options] with `hover`, the mouse follows the control, since hovering can move it
   * @returns {Promise<[number, number]>}
   */
  async locate(name, region, { hover = false } = {}) {
    const end = Date.now() + TIMEOUT_MS;
    /** @type {Control | undefined} */
    let last;
    for (let tries = 1; ; tries += 1) {
      if (!last && tries > QUICK_TRIES) await this.#slowFrames(3);
      await this.#refresh(last?.clipped ? last.id : '');
      const { found, names } = await this.frame.evaluate(findControl, { scope: scope(region), name, reveal: last?.id });
      if (found && last && !found.clipped && Math.hypot(found.x - last.x, found.y - last.y) < STILL_PIXELS) return [found.x, found.y];
      assert.ok(Date.now() < end, `no control ${name} in sight among: ${names.join(' | ')}`);
      last = found;
      if (found && hover) await this.page.mouse.move(...(await this.onPage(found.x, found.y)));
    }
  }

  /**
   * Clicks the first control of this name with the mouse, and throws unless that control takes the click. Down and up come
   * at once, or a slow machine would make it a long press.
   * @param {string | RegExp} name
   * @param {string} [region]
   * @param {Waiting} [waiting]
   */
  async press(name, region, { wait = true } = {}) {
    if (wait) await this.untilLoaded();
    const [x, y] = await this.onPage(...(await this.locate(name, region, { hover: true })));
    await this.#pressApart(name, x, y, () => this.page.mouse.click(x, y));
    await this.frames(4);
    await this.#assertClicked(name);
  }

  /**
   * Does what `press` does, with a finger.
   * @param {string | RegExp} name
   */
  async tapControl(name) {
    await this.untilLoaded();
    const [x, y] = await this.locate(name);
    await this.#pressApart(name, x, y, () => this.tap(x, y));
    await this.#assertClicked(name);
  }

  /**
   * On a fast machine, pressing a control that has just replaced another would count as a double-click.
   * @param {string | RegExp} name
   * @param {number} x
   * @param {number} y
   * @param {() => Promise<void>} press
   */
  async #pressApart(name, x, y, press) {
    const last = this.#lastPress;
    const isReplaced = last.name !== String(name) && Math.hypot(x - last.x, y - last.y) < DOUBLE_CLICK.pixels;
    if (isReplaced) await this.page.waitForTimeout(Math.max(0, last.time + DOUBLE_CLICK.milliseconds - Date.now()));
    await press();
    this.#lastPress = { name: String(name), x, y, time: Date.now() };
  }

  /** @param {string | RegExp} name of the control that was last located */
  async #assertClicked(name) {
    assert.ok(await this.frame.evaluate(() => window.locatedControl.wasClicked), `the click missed the control ${name}`);
  }

  /**
   * Clicks a text field and types over its text; `\n` is Enter.
   * @param {string | RegExp} name
   * @param {string} text
   */
  async fill(name, text) {
    await this.press(name);
    await this.page.keyboard.down('Control');
    await this.page.keyboard.press('a');
    await this.frames(2);
    await this.page.keyboard.up('Control');
    await this.frames(2);
    await this.page.keyboard.type(text);
    await this.frames(4);
  }

  /**
   * The texts and the names of controls, one a line, in reading order.
   * @param {string} [region] the name of a region, dialog or group; otherwise all that no dialog blocks
   */
  async text(region) {
    await this.#refresh();
    await this.frame.evaluate(defineLinesOf);
    return this.frame.locator(scope(region)).evaluateAll((all) => all.flatMap(window.linesOf).join('\n'));
  }

  /**
   * Waits until the text matches, and returns the match.
   * @param {RegExp} pattern
   * @param {string} [region]
   */
  async untilText(pattern, region) {
    const end = Date.now() + TIMEOUT_MS;
    for (let tries = 1; ; tries += 1) {
      if (tries > QUICK_TRIES) await this.#slowFrames(3);
      const text = await this.text(region);
      const match = text.match(pattern);
      if (match) return match;
      assert.ok(Date.now() < end, `waited in vain for ${pattern} in:\n${text}`);
    }
  }

  /**
   * Drops a file of this machine on the page.
   * @param {string} path
   * @param {Waiting} [waiting]
   */
  async drop(path, waiting) {
    await this.dropBytes(basename(path), await readFile(path), waiting);
  }

  /**
   * Drops a file that exists for this test alone.
   * @param {string} name
   * @param {string | Uint8Array} bytes
   * @param {Waiting} [waiting]
   */
  async dropBytes(name, bytes, { wait = true } = {}) {
    const base64 = Buffer.from(bytes).toString('base64');
    await this.frame.evaluate(
      async ({ canvas, name, base64 }) => {
        const blob = await (await fetch(`data:application/octet-stream;base64,${base64}`)).blob();
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([blob], name));
        for (const kind of ['dragenter', 'dragover', 'drop']) {
          document.querySelector(canvas)?.dispatchEvent(new DragEvent(kind, { bubbles: true, cancelable: true, dataTransfer }));
        }
      },
      { canvas: CANVAS, name, base64 },
    );
    if (wait) await this.untilLoaded();
  }

  /**
   * Waits until the page has drawn so many frames.
   * @param {number} count
   */
  frames(count) {
    return this.frame.evaluate(async (count) => {
      for (let frame = 0; frame < count; frame += 1) {
        window.endFramePause?.();
        await new Promise(requestAnimationFrame);
      }
    }, count);
  }

  /**
   * Draws the last frame, keeps a picture of the page in artefacts/, and returns it as PNG.
   * @param {string} name
   */
  async shot(name) {
    await mkdir(ARTEFACTS, { recursive: true });
    for (const frame of this.page.frames()) await frame.evaluate(() => window.deferredDrawing?.draw());
    const png = await this.#screenshot();
    await writeFile(new URL(`${name}.png`, ARTEFACTS), png);
    return png;
  }

  /** Draws the last frame, and asserts that it shows the cluster. */
  async assertSceneDrawn() {
    const coverage = await this.frame.evaluate(() => window.deferredDrawing?.sceneCoverage() ?? 0);
    assert.ok(coverage > MIN_SCENE_COVERAGE, `the scene is blank: it covers ${coverage} of the canvas`);
  }

  /**
   * Takes a `shot` that is only there to be looked at. That costs seconds, so it happens only in the release check, or with PICTURES=1.
   * @param {string} name
   */
  async keepPicture(name) {
    await (IS_RELEASE || process.env.PICTURES ? this.shot(name) : this.frames(2));
  }

  async #screenshot() {
    if (this.page.viewportSize() !== null) return this.page.screenshot({ animations: 'disabled' });
    // Playwright's screenshot would undo an emulation that the test has set through `devtools`.
    const { data } = await (await this.devtools()).send('Page.captureScreenshot', { optimizeForSpeed: true });
    return Buffer.from(data, 'base64');
  }
}

/** Runs in the page. `linesOf` lists the texts and names within an element, with one line for each row of a table. */
export function defineLinesOf() {
  window.linesOf = (parent) => [...parent.children].flatMap((element) => {
    if (element.matches('[aria-hidden="true"]:not(svg)')) return [];
    // Such a paragraph has punctuation that only a screen reader gets.
    if (element.matches('p:has(> .unseen)')) return [...element.children].map((part) => (part.ariaHidden ? '' : part.textContent)).join('');
    const inner = window.linesOf(element);
    if (element.matches('tr, [role="row"]')) return inner.join(', ');
    if (element.ariaLabel) return element.matches('a') ? element.ariaLabel : [element.ariaLabel, ...inner];
    return element.firstElementChild ? inner : element.textContent.trimEnd() || [];
  });
}

/** @param {string} [region] */
function scope(region) {
  return region ? `#controls [aria-label=${JSON.stringify(region)}]` : '#controls .region:not([inert])';
}

/**
 * Asserts that nothing went wrong that a visitor could find in the console.
 * @param {{ errors: string[] }} visited
 */
export function assertNoErrors(visited) {
  assert.deepEqual(visited.errors, []);
}
