// Writes to the clipboard. Safari only allows that within a click, and the app has the text a frame later, so the click
// begins a write whose text is a promise.

/** How long to wait for the app's text. */
const PATIENCE_MS = 3000;

/** @type {{ give: (text: Blob) => void, written: Promise<void> } | undefined} */
let begun;

export function watchCopyButtons() {
  addEventListener('click', ({ target, x, y }) => {
    const isUnderPointer = (/** @type {Element} */ mirror) => {
      const { left, top, right, bottom } = mirror.getBoundingClientRect();
      return left <= x && x <= right && top <= y && y <= bottom;
    };
    const isPainted = target instanceof HTMLCanvasElement && [...document.querySelectorAll('.mirror[data-will-copy]')].some(isUnderPointer);
    if (isPainted || (target instanceof Element && target.closest('[data-will-copy]'))) beginWrite();
  }, true);
}

function beginWrite() {
  if (!navigator.clipboard || !window.ClipboardItem) return;
  /** @type {(text: Blob) => void} */
  let give = () => {};
  const text = new Promise((resolve, reject) => {
    give = resolve;
    setTimeout(() => {
      if (begun?.give === give) begun = undefined;
      reject();
    }, PATIENCE_MS);
  });
  begun = { give, written: navigator.clipboard.write([new ClipboardItem({ 'text/plain': text })]) };
  for (const unanswered of [text, begun.written]) unanswered.catch(() => {});
}

/**
 * Returns whether the browser has allowed it.
 * @param {string} text
 */
export async function copyText(text) {
  const write = begun;
  begun = undefined;
  write?.give(new Blob([text], { type: 'text/plain' }));
  try {
    await (write?.written ?? navigator.clipboard.writeText(text));
    return true;
  } catch {
    return false;
  }
}
