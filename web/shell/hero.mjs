// Passes messages between web/embed/hero.js and src/hero.rs. They are private, because both ends come from the same folder.

import { admit, postToHost } from './messages-origin.mjs';
import { options } from './options.mjs';
import { TARGET, thingOf } from './target.mjs';

export function watchHero() {
  if (!options.hero) return;
  document.documentElement.dataset.hero = '';
  addEventListener('message', (event) => {
    if (!admit(event) || event.data?.target !== 'switchyard-hero') return;
    const { message } = event.data;
    /** @type {string[] | undefined} */
    const pins = message?.pins;
    window.wasmBindings?.switchyard_hero(JSON.stringify(pins ? { pins: pins.filter((pin) => TARGET.test(pin)).map(thingOf) } : message));
  });
}

/** @param {string} json */
export function placePins(json) {
  postToHost({ source: 'switchyard-hero', places: JSON.parse(json) });
}
