// Sentences from the app put code between backticks.

import { make } from '../make.mjs';

/** @param {string} text */
export const withCode = (text) => text.split('`').map((part, index) => (index % 2 ? make('code', {}, part) : part));
