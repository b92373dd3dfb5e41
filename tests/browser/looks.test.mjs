// The page at the sizes and densities and in the themes that people see it in. With PICTURES=1, pictures go to artefacts/.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PHONE, useBrowser } from './harness/browser.mjs';
import { FULL, IS_RELEASE } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

/** Width, height and density. At density 3 the screen is a phone's, with touch. */
const SCREENS = [[1280, 720, 1], [1920, 1080, 1], [800, 450, 1], [390, 844, 1], [800, 450, 3], [390, 844, 3]];
/** A moment at which the yard is full and jobs wait, in simulated seconds. */
const BUSY = 5_400;
const THEMES = /** @type {const} */ (['dark', 'light']);

for (const [index, [width, height, density]] of SCREENS.entries()) {
  for (const colorScheme of IS_RELEASE ? THEMES : [THEMES[index % THEMES.length]]) {
    test(`${width} x ${height} at density ${density}, ${colorScheme}`, FULL, async (t) => {
      const device = density === 3 ? PHONE : {};
      const visited = await visitReady(t, { settings: { ...device, viewport: { width, height }, colorScheme } });
      const state = await visited.pauseAt(BUSY);
      await visited.settle();
      await visited.assertSceneDrawn();
      await visited.keepPicture(`yard-${width}-${colorScheme}-${density}x`);
      assert.deepEqual(await visited.page.$eval('canvas', (canvas) => [canvas.width, canvas.height]), [width * density, height * density]);
      assert.ok(state.pending > 0 && state.running > 0);
      assertNoErrors(visited);
    });
  }
}
