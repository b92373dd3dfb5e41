// The page's visible HTML: the header, captions, labs, terminal output, dialogs and whole pages. src/output/html.rs sends their contents.

import { find } from '../elements.mjs';
import { keepFocus } from '../focus.mjs';
import { fillRegions, topDialog } from '../regions.mjs';
import { Block } from './block.mjs';
import { setAttributes } from './render.mjs';
import { measureSoon, setScale } from './rooms.mjs';
import { scrollerOf } from './scrolling.mjs';

/** @import { Update } from './block.mjs' */

/** @type {Map<string, Block>} */
const blocks = new Map();
const layout = find('#controls > .layout', HTMLElement);
/** @type {Map<string, string>} */
let arranged = new Map();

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
  /** @type {{ scale: number, arrangement: [string, string][], names: string[], changed: Update[] }} */
  const { scale, arrangement, names, changed } = JSON.parse(json);
  setScale(scale);
  setAttributes(layout, new Map(arrangement), arranged);
  arranged = new Map(arrangement);
  keepFocus(() => {
    for (const [name, block] of blocks) if (!names.includes(name)) block.clear();
    for (const update of changed) blockNamed(update.name).update(update);
    fillRegions('html', names.map(blockNamed).flatMap(({ region, element }) => (region ? { region, node: element } : [])));
  });
  measureSoon();
}

export function isCaptionSelected() {
  const selection = getSelection();
  return selection?.type === 'Range' && selection.containsNode(blockNamed('caption').element, true);
}

/**
 * Scrolls by keyboard. The browser can't, because the focus may be on the canvas or in the terminal's command line.
 * Returns whether anything moved.
 * @param {string} key
 */
export function scrollText(key) {
  if (document.activeElement?.matches('.text :is(input, textarea)')) return false;
  const dialog = topDialog()?.querySelector('.text')?.getAttribute('data-block');
  return (dialog ? [dialog] : ['terminal', 'evidence', 'worksheet', 'caption', 'verdict']).some((name) => {
    const pages = (dialog ? DOCUMENT_KEYS : PAGE_KEYS).get(key);
    const element = scrollerOf(blockNamed(name).element);
    if (!pages || element.closest('[inert]')) return false;
    const before = element.scrollTop;
    element.scrollTop += pages * element.clientHeight;
    return element.scrollTop !== before;
  });
}
