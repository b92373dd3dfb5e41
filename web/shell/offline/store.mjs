// The caches of one Switchyard folder: one for each build, and one that tells which build each open page runs.

/** The app's page and the service worker are both at the top of the folder. */
export const FOLDER = location.origin + location.pathname.replace(/[^/]*$/, '');
/** Other copies on this origin share the storage. A URL has no spaces, so no folder's prefix starts with another's. */
const PREFIX = `switchyard ${FOLDER} `;
const BUILDS = `${PREFIX}build `;
export const PAGES = `${PREFIX}pages`;

/** A module is saved unpacked, and also stands in for its `.gz`, because the page looks at the bytes. @param {string} name */
const key = (name) => FOLDER + name.replace(/\.wasm\.gz$/, '.wasm');

/** The newest comes first. */
export async function builds() {
  return (await caches.keys()).filter((name) => name.startsWith(BUILDS)).map((name) => name.slice(BUILDS.length)).reverse();
}

/** @param {string} build @param {string} name */
export function read(build, name) {
  return caches.match(key(name), { cacheName: BUILDS + build });
}

/** The file from the newest build that has it. @param {string} name */
export async function readNewest(name) {
  for (const build of await builds()) {
    const saved = await read(build, name);
    if (saved) return saved;
  }
  return undefined;
}

/** @param {string} build @param {string} name @param {Response} response */
export async function write(build, name, response) {
  await (await caches.open(BUILDS + build)).put(key(name), response);
}

/** @param {string} build */
export function remove(build) {
  return caches.delete(BUILDS + build);
}

export async function removeAll() {
  for (const name of await caches.keys()) if (name.startsWith(PREFIX)) await caches.delete(name);
}
