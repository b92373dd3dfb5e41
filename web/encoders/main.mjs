// Turns the frames on a canvas into a video or a GIF. xtask/publish/libraries.mjs bundles this with its libraries.

import { applyPalette, GIFEncoder, quantize } from 'gifenc';
import { BufferTarget, CanvasSource, getFirstEncodableVideoCodec, Mp4OutputFormat, Output, WebMOutputFormat } from 'mediabunny';

/** @typedef {{ add(index: number): Promise<void>, finish(): Promise<Blob>, cancel?(): Promise<void> }} Encoder */

/** Enough to keep small text sharp. */
const BITS_PER_PIXEL = 0.2;

/**
 * H.264 in MP4 plays everywhere, so WebM is only for browsers that can't encode it.
 * @param {HTMLCanvasElement} canvas
 * @param {number} frameMs
 * @returns {Promise<Encoder>}
 */
export async function video(canvas, frameMs) {
  const { width, height } = canvas;
  const frameRate = 1000 / frameMs;
  const bitrate = Math.round(BITS_PER_PIXEL * width * height * frameRate);
  const codec = await getFirstEncodableVideoCodec(['avc', 'vp9', 'vp8'], { width, height, bitrate });
  if (!codec) throw new Error('This browser can’t encode a video of this size. Choose a smaller size, or a GIF.');
  const format = codec === 'avc' ? new Mp4OutputFormat({ fastStart: 'in-memory' }) : new WebMOutputFormat();
  const [output, source] = [new Output({ format, target: new BufferTarget() }), new CanvasSource(canvas, { codec, bitrate })];
  output.addVideoTrack(source, { frameRate });
  await output.start();
  return {
    add: (index) => source.add(index / frameRate, 1 / frameRate),
    cancel: () => output.cancel(),
    async finish() {
      await output.finalize();
      return new Blob([output.target.buffer ?? ''], { type: format.mimeType });
    },
  };
}

/**
 * Each frame stores only the pixels that have changed, with a palette of their own.
 * @param {HTMLCanvasElement} canvas
 * @param {number} frameMs
 * @returns {Promise<Encoder>}
 */
export async function gif(canvas, frameMs) {
  const { width, height } = canvas;
  const encoder = GIFEncoder();
  let before = new Uint32Array(width * height);
  return {
    async add() {
      const pixels = new Uint32Array(canvas.getContext('2d')?.getImageData(0, 0, width, height).data.buffer ?? before);
      const changed = new Uint8Array(pixels.filter((pixel, at) => pixel !== before[at]).buffer);
      const palette = changed.length > 0 ? quantize(changed, 255) : [[0, 0, 0]];
      const colors = applyPalette(changed, palette);
      let next = 0;
      const indexes = new Uint8Array(pixels.length).map((_, at) => (pixels[at] === before[at] ? palette.length : colors[next++]));
      encoder.writeFrame(indexes, width, height, { palette: [...palette, [0, 0, 0]], delay: frameMs, transparent: true, transparentIndex: palette.length, dispose: 1 });
      before = pixels;
    },
    async finish() {
      encoder.finish();
      return new Blob([encoder.bytes()], { type: 'image/gif' });
    },
  };
}
