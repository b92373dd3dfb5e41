// Removes function names from a WebAssembly module. That saves 7% of the quick build's module (3.5% with brotli), without which
// it would exceed its size limits. A panic reports its file and line anyway.

const HEADER_BYTES = 8;
const CUSTOM_SECTION = 0;
/** A custom section starts with the length of its name and the name. */
const NAME_SECTION = Buffer.from('\x04name');

/**
 * The function numbers in a stack trace stay the same as in the module with names.
 * @param {Buffer} wasm
 */
export function withoutNames(wasm) {
  const kept = [wasm.subarray(0, HEADER_BYTES)];
  for (let start = HEADER_BYTES; start < wasm.length; ) {
    const { value: size, end: body } = readLeb128(wasm, start + 1);
    const isNames = wasm[start] === CUSTOM_SECTION && NAME_SECTION.equals(wasm.subarray(body, body + NAME_SECTION.length));
    if (!isNames) kept.push(wasm.subarray(start, body + size));
    start = body + size;
  }
  return Buffer.concat(kept);
}

/**
 * @param {Buffer} bytes
 * @param {number} start
 */
function readLeb128(bytes, start) {
  let value = 0;
  for (let at = start; ; at += 1) {
    value += (bytes[at] & 0x7f) * 128 ** (at - start);
    if (!(bytes[at] & 0x80)) return { value, end: at + 1 };
  }
}
