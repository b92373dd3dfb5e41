// Works the dialog that exports pictures and clips.

import { readFile } from 'node:fs/promises';

/**
 * @param {import('./visit.mjs').Visit} visited
 * @param {'picture' | 'clip'} kind
 */
export async function openStudio(visited, kind) {
  // Each frame that the dialog copies must really be drawn.
  await visited.page.evaluate(() => {
    const { frameDrawn } = Object(window.switchyardShell).studio;
    Object.assign(window.switchyardShell, { studio: { ...Object(window.switchyardShell).studio, frameDrawn() { window.deferredDrawing?.draw(); frameDrawn(); } } });
  });
  await visited.act({ export: 'open' });
  await visited.press(`Create a ${kind}`);
  return visited.page.getByRole('dialog', { name: `Export a ${kind}` });
}

/**
 * Fills in the number fields, and returns the saved file.
 * @param {import('playwright-core').Locator} dialog
 * @param {Record<string, number>} [fields]
 */
export async function saveFrom(dialog, fields = {}) {
  for (const [label, value] of Object.entries(fields)) await dialog.getByLabel(label).fill(`${value}`);
  const [download] = await Promise.all([dialog.page().waitForEvent('download'), dialog.getByRole('button', { name: 'Save' }).click()]);
  return readFile(await download.path());
}
