// Hands files and text to the visitor: downloads and the clipboard.

import { copyText } from './clipboard.mjs';
import { find } from './elements.mjs';
import { notify } from './notice.mjs';
import { paintText } from './text/paint.mjs';

/** A browser may ask where to save before it reads the file. */
const KEEP_MS = 60_000;
/** Pixels of a PNG for each unit of its SVG: sharp on a slide. */
const PNG_SCALE = 2;

/** @param {string} name @param {Blob} blob */
export function download(name, blob) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(blob);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), KEEP_MS);
}

/** @param {string} name */
function noPicture(name) {
  notify(`The browser couldn’t create ${name}. Take a screenshot instead.`);
}

/** @param {string} name @param {HTMLCanvasElement} canvas */
function downloadCanvas(name, canvas) {
  canvas.toBlob((blob) => (blob ? download(name, blob) : noPicture(name)));
}

/** @param {string} name @param {string} type @param {Uint8Array<ArrayBuffer>} bytes */
export function file(name, type, bytes) {
  download(name, new Blob([bytes], { type }));
}

/** @param {string} name @param {string} svg */
export function svgAsPng(name, svg) {
  const image = new Image();
  image.onerror = () => noPicture(name);
  image.onload = () => {
    const canvas = document.createElement('canvas');
    canvas.width = image.width * PNG_SCALE;
    canvas.height = image.height * PNG_SCALE;
    canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
    downloadCanvas(name, canvas);
  };
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
}

/**
 * A part of the frame that the app has just drawn; WebGL does not keep it any longer.
 * @param {string} name
 * @param {Float32Array} part left, top, width and height, as fractions of the canvas
 */
export function scene(name, [left, top, width, height]) {
  const whole = find('#switchyard-canvas', HTMLCanvasElement);
  const canvas = document.createElement('canvas');
  canvas.width = width * whole.width;
  canvas.height = height * whole.height;
  const context = canvas.getContext('2d');
  if (!context) return noPicture(name);
  context.translate(-Math.round(left * whole.width), -Math.round(top * whole.height));
  context.drawImage(whole, 0, 0);
  context.scale(whole.width / whole.clientWidth, whole.height / whole.clientHeight);
  paintText(context);
  downloadCanvas(name, canvas);
}

/** @param {string} text @param {boolean} confirms whether to say that it has worked */
export async function copy(text, confirms = true) {
  if (!(await copyText(text))) notify('The browser blocked access to the clipboard, so nothing was copied.');
  else if (confirms) notify('Copied.');
}
