// The page's own script: everything around the canvas. It runs before the app is fetched and offers the app,
// the loader and the tests one object, `window.switchyardShell`. Only these members aren't internal:
//
// - `fail(kind, detail)` shows a failure page: `no-webgl2`, `context-lost`, `panic` or `start`.
// - `pickFile()` opens the file dialog.
// - `mayStart()` and `loading` are for start.mjs.
//
// The app must set `data-ready="1"` on the root element once it has drawn, and export `switchyard_open_file` and
// `switchyard_report`. Screen reader announcements go to `#live`.

import { watchBoard } from './board.mjs';
import { classroom, watchClassroom } from './classroom/loader.mjs';
import { showControls, watchControls } from './controls.mjs';
import { correctDevicePixelSize, includeDisplayScale, reportDensityChanges } from './density.mjs';
import { find } from './elements.mjs';
import { fail, watchForFailures } from './failure.mjs';
import { watchFiles, pickFile, pickFolder, whenFilesDelivered } from './files.mjs';
import { watchFocus } from './focus.mjs';
import * as guest from './guest.mjs';
import { placePins, watchHero } from './hero/page.mjs';
import * as history from './history.mjs';
import { watchJobTable } from './job-table.mjs';
import { keepBrowserKeys, keepPageStill, protectTyping } from './keys.mjs';
import { takeUpRun } from './kept.mjs';
import * as link from './link.mjs';
import * as loading from './loading.mjs';
import * as messages from './messages.mjs';
import { options } from './options.mjs';
import { correctPointerEvents } from './pointer.mjs';
import * as progress from './progress.mjs';
import * as save from './save.mjs';
import * as script from './script/main.mjs';
import { filterShortcuts } from './shortcuts.mjs';
import { returnFocusToDeck } from './slides.mjs';
import * as stored from './stored.mjs';
import * as studio from './studio/main.mjs';
import { watchInput } from './text/input.mjs';
import { isCaptionSelected, show } from './text/main.mjs';
import { rasterize } from './text/rasterize.mjs';
import * as webgl from './webgl.mjs';
import * as workers from './workers.mjs';

/** Whether the app can run here; if not, the page has said so. */
function mayStart() {
  if (!webgl.openWebGl2(canvas)) fail('no-webgl2');
  return !('failed' in document.documentElement.dataset);
}

/** This takes precedence over the style sheet's font of the same weight. @param {number} weight @param {Uint8Array} file */
function addFont(weight, file) {
  document.fonts.add(new FontFace('Switchyard Sans Condensed', file.slice(), { weight: `${weight}` }));
}

const text = { show, isCaptionSelected, rasterize };
window.switchyardShell = { addFont, classroom, fail, guest, history, link, loading, mayStart, messages, pickFile, pickFolder, placePins, progress, save, script, showControls, stored, studio, text, webgl, whenFilesDelivered, workers };

/** The keys work at once, but a page that frames this one keeps its focus. */
function takeKeys() {
  if (!options.framed && document.activeElement === document.body) canvas.focus();
}

const canvas = find('#switchyard-canvas', HTMLCanvasElement);
watchForFailures();
correctDevicePixelSize(canvas);
includeDisplayScale();
reportDensityChanges();
protectTyping(canvas);
filterShortcuts();
watchInput();
watchBoard();
watchJobTable();
keepBrowserKeys();
keepPageStill(canvas);
returnFocusToDeck();
correctPointerEvents(canvas);
guest.setUpEmbedding(canvas);
watchControls();
watchFocus();
watchFiles();
watchHero();
history.watchHistory();
watchClassroom();
messages.watchMessages();
loading.whenReady.then(takeKeys).then(takeUpRun);
