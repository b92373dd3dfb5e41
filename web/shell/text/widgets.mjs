// The behavior of charts, dropdowns and fields that a description can't express. See crates/page/panels/src/html/.
import { copy } from '../save.mjs';
import { showShortcutSetting, toggleShortcuts } from '../shortcuts.mjs';

/** Tells the app how much room each chart has. */
const charts = new ResizeObserver((entries) => {
  for (const { target } of entries) {
    if (!target.isConnected) charts.unobserve(target);
    else window.wasmBindings.switchyard_html('value', target.getAttribute('data-measures') ?? '', `${target.clientWidth} ${target.clientHeight}`);
  }
});

/**
 * Call this when an attribute has been added or changed.
 * @param {Element} node
 * @param {string} name
 */
export function onAttribute(node, name) {
  if (name === 'data-measures') charts.observe(node);
  // A scene's slider follows Undo even while it has the focus.
  if (name === 'value' && (node !== document.activeElement || node.hasAttribute('data-releases'))) showAppValue(node);
  if (name === 'data-toggles-shortcuts') showShortcutSetting(node);
  // A new node isn't in the document yet.
  if (name === 'data-scrolls-into-view') queueMicrotask(() => scrollIntoView(node));
}

/** Unlike the DOM's method, this never moves a host page. @param {Element} node */
function scrollIntoView(node) {
  let scroller = node.closest('.scroller');
  while (scroller && scroller.scrollHeight <= scroller.clientHeight) scroller = scroller.parentElement?.closest('.scroller') ?? null;
  if (!scroller) return;
  const { top, height } = scroller.getBoundingClientRect();
  scroller.scrollTop += Math.max(0, node.getBoundingClientRect().top - top - height / 3);
}

/** @param {EventTarget | null} node @returns {node is HTMLInputElement} */
function isControlled(node) {
  return node instanceof HTMLInputElement && 'controlled' in node.dataset;
}

/** @param {EventTarget | null} node */
function showAppValue(node) {
  if (isControlled(node)) node.value = node.defaultValue;
}

/** @param {HTMLElement} controls */
export function watchWidgets(controls) {
  controls.addEventListener('focusout', ({ target }) => showAppValue(target));
  // A short value is usually replaced, not edited.
  controls.addEventListener('focusin', ({ target }) => isControlled(target) && !('wide' in target.dataset) && target.select());
  controls.addEventListener('click', ({ target }) => {
    if (!(target instanceof HTMLElement)) return;
    const id = target.closest('[data-focuses]')?.getAttribute('data-focuses');
    if (id) document.getElementById(id)?.focus();
    const command = target.closest('[data-copies]')?.getAttribute('data-copies');
    if (command) copy(command);
    const setting = target.closest('[data-toggles-shortcuts]');
    if (setting) toggleShortcuts(setting);
    const dropdown = target.closest('.dropdown');
    if (dropdown instanceof HTMLElement) onDropdownClick(dropdown);
  });
}

/** Places a list that opens, and takes the focus out of one that closes. @param {HTMLElement} dropdown */
function onDropdownClick(dropdown) {
  if (dropdown.matches(':focus-within')) dropdown.querySelector('button')?.focus();
  const { left, bottom, width } = dropdown.getBoundingClientRect();
  const scale = width / dropdown.offsetWidth;
  for (const [name, length] of Object.entries({ x: left, y: bottom + scrollY + 4, width })) dropdown.style.setProperty(`--${name}`, `${length / scale}px`);
}
