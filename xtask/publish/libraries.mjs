// Bundles the npm libraries that the page loads when it first needs them.
// node xtask/publish/libraries.mjs SITE adds them to a development build.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { CHECKOUT } from './files.mjs';

/** Each folder of web/ becomes a script of the same name. Its packages are listed with their license files. */
const LIBRARIES = [
  { folder: 'encoders', globalName: 'switchyardEncoders', credit: 'Mediabunny (MPL-2.0) and gifenc (MIT)', packages: [['mediabunny', 'LICENSE'], ['gifenc', 'LICENSE.md']] },
  { folder: 'unzip', globalName: 'switchyardUnzip', credit: 'zip.js (BSD-3-Clause)', packages: [['@zip.js/zip.js', 'LICENSE']] },
];

export const bundleLibraries = () => Promise.all(LIBRARIES.map(bundleLibrary));

/** @param {(typeof LIBRARIES)[number]} library @returns {Promise<[string, Buffer]>} */
async function bundleLibrary({ folder, globalName, credit }) {
  const { outputFiles } = await build({
    entryPoints: [join(CHECKOUT, `web/${folder}/main.mjs`)],
    bundle: true,
    globalName,
    target: 'es2022',
    mainFields: ['module', 'main'],
    minify: true,
    legalComments: 'none',
    banner: { js: `// Contains ${credit}. See licenses.txt.` },
    write: false,
  });
  return [`${folder}.js`, Buffer.from(outputFiles[0].contents)];
}

export function libraryLicenses() {
  return LIBRARIES.flatMap(({ folder, packages }) => packages.map(([name, file]) => {
    const read = (/** @type {string} */ path) => readFileSync(join(CHECKOUT, 'node_modules', name, path), 'utf8');
    const { version, repository } = JSON.parse(read('package.json'));
    return `${folder}.js contains ${name} ${version}, source: ${repository.url}\n\n${read(file)}`;
  }));
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  for (const [name, bytes] of await bundleLibraries()) writeFileSync(join(process.argv[2], name), bytes);
}
