// Where the app has a use for a wheel or a finger that would otherwise scroll the host: lists that overflow, and the pen.

/** @typedef {{ left: number, top: number, right: number, bottom: number, above: number, below: number }} List */

/** @type {List[]} */
let lists = [];
let drawing = false;

/**
 * @param {Float32Array} numbers the six members of each `List` in turn; `above` and `below` are 0 at that end of it
 * @param {boolean} hasPen
 */
export function claim(numbers, hasPen) {
  lists = Array.from({ length: numbers.length / 6 }, (_, index) => {
    const [left, top, right, bottom, above, below] = numbers.subarray(6 * index);
    return { left, top, right, bottom, above, below };
  });
  drawing = hasPen;
}

/** Whether the page is taller than its window. See web/page.css. */
export function pageScrolls() {
  return document.body.offsetHeight > innerHeight + 1;
}

export function isDrawing() {
  return drawing;
}

/**
 * Whether a list at this place can scroll that way; `by` is positive downwards.
 * @param {{ x: number, y: number }} at
 * @param {number} by
 */
export function listScrolls(at, by) {
  return by !== 0 && lists.some((list) => contains(list, { x: at.x, y: at.y + scrollY }) && (by > 0 ? list.below : list.above) > 0);
}

/**
 * Whether no panel lies at this place.
 * @param {{ x: number, y: number }} at
 */
export function isOnScene(at) {
  const panels = document.querySelectorAll('.region:not([data-room="sides"], [data-room="clues"]):has(button, input), .region[data-room="details"]');
  return ![...panels].some((panel) => contains(panel.getBoundingClientRect(), at));
}

/**
 * @param {List | DOMRect} box
 * @param {{ x: number, y: number }} at
 */
function contains({ left, top, right, bottom }, { x, y }) {
  return left <= x && x <= right && top <= y && y <= bottom;
}
