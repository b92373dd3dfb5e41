// The app places a label over a picture for its English text, so a longer translation has to get smaller.

const SMALLEST = 0.75;
/** Labels are at least this many pixels apart. */
const SLACK = 4;

/** @param {HTMLElement} block */
export function squeezeLabels(block) {
  /** @type {NodeListOf<HTMLElement>} */
  const labels = block.querySelectorAll('.cells > .picture-text');
  for (const label of labels) {
    const [text, before] = [new Range(), Number(label.style.getPropertyValue('--squeeze') || 1)];
    text.selectNodeContents(label);
    const needed = text.getBoundingClientRect().width / before;
    const squeeze = Math.max(SMALLEST, Math.min(1, (label.getBoundingClientRect().width + SLACK) / needed));
    if (Math.abs(squeeze - before) > 0.01) label.style.setProperty('--squeeze', String(squeeze));
  }
}
