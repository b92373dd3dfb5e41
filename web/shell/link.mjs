// The link that the page starts with, and its links to other pages.

import { keptLink } from './kept.mjs';
import { notify } from './notice.mjs';
import { options } from './options.mjs';
import { build } from './site.mjs';

export { hideOpening, showOpening } from './opening.mjs';
export { share } from './share.mjs';
export { notify };

/** Address changes are ignored until the app has read its first link. */
let started = false;
/** The element names its frame so, since the address of one that it loads again has the reader's changes. */
let hostsLink = window.name.match(/^switchyard(?:\?[^#]*)?#(.*)/s)?.[1];
/** Only the published site has one. */
const manual = options.framed ? null : document.querySelector('link[rel=help]')?.getAttribute('href');

/**
 * Nothing for an anchor such as `#top`.
 * @param {string} address
 */
export function fragmentOf(address) {
  const fragment = new URL(address).hash.slice(1);
  return fragment === '' || /=|%(25)?3d/i.test(fragment) ? fragment : undefined;
}

export function first() {
  started = true;
  return keptLink() ?? inAddress();
}

export function hasStarted() {
  return started;
}

export function inAddress() {
  return fragmentOf(location.href) ?? '';
}

/** @param {string} link that the host has opened */
export function setFigureStart(link) {
  hostsLink = link;
}

export function figureStart() {
  return options.framed && options.controls !== 'full' ? (hostsLink ?? inAddress()) : undefined;
}

export function hasControls() {
  return options.controls !== 'none';
}

/** The minimal folder has neither the manual nor the essay, but a development build has the essay. */
export function hasEssay() {
  return hasManual() || (!options.framed && !build.worker);
}

export function hasManual() {
  return Boolean(manual);
}

/** The address of a page of the manual, if the site has one. @param {string} name */
export function manualPage(name) {
  return manual ? new URL(name, new URL(manual, location.href)).href : undefined;
}

export function openManual() {
  if (manual) window.open(manual, '_blank', 'noopener');
}
