// Draws the posters that are shown until the app is running. `node assets/poster/draw.mjs` rewrites the files named in scenes.mjs.

import { writeFileSync } from 'node:fs';
import { SIZE } from './camera.mjs';
import { cluster } from './cluster.mjs';
import { PAGE, rules, themed } from './colors.mjs';
import { SCENES } from './scenes.mjs';

/**
 * Neighbors of one name become one path.
 * @param {import('./shapes.mjs').Part[]} parts
 */
function paths(parts) {
  /** @type {typeof parts} */
  const joined = [];
  for (const { name, path } of parts) {
    const last = joined.at(-1);
    if (last?.name === name) last.path += path;
    else joined.push({ name, path });
  }
  return joined.map(({ name, path }) => `<path class="p-${name}" d="${path}"/>`).join('\n');
}

const pools = [
  [1600, 860, 1500, 620, 'pool-wide'],
  [1600, 700, 980, 330, 'pool'],
  [1560, 1080, 720, 280, 'pool'],
].map(([x, y, rx, ry, name]) => `<ellipse class="p-${name}" cx="${x}" cy="${y}" rx="${rx}" ry="${ry}"/>`);

const lines =
  `.p-track,.p-cable,.p-ring,.p-gold{fill:none;stroke:${themed(PAGE.line)};stroke-width:4}.p-ring{stroke-width:5}` +
  `.p-gold{stroke:${themed(PAGE.accent)};stroke-width:7}` +
  '.p-pool{fill:url(#p-glow);opacity:.75}.p-pool-wide{fill:url(#p-glow)}' +
  `#p-glow stop{stop-color:${themed(PAGE.pool)}}.p-background{fill:${themed(PAGE.background)}}`;

/** @param {import('./scenes.mjs').Scene} scene */
const svg = (scene) => `<svg class="poster" xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${SIZE.join(' ')}" preserveAspectRatio="xMidYMid slice" aria-hidden="true">
<style>${rules()}${lines}</style>
<g id="dark"><g id="light">
<rect class="p-background" width="100%" height="100%"/>
<radialGradient id="p-glow"><stop stop-opacity=".5"/><stop offset=".55" stop-opacity=".18"/><stop offset="1" stop-opacity="0"/></radialGradient>
${pools.join('\n')}
${paths(cluster(scene))}
</g></g>
</svg>
`;

for (const [path, scene] of Object.entries(SCENES)) writeFileSync(new URL(path, import.meta.url), svg(scene));
