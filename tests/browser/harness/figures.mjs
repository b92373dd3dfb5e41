// What the tests of light figures share. The functions marked "in the page" are serialized, so they use nothing from this file.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

/** Five jobs, of which the fourth is backfilled at 00:10 and would otherwise start at 01:30. */
export const JOBS = 'nodes=2 runs=60min; nodes=4 runs=30min at=2min; runs=45min at=5min; runs=25min at=10min yours; runs=50min at=15min';
export const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** In the page, once axe-core is loaded. Lists its findings. */
export async function axeFindings() {
  /** @type {import('axe-core').AxeResults} */
  const { violations } = await Object(window).axe.run(document, { resultTypes: ['violations'] });
  return violations.flatMap(({ id, nodes }) => nodes.map(({ target }) => `${id}: ${target}`));
}

/**
 * In the page. Steps every figure through its run, and lists labels that overlap, are too small or stick out, as well as any change
 * in a figure's height.
 * @param {number} steps
 */
export async function layoutProblems(steps) {
  /** @type {Set<string>} */
  const problems = new Set();
  /** @type {(one: DOMRect, other: DOMRect, slack: number) => boolean} */
  const overlaps = (one, other, slack) => one.left < other.right - 0.5 && other.left < one.right - 0.5 && one.top < other.bottom - slack && other.top < one.bottom - slack;
  for (const figure of document.querySelectorAll('switch-yard')) {
    if (!figure.figure) continue;
    const { height } = figure.getBoundingClientRect();
    await figure.pause();
    const [from, until] = [(await figure.seek(0)).t, (await figure.seek(1e7)).t];
    const root = /** @type {ShadowRoot} */ (figure.shadowRoot?.querySelector('section')?.shadowRoot);
    for (let step = 0; step <= steps; step++) {
      await figure.seek(from + ((until - from) * step) / steps);
      const card = figure.getBoundingClientRect();
      const report = (/** @type {string} */ problem) => problems.add(`${figure.id}: ${problem}`);
      if (card.height !== height) report('its height changed');
      const parts = [...root.querySelectorAll('text, .sentence p, .bar > :not(.controls), .control > *')].filter((part) => part.textContent || part.matches('button, input, .track'));
      const boxes = parts.map((part) => ({ part, name: part.textContent || part.className, box: part.getBoundingClientRect() })).filter(({ box }) => box.width > 0);
      for (const [index, { part, name, box }] of boxes.entries()) {
        if (box.left < card.left || box.right > card.right || box.top < card.top || box.bottom > card.bottom) report(`"${name}" sticks out`);
        if (parseFloat(getComputedStyle(part).fontSize) < 12) report(`"${name}" is too small`);
        if (part instanceof HTMLElement && (part.scrollWidth > part.clientWidth + 1 || (part.matches('.hint') && part.scrollHeight > part.clientHeight + 2))) report(`"${name}" is cut off`);
        // The box of a text is taller than its letters.
        for (const other of boxes.slice(0, index)) if (overlaps(box, other.box, 6)) report(`"${name}" overlaps "${other.name}"`);
      }
    }
  }
  if (document.documentElement.scrollWidth > innerWidth) problems.add('the page scrolls sideways');
  return [...problems];
}
