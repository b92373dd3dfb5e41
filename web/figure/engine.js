// Opens a figure in the engine. All figures on a page share one download.

import { loadFigures, loadFull } from '../engine/load.js';

const ATTRIBUTES = ['figure', 'plot', 'nodes', 'gpus', 'replicas', 'jobs', 'events', 'settings', 'from', 'until', 't', 'seed', 'policy', 'state', 'lab'];
/** These figures need parts of the engine that only the larger module has. */
const FINDINGS = ['levers', 'operations', 'guesses'];

/** An invalid attribute, as opposed to a failed download. */
export class DescriptionError extends Error {}

/** The attributes that describe the figure, as JSON. @param {Element} element @param {string} controls as embed.js has read them */
export function describe(element, controls) {
  const given = ATTRIBUTES.filter((name) => element.hasAttribute(name)).map((name) => [name, element.getAttribute(name)]);
  return JSON.stringify({ ...Object.fromEntries(given), controls: controls || undefined });
}

/** @type {Promise<unknown>} */
let turn = Promise.resolve();

/** @param {string} description */
export async function openFigure(description) {
  const { figure, state, lab } = JSON.parse(description);
  const isFinding = FINDINGS.includes(figure?.trim());
  if (isFinding || (!state?.trim() && !lab?.trim())) {
    const { LiveFigure } = await (isFinding ? loadFull() : loadFigures());
    return inTurn(() => LiveFigure.described(description));
  }
  // Only the larger module can open links.
  const { LiveFigure } = await loadFull();
  const name = LiveFigure.lab(description);
  const response = name === undefined ? undefined : await fetch(new URL(`../labs/${encodeURIComponent(name)}.json`, import.meta.url));
  if (response && !response.ok) throw new DescriptionError(`lab: there is no lab named "${name}"`);
  const file = await response?.text();
  return inTurn(() => LiveFigure.shared(description, file));
}

/**
 * Gives each figure a task of its own, so that the page can paint and scroll in between.
 * @template Result
 * @param {() => Result} open
 * @returns {Promise<Result>}
 */
function inTurn(open) {
  const opened = turn.then(open).catch((error) => {
    // The engine reports a mistake as a plain error. Any other kind is not the author's fault.
    throw error.constructor === Error ? new DescriptionError(error.message) : error;
  });
  turn = opened.catch(() => {}).then(() => new Promise((resolve) => setTimeout(resolve)));
  return opened;
}
