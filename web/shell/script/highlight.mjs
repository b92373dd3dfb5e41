// Colors Rhai source. It only has to look right: the engine does the parsing.

import { make } from '../make.mjs';

const KEYWORDS = 'fn|let|const|if|else|switch|for|in|while|loop|do|until|break|continue|return|throw|try|catch|true|false';
/** The name of the group that matches is the token's class. */
const TOKEN = new RegExp([
  String.raw`(?<comment>//.*|/\*[^]*?(?:\*/|$))`,
  String.raw`(?<literal>"(?:[^"\\\n]|\\.)*"?|\b\d[\d_]*(?:\.\d+)?)`,
  String.raw`(?<keyword>\b(?:${KEYWORDS})\b)`,
  String.raw`(?<call>\b\w+(?=\())`,
  String.raw`(?<field>\.\.|\.[a-z_]\w*\b(?!\())`,
].join('|'), 'g');

/**
 * One element for each line of `text`.
 * @param {string} text
 */
export function highlight(text) {
  let line = make('div', {});
  const lines = [line];
  const add = (/** @type {string} */ piece, className = '') => {
    for (const [index, part] of piece.split('\n').entries()) {
      if (index > 0) {
        line = make('div', {});
        lines.push(line);
      }
      if (part) line.append(className ? make('span', { className }, part) : part);
    }
  };
  let end = 0;
  for (const match of text.matchAll(TOKEN)) {
    const kind = Object.entries(match.groups ?? {}).find(([, found]) => found !== undefined)?.[0];
    // The dot isn't part of a field's name, and two dots are a range.
    const start = match.index + (kind !== 'field' ? 0 : match[0] === '..' ? 2 : 1);
    add(text.slice(end, start));
    end = match.index + match[0].length;
    add(text.slice(start, end), kind);
  }
  add(text.slice(end));
  return lines;
}
