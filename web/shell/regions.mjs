// The page's regions and dialogs, in reading order, which is also the tab order. Each holds visible HTML (text/main.mjs), the
// mirror of painted controls (mirror.mjs), or both. Neither of those waits for the other.

import { element, find } from './elements.mjs';
import { make } from './make.mjs';
import { setChildren } from './text/render.mjs';

/** @import { Item } from './mirror.mjs' */
/** @typedef {{ region: Item, node: HTMLElement }} Part */

/** These blocks come after the painted controls of their region, and the others before. */
const TRAILING = new Set(['diagram text', 'terminal']);

const stage = element('stage');
const controls = element('controls');
const layout = find('#controls > .layout', HTMLElement);
const slots = [...layout.querySelectorAll('[data-slot]')].map((slot) => ({ slot, fixed: [...slot.children] }));
/** These move into a modal dialog, which would otherwise cover and silence them. */
const messages = [element('live'), element('notice')];
/** @type {Record<'html' | 'painted', Part[]>} */
const parts = { html: [], painted: [] };
/** @type {Map<string, HTMLElement>} */
let containers = new Map();

/**
 * @param {keyof typeof parts} source
 * @param {Part[]} latest replaces that source's parts
 */
export function fillRegions(source, latest) {
  parts[source] = latest;
  const trailing = parts.html.filter(({ node }) => TRAILING.has(node.dataset.block ?? ''));
  const all = [...parts.html.filter((part) => !trailing.includes(part)), ...parts.painted, ...trailing];
  // Only the HTML knows a region's slot, and it is never out of date.
  const regions = [...new Map([...all, ...parts.html].map(({ region }) => [region.id, region])).values()].sort((a, b) => rank(a) - rank(b));
  const hasModal = regions.some((region) => 'aria-modal' in region.attributes);
  const modal = regions.find(({ attributes }) => !stage.inert && attributes['data-top-layer'] === 'true' && 'aria-modal' in attributes);
  if (!modal) document.body.append(...messages.filter((message) => message.parentNode !== document.body));
  containers = new Map(regions.map((region) => {
    const container = containerOf(region, hasModal);
    const nodes = all.filter((part) => part.region.id === region.id).map(({ node }) => node);
    setChildren(container, region === modal ? [...nodes, ...messages] : nodes);
    return [region.id, container];
  }));
  const at = (/** @type {string | null} */ place) => regions.filter((region) => placeOf(region) === place).flatMap(({ id }) => containers.get(id) ?? []);
  for (const { slot, fixed } of slots) setChildren(slot, [...fixed, ...at(slot.getAttribute('data-slot'))]);
  setChildren(controls, [...at('first'), layout, ...at('last')]);
  for (const { id, attributes } of regions) open(containers.get(id), attributes['data-top-layer'] === 'true');
}

/**
 * @param {Item} region
 * @param {boolean} hasModal
 */
function containerOf({ id, role, name, attributes, box: [left, top, width, height] }, hasModal) {
  const container = containers.get(id) ?? make('data-top-layer' in attributes ? 'dialog' : 'section', { className: 'region', tabIndex: -1 });
  const [isDialog, room] = [role === 'dialog', attributes['data-room']];
  for (const [attribute, value] of Object.entries({ role: isDialog ? role : undefined, 'aria-label': name, 'aria-modal': attributes['aria-modal'], 'data-room': room })) {
    if (value === undefined) container.removeAttribute(attribute);
    else if (container.getAttribute(attribute) !== value) container.setAttribute(attribute, value);
  }
  container.toggleAttribute('inert', isDialog ? 'inert' in attributes : hasModal);
  if (!room) for (const [edge, length] of Object.entries({ left, top, width, height })) container.style.setProperty(`--${edge}`, `${length}px`);
  return container;
}

/**
 * @param {HTMLElement | undefined} dialog
 * @param {boolean} isModal
 */
function open(dialog, isModal) {
  if (!(dialog instanceof HTMLDialogElement) || dialog.open || stage.inert) return;
  // A modal takes the focus, which must stay with a frame's host, or with a dialog of the shell that is already open.
  if (isModal && document.hasFocus() && !document.querySelector('body > dialog:modal')) {
    dialog.showModal();
    dialog.focus({ preventScroll: true });
  }
  dialog.open = true;
  // This is Android's Back. The app has to close the dialog, or it would show it again.
  dialog.oncancel = (event) => {
    event.preventDefault();
    dialog.querySelector('[data-closes]')?.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }));
  };
}

/** A slot's name. Dialogs are before the layout, and the scene's labels after it. @param {Item} region */
function placeOf({ role, attributes }) {
  if (role === 'dialog') return 'first';
  return attributes['data-slot'] ?? ('data-rank' in attributes ? 'Bottom' : 'last');
}

/** Dialogs are in order from the bottom one to the top one. @param {Item} region */
function rank({ role, attributes }) {
  if (role === 'dialog' && 'inert' in attributes) return -3;
  if (role === 'dialog') return 'aria-modal' in attributes ? -2 : -1;
  return Number(attributes['data-rank'] ?? Number.MAX_SAFE_INTEGER);
}

/** Makes way for a card that covers the whole page. A modal would stay on top of it. @param {boolean} isBlocked */
export function blockStage(isBlocked) {
  stage.inert = isBlocked;
  if (isBlocked) for (const dialog of stage.querySelectorAll('dialog')) dialog.close();
  fillRegions('html', parts.html);
}

export function topDialog() {
  return [...containers.values()].reverse().find((container) => container.role === 'dialog' && !container.inert);
}
