// One sentence to the visitor that needs no answer.

import { make } from './make.mjs';
import { element } from './elements.mjs';

const SECONDS = 8;
const notice = element('notice');
let timer = 0;

/**
 * Shows the sentence for a while, in place of the last one.
 * @param {string} sentence
 * @param {string} [toCopy] stands below it, and one click selects it
 */
export function notify(sentence, toCopy) {
  clearTimeout(timer);
  notice.textContent = sentence;
  if (toCopy) notice.append(make('code', { textContent: toCopy }));
  notice.hidden = false;
  timer = window.setTimeout(() => { notice.hidden = true; }, SECONDS * (toCopy ? 3000 : 1000));
}
