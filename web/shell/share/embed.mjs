// The Embed half of the Share dialog: the author's choices, their preview, and their code.

import { PALETTE } from '../../figure/style.js';
import { make } from '../make.mjs';
import { linkTo } from '../public-address.mjs';
import { FORMATS } from './code.mjs';
import { downloadOf, kindsFor, RACKS } from './kinds.mjs';
import { paintPreview, showPreview } from './preview.mjs';
import { choice, copyField } from './widgets.mjs';

/** On a light and a dark page. @type {Record<string, string[]>} */
const DEFAULTS = { ...PALETTE, surface: ['#ffffff', '#121a28'] };
/** As in web/embed/colors.js. A 3D scene derives missing ones from the first, so its code has all three or none. */
const HERO_JOBS = { running: '#795acf', reserved: '#4da2ed', yours: '#e773b4' };

/** The author's colors by role, kept for the next dialog. @type {Map<string, string>} */
const picked = new Map();

/** @param {string} fragment @param {string | null} [standaloneScene] */
export function embedPanel(fragment, standaloneScene) {
  const kinds = kindsFor(fragment, standaloneScene);
  const kind = make('select', { onchange: showKind }, ...kinds.map(({ name }) => make('option', {}, name)));
  const theme = choice('Theme', { '': 'Match my page', light: 'Light', dark: 'Dark' }, update);
  const format = choice('Format', Object.fromEntries(Object.keys(FORMATS).map((name) => [name, name])), update);
  const swatches = make('div', { className: 'swatches', role: 'group', ariaLabel: 'Colors' });
  const reset = make('button', { ariaLabel: 'Reset colors', onclick() { picked.clear(); update(); } }, 'Reset');
  const palette = make('div', {}, make('h2', {}, 'Colors'), reset, swatches);
  const preview = make('div', { className: 'preview', role: 'group', ariaLabel: 'Preview' });
  const download = make('p', { className: 'fine' });
  const { field, status, copy } = copyField();
  field.ariaLabel = 'Embed code';

  function showKind() {
    const { attributes, colors } = kinds[kind.selectedIndex];
    swatches.replaceChildren(...Object.entries(colors).map(([name, label]) => {
      const input = make('input', { type: 'color', name, oninput() { picked.set(name, input.value); update(); } });
      return make('label', {}, input, label);
    }));
    download.textContent = downloadOf(attributes);
    // A hero takes its colors and background from the page, which a plain frame can't see.
    format.offer((name) => !FORMATS[name].isFrame || !('hero' in attributes));
    showPreview(preview, attributes);
    update();
  }

  function update() {
    const { attributes, colors: roles } = kinds[kind.selectedIndex];
    const chosen = [...picked].filter(([role]) => role in roles);
    /** @type {Record<string, string>} */
    const swatch = { ...(!attributes.figure && HERO_JOBS), ...('hero' in attributes && { surface: RACKS }), ...Object.fromEntries(chosen) };
    const hasJobs = !attributes.figure && chosen.some(([role]) => role in HERO_JOBS);
    const colors = { ...(hasJobs && HERO_JOBS), ...Object.fromEntries(chosen) };
    const fixed = theme.value || undefined;
    const shown = fixed ?? document.documentElement.dataset.theme ?? 'dark';
    for (const input of swatches.querySelectorAll('input')) input.value = swatch[input.name] ?? DEFAULTS[input.name][Number(shown === 'dark')];
    paintPreview(preview, shown, colors);
    const { write, advice } = FORMATS[format.value];
    field.value = write({ page: linkTo(''), attributes: { ...attributes, ...(fixed && { theme: fixed }) }, colors });
    if (status.textContent !== advice) status.textContent = advice;
  }

  showKind();
  const buttons = make('div', { className: 'buttons' }, make('button', { className: 'gold', onclick: copy }, 'Copy embed code'));
  const element = make('div', { className: 'embed' },
    make('div', { className: 'options' }, make('label', {}, 'Embed as', kind), make('div', {}, make('h2', {}, 'Theme'), theme.element), palette),
    preview,
    make('div', { className: 'code' }, make('h2', {}, 'Code'), format.element, field, download, buttons, status));
  return { element, update };
}
