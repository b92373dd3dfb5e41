// The size limits of the packaged site, in bytes.

/** @typedef {{ brotli: number, bytes: number, minimal: number }} Limits a first visit with and without compression, and the minimal folder */

/**
 * `cargo xtask dist` and the release check enforce these.
 * @type {Limits}
 */
export const PUBLISHED_LIMITS = { brotli: 4_600_000, bytes: 20_000_000, minimal: 15_000_000 };

/**
 * `cargo xtask test --all` enforces these on its quick build, which has no link-time optimization and is compressed less.
 * Keep them as close to that build's sizes as the published limits are to the published sizes.
 * @type {Limits}
 */
export const QUICK_LIMITS = { brotli: 5_110_000, bytes: 23_000_000, minimal: 15_600_000 };
