// Reads a number that someone has typed.

/**
 * A point or a comma can start the decimals. With exactly three digits after it, it could also separate thousands, so the result is NaN.
 * @param {string} text
 */
export function typedNumber(text) {
  const digits = text.normalize('NFKC').trim().replace(',', '.');
  return /^(\d+\.?\d*|\.\d+)$/.test(digits) && !/^[1-9]\d{0,2}\.\d{3}$/.test(digits) ? Number(digits) : Number.NaN;
}
