// Lists a ZIP archive and unpacks one file at a time, without loading the whole archive.

/** @typedef {{ name: string, size: number, read: () => Promise<Blob> }} Entry */

const [END, END_64_LOCATOR, LISTING] = [0x06054b50, 0x07064b50, 0x02014b50];
/** A size or offset with this value is in the entry's ZIP64 field. */
const IN_ZIP64 = 0xffffffff;
const [STORED, DEFLATED] = [0, 8];
const MOST_LISTING_BYTES = 4 * 2 ** 20;

/** @param {Blob} blob @param {number} start @param {number} [end] */
async function part(blob, start, end) {
  const view = new DataView(await blob.slice(start, end).arrayBuffer());
  return {
    length: view.byteLength,
    u16: (/** @type {number} */ at) => view.getUint16(at, true),
    u32: (/** @type {number} */ at) => view.getUint32(at, true),
    u64: (/** @type {number} */ at) => Number(view.getBigUint64(at, true)),
    text: (/** @type {number} */ at, /** @type {number} */ length) => new TextDecoder().decode(view.buffer.slice(at, at + length)),
  };
}

/**
 * Rejects with a RangeError if the archive is damaged.
 * @param {Blob} zip
 */
export async function listZip(zip) {
  // The end record has 22 bytes. A locator of 20 bytes may precede it, and a comment may follow.
  const tail = await part(zip, -(20 + 22 + 0xffff));
  let end = tail.length - 22;
  while (tail.u32(end) !== END) end -= 1;
  let [length, start] = [tail.u32(end + 12), tail.u32(end + 16)];
  if (end >= 20 && tail.u32(end - 20) === END_64_LOCATOR) {
    const record = await part(zip, tail.u64(end - 12), tail.u64(end - 12) + 56);
    [length, start] = [record.u64(40), record.u64(48)];
  }
  if (length > MOST_LISTING_BYTES) throw new Error('The zip has too many files.');
  const { u16, u32, u64, text } = await part(zip, start, start + length);
  /** @type {Entry[]} */
  const entries = [];
  for (let at = 0; at < length; at += 46 + u16(at + 28) + u16(at + 30) + u16(at + 32)) {
    if (u32(at) !== LISTING) throw new RangeError('not a directory entry');
    const numbers = [u32(at + 24), u32(at + 20), u32(at + 42)];
    let extra = at + 46 + u16(at + 28);
    while (numbers.includes(IN_ZIP64) && u16(extra) !== 1) extra += 4 + u16(extra + 2);
    let large = 0;
    const [size, packed, offset] = numbers.map((number) => (number === IN_ZIP64 ? u64(extra + 4 + 8 * large++) : number));
    const place = { size, packed, offset, method: u16(at + 10), isEncrypted: (u16(at + 8) & 1) === 1 };
    entries.push({ name: text(at + 46, u16(at + 28)).replaceAll('\\', '/'), size, read: () => unpack(zip, place) });
  }
  return entries;
}

/**
 * Stops as soon as there is more data than the listing says.
 * @param {Blob} zip
 * @param {{ size: number, packed: number, offset: number, method: number, isEncrypted: boolean }} place
 */
async function unpack(zip, { size, packed, offset, method, isEncrypted }) {
  if (isEncrypted || ![STORED, DEFLATED].includes(method)) throw new Error('The file is encrypted, or compressed in an unusual way. Extract the zip, and drop its folder.');
  try {
    const header = await part(zip, offset, offset + 30);
    const start = offset + 30 + header.u16(26) + header.u16(28);
    if (method === STORED) return new Blob([await zip.slice(start, start + size).arrayBuffer()]);
    let position = start;
    // Small pieces, because each one is inflated at once and can grow a thousandfold.
    const pieces = new ReadableStream({
      async pull(controller) {
        const piece = await zip.slice(position, Math.min(position + 2 ** 14, start + packed)).arrayBuffer();
        position += piece.byteLength;
        if (piece.byteLength > 0) controller.enqueue(new Uint8Array(piece));
        else controller.close();
      },
    });
    let total = 0;
    const limit = new TransformStream({
      transform(chunk, controller) {
        total += chunk.length;
        if (total > size) throw new RangeError('more data than listed');
        controller.enqueue(chunk);
      },
    });
    return await new Response(pieces.pipeThrough(new DecompressionStream('deflate-raw')).pipeThrough(limit)).blob();
  } catch (cause) {
    throw new Error('The file is damaged inside the zip.', { cause });
  }
}
