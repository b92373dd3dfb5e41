// Runs the hero's module (crates/scene/hero) off the main thread. It answers the requests that play and pause, and asks the element to
// load the full app for any other.

import { downloadModule } from '../download.mjs';
import { readRequest, VERSION } from '../messages-requests.mjs';
import { Frames } from './frames.mjs';
import { forApp } from './message.mjs';

/** @import { Id } from '../messages-requests.mjs' */
/** @import { HeroApp, Opening, Report, ToWorker, View } from './types.js' */

const STATE_EVERY_MS = 1000;
const FULL_QUALITY = 4;
const bindings = '../../worker/hero.js';

const frames = new Frames(draw);
/** @type {HeroApp | undefined} Undefined before the start, and once the full app has taken over. */
let app;
/** @type {WebGL2RenderingContext | null} */
let context = null;
/** @type {WebGL2RenderingContext | undefined} The last one that has drawn a frame. */
let shownContext;
/** @type {View} */
let view = { width: 1, height: 1, density: 1, isInSight: false, reducesMotion: false };
/** @type {{ isDark: boolean, displayScale: number } | undefined} */
let look;
let reported = { at: 0, link: '' };
let queue = Promise.resolve();

/** @type {(type: string, payload: unknown, id?: Id) => void} */
const post = (type, payload, id) => postMessage({ source: 'switchyard', version: VERSION, type, id, payload });
/** @param {object} message for web/embed/hero.js */
const tell = (message) => postMessage({ source: 'switchyard-hero', ...message });

// Messages wait for the module, and keep their order.
addEventListener('message', ({ data }) => {
  queue = queue.then(() => receive(data)).catch((error) => {
    console.warn('The hero failed, so the full app is loading instead.', error);
    fallBack();
  });
});

function fallBack() {
  app = undefined;
  tell({ needsApp: true });
}

/** @param {ToWorker} message */
async function receive({ open, canvas, fromHost, view: newView }) {
  if (newView?.reducesMotion && !view.reducesMotion) app?.set_playing(false);
  view = newView ?? view;
  if (canvas) {
    canvas.addEventListener('webglcontextlost', () => tell({ isLost: true }));
    context = canvas.getContext('webgl2', { antialias: true, powerPreference: 'low-power' });
  }
  if (open) await start(open);
  if (!app) return;
  if (canvas) attach(app);
  if (open) report(app, 'ready');
  if (fromHost?.target === 'switchyard-hero') decorate(app, fromHost.message);
  else if (fromHost && !answer(app, fromHost)) return;
  frames.wake(view.isInSight);
}

/** @param {Opening} opening */
async function start({ file, link, start }) {
  if (!context || !('requestAnimationFrame' in self)) return fallBack();
  const [module, exports] = await Promise.all([downloadModule(file, {}), import(bindings)]);
  await exports.default({ module_or_path: module });
  app = exports.HeroApp.open(link, start);
  if (!app) fallBack();
  else if (view.reducesMotion) app.set_playing(false);
}

/** @param {HeroApp} app */
function attach(app) {
  if (!context) return tell({ isLost: true });
  try {
    app.attach(context);
  } catch (error) {
    // The canvas reports a loss by itself.
    if (!context.isContextLost()) throw error;
  }
}

/** @param {HeroApp} app @param {NonNullable<ToWorker['fromHost']>['message']} message */
function decorate(app, message) {
  if (message?.click !== undefined) frames.useFullRate();
  if (message?.theme) look = { isDark: message.theme === 'dark', displayScale: message.displayScale ?? 1 };
  else app.receive(forApp(message));
}

/**
 * Returns whether the request has changed anything.
 * @param {HeroApp} app
 * @param {unknown} data
 */
function answer(app, data) {
  const read = readRequest(data);
  if (read && 'problem' in read) post('error', read.problem, read.id);
  if (!read || 'problem' in read) return false;
  const { type, payload } = read.request;
  if (type === 'hello') return false;
  if (type === 'play' || type === 'pause') app.set_playing(type === 'play');
  else if (type === 'setSpeed') app.set_speed(Number(payload.speed));
  else if (type !== 'getState' && type !== 'setOptions') {
    // The element opens the link of this state, and repeats the requests that have no answer.
    report(app, 'state');
    fallBack();
    return false;
  }
  report(app, 'state', read.id);
  return type !== 'getState';
}

/** @param {HeroApp} app @param {string} type @param {Id} [id] */
function report(app, type, id) {
  /** @type {Report} */
  const [state, events] = JSON.parse(app.report());
  for (const event of events) post('event', event);
  if (id !== undefined || state.link !== reported.link) post(type, state, id);
  reported = { at: performance.now(), link: state.link };
}

/** @param {number} secs since the last frame */
function draw(secs) {
  // The first frame waits for the host's look, and the run waits for a context.
  if (!app || !look || !context || context.isContextLost()) return false;
  const began = performance.now();
  app.set_view(view.width, view.height, view.density * look.displayScale, look.isDark, view.reducesMotion);
  const isMoving = app.update(secs);
  // A still picture has no frame rate to keep up. Tests and benchmarks pin the level.
  app.paint(secs, (performance.now() - began) / 1000, isMoving ? Reflect.get(self, 'switchyardQuality') : FULL_QUALITY);
  const places = app.moved_pins();
  if (places) tell({ places: JSON.parse(places) });
  if (shownContext !== context) tell({ isDrawn: true });
  shownContext = context;
  if (began - reported.at >= STATE_EVERY_MS) report(app, 'state');
  return isMoving;
}
