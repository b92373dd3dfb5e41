// Bundles modules of the shell with wasm-bindgen's bindings into classic scripts, which load without CORS.

import { readFileSync, realpathSync } from 'node:fs';
import { relative, resolve, sep } from 'node:path';
import { build, transformSync } from 'esbuild';

/**
 * @param {string} site the folder of the ordinary build
 * @param {string[]} modules relative to it, in the order in which they run
 * @param {string} bindings relative to it
 */
export async function bundle(site, modules, bindings) {
  return (await compile(site, importAll(modules), bindings)).code;
}

/**
 * Like `bundle`, but leaves a dynamically imported module to a second script, which defines `globalName`. esbuild can only
 * split ES modules. Modules have state, so the second script gets those that both need from the first one.
 * @param {string} site @param {string[]} modules @param {string} bindings
 * @param {{ module: string, globalName: string }} later
 */
export async function splitBundle(site, modules, bindings, { module, globalName }) {
  /** @type {Replace} */
  const leaveOut = (name) => (name === module ? 'export {};' : undefined);
  const { inputs } = await compile(site, importAll(modules), bindings, leaveOut);
  /** @type {Set<string>} */
  const shared = new Set();
  const second = await compile(site, `import * as all from './${module}'; window.${globalName} = all;`, bindings, (name) => {
    if (name === module || !(name in inputs)) return undefined;
    shared.add(name);
    return `module.exports = window.switchyardModules['${name}'];`;
  });
  const offers = [...shared].sort().map((name, index) => `import * as shared${index} from './${name}'; window.switchyardModules['${name}'] = shared${index};`);
  const first = await compile(site, `${importAll(modules)} window.switchyardModules = {}; ${offers.join('')}`, bindings, leaveOut);
  return [first.code, second.code];
}

/** @typedef {(name: string) => string | undefined} Replace returns the code to use instead of a module, if any */

/** @param {string[]} modules */
const importAll = (modules) => modules.map((name) => `import './${name}';`).join('');

/** @param {string} site @param {string} contents of the entry point @param {string} bindings @param {Replace} [replace] */
async function compile(site, contents, bindings, replace) {
  const { outputFiles, metafile } = await build({
    stdin: { contents, resolveDir: resolve(site) },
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
    metafile: true,
    plugins: [{
      name: 'replace',
      setup({ onResolve, onLoad }) {
        onResolve({ filter: /\.mjs$/ }, ({ path, resolveDir }) => {
          const name = relative(realpathSync(site), realpathSync(resolve(resolveDir, path))).replaceAll(sep, '/');
          const code = replace?.(name);
          // Without its extension, the replacement may be CommonJS.
          return code ? { path: name.replace(/\.mjs$/, ''), namespace: 'replaced', pluginData: code } : undefined;
        });
        onLoad({ filter: /./, namespace: 'replaced' }, ({ pluginData }) => ({ contents: pluginData }));
      },
    }, {
      // The shell learns the bindings' hashed name at run time; esbuild follows only a literal one.
      name: 'bindings',
      setup: ({ onLoad }) => onLoad({ filter: /\.mjs$/ }, ({ path }) => ({
        contents: readFileSync(path, 'utf8').replace('import(bindings)', () => `import(${JSON.stringify(resolve(site, bindings))})`),
      })),
    }],
  });
  return { code: outputFiles[0].text, inputs: metafile.inputs };
}

/** Removes a script's comments, except those for bundlers, so that pages with an embed download less. @param {string} source */
export function withoutComments(source) {
  return transformSync(source.replace(/\/\*\*.*?\*\/|^ *\/\/ [^\n]*/gms, ''), { target: 'es2022', charset: 'utf8' }).code;
}
