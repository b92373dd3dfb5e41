// The first screen's cluster, with the measures of crates/scene/cluster3d/src/layout/.

import { ACCOUNTS, shaded } from './colors.mjs';
import { box, disk, lid, panel, place, polygon } from './shapes.mjs';

/** @typedef {Record<'floor' | 'solids' | 'tiles', import('./shapes.mjs').Shape[]>} Layers */

/** The accounts on each node's GPUs, from the lowest node up. A single letter stands for all eight. */
const RACKS = ['f r r r', 'r f f f', 'f llgggcvv m m', 'm m c srrmmccm', 'c c v llllrssg', 'l l vvffffmg l', 'l g l l', 'l l llccsccc v'];
/** The account, GPUs and height of each pending job. @type {[string, number, number][]} */
const QUEUE = [['g', 8, 0.26], ['v', 8, 0.2], ['g', 4, 0.26], ['r', 8, 0.32], ['c', 64, 0.2], ['v', 4, 0.3], ['l', 2, 0.16], ['f', 1, 0.26], ['g', 32, 0.12], ['l', 8, 0.3]];
const LEADER = 3;
const MAIN_LINE = -0.35;

const [GRAPHITE, CASE] = ['rack', 'case'].map((name) => [name, `${name}-top`, `${name}-side`]);
const [RECESS, BEZEL, LAMP, GOLD] = ['#0a0b0f', '#1d212a', '#eef2f8', '#f4c550'];
const WIRE = '#6f80a2';

/** @param {Layers} layers @param {number} index */
function rack({ floor, solids, tiles }, index) {
  const angle = ((index - 3.5) * 1.055) / 9;
  const at = place(9 * Math.sin(angle), 7.1 - 9 * Math.cos(angle), -angle);
  floor.push(lid('shadow', at, [0, 0, 0.12], [1.14, 1.05]));
  solids.push(panel(RECESS, at, [0, 1.15, -0.07], [1.08, 2.26]), ...box(GRAPHITE, at, [0, 0.04, 0], [1.02, 2.3, 0.93]), panel(RECESS, at, [0, 1.19, 0], [0.95, 2.19]));
  solids.push(panel(BEZEL, at, [0, 2.205, 0], [0.92, 0.115]));
  for (const [level, node] of RACKS[index].split(' ').entries()) {
    const y = 0.39 + 0.505 * level;
    solids.push(panel(BEZEL, at, [0, y - 0.025, 0], [0.92, 0.475]), panel(RECESS, at, [0, y, 0], [0.775, 0.38]));
    for (let gpu = 0; gpu < 8; gpu += 1) {
      const [x, color] = [((gpu % 4) - 1.5) * 0.186, ACCOUNTS[node[gpu % node.length]]];
      tiles.push(panel(shaded(color, 0.97, 24), at, [x, y + (gpu < 4 ? 0.1 : -0.1), 0], [0.156, 0.14]));
      if (gpu < 4) solids.push(panel(LAMP, at, [x, y, 0], [0.066, 0.018]));
      else if (level === 0) floor.push(panel(`${color}66`, at, [x, -0.33, 0], [0.15, 0.24]));
    }
  }
}

/** @param {Layers} layers @param {number} index */
function replica({ floor, solids }, index) {
  const at = place((index - 2) * 1.23, 1.935, 0, 0.84);
  floor.push(lid('shadow', at, [0, 0, 0.06], [1.24, 0.6]));
  solids.push(...box(CASE, at, [0, 0.03, 0], [1.26, 0.32, 0.56]), panel(RECESS, at, [0, 0.19, 0], [1.165, 0.284]));
  solids.push(...[0, 1, 2, 3].map((cell) => panel('#aeb9ce', at, [-0.168 + 0.206 * cell, 0.19, 0], [0.186, 0.2])));
  solids.push(disk(index === LEADER ? GOLD : LAMP, at, [-0.428, 0.19, 0], 0.113));
  const crown = [[-0.15, 0], [0.15, 0], [0.2, 0.26], [0.09, 0.13], [0, 0.28], [-0.09, 0.13], [-0.2, 0.26]];
  solids.push(index === LEADER ? polygon(GOLD, crown.map(([x, y]) => at(x, 0.35 + y, -0.2))) : disk(RECESS, at, [-0.428, 0.19, 0], 0.093));
}

/** The management network, and the terminal at the end of the queue. @param {Layers} layers */
function network({ solids }) {
  const at = place(0, 0, 0);
  const wire = (/** @type {number[]} */ [x, z], /** @type {number[]} */ [toX, toZ]) => {
    const [across, up] = z === toZ ? [0, 0.028] : [0.014, 0];
    solids.push(polygon(WIRE, [at(x - across, 0, z), at(toX - across, 0, toZ), at(toX + across, up, toZ), at(x + across, up, z)]));
  };
  for (let index = 0; index < 8; index += 1) {
    const angle = ((index - 3.5) * 1.055) / 9;
    wire([9 * Math.sin(angle), 7.1 - 9 * Math.cos(angle)], [9 * Math.sin(angle), MAIN_LINE]);
  }
  for (const x of [-2.06, -0.96, -0.27, 0.96, 2.06]) wire([x, 1.5], [x, MAIN_LINE]);
  const toTerminal = [[3.59, MAIN_LINE], [-4.1, MAIN_LINE], [-3.32, 3.22], [-2.7, 3.22], [-2.7, 3.6]];
  for (let index = 1; index < toTerminal.length; index += 1) wire(toTerminal[index - 1], toTerminal[index]);
  const terminal = place(-2.7, 3.75, 0);
  solids.push(...box(CASE, terminal, [0, 0, 0.18], [0.4, 0.03, 0.17]), ...box(CASE, terminal, [0, 0.09, -0.05], [0.44, 0.31, 0.05]), panel(RECESS, terminal, [0, 0.245, -0.05], [0.385, 0.25]));
}

/** @param {number} along the distance from the front of the queue */
function onLane(along) {
  const angle = (2.68 - along) / 15;
  return place(15 * Math.sin(angle), 4 + 15 * (Math.cos(angle) - 1), angle);
}

/** @param {Layers} layers */
function queue({ floor, solids }) {
  for (const z of [-0.265, 0.265]) {
    const edge = Array.from({ length: 17 }, (_, step) => onLane(0.33 * step - 0.34)(0, 0, z));
    solids.push(polygon('track', [...edge, ...edge.map(([x, y]) => [x, y + 3]).reverse()]));
  }
  let from = 0;
  for (const [account, gpus, height] of QUEUE) {
    const [columns, color] = [Math.ceil(gpus / 4), ACCOUNTS[account]];
    const width = 0.098 * columns + 0.06;
    const at = onLane(from + width / 2);
    floor.push(lid('shadow', at, [0, 0, 0.25], [width, 0.45]));
    solids.push(...box(GRAPHITE, at, [0, 0.01, 0.214], [width, 0.044, 0.428]));
    // The farthest columns come first, because later shapes cover earlier ones.
    for (let row = Math.min(gpus, 4) - 1; row >= 0; row -= 1) {
      for (let column = 0; column < columns; column += 1) {
        const x = 0.098 * (column - (columns - 1) / 2) * (from < 2.68 ? -1 : 1);
        solids.push(...box([shaded(color, 0.86), shaded(color, 1, 26), shaded(color, 0.68)], at, [x, 0.054, 0.17 - 0.09 * row], [0.078, height, 0.07]));
      }
    }
    from += width + 0.12;
  }
  const at = onLane(-0.3);
  solids.push(...box(GRAPHITE, at, [0, 0, 0.1], [0.19, 0.04, 0.19]), panel('rack', at, [0, 0.13, 0], [0.032, 0.18]), ...box(GRAPHITE, at, [0, 0.2, 0.04], [0.128, 0.23, 0.08]));
  solids.push(disk(RECESS, at, [0, 0.36, 0.04], 0.032), disk(LAMP, at, [0, 0.262, 0.04], 0.032));
}

export function cluster() {
  /** @type {Layers} */
  const layers = { floor: [], solids: [], tiles: [] };
  for (const index of [3, 4, 2, 5, 1, 6, 0, 7]) rack(layers, index);
  network(layers);
  for (let index = 0; index < 5; index += 1) replica(layers, index);
  queue(layers);
  return layers;
}
