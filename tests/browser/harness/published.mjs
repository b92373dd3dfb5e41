// What the tests of the published folder share.

import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serveSite, SITE } from './server.mjs';

/** @import { TestContext } from 'node:test' */

/** Options of a test that an ordinary build can't pass. */
export const PUBLISHED = { skip: !existsSync(join(SITE, 'manifest.json')) && 'needs the folder of "cargo xtask dist"' };

/** @returns {import('../../../xtask/publish/size.mjs').Manifest} */
export function manifest() {
  return JSON.parse(readFileSync(join(SITE, 'manifest.json'), 'utf8'));
}

/**
 * The code blocks of a section of docs/reference/publishing.md.
 * @param {string} heading
 */
export function documented(heading) {
  const section = readFileSync(new URL('../../../docs/reference/publishing.md', import.meta.url), 'utf8').split(/^## /m).find((text) => text.startsWith(`${heading}\n`));
  assert.ok(section, `docs/reference/publishing.md has no section ${heading}`);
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
