// Words in the host's prose, such as <span data-highlight="yours">, take the color of their shapes and highlight them.

import { toHex } from './color.js';
import { PALETTE } from './style.js';

/** The words that have the color of another role. */
const ALIASES = { reservation: 'reserved', gap: 'failed', partition: 'failed', checkpoint: 'yours' };
const sheet = new CSSStyleSheet();
let written = '';

/** Sets only colors, so that the text doesn't move when a figure loads. @param {import('./palette.js').Palette} palette */
export function colorWords(palette) {
  if (!document.adoptedStyleSheets.includes(sheet)) document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  const rules = Object.keys(PALETTE).map((role) => {
    const color = toHex(palette[role].text);
    const words = [role, ...Object.entries(ALIASES).filter(([, own]) => own === role).map(([word]) => word)];
    return `:where(${words.map((word) => `[data-highlight="${word}"]`)}) { color: ${palette[role].isChanged ? color : `var(--switchyard-${role}, ${color})`} }`;
  }).join('\n');
  if (rules !== written) sheet.replaceSync(rules);
  written = rules;
}

/** @param {(selector: string) => void} highlight gets the selector of the word's shapes, or an empty string */
export function watchWords(highlight) {
  let current = '';
  /** @param {Event} event */
  const follow = ({ type, target }) => {
    const word = !type.endsWith('out') && target instanceof Element ? target.closest('[data-highlight]') : null;
    const selector = word ? `[data-tags~="${CSS.escape(word.getAttribute('data-highlight') ?? '')}"]` : '';
    if (selector !== current) highlight(selector);
    current = selector;
  };
  // After a tap, the highlight stays until the next one.
  for (const type of ['pointerover', 'focusin', 'focusout']) document.addEventListener(type, follow);
  document.addEventListener('pointerout', (event) => event.pointerType === 'touch' || follow(event));
}
