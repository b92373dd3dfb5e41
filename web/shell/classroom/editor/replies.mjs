// Checks that the replies of a question agree with its correct answer, and fills in those that were left empty.

/** @import { Button } from './types.js' */

/** A reply that the editor filled in. The arrow points to the correct answer in any language. */
export const ARROW = '→ ';

/** Older labs mark the correct answer only by its reply. @param {Button} answer */
export const isCorrect = ({ correct, reply = '' }) => correct ?? /^Yes(?!\p{L})/u.test(reply);

/**
 * Returns a warning, or an empty string.
 * @param {Button} answer
 * @param {Button} [saved] the answer before it was edited, which reveals an outdated reply in any language
 */
export function contradiction(answer, saved = answer) {
  const marked = `this answer ${isCorrect(answer) ? 'is' : 'isn’t'} marked as correct`;
  // Without the punctuation, "No job starts" would count as a verdict.
  const [, yes, no] = answer.reply?.match(/^(?:(yes|right|correct|exactly)|(no|not quite|wrong|incorrect))\s*(?:[.,:;!–—]|$)/i) ?? [];
  if (yes || no) return Boolean(yes) === isCorrect(answer) ? '' : `The reply starts with “${yes ?? no}”, but ${marked}.`;
  return answer.reply && answer.reply === saved.reply && isCorrect(answer) !== isCorrect(saved) ? `The reply hasn’t changed, but now ${marked}.` : '';
}

/** The same warning for a whole step. @param {Button[]} [answers] */
export function firstContradiction(answers = []) {
  const found = answers.find((answer) => contradiction(answer));
  return found ? `Check the answer “${found.text}”. ${contradiction(found)}` : '';
}

/** Leaves out the empty answers, and throws if the rest make no question. @param {Button[]} typed @param {boolean} needsCorrect */
export function completed(typed, needsCorrect) {
  const answers = typed.filter(({ text }) => text);
  const correct = answers.find(isCorrect);
  const lacksCorrect = !correct && (needsCorrect || answers.some(({ reply }) => reply === ''));
  if (lacksCorrect || (needsCorrect && answers.length < 2)) throw new Error('Fill in two or more answers, and mark the correct one.');
  return answers.map((answer) => (answer.reply === '' ? { ...answer, reply: ARROW + correct?.text } : answer));
}
