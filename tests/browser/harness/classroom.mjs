// Drives the dialogs and bars for teachers and students.

import { readFile } from 'node:fs/promises';

/** @import { Visit } from './visit.mjs' */

/** The classroom's dialogs in one tab or frame. @param {Visit} visited */
export function user(visited) {
  const { page, frame } = visited;
  const tools = frame.locator('body > dialog, #bars');
  const click = (/** @type {string} */ name) => tools.getByRole('button', { name, exact: true }).click();
  return {
    click,
    field: (/** @type {string} */ label) => tools.getByLabel(label, { exact: true }),
    sees: (/** @type {string} */ text) => tools.getByText(text).first().waitFor(),
    copied: () => tools.locator('textarea[readonly]').inputValue(),
    reach: (/** @type {string} */ step) => visited.until(step, ({ lab, opening }) => lab?.step === step && lab.ready && !opening),
    /** @param {string} name */
    async download(name) {
      const [file] = await Promise.all([page.waitForEvent('download'), click(name)]);
      return readFile(await file.path(), 'utf8');
    },
    /** @param {string} name @param {string} text */
    async upload(name, text) {
      const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click(name)]);
      await chooser.setFiles({ name: 'upload.txt', mimeType: 'text/plain', buffer: Buffer.from(text) });
    },
  };
}
