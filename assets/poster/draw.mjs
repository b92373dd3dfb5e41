// Draws the poster that is shown until the app is running. `node assets/poster/draw.mjs` rewrites poster.svg.

import { writeFileSync } from 'node:fs';
import { cluster } from './cluster.mjs';
import { RULES } from './colors.mjs';
import { SIZE } from './shapes.mjs';

/**
 * Neighbors with the same fill become one path.
 * @param {import('./shapes.mjs').Shape[]} shapes
 */
function paths(shapes) {
  /** @type {typeof shapes} */
  const joined = [];
  for (const { fill, path } of shapes) {
    const last = joined.at(-1);
    if (last?.fill === fill) last.path += path;
    else joined.push({ fill, path });
  }
  return joined.map(({ fill, path }) => `<path ${fill.startsWith('#') ? `fill="${fill}"` : `class="p-${fill}"`} d="${path}"/>`).join('\n');
}

const { floor, solids, tiles } = cluster();
writeFileSync(new URL('poster.svg', import.meta.url), `<svg class="poster" xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${SIZE.join(' ')}" preserveAspectRatio="xMidYMid slice" aria-hidden="true">
<style>${RULES}</style>
<filter id="p-blur"><feGaussianBlur stdDeviation="16"/></filter>
<g id="dark"><g id="light">
<rect class="p-background" width="100%" height="100%"/>
<g filter="url(#p-blur)" opacity=".5">${paths(floor)}</g>
${paths(solids)}
<g filter="url(#p-blur)" opacity=".55">${paths(tiles)}</g>
${paths(tiles)}
</g></g>
</svg>
`);
