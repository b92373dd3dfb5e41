// Third-party traces, which are not in the repository. tests/data/lib.rs finds them for the Rust tests.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const FOLDER = resolve(fileURLToPath(new URL('../../../', import.meta.url)), process.env.SWITCHYARD_TRACES ?? 'traces/external');

/** @param {string} name */
export const tracePath = (name) => resolve(FOLDER, name);

/**
 * Options for a test that is skipped, with the reason, unless this trace is present.
 * @param {string} name
 */
export const needs = (name) => ({ skip: !existsSync(tracePath(name)) && `needs ${name}` });
