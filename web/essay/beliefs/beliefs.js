// Blurs each figure until the reader has guessed, and writes the code for copying it.

/** @typedef {HTMLElementTagNameMap['switch-yard']} Figure */

/** @param {Element} section @param {Figure} figure */
function askFirst(section, figure) {
  const reveal = () => {
    if (!figure.inert) return;
    figure.inert = false;
    // A figure reports its own errors.
    if (!matchMedia('(prefers-reduced-motion)').matches) figure.seek(0).then(() => figure.play()).catch(() => {});
  };
  figure.inert = true;
  figure.addEventListener('ready', () => figure.inert && figure.pause());
  section.querySelector('.skip')?.addEventListener('click', () => {
    reveal();
    // The button disappears, so the focus needs somewhere to go.
    Object.assign(figure.parentElement ?? figure, { tabIndex: -1 }).focus({ preventScroll: true });
  });
  onGuess(section, reveal);
}

/** @param {Element} section @param {(reply: string) => void} listener */
function onGuess(section, listener) {
  for (const input of section.querySelectorAll('input')) {
    const answer = () => listener(input.dataset.reply ?? '');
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
  // A guess gets its reply even if the element never loads, as during the first build.
  onGuess(section, (reply) => section.querySelector('.reply')?.replaceChildren(reply));
  customElements.whenDefined('switch-yard').then(() => askFirst(section, figure));
  offerCode(section, figure);
}
