// The controls that both halves of the Share dialog use.

import { copyText } from '../clipboard.mjs';
import { make } from '../make.mjs';

/**
 * A row of radio buttons, with the first one chosen.
 * @param {string} name
 * @param {Record<string, string>} labels the label for each value
 * @param {() => void} onchange
 */
export function choice(name, labels, onchange) {
  const values = Object.keys(labels);
  const inputs = values.map((value, index) => make('input', { type: 'radio', name, value, checked: index === 0, onchange }));
  const element = make('div', { className: 'segments choice', role: 'radiogroup', ariaLabel: name }, ...inputs.map((input) => make('label', {}, input, labels[input.value])));
  return {
    element,
    get value() { return inputs.find(({ checked }) => checked)?.value ?? values[0]; },
    /** @param {(value: string) => boolean} isOffered */
    offer(isOffered) {
      for (const input of inputs) input.disabled = !isOffered(input.value);
      if (!isOffered(this.value)) inputs[0].checked = true;
    },
  };
}

/** A field with text to copy, and a line that says whether that worked. */
export function copyField() {
  const field = make('textarea', { readOnly: true, rows: 5, spellcheck: false });
  const status = make('p', { className: 'fine', role: 'status' });
  async function copy() {
    let copied = await copyText(field.value);
    if (!copied) {
      field.focus({ preventScroll: true });
      field.select();
      // The older way needs no permission, and works without HTTPS.
      copied = document.execCommand('copy');
    }
    status.textContent = copied ? `${field.ariaLabel} copied.` : 'The browser blocked access to the clipboard. Copy the selected text manually.';
  }
  return { field, status, copy };
}
