// Finds the elements of index.html.

/**
 * @template {Element} T
 * @param {string} selector
 * @param {new () => T} type
 */
export function find(selector, type) {
  const found = document.querySelector(selector);
  if (!(found instanceof type)) throw new Error(`No ${type.name} matches ${selector}`);
  return found;
}

/** @param {string} id */
export function element(id) {
  return find(`#${id}`, HTMLElement);
}
