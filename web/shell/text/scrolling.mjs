// Scrolling within a block: to the element that the app asks for, and with lines that stay attached to a list's items.

/**
 * The part of a block that scrolls. Of several, it is the innermost one with the focus or the pointer.
 * @param {HTMLElement} block
 */
export function scrollerOf(block) {
  const all = [...block.querySelectorAll('.scroller')];
  const long = all.length > 1 ? all.filter((one) => one.scrollHeight > one.clientHeight) : [];
  const innermost = (/** @type {string} */ state) => long.filter((one) => one.matches(state)).at(-1);
  return innermost(':focus-within') ?? innermost(':hover') ?? long[0] ?? all[0] ?? block;
}

/**
 * Scrolls to the element with `data-reveal` if that value has changed, and returns the value. A line of a list is centered, and
 * anything else goes to the top. Unlike `scrollIntoView`, this never moves a host page.
 * @param {HTMLElement} block
 * @param {string | undefined} last what the previous call returned
 */
export function reveal(block, last) {
  const target = block.querySelector('[data-reveal]');
  if (!(target instanceof HTMLElement) || !block.isConnected) return undefined;
  if (target.dataset.reveal === last) return last;
  const scroller = scrollerOf(block);
  const above = target.matches('li') ? Math.max(0, scroller.clientHeight - target.offsetHeight) / 2 : 0;
  scroller.scrollTop = target.offsetTop - above;
  return target.dataset.reveal;
}

/**
 * Tells each element with `data-leads-to` how far down the block the item with that index is, or hides it if that is out of view.
 * @param {HTMLElement} block
 */
export function attachLeads(block) {
  for (const lead of block.querySelectorAll('span[data-leads-to]')) {
    const scroller = scrollerOf(block);
    const item = scroller.children[Number(lead.getAttribute('data-leads-to'))];
    if (!(lead instanceof HTMLElement && item instanceof HTMLElement && scroller instanceof HTMLElement)) continue;
    const middle = item.offsetTop + item.offsetHeight / 2 - scroller.scrollTop;
    lead.hidden = middle < 0 || middle > scroller.clientHeight;
    lead.style.setProperty('--end', `${scroller.offsetTop + middle}px`);
  }
}
