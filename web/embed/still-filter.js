// Combines the layers of the hero's still picture with an SVG filter, for browsers that won't let still.js read their pixels.

import { svg } from '../figure/dom.js';

/**
 * The racks get no tint.
 * @param {HTMLCanvasElement} canvas
 * @param {HTMLImageElement} layers
 * @param {number[][]} jobs
 */
export function paintWithFilter(canvas, layers, jobs) {
  const [id, width, height] = ['switchyard-still', layers.width, layers.height / 3];
  const weights = [0, 1, 2].flatMap((part) => [...jobs.map((color) => color[part]), 0, 0]);
  const holder = svg('svg', { width: '0', height: '0' }, svg('filter', { id, 'color-interpolation-filters': 'sRGB' },
    svg('feOffset', { in: 'SourceGraphic', dy: `${-height}` }),
    svg('feColorMatrix', { values: `${weights.join(' ')} 0 0 0 1 0` }),
    svg('feComposite', { in2: 'SourceGraphic', operator: 'arithmetic', k2: '1', k3: '1', result: 'opaque' }),
    // Subtracting translucent black lowers the alpha, and leaves the premultiplied colors as they are.
    svg('feOffset', { in: 'SourceGraphic', dy: `${-2 * height}` }),
    svg('feColorMatrix', { values: `${'0 '.repeat(15)} -1.01 0 0 0 1.01` }),
    svg('feComposite', { in2: 'opaque', operator: 'arithmetic', k2: '-1', k3: '1' })));
  const whole = Object.assign(document.createElement('canvas'), { width, height: layers.height });
  const context = whole.getContext('2d');
  if (!context?.filter) return;
  document.body.append(holder, whole);
  context.filter = `url(#${id})`;
  context.drawImage(layers, 0, 0);
  Object.assign(canvas, { width, height }).getContext('2d')?.drawImage(whole, 0, 0);
  holder.remove();
  whole.remove();
}
