// The runs of the built-in clusters, on the command line.

import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

export const CHECKOUT = fileURLToPath(new URL('../../../', import.meta.url));
export const CLI = process.env.SWITCHYARD ? [process.env.SWITCHYARD] : ['cargo', 'run', '--quiet', '--profile', 'test', '-p', 'switchyard-cli', '--'];
const SECOND = 1e6;

/** The cluster of `scene=cluster`. */
export const SMALL_CLUSTER = { hardware: 'dgx-h100', nodes: 32, profiles: 'mixed', nic_failover: false };
/** The cluster of `new_run`, and of a link that names no hardware. */
export const BUILT_IN = { fleet: { name: 'yard', classes: [{ name: 'n', count: 32, node: { cpus: 64, gpus: 8, memory_mib: 1 << 20 }, nodes_per_rack: 4 }] } };

/**
 * A run of the page, as a scenario file for the command line.
 * @param {object} cluster
 * @param {object[]} interventions
 */
function scenario(cluster, interventions) {
  return {
    version: 1,
    name: 'Default cluster',
    seed: 56,
    ...cluster,
    workload: { generate: { name: 'yard', jobs: 2000, seed: 56 } },
    policy: 'easy-machine',
    timing: { lease_micros: 300 * SECOND },
    interventions,
  };
}

/**
 * @param {object} cluster
 * @param {object[]} interventions
 * @param {number} untilSecs
 * @param {string[]} flags
 */
export async function onTheCommandLine(cluster, interventions, untilSecs, ...flags) {
  const folder = await mkdtemp(join(tmpdir(), 'switchyard-'));
  try {
    const file = join(folder, 'run.json');
    await writeFile(file, JSON.stringify(scenario(cluster, interventions)));
    const [program, ...args] = [...CLI, 'run', file, '--until', String(untilSecs), '--json', ...flags];
    const { stdout } = await promisify(execFile)(program, args, { cwd: CHECKOUT });
    return JSON.parse(stdout);
  } finally {
    await rm(folder, { recursive: true });
  }
}
