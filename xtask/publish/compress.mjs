// Compresses with brotli and gzip. At its best quality, brotli takes half a minute for the module, so results are cached by content.

import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';
import { gzip } from 'libdeflate';
import { sha256 } from './files.mjs';

export const BEST_QUALITY = 11;
export const QUICK_QUALITY = 5;
/** 16 MB, the largest that browsers take. */
const WINDOW_BITS = 24;
const KEEP_MS = 14 * 24 * 3600 * 1000;

export class Compressor {
  /** @param {string} cache a folder @param {number} gzipLevel */
  constructor(cache, gzipLevel) {
    this.gzipLevel = gzipLevel;
    this.cache = cache;
    mkdirSync(cache, { recursive: true });
    for (const name of readdirSync(cache).filter((name) => /^[0-9a-f]{64}\./.test(name))) {
      const path = join(cache, name);
      if (statSync(path).mtimeMs < Date.now() - KEEP_MS) rmSync(path, { force: true });
    }
  }

  /** @param {Buffer} bytes */
  gzip(bytes) {
    // At its best level, libdeflate makes the modules 4% smaller than zlib does.
    return this.#cached(`${sha256(bytes)}.libdeflate${this.gzipLevel}.gz`, () => Buffer.from(gzip(bytes, this.gzipLevel)));
  }

  /** @param {Buffer} bytes @param {number} quality */
  brotli(bytes, quality) {
    const params = { [constants.BROTLI_PARAM_QUALITY]: quality, [constants.BROTLI_PARAM_LGWIN]: WINDOW_BITS };
    return this.#cached(`${sha256(bytes)}.${quality}.${WINDOW_BITS}.br`, () => brotliCompressSync(bytes, { params }));
  }

  /** @param {string} name @param {() => Buffer} compress */
  #cached(name, compress) {
    const path = join(this.cache, name);
    if (!existsSync(path)) {
      // An interrupted run must not leave half a file under the final name.
      writeFileSync(`${path}.${process.pid}`, compress());
      renameSync(`${path}.${process.pid}`, path);
    }
    return readFileSync(path);
  }
}
