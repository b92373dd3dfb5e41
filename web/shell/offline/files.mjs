// Tells which build a file from the server belongs to.

export const APP = 'index.html';
/** A host may change these in the published folder, so an unexpected hash doesn't prove that they are from another build. */
export const EDITABLE = /^(labs|incidents|snapshots|sample)\//;
const HASH = 'Switchyard-SHA-256';

/** @param {Response | undefined} copy from `copyOf` */
export const hashOf = (copy) => copy?.headers.get(HASH);

/** A response to save, labeled with its hash. It keeps the host's headers, such as the content security policy. @param {Response} response */
export async function copyOf(response) {
  const [bytes, headers] = [await response.arrayBuffer(), new Headers(response.headers)];
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));
  for (const name of ['Content-Encoding', 'Content-Length', 'Vary']) headers.delete(name);
  headers.set(HASH, [...digest].map((byte) => byte.toString(16).padStart(2, '0')).join(''));
  return new Response(bytes, { headers });
}

/** A page names its build, because many hosts minify HTML or add to it, which changes its hash. @param {Response} page */
export async function buildOf(page) {
  return (await page.clone().text()).match(/data-switchyard-build=["']?(\w+)/)?.[1];
}

/** Rejects unless the server still has this build. @param {string} build @param {string} name */
export async function fetchPage(build, name) {
  let page = await fetch(name, { cache: 'no-cache' });
  // Servers with clean URLs only serve the folder.
  if (!page.ok) page = await fetch(name.replace(APP, './'), { cache: 'no-cache' });
  if ((await buildOf(page)) !== build) throw new Error(`${name} is missing, or from another build`);
  return page;
}
