// Packs the minimal folder and the library as an npm package, and prints the path of the tarball. `cargo xtask dist` runs it.

import { execSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CHECKOUT, readFolder, writeFolder } from './files.mjs';
import { minimalFolder } from './minimal.mjs';

const USAGE = 'node xtask/publish/npm.mjs PUBLISHED_FOLDER OUTPUT_FOLDER';

/** @param {string[]} folders */
function main([site, output, ...rest]) {
  if (!output || rest.length > 0) throw new Error(`Usage: ${USAGE}`);
  const published = readFolder(site);
  if (!published.has('manifest.json')) throw new Error(`${site} has no manifest.json. Create it with "cargo xtask dist".`);
  const { version } = JSON.parse(String(published.get('manifest.json')));

  const files = readFolder(join(CHECKOUT, 'web/npm'));
  const { name, ...fields } = JSON.parse(String(files.get('package.json')));
  // npm rejects a package from a trusted publisher unless it names the repository that built it.
  const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: path } = process.env;
  const repository = server && path ? { type: 'git', url: `git+${server}/${path}.git` } : undefined;
  files.set('package.json', Buffer.from(`${JSON.stringify({ name, version, ...fields, repository }, null, 2)}\n`));
  for (const license of ['LICENSE-APACHE', 'LICENSE-MIT']) files.set(license, readFileSync(join(CHECKOUT, license)));
  for (const [path, bytes] of minimalFolder(published)) files.set(`site/${path}`, bytes);
  for (const [path, bytes] of published) if (/^engine\/.*\.(js|ts|wasm)$/.test(path)) files.set(path, bytes);

  const staging = mkdtempSync(join(tmpdir(), 'switchyard-npm-'));
  try {
    writeFolder(staging, files);
    execSync('npm pack --loglevel=error', { cwd: staging });
    const tarball = `${name}-${version}.tgz`;
    mkdirSync(output, { recursive: true });
    copyFileSync(join(staging, tarball), join(output, tarball));
    console.log(join(output, tarball));
  } finally {
    rmSync(staging, { recursive: true });
  }
}

try {
  main(process.argv.slice(2));
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
