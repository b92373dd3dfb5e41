// Typing, shortcuts and pointing, with the events that other systems and keyboard layouts send.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { Visit, VisitOptions } from './harness/visit.mjs' */

useBrowser();

test('a shortcut that is pressed and released within one frame types nothing', async (t) => {
  const visited = await visitReady(t);
  const { page } = visited;
  await visited.key('6');
  await page.keyboard.type('squeue');
  await page.waitForFunction(() => document.activeElement instanceof HTMLInputElement && document.activeElement.value === 'squeue');
  // Events from one script reach the app in the same frame, as real ones do on a slow machine.
  await page.evaluate(() => {
    /** @param {string} type @param {string} key @param {boolean} ctrlKey */
    const send = (type, key, ctrlKey) => {
      const code = key === 'Control' ? 'ControlLeft' : `Key${key.toUpperCase()}`;
      document.activeElement?.dispatchEvent(new KeyboardEvent(type, { key, code, ctrlKey, bubbles: true, cancelable: true }));
    };
    for (const key of ['v', 'a']) {
      send('keydown', 'Control', true);
      send('keydown', key, true);
      send('keyup', key, true);
      send('keyup', 'Control', false);
    }
    send('keydown', 'x', false);
    send('keyup', 'x', false);
  });
  const typed = await page.waitForFunction(() => document.activeElement instanceof HTMLInputElement && document.activeElement.value.endsWith('x') && document.activeElement.value);
  assert.equal(await typed.jsonValue(), 'x', 'Ctrl+A selected the line, and x replaced it');
  assertNoErrors(visited);
});

/** @type {VisitOptions} */
const ON_A_MAC = { prepare: (page) => page.addInitScript(() => Object.defineProperty(navigator, 'platform', { value: 'MacIntel' })) };
const CAMERA = 'v=1&t=600&paused=1&cam=20,25,20,0,1,0,2';

/** Presses the keys in order, and releases them in reverse. @param {Visit} visited @param {object[]} keys */
async function chord(visited, ...keys) {
  for (const [type, order] of Object.entries({ keydown: keys, keyup: [...keys].reverse() })) {
    await visited.page.evaluate(({ type, order }) => {
      for (const key of order) document.activeElement?.dispatchEvent(new KeyboardEvent(type, { ...key, bubbles: true, cancelable: true }));
    }, { type, order });
    await visited.frames(5);
  }
}

/** The attribute holds the app's text, whatever the browser has put into the field. @param {Visit} visited @param {string} text */
const untilLine = ({ page }, text) => page.waitForFunction((text) => document.activeElement?.getAttribute('value') === text, text);

/** @param {Visit} visited */
async function cameraDistance(visited) {
  await visited.settle();
  return visited.page.evaluate(() => Number(new URLSearchParams(window.wasmBindings.switchyard_link()).get('cam')?.split(',')[2]));
}

test('on a Mac, Option, dead keys and input methods type at the caret', FULL, async (t) => {
  const visited = await visitReady(t, ON_A_MAC);
  const [{ keyboard }, devtools] = [visited.page, await visited.devtools()];
  /** @param {string} key @param {string} code */
  const withOption = (key, code) => chord(visited, { key: 'Alt', code: 'AltLeft', altKey: true }, { key, code, altKey: true });
  // macOS reports a dead key as a composition, as in the UI Events specification's section on dead keys.
  /** @param {string} draft @param {string} text */
  const compose = async (draft, text) => {
    await devtools.send('Input.imeSetComposition', { text: draft, selectionStart: 1, selectionEnd: 1 });
    await visited.frames(5);
    await devtools.send('Input.insertText', { text });
    await visited.frames(5);
  };
  const { speed } = await visited.state();
  await withOption(']', 'Digit6');
  await visited.until('a higher speed', (state) => state.speed > speed);

  await visited.key('6');
  await keyboard.type('Jos');
  await visited.page.waitForSelector('input[data-caret="3"]', { state: 'attached' });
  await compose('´', 'é');
  await withOption('|', 'Digit7');
  await untilLine(visited, 'José|');
  await visited.key('ArrowLeft');
  await visited.page.waitForFunction(() => Object(document.activeElement).selectionStart === 4);
  await compose('に', '日本');
  // Safari reports the Enter that confirms a composition after it has ended (WebKit bug 165004).
  await chord(visited, { key: 'Enter', code: 'Enter', keyCode: 229 });
  await keyboard.type('!');
  await untilLine(visited, 'José日本!|');
  assertNoErrors(visited);
});

test('on Windows, shortcuts follow the character, and AltGr types', FULL, async (t) => {
  const visited = await visitReady(t, { hash: CAMERA });
  // These are the Swedish layout's keys. Its plus is where the US layout has minus.
  for (const [key, code, direction] of [['+', 'Minus', -1], ['-', 'Slash', 1]]) {
    const before = await cameraDistance(visited);
    await chord(visited, { key, code });
    assert.equal(Math.sign((await cameraDistance(visited)) - before), direction, `${key}`);
  }
  /** @param {string} key @param {string} code */
  const withAltGr = (key, code) => chord(visited,
    { key: 'Control', code: 'ControlLeft', ctrlKey: true }, { key: 'AltGraph', code: 'AltRight', modifierAltGraph: true }, { key, code, modifierAltGraph: true });
  const { speed } = await visited.state();
  await withAltGr(']', 'Digit9');
  await visited.until('a higher speed', (state) => state.speed > speed);
  await visited.key('6');
  await visited.page.keyboard.type('squeue');
  await withAltGr('|', 'IntlBackslash');
  await untilLine(visited, 'squeue|');
  assertNoErrors(visited);
});

test('on a Mac, a pinch zooms as far as the fingers move, and Control-click opens the menu', FULL, async (t) => {
  const visited = await visitReady(t, { ...ON_A_MAC, hash: CAMERA });
  const [before, devtools] = [await cameraDistance(visited), await visited.devtools()];
  await visited.page.mouse.move(500, 330);
  await visited.frames(3);
  // Chromium's touchpad_pinch_event_queue.cc sends these for fingers that move twice as far apart, in four steps.
  for (let step = 0; step < 4; step += 1) {
    await devtools.send('Input.dispatchMouseEvent', { type: 'mouseWheel', x: 500, y: 330, deltaX: 0, deltaY: -25 * Math.LN2, modifiers: 2 });
  }
  await visited.frames(3);
  assert.equal((before / (await cameraDistance(visited))).toFixed(1), '2.0');

  await visited.page.keyboard.down('Control');
  await visited.click(500, 330);
  await visited.page.waitForSelector('#controls [role=dialog]', { state: 'attached' });
  assertNoErrors(visited);
});
