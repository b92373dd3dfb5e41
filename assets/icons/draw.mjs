// Draws the installed app's icons from icon.svg: `node assets/icons/draw.mjs` rewrites installed/. Needs Chromium.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { launch } from '../../tests/browser/harness/browser.mjs';

const svg = readFileSync(new URL('icon.svg', import.meta.url), 'utf8');
/** The system crops a maskable icon to its own shape, so it needs a filled margin. */
const ICONS = /** @type {const} */ ([['192', 192, ''], ['512', 512, ''], ['maskable', 512, 'padding: 12%; background: #121a28']]);

const browser = await launch();
for (const [name, size, style] of ICONS) {
  const page = await browser.newPage({ viewport: { width: size, height: size } });
  await page.setContent(`<body style="margin: 0; ${style}">${svg}`);
  await page.screenshot({ path: fileURLToPath(new URL(`installed/${name}.png`, import.meta.url)), omitBackground: true });
}
await browser.close();
