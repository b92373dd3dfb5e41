// Draws the picture of link previews from the poster: `node assets/poster/opengraph.mjs` rewrites opengraph.png. Needs Chromium.
// Compress the result with zopflipng, because it counts toward the size limit of the minimal folder.

import { readFileSync, writeFileSync } from 'node:fs';
import { PNG } from 'pngjs';
import { launch } from '../../tests/browser/harness/browser.mjs';
import { PAGE } from './colors.mjs';

const read = (/** @type {string} */ path) => readFileSync(new URL(path, import.meta.url));
const fonts = [400, 600].map((weight) => {
  const font = read(`../../crates/page/panels/fonts/sans-condensed-${weight}.ttf`).toString('base64');
  return `@font-face { font-family: Plex; font-weight: ${weight}; src: url(data:font/ttf;base64,${font}); }`;
});

const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1200, height: 630 }, colorScheme: 'dark' });
await page.setContent(`<!doctype html>
<style>
  ${fonts.join('\n')}
  body { margin: 0; color: ${PAGE.ink[0]}; background: ${PAGE.background[0]}; font: 32px/1.2 Plex; }
  .poster { position: fixed; top: 70px; left: 9%; width: 82%; }
  header { position: fixed; top: 24px; width: 100%; display: flex; gap: 24px; justify-content: center; align-items: baseline; }
  h1 { margin: 0; font-size: 64px; font-weight: 600; }
</style>
${read('poster.svg')}
<header><h1>Switchyard</h1>A GPU cluster simulator</header>`);
const picture = PNG.sync.read(await page.screenshot());
// Six bits for each color look the same in a preview, and make the file much smaller.
picture.data.set(picture.data.map((/** @type {number} */ value) => value | 3));
writeFileSync(new URL('opengraph.png', import.meta.url), PNG.sync.write(picture, { colorType: 2, deflateStrategy: 0, filterType: 0 }));
await browser.close();
