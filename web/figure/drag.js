// Sideways drags with a mouse, pen or finger. The element needs `touch-action: pan-y`, so that the page still scrolls.

/** A finger that has moved less than this many pixels may be about to scroll. */
const SLOP = 8;

/**
 * @param {HTMLElement} element
 * @param {(part: number) => void} move gets the pointer's place, from 0 at the element's left edge to 1 at its right
 */
export function watchDrags(element, move) {
  /** @type {PointerEvent | undefined} */
  let press;
  let isDragging = false;
  /** @param {PointerEvent} event */
  const follow = ({ type, pointerId, clientX, clientY }) => {
    if (pointerId !== press?.pointerId) return;
    isDragging ||= type === 'pointerup' || Math.abs(clientX - press.clientX) > Math.max(SLOP, Math.abs(clientY - press.clientY));
    if (!isDragging) return;
    const { left, width } = element.getBoundingClientRect();
    move((clientX - left) / width);
  };
  element.onpointerdown = (event) => {
    if (event.button !== 0 || !event.isPrimary) return;
    press = event;
    isDragging = event.pointerType === 'mouse';
    element.setPointerCapture(event.pointerId);
    follow(event);
  };
  element.onpointermove = element.onpointerup = follow;
  element.onlostpointercapture = () => { press = undefined; };
}
