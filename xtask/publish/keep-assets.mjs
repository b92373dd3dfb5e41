// Copies the assets of the live site into a new folder. GitHub Pages replaces a whole site at once, while open and cached pages
// still ask for the files of their own build.
// node xtask/publish/keep-assets.mjs URL FOLDER

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const [address, folder] = process.argv.slice(2);
if (!folder) throw new Error('Usage: node xtask/publish/keep-assets.mjs URL FOLDER');

/** @param {string} name */
async function download(name) {
  const response = await fetch(address.replace(/\/?$/, '/') + name);
  if (!response.ok) throw new Error(`${name}: HTTP ${response.status}`);
  return Buffer.from(await response.arrayBuffer());
}

try {
  // The manifest lists only its own build, so old files don't pile up.
  const names = Object.keys(JSON.parse(String(await download('manifest.json'))).files).filter((name) => /^assets\/[\w-]+\.\w+$/.test(name));
  for (const name of names.flatMap((name) => (name.endsWith('.wasm') ? [name, `${name}.gz`] : name))) {
    if (!existsSync(join(folder, name))) writeFileSync(join(folder, name), await download(name));
  }
} catch (error) {
  console.log(`The previous build's assets weren't kept, which is expected for a new site. ${error}`);
}
