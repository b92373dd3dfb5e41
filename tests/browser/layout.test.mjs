// The first screen is calm, and at every size nothing overlaps, leaves the window or moves.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT_MS, useBrowser } from './harness/browser.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { TestContext } from 'node:test' */
/** @import { Visit } from './harness/visit.mjs' */
/** @typedef {{ region: string, name: string, isControl: boolean, rect: number[] }} Part */

useBrowser();

const SIZES = [[360, 640], [390, 664], [390, 844], [800, 450], [844, 390], [1024, 768], [1280, 720], [1920, 1080], [3840, 2160]];
/** The regions whose contents stay where they are, whatever happens. */
const PERMANENT = ['Actions', 'Timeline', 'Navigation'];
/** Controls that show an icon or a line instead of their name. */
const WORDLESS = ['Play', 'Step', 'Restart', 'Clock', 'More ways to partition', 'Menu', 'Timeline'];
/** Neighbors may share this many pixels, because their edges are rounded. */
const ROUNDING = 1;

/** The time lies under the clock's button, and counts as part of it. @param {Part} part */
const isTime = ({ name }) => name.startsWith('Time ');

/**
 * The controls and texts on screen, and the notes and labels in the scene. Rectangles are left, top, right and bottom in CSS pixels.
 * @param {Visit} visited
 * @returns {Promise<Part[]>}
 */
async function parts(visited) {
  await visited.text();
  // The Scene region describes the picture to screen readers, and none of that is painted.
  const painted = visited.page.locator('#controls .region:not([aria-label="Scene"]) :is(button, input, a, h2, p):not([data-clipped])');
  const mirrored = await painted.evaluateAll((all) => all.flatMap((part) => {
    const { left, top, right, bottom } = part.getBoundingClientRect();
    const region = part.closest('#controls .region')?.ariaLabel ?? '';
    // A view in Details scrolls. Rows that aren't wholly in sight are left out.
    const end = part.closest('[role=group]')?.closest('[aria-label="Details"]')?.querySelector('[data-room]')?.getBoundingClientRect().bottom ?? bottom;
    if (bottom > end) return [];
    // A link may follow a paragraph on its last line, so that line is checked by itself.
    const last = part.matches('p') && [...part.getClientRects()].slice(1).pop();
    const rects = last ? [[left, top, right, last.top], [last.left, last.top, last.right, bottom]] : [[left, top, right, bottom]];
    return rects.map((rect) => ({ region, name: part.ariaLabel ?? part.textContent, isControl: !part.matches('h2, p'), rect }));
  }));
  const { notes, placed_labels: labels, bubbles: [band] } = (await visited.state()).captions;
  // The band spans the window, so it gives the size of the app's logical pixels.
  const scale = (visited.page.viewportSize()?.width ?? 0) / band.rect[2];
  return [...mirrored, ...[...notes, ...labels].map(({ text, rect }) => ({ region: 'Scene', name: text, isControl: false, rect: rect.map((edge) => edge * scale) }))];
}

/**
 * Describes each part that leaves the window or overlaps another.
 * @param {Part[]} all
 * @param {number} width
 * @param {number} height
 */
function collisions(all, width, height) {
  const described = (/** @type {Part} */ { name, rect }) => `"${name}" at ${rect.map(Math.round)}`;
  // In a narrow list, the whole row is a button with its texts on it.
  const rows = all.filter((part) => part.region === 'Details' && part.isControl);
  const isOnRow = (/** @type {Part} */ { region, isControl, rect: [left, top, right, bottom] }) =>
    region === 'Details' && !isControl && rows.some(({ rect: [l, t, r, b] }) => l <= left && t <= top && right <= r && bottom <= b);
  const separate = all.filter((part) => !isOnRow(part) && !isTime(part));
  return separate.flatMap((part, place) => {
    const [left, top, right, bottom] = part.rect;
    const isOutside = Math.max(-left, -top, right - width, bottom - height) > ROUNDING;
    const overlapping = separate.slice(0, place).filter(({ rect: [l, t, r, b] }) => Math.min(right - l, r - left, bottom - t, b - top) > ROUNDING);
    return [...(isOutside ? [`${described(part)} leaves the window`] : []), ...overlapping.map((other) => `${described(part)} overlaps ${described(other)}`)];
  });
}

/**
 * Waits until the page has been laid out for a window of this size.
 * @param {Visit} visited
 * @param {number} width
 * @param {number} height
 */
async function untilBarFits(visited, width, height) {
  for (const end = Date.now() + TIMEOUT_MS; ;) {
    await visited.text();
    const { right, bottom } = await visited.page.locator('#controls .region[aria-label="Actions"]').evaluate((bar) => bar.getBoundingClientRect().toJSON());
    if (Math.hypot(right - width, bottom - height) <= ROUNDING) return;
    assert.ok(Date.now() < end, `the action bar ends at ${right}, ${bottom}`);
  }
}

/**
 * Goes through all sizes on the first screen, after Kill a node, and with Details open.
 * @param {TestContext} t
 * @param {Visit} visited paused on the first screen
 */
async function checkAllSizes(t, visited) {
  for (const [width, windowHeight] of SIZES) {
    await t.test(`${width} x ${windowHeight}`, async () => {
      await visited.page.setViewportSize({ width, height: windowHeight });
      // With large text, the page is higher than a small window.
      const height = await visited.page.evaluate(() => document.body.offsetHeight);
      await untilBarFits(visited, width, height);
      await visited.untilCaption(/^Break this simulated GPU cluster/);
      const first = await parts(visited);
      await visited.act('kill_node');
      await visited.untilCaption(/are stuck/);
      const killed = await parts(visited);
      await visited.act('toggle_dock');
      await visited.untilText(/Terminal/, 'Details');
      const details = await parts(visited);
      await visited.act('toggle_dock');
      await visited.act('undo');
      await visited.untilCaption(/was undone/);
      await visited.act('dismiss');

      // A phone's bar keeps room for Your changes, which appears with the first action.
      const permanent = (/** @type {Part[]} */ all) => all.filter((part) => PERMANENT.includes(part.region) && part.name !== '1 change');
      const names = permanent(first).map((part) => part.name);
      for (const name of ['Kill (a )?node', 'Kill (the )?leader', 'Partition( the network)?', 'Backfill', 'Play', 'Timeline', 'Menu']) {
        assert.match(names.join('\n'), new RegExp(`^${name}$`, 'm'));
      }
      assert.ok([killed, details].every((all) => all.some((part) => ['Undo', '1 change'].includes(part.name))));
      const states = Object.entries({ 'first screen': first, 'node killed': killed, 'Details open': details });
      assert.deepEqual(states.flatMap(([state, all]) => collisions(all, width, height).map((problem) => `${state}: ${problem}`)), []);
      for (const [state, all] of states) assert.deepEqual(permanent(all), permanent(first), state);
    });
  }
  assertNoErrors(visited);
}

test('with normal text', async (t) => {
  const visited = await visitReady(t, { settings: { reducedMotion: 'reduce' } });
  await visited.pauseAt(600);

  await t.test('the first screen at 1280 x 720 has at most 20 controls and 75 words', async () => {
    const all = await parts(visited);
    const controls = all.filter((part) => part.isControl).map((part) => part.name);
    assert.ok(controls.length <= 20, controls.join(' | '));
    // These prefixes are only spoken.
    const texts = all.filter((part) => !WORDLESS.includes(part.name) && !isTime(part)).map((part) => part.name.replace(/^(Speed|Cluster): /, ''));
    const words = texts.join(' ').split(/\s+/);
    for (const word of ['Break', 'Backfill', 'utilization:', 'Learn', 'Queue']) assert.ok(words.includes(word), `${word} is counted`);
    assert.ok(words.length <= 75, `${words.length} words: ${words.join(' ')}`);
  });
  await checkAllSizes(t, visited);
});

test('with 200% text', FULL, async (t) => {
  const visited = await visitReady(t, {
    settings: { reducedMotion: 'reduce' },
    prepare: async (page) => (await page.context().newCDPSession(page)).send('Page.setFontSizes', { fontSizes: { standard: 32 } }),
  });
  await visited.pauseAt(600);
  const { bubbles: [band] } = (await visited.state()).captions;
  assert.equal(band.rect[2], 1280 / 2, 'the whole page is twice as large');
  await checkAllSizes(t, visited);
});
