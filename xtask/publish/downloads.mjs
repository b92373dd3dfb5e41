// Writes the build's download sizes into the pages and scripts that tell readers about them.

/** @import { Compressor } from './compress.mjs' */
/** @import { Files } from './files.mjs' */

/**
 * The sizes are whole megabytes with gzip, which every host can serve. An unpublished build says "several" instead.
 * @param {Files} files
 * @param {string[]} firstVisit
 * @param {Compressor} compressor
 */
export function stateDownloads(files, firstVisit, compressor) {
  const gzipped = (/** @type {string} */ name) => (files.get(`${name}.gz`) ?? compressor.gzip(files.get(name) ?? Buffer.alloc(0))).length;
  const total = (/** @type {string[]} */ names) => Math.round(names.reduce((sum, name) => sum + gzipped(name), 0) / 1e6);
  const module = (/** @type {string} */ name) => [...files.keys()].filter((path) => path.startsWith(`assets/${name}-`) && path.endsWith('.wasm'));
  const sizes = {
    app: total(firstVisit),
    appWithEngine: total([...firstVisit, ...module('engine')]),
    engine: total(module('engine')),
    figures: total(['engine/figures_bg.wasm']),
    hero: total(module('hero')),
  };
  /** @type {(name: string, from: string, to: string) => void} */
  const replace = (name, from, to) => {
    const text = String(files.get(name));
    if (!text.includes(from)) throw new Error(`${name} doesn't contain ${from}. Build it with "cargo xtask build".`);
    files.set(name, Buffer.from(text.replace(from, to)));
  };
  replace('embed.js', "['several', 'several']", `['about ${sizes.app}', 'about ${sizes.appWithEngine}']`);
  replace('check/index.html', 'several MB', `about ${sizes.appWithEngine} MB`);
  replace('index.html', ' data-classroom=', ` data-megabytes='${JSON.stringify(sizes)}'$&`);
}
