// The browser lays out the page's text. None of it is cut off or overlaps, and a longer translation doesn't make it smaller.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { useBrowser } from './harness/browser.mjs';
import { FULL } from './harness/published.mjs';
import { assertNoErrors, visitReady } from './harness/visit.mjs';

/** @import { Visit } from './harness/visit.mjs' */

useBrowser();

const SIZES = [[1280, 720], [640, 480], [390, 844], [390, 664], [844, 390]];
const PAUSED = 'v=1&scene=cluster&t=10min&paused=1';

/**
 * Runs in the page. Describes each word that is cut off or overlaps another.
 * @param {boolean} isEnlarged whether the words are longer than ours. Then a block may scroll, and labels on pictures don't count.
 */
function defects(isEnlarged) {
  /** @type {{ word: string, box: DOMRect, range: Range }[]} */
  const words = [];
  const found = [];
  for (const element of document.querySelectorAll('.layout .text :not(.unseen, .unseen *, svg *)')) {
    const isHidden = getComputedStyle(element).clipPath === 'inset(50%)' || element.closest('[hidden]') || getComputedStyle(element.parentElement ?? element).clipPath === 'inset(50%)';
    // A table's sticky footer covers the rows that scroll below it.
    if (isHidden || element.closest('.job-table tfoot') || (isEnlarged && element.closest('.painting'))) continue;
    for (const node of [...element.childNodes].filter((child) => child instanceof Text)) {
      for (const { 0: word, index } of node.data.matchAll(/\S+/g)) {
        const range = new Range();
        range.setStart(node, index);
        range.setEnd(node, index + word.length);
        for (const line of range.getClientRects()) {
          // A line has empty space above and below its letters.
          const box = new DOMRect(line.x + 1, line.y + 0.3 * line.height, line.width - 2, 0.45 * line.height);
          const clip = clippingParent(element, box);
          if (!clip) words.push({ word, box, range });
          else if (!isReachable(clip)) found.push(`"${word}" is cut off in "${element.textContent}"`);
        }
      }
    }
  }
  const overlap = (/** @type {DOMRect} */ a, /** @type {DOMRect} */ b) => Math.min(a.right - b.left, b.right - a.left, a.bottom - b.top, b.bottom - a.top) > 0;
  for (const [index, { word, box, range }] of words.entries()) {
    found.push(...words.slice(0, index).filter((other) => other.range !== range && overlap(box, other.box)).map((other) => `"${word}" overlaps "${other.word}"`));
  }
  return found;

  /** @param {Element} element @param {DOMRect} box */
  function clippingParent(element, box) {
    for (let parent = element; !parent.matches('#controls'); parent = parent.parentElement ?? document.body) {
      const { left, top, right, bottom } = parent.getBoundingClientRect();
      const isInside = box.left >= left && box.top >= top && box.right <= right && box.bottom <= bottom;
      if (!isInside && getComputedStyle(parent).overflow !== 'visible') return parent;
    }
    return null;
  }

  /** @param {Element} clip */
  function isReachable(clip) {
    const mayScroll = isEnlarged || !clip.matches('[data-block="caption"], [data-block="metrics"], [data-block="strip"]');
    return mayScroll && getComputedStyle(clip).overflowY === 'auto' && clip.scrollWidth <= clip.clientWidth + 1;
  }
}

/** Runs in the page. Replaces the page's text as a translator does, with words that are 40% longer. */
function translate() {
  const texts = document.createTreeWalker(document.getElementById('controls') ?? document.body, NodeFilter.SHOW_TEXT);
  const nodes = [];
  while (texts.nextNode()) nodes.push(texts.currentNode);
  for (const node of nodes.filter(({ parentElement }) => parentElement?.translate && parentElement.closest('.text'))) {
    const font = document.createElement('font');
    font.textContent = (node.textContent ?? '').replace(/\p{L}{3,}/gu, (word) => word + 'é'.repeat(Math.round(0.4 * word.length)));
    node.parentNode?.replaceChild(font, node);
  }
}

/**
 * The defects at each size.
 * @param {Visit} visited
 */
async function defectsAtAllSizes(visited, isEnlarged = false) {
  const all = [];
  for (const [width, height] of SIZES) {
    await visited.page.setViewportSize({ width, height });
    await visited.settle();
    await visited.page.locator('[data-room="actions"] button').first().waitFor();
    all.push(...(await visited.page.evaluate(defects, isEnlarged)).map((defect) => `${width} x ${height}: ${defect}`));
  }
  return all;
}

test('the text of the first screen fits, before and after a fault', async (t) => {
  const visited = await visitReady(t, { hash: PAUSED });
  assert.deepEqual(await defectsAtAllSizes(visited), []);
  for (const intent of /** @type {const} */ (['toggle_backfill', 'kill_node'])) await visited.act(intent);
  await visited.runTo(900);
  assert.deepEqual(await defectsAtAllSizes(visited), []);
  assertNoErrors(visited);
});

test('on the first screen, only the timeline is painted, and a longer translation fits', async (t) => {
  const visited = await visitReady(t, { hash: PAUSED });
  const { page } = visited;
  await visited.text();
  const painted = await page.locator('#controls .region:not([aria-label="Scene"]) .mirror').evaluateAll((all) => all.map((one) => one.ariaLabel ?? one.textContent));
  assert.deepEqual(painted, ['Timeline']);

  const sizes = () => page.locator('.layout :is(button, h2, p)').evaluateAll((all) => all.map((one) => getComputedStyle(one).fontSize));
  const before = await sizes();
  await page.evaluate(translate);
  await visited.frames(4);
  assert.deepEqual([await page.evaluate(defects, true), await sizes()], [[], before]);
  await visited.runTo(900);
  for (const words of ['Killéé a nodeéé', 'Backfillééé', 'Pendingééé jobséé', 'nowé', /^Raftéé controlééé planeéé/]) {
    assert.ok(await page.getByText(words, { exact: true }).isVisible(), String(words));
  }
  assertNoErrors(visited);
});

test("the numbers and buttons fit with WCAG's text spacing", async (t) => {
  const visited = await visitReady(t, { hash: PAUSED });
  await visited.act('kill_node');
  await visited.runTo(780);
  await visited.page.addStyleTag({ content: '* { line-height: 1.5 !important; letter-spacing: .12em !important; word-spacing: .16em !important; }' });
  assert.deepEqual(await defectsAtAllSizes(visited, true), []);
});

test('a menu closes when the focus leaves it, and Home, End and the arrows go around in it', async (t) => {
  const visited = await visitReady(t, { hash: PAUSED });
  const { page } = visited;
  await page.getByRole('button', { name: 'Clock' }).focus();
  await visited.key('Enter');
  for (const [key, item] of [['ArrowUp', 'Busiest moment'], ['Home', 'Next message'], ['End', 'Busiest moment']]) {
    await visited.key(key);
    assert.equal(await page.evaluate(() => document.activeElement?.textContent), item, key);
  }
  await visited.key('Tab');
  await page.getByRole('dialog', { name: 'Clock' }).waitFor({ state: 'detached' });
});

test('a slider takes effect when it is released, follows Undo, and leaves the shortcuts working', async (t) => {
  const visited = await visitReady(t, { hash: PAUSED });
  const { page } = visited;
  const slider = page.getByRole('slider', { name: 'Load' });
  const [before, [x, y]] = [await slider.inputValue(), await visited.locate('Load')];
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + 200, y, { steps: 4 });
  await page.locator('.slider b', { hasText: '200%' }).waitFor();
  assert.doesNotMatch((await visited.state()).card, /load/);
  await page.mouse.up();
  await visited.untilCaption(/You set the load to 200%/);

  await visited.key('u');
  await visited.untilCaption(/was undone/);
  await visited.frames(4);
  assert.equal(await slider.inputValue(), before);
  assertNoErrors(visited);
});

test('the timeline folds up when the pointer moves onto a button', async (t) => {
  const visited = await visitReady(t, { hash: PAUSED });
  const { page } = visited;
  const height = async () => {
    await visited.text();
    return (await page.getByRole('slider', { name: 'Timeline' }).boundingBox())?.height ?? 0;
  };
  const [folded, button] = [await height(), await visited.locate('Kill a node')];
  await page.mouse.move(...(await visited.locate('Timeline')));
  await visited.settle();
  assert.ok((await height()) > folded);
  await page.mouse.move(...button);
  await visited.settle();
  assert.equal(await height(), folded);
});

test('the text of every scene fits', FULL, async (t) => {
  const visited = await visitReady(t, { hash: PAUSED });
  await visited.press('Scenes');
  const links = await visited.page.locator('#controls a[href*="scene="]').evaluateAll((all) => all.map((link) => link.getAttribute('href') ?? ''));
  assert.ok(links.length >= 10, links.join());
  for (const link of new Set(links)) {
    await t.test(link, async (t) => {
      const scene = await visitReady(t, { hash: `${link.slice(1)}&paused=1` });
      assert.deepEqual(await defectsAtAllSizes(scene), []);
      await scene.page.evaluate(translate);
      assert.deepEqual(await defectsAtAllSizes(scene, true), [], 'translated');
    });
  }
});

test('each lab can be translated, and its caption and buttons still fit', FULL, async (t) => {
  const visited = await visitReady(t, { hash: PAUSED });
  await visited.press('Learn');
  const links = await visited.page.locator('#controls a[href*="lab="]').evaluateAll((all) => all.map((link) => link.getAttribute('href') ?? ''));
  assert.ok(links.length >= 10, links.join());
  for (const link of new Set(links)) {
    await t.test(link, async (t) => {
      const lab = await visitReady(t, { hash: link.slice(1), settings: { reducedMotion: 'reduce' } });
      await lab.until('the first step', (state) => state.lab?.ready);
      await lab.settle();
      await lab.page.evaluate(translate);
      await lab.frames(2);
      assert.deepEqual(await lab.page.evaluate(defects, true), []);
      assert.equal(await lab.page.locator(':is([data-block="caption"], [data-block="steps"])[tabindex]').count(), 0, 'a block scrolls');
    });
  }
});
