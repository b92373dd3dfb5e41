// Loads the engine's WebAssembly module, in a browser, a web worker or Node.js.

/** @type {Promise<typeof import('./core.js')> | undefined} */
let core;

/**
 * The exports of `crates/js`. All callers share one download and one instance, and a failed download is tried again.
 * @returns {Promise<typeof import('./core.js')>}
 */
export function loadCore() {
  core ??= instantiate(import('./core.js'), new URL('./core_bg.wasm', import.meta.url)).catch((error) => {
    core = undefined;
    throw error;
  });
  return core;
}

/**
 * @template {{ default: typeof import('./core.js').default }} Bindings
 * @param {Promise<Bindings>} importing
 * @param {URL} url
 */
async function instantiate(importing, url) {
  const [bindings, module] = await Promise.all([importing, open(url)]);
  await bindings.default({ module_or_path: module });
  return bindings;
}

/** @param {URL} url */
async function open(url) {
  if (url.protocol === 'file:') return (await importFromNode('node:fs/promises')).readFile(url);
  const response = await fetch(url);
  if (!response.ok) throw new Error(`Failed to load ${url}: HTTP ${response.status}.`);
  return response;
}

/**
 * Imports a built-in module of Node.js in a way that bundlers leave alone.
 * @param {string} name
 */
export function importFromNode(name) {
  return import(/* @vite-ignore */ /* webpackIgnore: true */ name);
}
