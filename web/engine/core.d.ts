// The exports of `crates/js`, for which wasm-bindgen writes core.js. They are internal.

export default function init(options: { module_or_path: Response | BufferSource }): Promise<unknown>;

export function version(): string;
