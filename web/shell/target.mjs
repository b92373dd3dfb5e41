// The objects that a host page can name, such as `rack:2` or `nvswitch:0.3`. docs/messages.schema.json has the same pattern.

export const TARGET = /^(home|signal|storage|accounting|(rack|node|job):\d{1,9}|replica:[A-Z]|(leaf|spine):\d{1,4}|(gpu|nvswitch|nvlink|nic):\d{1,9}\.\d{1,2})$/;

/**
 * The object as the app names it, or null for the whole cluster.
 * @param {string} target must match `TARGET`
 */
export function thingOf(target) {
  const [kind, id] = target.split(':');
  if (id === undefined) return kind === 'home' ? null : kind;
  if (kind === 'replica') return { replica: id.charCodeAt(0) - 'A'.charCodeAt(0) };
  const numbers = id.includes('.') ? id.split('.').map(Number) : Number(id);
  if (kind === 'gpu') return { slot: numbers };
  return ['rack', 'node', 'job'].includes(kind) ? { [kind]: numbers } : { part: { [kind]: numbers } };
}
