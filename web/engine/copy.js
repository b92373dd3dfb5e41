// Copies a scheduler with its state, so that one run can't affect the next.

/**
 * A deep copy. Unlike `structuredClone`, it keeps functions and classes.
 * @template T
 * @param {T} value
 * @param {Map<unknown, any>} copies of the objects so far, which may refer to each other
 * @returns {T}
 */
export function deepCopy(value, copies = new Map()) {
  if (typeof value !== 'object' || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  if (value instanceof Date || value instanceof RegExp || value instanceof ArrayBuffer || ArrayBuffer.isView(value)) return structuredClone(value);
  if (hasPrivateMembers(value)) {
    throw new TypeError(`each run needs its own copy of the scheduler, but the private members of ${value.constructor.name} can't be copied; make them public`);
  }
  const Container = [Array, Map, Set, WeakMap, WeakSet].find((type) => value instanceof type);
  const copy = Object.setPrototypeOf(Container ? Reflect.construct(Container, []) : {}, Object.getPrototypeOf(value));
  copies.set(value, copy);
  if (value instanceof Map) for (const [key, item] of value) copy.set(deepCopy(key, copies), deepCopy(item, copies));
  if (value instanceof Set) for (const item of value) copy.add(deepCopy(item, copies));
  for (const key of Reflect.ownKeys(value)) {
    const property = Object.getOwnPropertyDescriptor(value, key) ?? {};
    if (!Container && isBoundToInstance(value, property.value)) {
      throw new TypeError(`each run needs its own copy of the scheduler, but ${String(key)} is bound to the original; make it a method`);
    }
    Object.defineProperty(copy, key, 'value' in property ? { ...property, value: deepCopy(property.value, copies) } : property);
  }
  return copy;
}

/** @param {object} value @returns {boolean} */
function hasPrivateMembers(value) {
  const prototype = Object.getPrototypeOf(value);
  return prototype !== null && (/\bthis\.#/.test(String(prototype.constructor)) || hasPrivateMembers(prototype));
}

/** Whether a class's field is a function that keeps the `this` that it was made with. @param {object} owner @param {unknown} field */
function isBoundToInstance(owner, field) {
  if (typeof field !== 'function' || Object.getPrototypeOf(owner) === Object.prototype) return false;
  return field.name.startsWith('bound ') || /^[^{]*=>[\s\S]*\bthis\b/.test(String(field));
}
