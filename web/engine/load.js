// Loads the engine's WebAssembly modules, in a browser, a web worker or Node.js.

/** @typedef {typeof import('./core.js')} Bindings */

const GZIP_MARK = 0x1f;

export const IS_NODE = Boolean(globalThis.process?.versions?.node);

/** The library's exports of `crates/js`. */
export const loadCore = loader(() => import('./core.js'), new URL('./core_bg.wasm', import.meta.url));

/** Only the exports for light figures, so that an article downloads less. */
export const loadFigures = loader(() => import('./figures.js'), new URL('./figures_bg.wasm', import.meta.url));

/** All exports, with the file readers. It doesn't need the other modules. */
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
    // Browsers never retry a failed import, so the bindings wait until the module has started to arrive.
    const response = url.protocol === 'file:' ? undefined : await fetch(url);
    if (response && !response.ok) throw new Error(`Failed to load ${url}: HTTP ${response.status}.`);
    const [bindings, module] = await Promise.all([importBindings(), open(url, response)]);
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

/** @param {URL} url @param {Response} [response] none for a file on disk */
async function open(url, response) {
  if (!response) return (await importFromNode('node:fs/promises')).readFile(url);
  if (!url.pathname.endsWith('.gz')) return response;
  // The minimal folder has only the gzipped module. Some servers send it as an encoding, which the browser has already undone.
  const bytes = new Uint8Array(await response.arrayBuffer());
  return bytes[0] === GZIP_MARK ? new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).arrayBuffer() : bytes;
}

/**
 * Imports a built-in module of Node.js in a way that bundlers leave alone.
 * @param {string} name
 */
export function importFromNode(name) {
  return import(/* @vite-ignore */ /* webpackIgnore: true */ name);
}
