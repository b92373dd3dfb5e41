// Makes the elements that index.html does not have. Text stays text.

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
 * @param {(Node | string)[]} children
 */
export function make(tag, properties, ...children) {
  const made = document.createElement(tag);
  if (tag === 'code' || tag === 'pre') made.translate = false;
  Object.assign(made, properties);
  made.append(...children);
  return made;
}
