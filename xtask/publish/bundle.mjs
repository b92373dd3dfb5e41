// Bundles modules of the shell with wasm-bindgen's bindings into one classic script, which loads without CORS.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { build } from 'esbuild';

/**
 * @param {string} site the folder of the ordinary build
 * @param {string[]} modules relative to it, in the order in which they run
 * @param {string} bindings relative to it
 */
export async function bundle(site, modules, bindings) {
  const { outputFiles } = await build({
    stdin: { contents: modules.map((name) => `import './${name}';`).join(''), resolveDir: resolve(site) },
    // Or the path of the site would get into the script, and so into its name.
    absWorkingDir: resolve(site),
    bundle: true,
    format: 'iife',
    target: 'es2022',
    // Names stay, for the stack trace in a failure report.
    minifySyntax: true,
    minifyWhitespace: true,
    // Modules are strict.
    banner: { js: '"use strict";' },
    logOverride: { 'empty-import-meta': 'error', 'unsupported-dynamic-import': 'error' },
    write: false,
    plugins: [{
      // The shell learns the bindings' hashed name at run time; esbuild follows only a literal one.
      name: 'bindings',
      setup: ({ onLoad }) => onLoad({ filter: /\.mjs$/ }, ({ path }) => ({
        contents: readFileSync(path, 'utf8').replace('import(bindings)', () => `import(${JSON.stringify(resolve(site, bindings))})`),
      })),
    }],
  });
  return outputFiles[0].text;
}
