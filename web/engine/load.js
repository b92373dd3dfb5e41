// Loads the engine's WebAssembly modules, in a browser, a web worker or Node.js.

/** @typedef {typeof import('./core.js')} Bindings */

export const IS_NODE = Boolean(globalThis.process?.versions?.node);

/** The exports of `crates/js`. */
export const loadCore = loader(() => import('./core.js'), new URL('./core_bg.wasm', import.meta.url));

/** The same exports with the file readers. It doesn't need the core. */
export const loadFull = loader(() => import('./full.js'), new URL('./full_bg.wasm', import.meta.url));

/**
 * All callers of the returned function share one download and one instance. A failed download is tried again.
 * @param {() => Promise<Bindings>} importBindings
 * @param {URL} url
 */
function loader(importBindings, url) {
  /** @type {Promise<Bindings> | undefined} */
  let loading;
  const load = async () => {
    const [bindings, module] = await Promise.all([importBindings(), open(url)]);
    await bindings.default({ module_or_path: module });
    return bindings;
  };
  return () => {
    loading ??= load().catch((error) => {
      loading = undefined;
      throw error;
    });
    return loading;
  };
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
