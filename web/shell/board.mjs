// Dragging and the arrow keys on a lab's board. The app decides where a job can go: see crates/interaction/lessons/src/lab/board/.

import { typedNumber } from './number.mjs';
import { blockNamed } from './text/main.mjs';

/** A pointer that has moved fewer pixels than this is still clicking. */
const SLOP = 6;
/** @type {Record<string, unknown>} */
const KEYS = {
  ArrowLeft: { move_by: [-1, 0] }, ArrowRight: { move_by: [1, 0] }, ArrowUp: { move_by: [0, 1] }, ArrowDown: { move_by: [0, -1] },
  Enter: 'drop', Escape: 'cancel',
};

const board = blockNamed('board').element;
/** @type {AbortController | undefined} Ends the drag that is under way. */
let dragging;
let hasDragged = false;

/** Call this before anything else listens for keys, because the arrows usually turn the camera or scroll a host. */
export function watchBoard() {
  addEventListener('keydown', onKey, true);
  addEventListener('keydown', undoByKey, true);
  board.addEventListener('pointerdown', onPointerDown);
  board.addEventListener('click', onClick);
  board.addEventListener('input', reportAnswer);
  board.addEventListener('keydown', leaveAnswer);
  board.addEventListener('input', moveHandle);
  board.addEventListener('change', moveHandle);
}

/** A slider moves its handle at once, and a typed number once it is complete. The app explains one that it can't run. @param {Event} event */
function moveHandle({ target, type }) {
  if (!(target instanceof HTMLInputElement) || !target.dataset.handle) return;
  if (type !== (target.type === 'range' ? 'input' : 'change')) return;
  send({ drag: [Number(target.dataset.handle), target.value && target.validity.valid ? [target.valueAsNumber, 0] : null] });
}

/**
 * This shares the buttons' queue, because one tap can both complete a typed number and press Run it, in that order.
 * @param {unknown} intent
 */
function send(intent) {
  window.wasmBindings.switchyard_html('intents', '', JSON.stringify([{ lab: { board: intent } }]));
}

/**
 * @param {Element} element
 * @param {string} name
 */
function variable(element, name) {
  return Number(getComputedStyle(element).getPropertyValue(name));
}

/** @param {KeyboardEvent} event */
function onKey(event) {
  if (!KEYS[event.key] || event.altKey || event.ctrlKey || event.metaKey || !board.querySelector('[data-held]') || board.closest('[inert]')) return;
  const others = event.key === 'Enter' ? 'input, dialog, a, button' : 'input, dialog';
  if (!event.isTrusted || (event.target instanceof Element && event.target.closest(others))) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  dragging?.abort();
  send(KEYS[event.key]);
}

/** On a board, U and Ctrl+Z take back a move. @param {KeyboardEvent} event */
function undoByKey(event) {
  const undo = blockNamed('tools').element.querySelector('button');
  const isUndo = event.key === (event.ctrlKey || event.metaKey ? 'z' : 'u');
  if (!undo || !isUndo || (event.target instanceof Element && event.target.closest('input, textarea, dialog'))) return;
  event.stopImmediatePropagation();
  undo.click();
}

/**
 * The pointer's position on the schedule in columns and rows, from the bottom left.
 * @param {MouseEvent} event
 */
function positionOf({ x, y }) {
  const grid = board.querySelector('.schedule .grid');
  if (!grid) return undefined;
  const { left, bottom, width, height } = grid.getBoundingClientRect();
  const [across, up] = [(x - left) / width, (bottom - y) / height];
  const isInside = across > -0.1 && across < 1.02 && up > -0.1 && up < 1.02;
  return isInside ? [across * variable(grid, '--columns'), up * variable(grid, '--rows')] : undefined;
}

/** @param {MouseEvent} event */
function onClick(event) {
  if (hasDragged && event.isTrusted && event.detail > 0) return event.stopPropagation();
  const position = positionOf(event);
  if (!position || !(event.target instanceof Element) || !event.target.closest('.grid')) return;
  const piece = event.target.closest('[data-piece]')?.getAttribute('data-piece');
  if (board.querySelector('[data-held]')) send({ move_to: position.map(Math.floor) });
  else if (piece) send({ pick: Number(piece) });
}

/** @param {PointerEvent} down */
function onPointerDown(down) {
  if (!down.isPrimary || down.button !== 0) return;
  dragging?.abort();
  hasDragged = false;
  if (down.target instanceof HTMLInputElement && down.target.dataset.handle) send({ pick: Number(down.target.dataset.handle) });
  const element = down.target instanceof Element && down.target.closest('[data-piece]');
  if (!(element instanceof HTMLElement)) return;
  const piece = Number(element.dataset.piece);
  const box = element.getBoundingClientRect();
  const grip = [((down.x - box.left) / box.width) * variable(element, '--w'), ((box.bottom - down.y) / box.height) * variable(element, '--h')];
  const ghost = copyOf(element);
  const nodeUnder = (/** @type {PointerEvent} */ { x, y }) => document.elementFromPoint(x, y)?.closest('button.node');

  dragging = new AbortController();
  const { signal } = dragging;
  signal.onabort = () => ghost.remove();
  /**
   * @param {'pointermove' | 'pointerup' | 'pointercancel'} kind
   * @param {(event: PointerEvent) => void} listener
   */
  const on = (kind, listener) => addEventListener(kind, (event) => event.pointerId === down.pointerId && listener(event), { signal, capture: true });
  on('pointermove', (event) => {
    if (!hasDragged && Math.hypot(event.x - down.x, event.y - down.y) < SLOP) return;
    hasDragged = true;
    board.setPointerCapture(event.pointerId);
    const cell = positionOf(event)?.map((value, axis) => Math.round(value - grip[axis]));
    // On the grid, the app shows the job where it would snap to.
    ghost.hidden = Boolean(cell);
    ghost.style.translate = `${event.x - down.x}px ${event.y - down.y}px`;
    if (!ghost.isConnected) document.body.append(ghost);
    send({ drag: [piece, cell ?? null] });
  });
  on('pointerup', (event) => {
    dragging?.abort();
    if (!hasDragged) return;
    const node = nodeUnder(event);
    if (node instanceof HTMLElement) node.click();
    else send('drop');
  });
  on('pointercancel', () => {
    dragging?.abort();
    send('cancel');
  });
}

/**
 * A picture of a job that follows the pointer.
 * @param {HTMLElement} job
 */
function copyOf(job) {
  const { left, top, width, height } = job.getBoundingClientRect();
  const ghost = Object.assign(document.createElement('div'), { className: 'dragged-job', textContent: job.querySelector('b')?.textContent });
  ghost.style.cssText = `${job.style.cssText};left:${left}px;top:${top + scrollY}px;width:${width}px;height:${height}px`;
  return ghost;
}

/** Sends a field of an answer sheet in hundredths. Anything but a number counts as a blank. @param {Event} event */
function reportAnswer({ target }) {
  if (!(target instanceof HTMLInputElement) || !target.dataset.answer) return;
  const number = typedNumber(target.value.normalize('NFKC').replace(/[a-z]*$/, ''));
  const drag = [Number(target.dataset.answer), number < 100_000 ? [Math.round(100 * number), 0] : null];
  // This uses the same queue as the buttons, so that checking can't overtake the last keystroke.
  window.wasmBindings.switchyard_html('intents', '', JSON.stringify([{ lab: { board: { drag } } }]));
}

/** Enter moves to the next field of an answer sheet, and checks the answers after the last. @param {KeyboardEvent} event */
function leaveAnswer({ target, key }) {
  if (!(target instanceof HTMLInputElement) || !target.dataset.answer || key !== 'Enter') return;
  const stops = [...board.querySelectorAll('[data-answer], [type="submit"]')];
  const next = stops[stops.indexOf(target) + 1];
  if (next instanceof HTMLInputElement) next.focus();
  else if (next instanceof HTMLButtonElement) next.click();
}
