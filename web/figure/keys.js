// Shares the keyboard with a slide deck: a figure only gets keys after the reader has tabbed into it.

/** @param {ShadowRoot} root */
export function shareKeys(root) {
  const release = () => {
    if (root.activeElement instanceof HTMLElement) root.activeElement.blur();
  };
  let isPointing = false;
  root.addEventListener('pointerdown', () => { isPointing = true; });
  // A tap, or a click on a label, moves the focus after the pointer is up.
  for (const type of ['pointerup', 'click']) root.addEventListener(type, () => isPointing && release());
  root.addEventListener('keydown', (event) => {
    isPointing = false;
    // A deck can't see that a control in a shadow tree has the focus, so it would take that control's keys.
    if (event instanceof KeyboardEvent && isUsed(event)) event.stopPropagation();
  });
}

/** @param {KeyboardEvent} event */
function isUsed({ target, key, defaultPrevented }) {
  const matches = (/** @type {string} */ selector) => target instanceof Element && target.matches(selector);
  if (key === ' ') return matches('button, [type=checkbox]');
  return defaultPrevented || (/^(Arrow|Home|End)/.test(key) && matches('[type=range], [type=radio]'));
}
