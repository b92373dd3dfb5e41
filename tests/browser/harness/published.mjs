// What the tests of the published folder share.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { CHECKOUT } from '../../../xtask/publish/files.mjs';
import { serveSite, SITE } from './server.mjs';

/** @import { TestContext } from 'node:test' */

/** Options of a test that an ordinary build can't pass. */
export const PUBLISHED = { skip: !existsSync(join(SITE, 'manifest.json')) && 'needs the folder of "cargo xtask dist"' };

/** Whether the site is packaged as for a release, and not as the gate's quick build. */
export const IS_RELEASE = !PUBLISHED.skip && !manifest().quick;
/** Options of a test that the gate leaves to the release check. Each feature keeps at least one test without them. */
export const FULL = process.env.GATE === '1' ? { skip: 'only in the release check' } : {};
/** Options of a test that needs the fully optimized site, or takes very long. */
export const RELEASE = { skip: !IS_RELEASE && 'only in the release check' };

/** @type {Promise<string> | undefined} */
let tarball;

/** The path of the site's npm package. Packing is slow, so all tests share one. */
export function npmTarball() {
  tarball ??= pack();
  return tarball;
}

async function pack() {
  const folder = mkdtempSync(join(tmpdir(), 'switchyard-'));
  process.once('exit', () => rmSync(folder, { recursive: true }));
  const { stdout } = await promisify(execFile)(process.execPath, [join(CHECKOUT, 'xtask/publish/npm.mjs'), SITE, folder]);
  return stdout.trim();
}

/** @returns {import('../../../xtask/publish/size.mjs').Manifest} */
export function manifest() {
  return JSON.parse(readFileSync(join(SITE, 'manifest.json'), 'utf8'));
}

/**
 * The code blocks of a section of the manual.
 * @param {string} heading
 */
export function documented(heading, page = 'embed/hosting.md') {
  const section = readFileSync(new URL(`../../../docs/${page}`, import.meta.url), 'utf8').split(/^## /m).find((text) => text.startsWith(`${heading}\n`));
  assert.ok(section, `docs/${page} has no section ${heading}`);
  return [...section.matchAll(/^```\w+\n(.*?)^```/gms)].map(([, code]) => code);
}

/**
 * A server for this test alone.
 * @param {TestContext} t
 * @param {import('./server.mjs').Serving} serving
 */
export async function ownServer(t, serving) {
  const server = await serveSite(serving);
  t.after(server.stop);
  return server;
}

/** @param {TestContext} t */
export async function temporaryFolder(t) {
  const folder = await mkdtemp(join(tmpdir(), 'switchyard-'));
  t.after(() => rm(folder, { recursive: true }));
  return folder;
}
