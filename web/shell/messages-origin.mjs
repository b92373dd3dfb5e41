// Who may speak with this page: its parent window, from the page's own origin or the one that the address names.

import { options, query } from './options.mjs';

const OPAQUE = 'null';
const named = originOf(query.get('origin'));
/** The host's origin, as far as it is known. */
let host = expectedHost();

/**
 * Whether this comes from the host, whose origin is then known.
 * @param {MessageEvent} event
 */
export function admit(event) {
  const origin = originOf(event.origin);
  if (event.source !== window.parent || !isAllowed(origin)) return false;
  host = origin;
  return true;
}

export function hasHost() {
  return host !== undefined;
}

/** @param {unknown} message */
export function postToHost(message) {
  // An opaque origin can't be named as a target. The parent can't change without ending this frame.
  if (host !== undefined) window.parent.postMessage(message, host === OPAQUE ? '*' : host);
}

/** @param {string | undefined} origin */
function isAllowed(origin) {
  return origin !== undefined && (origin === named || (origin === location.origin && origin !== OPAQUE));
}

/** A message to a wrong origin is not delivered, but it leaves an error in the host's console. */
function expectedHost() {
  if (!options.framed) return undefined;
  // Not every browser tells the parent's origin, and a referrer policy may mask it as opaque.
  const parent = originOf(location.ancestorOrigins?.[0]) ?? OPAQUE;
  if (parent !== OPAQUE) return isAllowed(parent) ? parent : undefined;
  if (window.frameElement) return originOf(location.origin);
  return named === OPAQUE ? undefined : named;
}

/** @param {string | null | undefined} address */
function originOf(address) {
  if (address === OPAQUE || address === 'file://') return OPAQUE;
  try {
    const { origin } = new URL(address ?? '');
    return origin === OPAQUE ? undefined : origin;
  } catch {
    return undefined;
  }
}
