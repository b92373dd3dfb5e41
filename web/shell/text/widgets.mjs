// The behavior of fields and buttons that a description can't express. See crates/page/panels/src/html/.
import { watchCopyButtons } from '../clipboard.mjs';
import { pickFile, pickFolder } from '../files.mjs';
import { openManual } from '../link.mjs';
import { copy } from '../save.mjs';
import { showShortcutSetting, toggleShortcuts } from '../shortcuts.mjs';
import { forgetHeight } from './rooms.mjs';

/** These only work within the click, so they don't wait for the app. */
const OPENERS = new Map([['files', pickFile], ['folder', pickFolder], ['manual', openManual]]);

/**
 * Call this when an attribute has been added or changed.
 * @param {HTMLElement | SVGElement} node
 * @param {string} name
 */
export function onAttribute(node, name) {
  if (name === 'data-keeps-height') forgetHeight(node);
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
  watchCopyButtons();
  controls.addEventListener('focusout', ({ target }) => showAppValue(target));
  // A short value is usually replaced, not edited.
  controls.addEventListener('focusin', ({ target }) => isControlled(target) && !('wide' in target.dataset) && target.select());
  controls.addEventListener('click', ({ target }) => {
    if (!(target instanceof Element)) return;
    const id = target.closest('[data-focuses]')?.getAttribute('data-focuses');
    if (id) document.getElementById(id)?.focus();
    const command = target.closest('[data-copies]')?.getAttribute('data-copies');
    if (command) copy(command, !target.closest('[data-confirms-itself]'));
    OPENERS.get(target.closest('[data-opens-in-click]')?.getAttribute('data-opens-in-click') ?? '')?.();
    const setting = target.closest('[data-toggles-shortcuts]');
    if (setting) toggleShortcuts(setting);
  });
}
