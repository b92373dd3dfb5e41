// The words of an assignment's bar and dialogs, which its labs can translate. crates/interaction/lessons/src/lab/phrases.rs lists them.

import { ask } from './service.mjs';

/** @type {Record<string, string>} */
let phrases = {};

/** Each phrase's key, its English, whether it is for assignments, and whether only old ones show it. @returns {Promise<[string, string, boolean, boolean][]>} */
export const listPhrases = () => ask('phrases');

/** A phrase comes from the first lab that has it. The site's own labs are in English. @param {{ file?: string }[]} labs */
export async function usePhrasesOf(labs) {
  const translations = labs.map(({ file }) => file && JSON.parse(file.trim()).phrases).reverse();
  phrases = Object.assign(Object.fromEntries(await listPhrases()), ...translations);
}

/** @param {string} key @param {Record<string, unknown>} [values] for the names in braces */
export function phrase(key, values = {}) {
  return phrases[key].replace(/\{(\w+)\}/g, (braces, name) => (Object.hasOwn(values, name) ? String(values[name]) : braces));
}
