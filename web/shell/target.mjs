// The objects that a host page can name, such as `rack:2` or `nvswitch:0.3`. docs/messages.schema.json has the same pattern.

export const TARGET = /^(home|queue|signal|storage|accounting|(rack|node|job):\d{1,9}|node:n0{0,5}[1-9]\d{0,5}|replica:[A-Z]|(leaf|spine):\d{1,4}|(gpu|nvswitch|nvlink|nic):(\d{1,9}|n0{0,5}[1-9]\d{0,5})\.\d{1,2})$/;

/** A node's label on screen, such as `n13`. */
export const NODE_LABEL = /^n0{0,5}[1-9]\d{0,5}$/;

/** Labels count from 1, and plain numbers from 0. @param {string | number} id */
export function indexOf(id) {
  return NODE_LABEL.test(`${id}`) ? Number(`${id}`.slice(1)) - 1 : Number(id);
}

/**
 * The object as the app names it, or null for the whole cluster.
 * @param {string} target must match `TARGET`
 */
export function thingOf(target) {
  const [kind, id] = target.split(':');
  if (kind === 'queue') return 'signal';
  if (id === undefined) return kind === 'home' ? null : kind;
  if (kind === 'replica') return { replica: id.charCodeAt(0) - 'A'.charCodeAt(0) };
  const numbers = id.includes('.') ? id.split('.').map(indexOf) : indexOf(id);
  if (kind === 'gpu') return { slot: numbers };
  return ['rack', 'node', 'job'].includes(kind) ? { [kind]: numbers } : { part: { [kind]: numbers } };
}
