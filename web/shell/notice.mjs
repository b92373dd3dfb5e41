// One sentence to the visitor that needs no answer.

import { element } from './elements.mjs';
import { whenReady } from './loading.mjs';
import { make } from './make.mjs';

const SECONDS = 8;
const notice = element('notice');
let timer = 0;

/**
 * Shows the sentence for a while, in place of the last one. The time while the app loads does not count.
 * @param {string} sentence
 * @param {string} [toCopy] stands below it, and one click selects it
 */
export function notify(sentence, toCopy) {
  notice.textContent = sentence;
  if (toCopy) notice.append(make('code', { textContent: toCopy }));
  notice.hidden = sentence === '';
  whenReady.then(() => {
    clearTimeout(timer);
    timer = window.setTimeout(() => { notice.hidden = true; }, SECONDS * (toCopy ? 3000 : 1000));
  });
}
