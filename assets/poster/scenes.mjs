// What each poster shows. Letters are the initials of the accounts in colors.mjs, and a dot is an idle GPU.

/**
 * @typedef {object} Scene
 * @property {string[][]} racks the GPUs of each node, lowest node first; a single letter stands for all eight
 * @property {[account: string, nodes: number, gpusPerNode: number, limitInHours: number][]} queue first in the queue first
 * @property {number} leader the position of the leader among the five replicas
 * @property {number} entries the height of each replica's log
 */

/** @type {Record<string, Scene>} by the path of the file, relative to this folder */
export const SCENES = {
  'poster.svg': {
    racks: [
      ['f', 'r', 'r', 'r'],
      ['r', 'f', 'f', 'f'],
      ['f', 'cgvvlllg', 'm', 'm'],
      ['m', 'm', 'c', 'cmlfmsrr'],
      ['c', 'c', 'v', 'lsrgllll'],
      ['l', 'l', 'fmffvvvf', 'l'],
      ['l', 'g', 'l', 'l'],
      ['l', 'l', 'ccccllls', 'v'],
    ],
    queue: [
      ['g', 1, 8, 8], ['v', 1, 6, 3], ['g', 1, 4, 4], ['r', 1, 4, 12], ['c', 8, 8, 2], ['v', 1, 6, 4], ['l', 1, 4, 1],
      ['f', 1, 4, 4], ['g', 4, 8, 0.5], ['l', 1, 8, 8], ['f', 1, 6, 1], ['s', 1, 6, 4], ['c', 1, 2, 12], ['v', 1, 6, 1],
    ],
    leader: 3,
    entries: 11,
  },
};
