// The page's visible HTML: captions, lab text, terminal output and whole pages. src/text.rs sends their contents, and
// mirror.mjs puts them into the reading order.

import { Block } from './block.mjs';
import { scrollerOf } from './scrolling.mjs';

/** @import { Update } from './block.mjs' */

/** @type {Map<string, Block>} */
const blocks = new Map();
const canHover = matchMedia('(hover: hover)');

/** How many pages each key scrolls. */
const PAGE_KEYS = new Map([['PageUp', -0.8], ['PageDown', 0.8]]);
const DOCUMENT_KEYS = new Map([...PAGE_KEYS, ['ArrowUp', -0.08], ['ArrowDown', 0.08], ['Home', -1000], ['End', 1000]]);

/** @param {string} name */
export function blockNamed(name) {
  const block = blocks.get(name) ?? new Block(name);
  blocks.set(name, block);
  return block;
}

/** @param {string} json */
export function show(json) {
  /** @type {{ scale: number, names: string[], changed: Update[] }} */
  const { scale, names, changed } = JSON.parse(json);
  for (const [name, block] of blocks) if (!names.includes(name)) block.clear();
  for (const update of changed) blockNamed(update.name).update(update, scale);
}

export function isCaptionHovered() {
  return canHover.matches && blockNamed('caption').element.matches(':hover');
}

/**
 * Scrolls by keyboard. The browser can't, because the focus may be on the canvas or in the terminal's command line.
 * Returns whether anything moved.
 * @param {string} key
 */
export function scrollText(key) {
  return ['page', 'terminal', 'evidence', 'worksheet', 'caption', 'verdict'].some((name) => {
    const pages = (name === 'page' ? DOCUMENT_KEYS : PAGE_KEYS).get(key);
    const element = scrollerOf(blockNamed(name).element);
    if (!pages || element.closest('[inert]')) return false;
    const before = element.scrollTop;
    element.scrollTop += pages * element.clientHeight;
    return element.scrollTop !== before;
  });
}
