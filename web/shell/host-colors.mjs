// Derives the colors of the scene, the panels and the HTML from the `colors` option. src/host/host_colors.rs is the app's side.

import { BLACK, contrast, fromHex, isDark, mix, rackTint, readable, resolve, toHex, toNumber, WHITE } from '../figure/color.js';
import { PALETTE } from '../figure/style.js';
import { options } from './options.mjs';

/** @import { Rgb } from '../figure/color.js' */

/** How much ink each surface has, in the light and the dark theme. `UiColours::set_host_colors` takes these, and then `TEXTS`. */
const SURFACES = { background: [0, 0], panel: [0.02, 0.04], paper: [0.04, 0.07], raised: [0.07, 0.11], line: [0.15, 0.17], 'line-strong': [0.3, 0.26] };
const TEXTS = ['ink', 'muted', 'info', 'good', 'warn', 'bad', 'leader'];
const ALIASES = { button: 'raised', 'button-line': 'line-strong' };
const JOB_ROLES = /** @type {const} */ (['running', 'reserved', 'yours']);
/** A background of middle brightness is moved until it has this contrast with pure white or black, to leave room for buttons. */
const BACKGROUND_CONTRAST = 6.5;

const root = document.documentElement;
/** @type {Parameters<Window['wasmBindings']['switchyard_colors']> | undefined} */
let forApp;
const tellApp = () => forApp && window.wasmBindings?.switchyard_colors(...forApp);
addEventListener('TrunkApplicationStarted', tellApp);

/** @returns {Record<string, string | undefined>} */
const given = () => Object.fromEntries(options.colors.split(';').map((pair) => pair.split(':').map((word) => word.trim())));

/** The theme that suits the host's surface, unless the author has chosen one. The element sends `page` only if it guessed the theme. */
export function themeOfSurface() {
  const { surface, page } = given();
  const color = (options.theme === 'auto' || page) && !options.hero && resolve(surface, document.body);
  if (!color) return undefined;
  return isDark(color) ? 'dark' : 'light';
}

/** Call it after each change of the options or the theme. */
export function applyHostColors() {
  if (options.hero || !(options.colors || forApp)) return;
  for (const name of [...Object.keys({ ...SURFACES, ...ALIASES }), ...TEXTS]) root.style.removeProperty(`--${name}`);
  const [colors, isDarkTheme] = [given(), root.dataset.theme === 'dark'];
  const ink = isDarkTheme ? WHITE : BLACK;
  const surface = [colors.surface, colors.page].map((color) => resolve(color, document.body)).find((color) => color && contrast(color, ink) >= 3);
  const panels = surface ? panelColors(readable(surface, ink, BACKGROUND_CONTRAST), isDarkTheme) : {};
  for (const [name, color] of Object.entries(panels)) root.style.setProperty(`--${name}`, toHex(color));
  if (surface) for (const [alias, name] of Object.entries(ALIASES)) root.style.setProperty(`--${alias}`, `var(--${name})`);
  // A minifier may have rewritten `transparent`.
  const isTransparent = options.framed && CSS.supports('color', colors.surface ?? '') && !resolve(colors.surface, document.body);
  root.toggleAttribute('data-transparent', isTransparent);
  const accounts = accountColors(JOB_ROLES.map((role) => resolve(colors[role], document.body)));
  forApp = [isDarkTheme, Object.values(panels).map(toNumber), accounts.map(toNumber), surface ? rackTint(surface) : [], isTransparent];
  tellApp();
}

/** @param {Rgb} background @param {boolean} isDarkTheme */
function panelColors(background, isDarkTheme) {
  const [theme, ink, style] = [Number(isDarkTheme), isDarkTheme ? WHITE : BLACK, getComputedStyle(root)];
  const colors = Object.fromEntries(Object.entries(SURFACES).map(([name, shares]) => [name, mix(background, ink, shares[theme])]));
  /** @type {Record<string, Rgb>} */
  const own = { ink: mix(background, ink, 0.91), muted: mix(background, ink, 0.68), leader: fromHex(PALETTE.leader[theme]) };
  for (const name of TEXTS) colors[name] = readable(own[name] ?? resolve(style.getPropertyValue(`--${name}`), document.body) ?? ink, colors.raised, 4.6);
  return colors;
}

/** Eight colors from up to three, bright enough to be seen on the racks. @param {(Rgb | undefined)[]} chosen */
function accountColors(chosen) {
  const any = chosen.find(Boolean);
  if (!any) return [];
  const [first, second, third] = chosen.map((color, index) => readable(color ?? mix(any, WHITE, [0.45, 0.3, 0.6][index]), BLACK, 4));
  const lighter = (/** @type {Rgb} */ color) => mix(color, WHITE, 0.45);
  // A mix of two hues can be gray, which is the color of a stalled job.
  const darker = (/** @type {Rgb} */ color) => readable(mix(color, BLACK, 0.25), BLACK, 3);
  return [second, lighter(third), lighter(first), first, darker(third), third, darker(first), lighter(second)];
}
