// The picture that an embed shows until its reader presses Start. The preview draws it, so it has the embed's moment, theme and
// colors, and nothing that isn't in the link.

import { make } from '../make.mjs';
import { download } from '../save.mjs';
import { isOpaque } from '../site.mjs';

/** Half again as wide as a blog's column, in about 90 kB. */
const SIZE = { width: 1024, height: 640 };
const QUALITY = 0.7;
/** WebP keeps opacity without loss, so the noise in the shadows would be half of the file. */
const OPACITY_STEP = 8;

/** Safari can't encode WebP, and a PNG would be ten times as large. */
function imageFormat() {
  return make('canvas', { width: 1, height: 1 }).toDataURL('image/webp').startsWith('data:image/webp') ? 'webp' : 'jpeg';
}

/**
 * Each state gets its own file name. From disk or in a sandbox, the preview's frame is out of reach, so there is no poster.
 * @param {string} state
 */
export function posterName(state) {
  if (isOpaque || location.protocol === 'file:') return '';
  const hash = [...state].reduce((sum, letter) => (31 * sum + letter.charCodeAt(0)) % 36 ** 6, 0);
  return `switchyard-${hash.toString(36)}.${imageFormat()}`;
}

/** @param {HTMLElement} box the preview @param {string} state of the moment to show */
export async function savePoster(box, state) {
  const element = box.querySelector('switch-yard');
  if (!element) throw new Error('The preview isn’t loaded.');
  // The app doesn't draw while it is out of view.
  element.scrollIntoView({ block: 'nearest' });
  await element.setState(`${state}&paused=1`);
  const frame = /** @type {typeof window} */ (element.shadowRoot?.querySelector('iframe')?.contentWindow);
  const [format, canvas] = [imageFormat(), make('canvas', SIZE)];
  // A transparent background suits both a light and a dark page, but Side by side's headings need their own.
  const isTransparent = format === 'webp' && new URLSearchParams(state).get('scene') !== 'compare';
  const settings = { ...SIZE, is_transparent: isTransparent, has_captions: false, frame_ms: 0 };
  const drawn = new Promise((resolve, reject) => {
    frame.addEventListener('pagehide', () => reject(new Error('The preview was closed.')));
    frame.switchyardShell.studio.drawFrames(canvas, settings, { count: 1, signal: new AbortController().signal }).then(resolve, reject);
  });
  await drawn.finally(() => element.isConnected && element.setState(element.getAttribute('state') ?? state));
  roundOpacity(canvas);
  download(posterName(state), await new Promise((resolve) => canvas.toBlob(/** @type {BlobCallback} */ (resolve), `image/${format}`, QUALITY)));
}

/** @param {HTMLCanvasElement} canvas */
function roundOpacity(canvas) {
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
  const image = context.getImageData(0, 0, canvas.width, canvas.height);
  for (let at = 3; at < image.data.length; at += 4) image.data[at] = Math.round(image.data[at] / OPACITY_STEP) * OPACITY_STEP;
  context.putImageData(image, 0, 0);
}
