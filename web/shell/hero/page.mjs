// Passes messages between web/embed/hero.js and src/features/hero.rs. They are private, because both ends come from the same folder.

import { admit, postToHost } from '../messages-origin.mjs';
import { options } from '../options.mjs';
import { forApp } from './message.mjs';

export function watchHero() {
  if (!options.hero) return;
  document.documentElement.dataset.hero = '';
  addEventListener('message', (event) => {
    if (!admit(event) || event.data?.target !== 'switchyard-hero') return;
    window.wasmBindings?.switchyard_hero(forApp(event.data.message));
  });
}

/** @param {string} json */
export function placePins(json) {
  postToHost({ source: 'switchyard-hero', places: JSON.parse(json) });
}
