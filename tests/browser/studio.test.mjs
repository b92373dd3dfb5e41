// Exported pictures of the scene alone, and clips of the last action.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PNG } from 'pngjs';
import { useBrowser } from './harness/browser.mjs';
import { opened } from './harness/links.mjs';
import { FULL } from './harness/published.mjs';
import { openStudio, saveFrom } from './harness/studio.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

useBrowser();

const hash = 'v=1&scene=cluster&i=700:crash_node:n9&t=800&paused=1';
const size = { Width: 426, Height: 240, Seconds: 2 };

test('a picture has the chosen size, and can be transparent', async (t) => {
  const visited = await visitReady(t, { hash });
  const dialog = await openStudio(visited, 'picture');
  for (const [Width, Height, isTransparent] of [[3840, 2160, 1], [301, 500, 0]]) {
    await dialog.getByLabel('Transparent').setChecked(Boolean(isTransparent));
    const picture = PNG.sync.read(await saveFrom(dialog, { Width, Height }));
    assert.deepEqual([picture.width, picture.height, picture.data[3]], [Width, Height, isTransparent ? 0 : 255]);
    const lit = picture.data.filter((red, at) => at % 4 === 0 && red > 150 && picture.data[at + 3] === 255).length;
    assert.ok(lit > 0.01 * Width * Height, `${lit} lit pixels`);
  }
  assertNoErrors(visited);
});

test('a picture without any labels has nothing left of the page’s panels', FULL, async (t) => {
  const visited = await visitReady(t, { hash: `${hash}&open=2` });
  const dialog = await openStudio(visited, 'picture');
  await dialog.getByLabel('Transparent').check();
  const { data, width } = PNG.sync.read(await saveFrom(dialog, { Width: 800, Height: 450 }));
  assert.ok(data[4 * width - 1] < 255, 'the top right corner is not covered');
  assertNoErrors(visited);
});

test('a video can be canceled, plays, and leaves the run as it was', async (t) => {
  const visited = await visitReady(t, { hash });
  const [{ page }, { digest }] = [visited, await opened(visited)];
  const dialog = await openStudio(visited, 'clip');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await dialog.locator('progress:not([value="0"])').waitFor();
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await dialog.getByText('Canceled.').waitFor();

  const played = await page.evaluate(async (bytes) => {
    const video = Object.assign(document.createElement('video'), { muted: true, src: URL.createObjectURL(new Blob([Uint8Array.from(bytes)])) });
    await video.play();
    return { Width: video.videoWidth, Height: video.videoHeight, Seconds: Math.round(video.duration) };
  }, [...await saveFrom(dialog, size)]);
  assert.deepEqual(played, size);
  await page.keyboard.press('Escape');
  await visited.until('the same run', (state) => state.digest === digest && state.now_micros === 800e6);
  assertNoErrors(visited);
});

test('a slow machine saves the same GIF', FULL, async (t) => {
  const files = [];
  for (const delay of [0, 1]) {
    const visited = await visitReady(t, { hash });
    const dialog = await openStudio(visited, 'clip');
    await dialog.getByLabel('Format').selectOption('GIF');
    // Each look at the clock finds that more time has passed, so every frame runs out of its budget.
    await dialog.locator('progress').evaluate((progress, delay) => {
      const now = performance.now.bind(performance);
      performance.now = () => {
        if (!Object(progress).hidden) window.skipTime(delay);
        return now();
      };
    }, delay);
    files.push(await saveFrom(dialog, size));
    assertNoErrors(visited);
  }
  assert.equal(files[0].toString('latin1', 0, 6), 'GIF89a');
  assert.ok(files[0].equals(files[1]), 'the two clips differ');
});
