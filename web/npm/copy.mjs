#!/usr/bin/env node
// The package's command. It copies the app into a site's static files.

import { cpSync, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const HELP = `Copy the Switchyard app into your site's static files

Usage: switchyard-embed <FOLDER>

Example: npx --no switchyard-embed public/switchyard`;

/** @param {string} folder */
function copyTo(folder) {
  // A slip such as "public" for "public/switchyard" must not overwrite the site's own index.html.
  const isEarlierCopy = ['embed.js', 'labs', 'poster.svg'].every((name) => existsSync(join(folder, name)));
  if (existsSync(folder) && readdirSync(folder).length > 0 && !isEarlierCopy) {
    throw new Error(`${folder} already contains other files. Choose a new folder, such as ${join(folder, 'switchyard')}.`);
  }
  cpSync(fileURLToPath(new URL('site', import.meta.url)), folder, { recursive: true });
  console.log(`Copied Switchyard to ${folder}.`);
}

const [folder, ...rest] = process.argv.slice(2);
if (folder === '-h' || folder === '--help') {
  console.log(HELP);
} else if (!folder || folder.startsWith('-') || rest.length > 0) {
  console.error(HELP);
  process.exitCode = 2;
} else {
  try {
    copyTo(folder);
  } catch (error) {
    console.error(`error: ${error instanceof Error ? error.message : error}`);
    process.exitCode = 1;
  }
}
