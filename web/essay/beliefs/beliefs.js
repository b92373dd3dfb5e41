// Replies to each guess, and writes the code for copying its figure.

/** @typedef {HTMLElementTagNameMap['switch-yard']} Figure */

/** @param {Element} section */
function replyToGuesses(section) {
  for (const input of section.querySelectorAll('input')) {
    const answer = () => section.querySelector('.reply')?.replaceChildren(input.dataset.reply ?? '');
    input.addEventListener('change', answer);
    // The reader may have guessed before this script ran.
    if (input.checked) answer();
  }
}

/** @param {Element} section @param {Figure} figure */
function offerCode(section, figure) {
  const [code, button] = [section.querySelector('.snippet pre'), section.querySelector('.snippet button')];
  if (!code || !button) return;
  const names = ['figure', 'settings', 'controls', 'label'].filter((name) => figure.hasAttribute(name));
  const attributes = names.map((name) => `${name}="${figure.getAttribute(name)}"`).join(' ');
  const text = `<script src="${new URL('../../embed.js', import.meta.url)}"></script>\n<switch-yard ${attributes}></switch-yard>`;
  code.textContent = text;
  button.addEventListener('click', async () => {
    try {
      await navigator.clipboard.writeText(text);
      button.textContent = 'Copied';
    } catch {
      getSelection()?.selectAllChildren(code);
      button.textContent = 'Selected for you to copy';
    }
  });
}

for (const section of document.querySelectorAll('main section')) {
  const figure = section.querySelector('switch-yard');
  if (!figure) continue;
  replyToGuesses(section);
  offerCode(section, figure);
}
