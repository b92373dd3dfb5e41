// Reads files of the page's own folder. The service worker uses this too, and has no document.

/**
 * What the build says about its files in the `data-` attributes of the script `#app`.
 * Only `cargo xtask dist` sets more than `module`.
 * @type {Partial<Record<'module' | 'bytes' | 'version' | 'gzip' | 'worker' | 'classroom' | 'megabytes' | 'engineModule' | 'engineBytes' | 'engineGzip' | 'engineWorker', string>>}
 */
export const build = { ...globalThis.document?.getElementById('app')?.dataset };

/** The address of the JavaScript that wasm-bindgen wrote, unless it is bundled. */
export const bindings = /** @type {HTMLLinkElement | null} */ (globalThis.document?.querySelector('link[rel=modulepreload][href*=switchyard-app]'))?.href ?? '';

/** In a sandboxed frame or from `file:` the page's own folder counts as another origin. */
export const isOpaque = globalThis.origin === 'null';

let isFetchRefused = globalThis.location?.protocol === 'file:';

/**
 * Answers `fetch(path)`. Where that needs a CORS header and gets none, answers the file `instead` from its copy as a script.
 * @param {string} path
 * @param {RequestInit} [init] by default the server is asked again, so that a new build gets no file of an old one
 * @param {string} [instead]
 */
export async function fetchFile(path, init = { cache: 'no-cache' }, instead = path) {
  if (!isOpaque || !build.version) return fetch(path, init);
  const response = isFetchRefused ? undefined : await fetch(path, init).catch(() => init.signal?.throwIfAborted());
  if (response) return response;
  const bytes = await readScript(`${instead}.data.js?v=${build.version}`);
  isFetchRefused = true;
  return new Response(bytes);
}

/**
 * Classic scripts need no CORS. Those of xtask/publish/page.mjs leave their bytes on their own element.
 * @param {string} src
 */
async function readScript(src) {
  const script = Object.assign(document.createElement('script'), { src, className: 'data', base64: '' });
  await new Promise((resolve, reject) => {
    script.onload = resolve;
    script.onerror = () => reject(new Error(`Failed to load ${src}`));
    document.head.append(script);
  }).finally(() => script.remove());
  const text = atob(script.base64);
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at += 1) bytes[at] = text.charCodeAt(at);
  return bytes;
}
