// Large files stay out of the app's memory: it knows them by number, and only workers read them.

/** @type {Map<number, Blob>} */
const blobs = new Map();
let lastId = 0;

/** @param {Blob | Uint8Array<ArrayBuffer>} content */
export function store(content) {
  lastId += 1;
  const id = lastId;
  blobs.set(id, content instanceof Blob ? content : new Blob([content]));
  // A browser refuses to read a file again once it has changed on the disk, as a snapshot from a cron job does.
  if (content instanceof File) new Response(content.stream()).blob().then((copy) => blobs.has(id) && blobs.set(id, copy), () => {});
  return id;
}

/** @param {number} id */
export function get(id) {
  return blobs.get(id);
}

/** @param {number} id */
export function release(id) {
  blobs.delete(id);
}
