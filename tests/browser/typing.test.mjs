// Keys keep their modifiers, however many arrive within one frame.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

test('a shortcut that is pressed and released within one frame types nothing', async (t) => {
  const visited = await visitReady(t);
  const { page } = visited;
  await visited.key('5');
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
