// The size limits of the packaged site, in bytes.

/** @typedef {{ brotli: number, bytes: number, minimal: number, hero: number }} Limits a first visit with and without compression, the minimal folder, and the hero's module with gzip */

/**
 * `cargo xtask dist` and the release check enforce these.
 * @type {Limits}
 */
export const PUBLISHED_LIMITS = { brotli: 5_000_000, bytes: 21_700_000, minimal: 18_470_000, hero: 2_700_000 };

/**
 * The gate enforces these on its quick build, which has no link-time optimization and is compressed less.
 * They are a few percent above that build's sizes, so that growth is noticed before it reaches the published limits.
 * @type {Limits}
 */
export const QUICK_LIMITS = { brotli: 5_652_000, bytes: 22_351_000, minimal: 18_086_000, hero: 2_575_000 };
