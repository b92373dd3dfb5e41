// The minimal folder: what a site needs to show the app and every kind of embed, with one copy of each file.

import { gzip } from 'libdeflate';
import { addOfflineList } from './offline.mjs';

/** @import { Files } from './files.mjs' */

export const MINIMAL_ZIP = 'switchyard-minimal.zip';
const LEFT_OUT = /^(manual\/|essay\/|examples\/|manifest\.json$)|\.(br|zip|wasm|data\.js)$|(?<!\.wasm)\.gz$/;
const FIGURES = 'engine/figures_bg.wasm';
/** What light figures need of the engine. */
const FOR_FIGURES = /^engine\/(load\.js|figures\.js|full\.js|figures_bg\.wasm)$/;

/**
 * Keeps only the gzipped modules, which the page decompresses itself, so the download is the same on every host.
 * @param {Files} published the folder of `cargo xtask dist`
 * @returns {Files}
 */
export function minimalFolder(published) {
  const files = new Map([...published].filter(([name]) => (name.startsWith('engine/') ? FOR_FIGURES.test(name) : !LEFT_OUT.test(name))));
  const [page, hero] = ['index.html', 'hero.html'].map((name) => String(files.get(name))
    .replace(/(data-(?:engine-)?module=".*?)"/g, '$1.gz"')
    // These would point to files that were left out.
    .replace(/ data-(gzip|engine-gzip|version)=".*?"|\s*<link rel="help".*?>/g, ''));
  files.set('index.html', Buffer.from(page)).set('hero.html', Buffer.from(hero));
  const [figures, loader] = [files.get(FIGURES), files.get('engine/load.js')];
  if (figures && loader) {
    files.delete(FIGURES);
    files.set(`${FIGURES}.gz`, Buffer.from(gzip(figures, 9)));
    // The app's workers run the same module as `full`, so figures of a link use that copy.
    const full = `../${page.match(/data-engine-module="(.*?)"/)?.[1]}`;
    files.set('engine/load.js', Buffer.from(String(loader).replace('figures_bg.wasm', '$&.gz').replace('./full_bg.wasm', full)));
  }
  addOfflineList(files);
  return files;
}
