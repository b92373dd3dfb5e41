// Files from the visitor: dropped on the page or picked. The app gets a name and the bytes; what they mean is its business.

import { collectHandIns, isClassOpen } from './classroom/loader.mjs';
import { hasHandIn, MOST_HAND_INS } from './classroom/uploads.mjs';
import { element, find } from './elements.mjs';
import { whenReady } from './loading.mjs';
import { notify } from './notice.mjs';
import { store } from './stored.mjs';

/** @typedef {{ name: string, file: File }} Named a file with its path from the folder that was chosen */

// As in crates/readers/inputs/src/input_file.rs and crates/analysis/runs/src/import/mod.rs.
const MOST_BYTES = 256 * 2 ** 20;
const MOST_IN_PAGE = 8_000_000;
const MOST_FILES = 200;

const picker = find('#file-picker', HTMLInputElement);
const veil = element('drop-veil');
/** Files reach the app in the order in which they were given, however long each takes to load. */
let delivered = Promise.resolve();

let hasFiles = false;

/** Whether the visitor has given the page any file since it loaded. */
export const hasOpenedFiles = () => hasFiles;

/** Resolves once the app has all files that were dropped or picked so far. */
export const whenFilesDelivered = () => delivered;

/** Opens the browser's file dialogue; call it from a click or a key. */
export function pickFile() {
  picker.webkitdirectory = false;
  picker.click();
}

/** The same for a folder. */
export function pickFolder() {
  picker.webkitdirectory = true;
  picker.click();
}

/** Takes files that are dropped anywhere on the page, or picked. */
export function watchFiles() {
  picker.addEventListener('change', () => {
    const files = [...picker.files ?? []].map((file) => ({ name: file.webkitRelativePath || file.name, file }));
    open(async () => (picker.webkitdirectory ? files.filter(({ name }) => !name.includes('/.')).sort(byName) : files));
    // So that the same file can be picked again.
    picker.value = '';
  });
  addEventListener('dragenter', onDrag);
  addEventListener('dragover', onDrag);
  addEventListener('dragleave', (event) => {
    // Without a related target the pointer has left the window; else it has only crossed to another element.
    if (event.relatedTarget === null) veil.hidden = true;
  });
  addEventListener('drop', onDrop);
}

/** @param {DragEvent} event */
function onDrag(event) {
  if (!carriesFiles(event)) return;
  event.preventDefault();
  event.dataTransfer.dropEffect = 'copy';
  veil.hidden = false;
}

/** @param {DragEvent} event */
function onDrop(event) {
  veil.hidden = true;
  // A dialog may have taken the files.
  if (!carriesFiles(event) || event.defaultPrevented) return;
  event.preventDefault();
  // The items are gone after this event.
  const items = [...event.dataTransfer.items].map((item) => ({ entry: item.webkitGetAsEntry(), file: item.getAsFile() }));
  open(async () => {
    /** @type {Named[]} */
    const files = [];
    for (const { entry, file } of items) {
      if (entry?.isDirectory) await collect(entry, files);
      else if (file) files.push({ name: file.name, file });
    }
    return files;
  });
}

/**
 * @param {DragEvent} event
 * @returns {event is DragEvent & { dataTransfer: DataTransfer }}
 */
function carriesFiles(event) {
  return event.dataTransfer?.types.includes('Files') ?? false;
}

/**
 * @param {{ name: string }} one
 * @param {{ name: string }} other
 */
function byName(one, other) {
  return one.name < other.name ? -1 : 1;
}

/**
 * Adds the files below an entry, but for hidden ones, until there are too many.
 * @param {FileSystemEntry} entry
 * @param {Named[]} files
 */
async function collect(entry, files) {
  if (files.length > MOST_HAND_INS) return;
  const name = entry.fullPath.slice(1);
  try {
    if (entry.isFile) {
      files.push({ name, file: await new Promise((done, failed) => /** @type {FileSystemFileEntry} */ (entry).file(done, failed)) });
      return;
    }
    const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
    /** @type {FileSystemEntry[]} */
    const children = [];
    for (let known = -1; known < children.length;) {
      known = children.length;
      children.push(...await new Promise((done, failed) => reader.readEntries(done, failed)));
    }
    for (const child of children.sort(byName)) if (!child.name.startsWith('.')) await collect(child, files);
  } catch {
    notify(`Skipped ${name} because the browser isn’t allowed to read it.`);
  }
}

/** @param {() => Promise<Named[]>} list */
function open(list) {
  hasFiles = true;
  delivered = delivered.then(list).then(deliver).catch(reportError);
}

/**
 * Hands over all files between two frames, so that the app takes them as one choice.
 * @param {Named[]} files
 */
async function deliver(files) {
  const bytes = files.reduce((sum, { file }) => sum + (file.size > MOST_BYTES ? 0 : file.size), 0);
  if (files.length === 0) return notify('That folder is empty.');
  if (isClassOpen() || await hasHandIn(files)) return collectHandIns(files);
  if (files.length > MOST_FILES || bytes > 2 * MOST_BYTES) return notify(`You can open up to ${MOST_FILES} files and 512 MB at a time. Select fewer files.`);
  const huge = files.find(({ file }) => file.size > MOST_BYTES);
  if (huge) {
    notify(`${huge.name} is ${Math.ceil(huge.file.size / 2 ** 20)} MB, which is over the 256 MB limit in the browser. Use the command line instead.`);
    if (files.length === 1) return;
  }
  // Of a file that can't be read here, the worker tells why.
  const contents = await Promise.all(files.map(({ file }) => (file.size > MOST_IN_PAGE ? null : file.arrayBuffer().catch(() => null))));
  await whenReady;
  for (const [index, { name, file }] of files.entries()) {
    const content = contents[index];
    if (content) window.wasmBindings.switchyard_open_file(name, new Uint8Array(content));
    else window.wasmBindings.switchyard_open_stored(name, file.size, file.size > MOST_BYTES ? 0 : store(file));
  }
}
