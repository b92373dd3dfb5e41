// Finds a control by its name, and tells whether a click has reached it.

/**
 * @typedef {object} Control
 * @property {string} id
 * @property {boolean} clipped whether it is scrolled out of sight
 * @property {number} x
 * @property {number} y
 */

/**
 * Runs in the page. Lists the enabled controls, and finds the first one with this name. From then on, `window.locatedControl` says whether
 * that one has been clicked.
 * @param {{ scope: string, name: string | RegExp, reveal?: string }} search `reveal` is the ID of a control to scroll to
 * @returns {{ found?: Control, names: string[] }}
 */
export function findControl({ scope, name, reveal }) {
  /** @type {NodeListOf<HTMLElement>} */
  const elements = document.querySelectorAll(`${scope} :is(button, input, a):not([aria-disabled])`);
  const nameOf = (/** @type {HTMLElement} */ element) => element.ariaLabel ?? (element.querySelector('h3, b') ?? element).textContent;
  const isWanted = (/** @type {string} */ text) => (typeof name === 'string' ? text === name : name.test(text));
  const names = [...elements].map(nameOf);
  const index = names.findIndex(isWanted);
  if (index < 0) return { names };

  const element = elements[index];
  const id = element.dataset.id ?? `html ${index}`;
  if (id === reveal && element.closest('.text[tabindex], .overlay')) element.scrollIntoView({ block: 'nearest' });

  const located = { wasClicked: false };
  window.locatedControl = located;
  // Before the click, an update may replace the element, or reuse it for another control.
  const onClick = (/** @type {Event} */ { target }) => {
    const clicked = target instanceof Element && (target.closest('button, input, a') ?? target.closest('label')?.control);
    located.wasClicked ||= clicked instanceof HTMLElement && isWanted(nameOf(clicked)) && (clicked === element || !element.isConnected);
  };
  for (const kind of ['click', 'paintedclick']) addEventListener(kind, onClick, { once: true, capture: true });

  const { x, y, width, height } = element.getBoundingClientRect();
  return { names, found: { id, clipped: 'clipped' in element.dataset, x: x + width / 2, y: y + height / 2 } };
}
