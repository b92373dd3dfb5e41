// Flat shapes and boxes as the first screen's level camera sees them. Lengths are in meters.

/** @typedef {(x: number, y: number, z: number) => number[]} Place projects a point of an object onto the poster */
/** @typedef {{ fill: string, path: string }} Shape its fill is a color, or a name from colors.mjs */

export const SIZE = [3200, 1800];
const [DISTANCE, HEIGHT, SCALE, HORIZON] = [19, 5.8, 326, -796];

/**
 * @param {number} left @param {number} forward @param {number} yaw
 * @returns {Place}
 */
export function place(left, forward, yaw = 0, scale = 1) {
  const [sin, cos] = [scale * Math.sin(yaw), scale * Math.cos(yaw)];
  return (x, y, z) => {
    const zoom = (SCALE * DISTANCE) / (DISTANCE - forward - z * cos + x * sin);
    return [SIZE[0] / 2 + zoom * (left + x * cos + z * sin), HORIZON + zoom * (HEIGHT - scale * y)].map(Math.round);
  };
}

/** Relative steps repeat, so they compress well. @param {string} fill @param {number[][]} points @returns {Shape} */
export function polygon(fill, [first, ...others]) {
  const steps = others.map((point, at) => point.map((value, axis) => value - (others[at - 1] ?? first)[axis]));
  return { fill, path: `M${first}l${steps}z` };
}

/** A rectangle that faces forward. @param {string} fill @param {Place} at @param {number[]} middle @param {number[]} size */
export function panel(fill, at, [x, y, z], [width, height]) {
  return polygon(fill, [[-1, -1], [1, -1], [1, 1], [-1, 1]].map(([right, up]) => at(x + (right * width) / 2, y + (up * height) / 2, z)));
}

/** @param {string} fill @param {Place} at @param {number[]} middle @param {number} radius */
export function disk(fill, at, [x, y, z], radius) {
  return polygon(fill, Array.from({ length: 16 }, (_, step) => at(x + radius * Math.cos((step * Math.PI) / 8), y + radius * Math.sin((step * Math.PI) / 8), z)));
}

/** A horizontal rectangle, from the middle of its front edge. @param {string} fill @param {Place} at @param {number[]} edge @param {number[]} size */
export function lid(fill, at, [x, y, z], [width, depth]) {
  return polygon(fill, [[-1, 0], [1, 0], [1, 1], [-1, 1]].map(([right, back]) => at(x + (right * width) / 2, y, z - back * depth)));
}

/** A box, from the middle of its lower front edge. @param {string[]} fills @param {Place} at @param {number[]} edge @param {number[]} size */
export function box([front, top, side], at, [x, y, z], [width, height, depth]) {
  const edge = x + (at(x, y, z - depth)[0] > at(x, y, z)[0] ? width : -width) / 2;
  return [
    polygon(side, [at(edge, y, z), at(edge, y + height, z), at(edge, y + height, z - depth), at(edge, y, z - depth)]),
    lid(top, at, [x, y + height, z], [width, depth]),
    panel(front, at, [x, y + height / 2, z], [width, height]),
  ];
}
