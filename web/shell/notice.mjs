// One sentence to the visitor that needs no answer.

import { element } from './elements.mjs';

const SECONDS = 8;
const notice = element('notice');
let timer = 0;

/**
 * Shows the sentence for a while, in place of the last one.
 * @param {string} sentence
 */
export function notify(sentence) {
  clearTimeout(timer);
  notice.textContent = sentence;
  notice.hidden = false;
  timer = window.setTimeout(() => { notice.hidden = true; }, SECONDS * 1000);
}
