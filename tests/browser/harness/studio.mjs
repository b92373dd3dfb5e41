// Works Share or export, and its dialog for pictures and clips.

import { readFile } from 'node:fs/promises';

/** Each frame that is copied into a picture must really be drawn. @param {import('playwright-core').Frame} frame */
export function drawStudioFrames(frame) {
  return frame.evaluate(() => {
    const { frameDrawn } = Object(window.switchyardShell).studio;
    Object.assign(window.switchyardShell, { studio: { ...Object(window.switchyardShell).studio, frameDrawn() { window.deferredDrawing?.draw(); frameDrawn(); } } });
  });
}

/**
 * @param {import('./visit.mjs').Visit} visited
 * @param {'picture' | 'clip'} kind
 */
export async function openStudio(visited, kind) {
  await drawStudioFrames(visited.page.mainFrame());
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

/**
 * Opens Share or export from the menu, and presses one of its buttons.
 * @param {import('./visit.mjs').Visit} visited
 * @param {string} name
 */
export async function shareAs(visited, name) {
  for (const item of ['Menu', 'Share or export']) await visited.press(item);
  await visited.frame.locator('#share').getByRole('button', { name, exact: true }).click();
}

/**
 * Saves the picture with its caption and metrics, from the Export tab.
 * @param {import('./visit.mjs').Visit} visited
 */
export async function saveScreenshot(visited) {
  await visited.press('Create a picture');
  const dialog = visited.frame.getByRole('dialog', { name: 'Export a picture' });
  await dialog.getByLabel('as on screen').check();
  const png = await saveFrom(dialog);
  await dialog.getByRole('button', { name: 'Close' }).click();
  return png;
}
