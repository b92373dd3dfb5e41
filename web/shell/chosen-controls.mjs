// The values of an embed's `controls` option.

const CONTROLS = /** @type {const} */ (['full', 'minimal', 'none']);
/** The labels of the actions that `controls` can list, in the order of `Action` in crates/page/view/src/embed.rs. */
export const ACTIONS = { 'kill-node': 'Kill a node', 'kill-leader': 'Kill the leader', partition: 'Partition', backfill: 'Backfill', load: 'Load' };

/**
 * A list of actions stands for `minimal` with only those. `playback` is a list without any.
 * @param {unknown} text
 */
export function readControls(text) {
  const level = CONTROLS.find((word) => word === text);
  if (level) return { controls: level, actions: Object.keys(ACTIONS) };
  const actions = typeof text === 'string' ? text.trim().split(/[\s,]+/) : [''];
  return actions.every((word) => word === 'playback' || Object.hasOwn(ACTIONS, word)) ? { controls: CONTROLS[1], actions } : undefined;
}
