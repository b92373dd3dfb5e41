// Converts a message of web/embed/hero.js to the JSON of `Message` in crates/scene/cluster3d/src/hero.rs.

import { TARGET, thingOf } from '../target.mjs';

/** @param {{ pins?: string[] }} [message] */
export function forApp(message) {
  return JSON.stringify(message?.pins ? { pins: message.pins.filter((pin) => TARGET.test(pin)).map(thingOf) } : (message ?? null));
}
