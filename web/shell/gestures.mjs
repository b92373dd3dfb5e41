// In a frame, the wheel and one finger scroll the host. At high zoom, the wheel scrolls the page itself. The app's window
// library would take every event that reaches the canvas, so these are stopped on their way there.

import { isDrawing, isOnScene, listScrolls, pageScrolls } from './claims.mjs';
import { make } from './make.mjs';
import { options } from './options.mjs';
import { IS_APPLE } from './platform.mjs';

/** A finger has a direction after so many pixels, which is before browsers begin to scroll. */
const SLOP = 7;
/** A finger that rests on the scene this long may become a long press. */
const REST_MS = 150;
/** Wheel events that follow each other within this time are one movement. */
const WHEEL_GAP_MS = 300;
const HINT_MS = 2200;
/** Each hint is shown for so many movements. */
const HINT_TIMES = 3;
const ACTIVE = { capture: true, passive: false };

const hint = make('p', { id: 'hint', ariaHidden: 'true' });
/** @type {Map<string, number>} */
const hinted = new Map();
let hintTimer = 0;

/** @param {string} words */
function showHint(words) {
  const times = hinted.get(words) ?? 0;
  if (times >= HINT_TIMES) return;
  hinted.set(words, times + 1);
  hint.textContent = words;
  hint.className = 'shown';
  clearTimeout(hintTimer);
  hintTimer = window.setTimeout(() => { hint.className = ''; }, HINT_MS);
}

/** @param {HTMLCanvasElement} canvas */
export function shareGestures(canvas) {
  document.body.append(hint);
  watchInteraction();
  shareTouch(canvas);
}

/** Until the reader taps or types in the frame, web/page.css keeps its lists from scrolling. Start gives it the focus, so that doesn't count. */
function watchInteraction() {
  const setUntouched = (/** @type {boolean} */ isUntouched) => document.documentElement.toggleAttribute('data-untouched', isUntouched && !options.slides);
  setUntouched(true);
  addEventListener('blur', () => setUntouched(true));
  // A finger that scrolls ends with pointercancel instead.
  for (const kind of ['pointerup', 'keydown', 'click']) addEventListener(kind, () => setUntouched(false), true);
}

/** @param {HTMLCanvasElement} canvas */
export function shareWheel(canvas) {
  const modifier = IS_APPLE ? '\u2318' : 'Ctrl';
  let passedAt = -Infinity;
  addEventListener('wheel', (event) => {
    // A pinch on a touchpad comes as Ctrl + wheel.
    if (event.target !== canvas || document.fullscreenElement || event.ctrlKey || event.metaKey) return;
    if (!options.framed && !pageScrolls()) return;
    const hostScrolls = !event.cancelable || performance.now() - passedAt < WHEEL_GAP_MS;
    const onList = listScrolls(event, event.deltaY);
    if (onList && (document.hasFocus() || options.slides) && !hostScrolls) return;
    event.stopImmediatePropagation();
    if (performance.now() - passedAt >= WHEEL_GAP_MS) {
      if (onList) showHint('Click the list to scroll it');
      else if (isOnScene(event)) showHint(`${modifier} + scroll to zoom`);
    }
    passedAt = performance.now();
  }, ACTIVE);
}

/**
 * The app hears of a finger only when it is clear that it does not scroll the host: it taps, rests, moves sideways, moves a
 * list, or gets a second one. Otherwise a swipe would press and turn whatever it began on.
 * @param {HTMLCanvasElement} canvas
 */
function shareTouch(canvas) {
  /** @type {PointerEvent | undefined} the first finger's start, until the app has heard of it */
  let withheld;
  let start = { x: 0, y: 0 };
  /** @type {'app' | 'host' | undefined} */
  let owner;
  let restTimer = 0;

  function handOver() {
    // The canvas would take the focus, although the finger may still scroll.
    const { focus } = canvas;
    canvas.focus = () => {};
    if (withheld) canvas.dispatchEvent(new PointerEvent('pointerdown', withheld));
    canvas.focus = focus;
    withheld = undefined;
  }

  /** @param {'app' | 'host'} to */
  function decide(to) {
    if (owner) return;
    owner = to;
    clearTimeout(restTimer);
    if (to === 'app') {
      handOver();
      canvas.focus();
    } else if (isOnScene(start)) {
      showHint('Use two fingers to zoom and pan');
    }
  }

  /**
   * @param {'pointerdown' | 'pointermove' | 'pointerup' | 'pointercancel'} kind
   * @param {(event: PointerEvent) => void} listener
   */
  function onFinger(kind, listener) {
    addEventListener(kind, (event) => {
      if (event.pointerType !== 'touch' || !event.isTrusted || event.target !== canvas) return;
      listener(event);
      const endsKnownFinger = !withheld && (kind === 'pointerup' || kind === 'pointercancel');
      if (owner !== 'app' && !endsKnownFinger) event.stopImmediatePropagation();
    }, true);
  }

  onFinger('pointerdown', (event) => {
    if (!event.isPrimary) return decide('app');
    [owner, withheld, start] = [undefined, undefined, event];
    if (document.fullscreenElement || isDrawing()) return decide('app');
    withheld = event;
    if (isOnScene(event)) restTimer = window.setTimeout(handOver, REST_MS);
  });
  onFinger('pointermove', (event) => {
    const [across, up] = [start.x - event.x, start.y - event.y];
    if (owner || Math.hypot(across, up) < SLOP) return;
    // Within the frame of the press, egui would take this place for where the finger came down.
    event.stopImmediatePropagation();
    const onList = listScrolls(start, up);
    decide(Math.abs(across) > Math.abs(up) || (onList && !document.documentElement.hasAttribute('data-untouched')) ? 'app' : 'host');
    if (onList && owner === 'host') showHint('Tap the list to scroll it');
  });
  onFinger('pointerup', () => decide('app'));
  onFinger('pointercancel', () => decide('host'));
  for (const kind of ['touchstart', 'touchmove', 'touchend']) {
    addEventListener(kind, (event) => {
      if (event.target !== canvas) return;
      event.stopImmediatePropagation();
      if (owner === 'app' && event.cancelable) event.preventDefault();
    }, ACTIVE);
  }
}
