// Bundles the video and GIF encoders, which the page loads with the first clip.
// node xtask/publish/encoders.mjs SITE adds them to a development build.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { CHECKOUT } from './files.mjs';

export const ENCODERS = 'encoders.js';

export async function bundleEncoders() {
  const { outputFiles } = await build({
    entryPoints: [join(CHECKOUT, 'web/encoders/main.mjs')],
    bundle: true,
    globalName: 'switchyardEncoders',
    target: 'es2022',
    mainFields: ['module', 'main'],
    minify: true,
    legalComments: 'none',
    banner: { js: '// Contains Mediabunny (MPL-2.0) and gifenc (MIT). See licenses.txt.' },
    write: false,
  });
  return Buffer.from(outputFiles[0].contents);
}

export function encoderLicenses() {
  return [['mediabunny', 'LICENSE'], ['gifenc', 'LICENSE.md']].map(([name, file]) => {
    const read = (/** @type {string} */ path) => readFileSync(join(CHECKOUT, 'node_modules', name, path), 'utf8');
    const { version, repository } = JSON.parse(read('package.json'));
    return `${ENCODERS} contains ${name} ${version}, source: ${repository.url}\n\n${read(file)}`;
  });
}

if (process.argv[1] === fileURLToPath(import.meta.url)) writeFileSync(join(process.argv[2], ENCODERS), await bundleEncoders());
