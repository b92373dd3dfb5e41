// The writing direction of a text. `dir="auto"` only looks at the first letter, which is often that of a term such as GPU or Raft.

const RIGHT_TO_LEFT = /[\p{sc=Arabic}\p{sc=Hebrew}\p{sc=Syriac}\p{sc=Thaana}\p{sc=Nko}\p{sc=Adlam}]/gu;

/** @param {string} text */
export function directionOf(text) {
  const count = (/** @type {RegExp} */ pattern) => text.match(pattern)?.length ?? 0;
  const rightToLeft = count(RIGHT_TO_LEFT);
  return rightToLeft > 0 && rightToLeft >= 0.4 * count(/\p{L}/gu) ? 'rtl' : 'ltr';
}
