// What the app asks of its surroundings (src/host/embed.rs): options, the visitor's preferences, and ways out of a frame.

import { ACTIONS } from './chosen-controls.mjs';
import { element } from './elements.mjs';
import { shareGestures, shareWheel } from './gestures.mjs';
import { applyHostColors, themeOfSurface } from './host-colors.mjs';
import { tell } from './messages.mjs';
import { notify } from './notice.mjs';
import { followOptions, options } from './options.mjs';
import { stayedInSight, stopOutOfSight } from './sight.mjs';

export { claim } from './claims.mjs';

const root = document.documentElement;
const light = matchMedia('(prefers-color-scheme: light)');
const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
// In a frame, reading `matches` makes the host page compute its layout.
let isMotionReduced = reducedMotion.matches;
reducedMotion.addEventListener('change', ({ matches }) => { isMotionReduced = matches; });

/** One bit for each member of `Surroundings` in crates/page/view/src/embed.rs, from the lowest. Asked once a frame. */
export function surroundings() {
  return [
    options.controls === 'minimal',
    options.controls === 'none',
    options.framed,
    root.dataset.theme === 'light',
    isMotionReduced,
    stayedInSight(),
    document.fullscreenEnabled,
    document.fullscreenElement,
    options.hero,
    ...Object.keys(ACTIONS).map((action) => !options.actions.includes(action)),
  ].reduce((bits, isSet, place) => (isSet ? bits | (1 << place) : bits), 0);
}

/** The HTML follows the theme that the visitor chooses in the app. @param {boolean} isLight */
export function setTheme(isLight) {
  root.dataset.theme = isLight ? 'light' : 'dark';
  // The app must not be entered during its own frame.
  queueMicrotask(applyHostColors);
}

/** Gives the keys back to the host. */
export function leave() {
  // After the app's frame, which must not be entered again by an event.
  queueMicrotask(() => {
    if (!document.hasFocus()) return;
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
    window.parent.focus();
    tell('leave');
  });
}

/** Handles the buttons that enlarge an embed. @param {Event} event */
function onEnlargeClick({ target }) {
  if (!(target instanceof Element)) return;
  if (target.closest('[data-toggles-full-screen]')) toggleFullScreen();
  if (target.closest('[data-opens-full-page]')) openFullPage();
}

function toggleFullScreen() {
  const change = document.fullscreenElement ? document.exitFullscreen() : root.requestFullscreen();
  change.catch(() => notify('The browser blocked full screen.'));
}

/** Opens what is shown in a new tab, with all controls. */
function openFullPage() {
  const address = new URL(location.href);
  address.search = options.theme === 'auto' ? '' : `theme=${options.theme}`;
  address.hash = window.wasmBindings.switchyard_link();
  if (!window.open(address)) notify('The browser blocked the new tab. Copy this URL instead:', address.href);
}

/** @param {HTMLCanvasElement} canvas */
export function setUpEmbedding(canvas) {
  const showOptions = () => {
    const preferred = light.matches ? 'light' : 'dark';
    root.dataset.theme = options.theme === 'auto' ? preferred : options.theme;
    // The surface is resolved after that, because it may be a `light-dark()`.
    root.dataset.theme = themeOfSurface() ?? root.dataset.theme;
    root.dataset.controls = options.controls;
    queueMicrotask(applyHostColors);
  };
  followOptions(showOptions);
  light.addEventListener('change', showOptions);
  shareWheel(canvas);
  element('controls').addEventListener('click', onEnlargeClick);
  if (!options.framed) return;
  root.dataset.framed = '';
  // bevy_egui adds a field with `autofocus`, which browsers follow or complain of.
  Object.defineProperty(HTMLInputElement.prototype, 'autofocus', { get: () => false, set() {} });
  element('stage').addEventListener('pointerdown', () => root.toggleAttribute('data-pointer', true));
  addEventListener('keyup', ({ key }) => key === 'Tab' && root.removeAttribute('data-pointer'), true);
  // A screen reader that reads the article is not interrupted by the figure.
  const followFocus = () => { element('live').ariaLive = document.hasFocus() ? 'polite' : 'off'; };
  for (const kind of ['focus', 'blur']) addEventListener(kind, followFocus);
  followFocus();
  stopOutOfSight(element('stage'));
  shareGestures(canvas);
}
