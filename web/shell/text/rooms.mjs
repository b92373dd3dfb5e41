// Tells the app where the layout has put the scene, Details, the charts and the regions, and puts a menu next to its button.

import { element, find } from '../elements.mjs';

const MENU_GAP = 4;

const controls = element('controls');
const layout = find('#controls > .layout', HTMLElement);
/** CSS pixels for each logical one. It is zero until the app has shown its first page. */
let scale = 0;
let reported = '';
/** The width and the arrangement for which heights are being kept. */
let keptFor = '';
let isDue = false;

new ResizeObserver(measureSoon).observe(layout);
controls.addEventListener('scroll', measureSoon, true);

/** @param {number} next CSS pixels for each logical one */
export function setScale(next) {
  if (next !== scale) controls.style.setProperty('--scale', String(next));
  scale = next;
}

/** All changes within one task share a single pass of layout. */
export function measureSoon() {
  if (!isDue && scale) queueMicrotask(measure);
  isDue = scale > 0;
}

function measure() {
  // The app's first frame runs before its functions can be called.
  if (!window.wasmBindings) return void requestAnimationFrame(measure);
  isDue = false;
  keepHeights();
  const origin = layout.getBoundingClientRect();
  /** Left, top, right and bottom, in logical pixels. @param {Element} part */
  const edges = (part) => {
    const { left, top, right, bottom } = part.getBoundingClientRect();
    return [left - origin.x, top - origin.y, right - origin.x, bottom - origin.y].map((length) => Math.round(length / scale));
  };
  const rooms = [...controls.querySelectorAll('[data-room]')].map((room) => /** @type {const} */ ([room.getAttribute('data-room'), edges(room)]));
  const json = JSON.stringify(rooms.filter(([, [left, top, right, bottom]]) => left < right && top < bottom));
  if (json !== reported) window.wasmBindings.switchyard_html('rooms', '', json);
  reported = json;
  placeMenu(edges);
}

/** At one width of the page, an element with `data-keeps-height` only gets taller. */
function keepHeights() {
  const all = /** @type {NodeListOf<HTMLElement>} */ (layout.querySelectorAll('[data-keeps-height]'));
  const page = `${layout.offsetWidth} ${layout.dataset.kind} ${layout.dataset.beside}`;
  if (page !== keptFor) all.forEach(forgetHeight);
  keptFor = page;
  for (const one of all) one.style.setProperty('--kept-height', `${one.offsetHeight}px`);
}

/** @param {HTMLElement | SVGElement} node */
export function forgetHeight(node) {
  node.style.removeProperty('--kept-height');
}

/** A menu opens on the side of its button that has more room. @param {(part: Element) => number[]} edges */
function placeMenu(edges) {
  const menu = controls.querySelector('[data-menu]');
  if (!(menu instanceof HTMLElement)) return;
  if (menu.dataset.subject) return placeBeside(menu, menu.dataset.subject.split(' ').map(Number));
  const button = [...controls.querySelectorAll('[data-opens]')].find((one) => one.getAttribute('data-opens') === menu.dataset.menu && !one.closest('[inert]'));
  if (!button) return;
  const [left, top, right, bottom] = edges(button);
  const isAbove = top + bottom > layout.offsetHeight;
  menu.dataset.above = String(isAbove);
  const lengths = { x: left, y: isAbove ? top - MENU_GAP : bottom + MENU_GAP, 'button-width': right - left };
  for (const [name, length] of Object.entries(lengths)) menu.style.setProperty(`--${name}`, `${length}px`);
}

/**
 * A context menu opens beside its subject, or else below or above it. If the subject is too large for that, it opens at the pointer.
 * @param {HTMLElement} menu
 * @param {number[]} place The pointer's position, and the subject's left, top, right and bottom.
 */
function placeBeside(menu, [x, y, left, top, right, bottom]) {
  const { offsetWidth: width, offsetHeight: height } = /** @type {HTMLElement} */ (menu.lastElementChild);
  const [last, lowest] = [layout.offsetWidth - width - MENU_GAP, layout.offsetHeight - height - 2 * MENU_GAP];
  const places = [
    { fits: right + MENU_GAP <= last, x: right + MENU_GAP, y },
    { fits: left - MENU_GAP >= width, x: left - MENU_GAP - width, y },
    { fits: bottom + MENU_GAP <= lowest, x, y: bottom + MENU_GAP },
    { fits: top - MENU_GAP >= height, x, y: top - MENU_GAP - height },
  ];
  const place = places.find(({ fits }) => fits) ?? { x, y };
  menu.style.setProperty('--x', `${place.x}px`);
  menu.style.setProperty('--y', `${place.y}px`);
}
