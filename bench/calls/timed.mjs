// What the two scripts for Node.js share. Their arguments are ENGINE_FOLDER CALL FOLDER...

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const [engine, call, ...folders] = process.argv.slice(2);

/** @param {string} name a module of the built library */
export function importBuilt(name) {
  return import(pathToFileURL(join(engine, name)).href);
}

/**
 * Prints the CPU seconds of the chosen call in each folder. Other threads only compile and collect garbage, so they don't count.
 * @param {Record<string, () => unknown>} calls
 * @param {(call: string) => unknown} [prepare] what to do before the clock starts
 */
export async function time(calls, prepare) {
  for (const folder of folders) {
    process.chdir(folder);
    await prepare?.(call);
    const start = process.threadCpuUsage();
    await calls[call]();
    const { user, system } = process.threadCpuUsage(start);
    console.log((user + system) / 1e6);
  }
}
