// The Embed half of the Share dialog: the author's choices, their preview, and their code.

import { PALETTE } from '../../figure/style.js';
import { make } from '../make.mjs';
import { embeddedPage } from '../public-address.mjs';
import { FORMATS } from './code.mjs';
import { excerptOptions } from './excerpt.mjs';
import { downloadOf, kindsFor, RACKS } from './kinds.mjs';
import { posterName, savePoster } from './poster.mjs';
import { paintPreview, showPreview } from './preview.mjs';
import { choice, copyField } from './widgets.mjs';

/** On a light and a dark page. @type {Record<string, string[]>} */
const DEFAULTS = { ...PALETTE, surface: ['#ffffff', '#121a28'] };
/** As in web/embed/colors.js. A 3D scene derives missing ones from the first, so its code has all three or none. */
const HERO_JOBS = { running: '#795acf', reserved: '#4da2ed', yours: '#e773b4' };

const NEEDS_FILES = 'Your files aren’t in this code, so readers would only be asked for them. To show this run, export a picture or a clip.';

/** The author's colors by role, kept for the next dialog. @type {Map<string, string>} */
const picked = new Map();

/**
 * @param {string} fragment
 * @param {string} about what the link carries
 * @param {import('./kinds.mjs').Run} run
 */
export function embedPanel(fragment, about, run) {
  const kinds = kindsFor(fragment, run);
  const aboutFiles = run.ownFiles ? { needed: NEEDS_FILES, included: about }[run.ownFiles] : '';
  const kind = make('select', { onchange: showKind }, ...kinds.map(({ name }) => make('option', {}, name)));
  const excerpt = excerptOptions(fragment, run, showKind);
  const theme = choice('Theme', { '': 'Match my page', light: 'Light', dark: 'Dark' }, update);
  const format = choice('Format', Object.fromEntries(Object.keys(FORMATS).map((name) => [name, name])), update);
  const swatches = make('div', { className: 'swatches', role: 'group', ariaLabel: 'Colors' });
  const reset = make('button', { ariaLabel: 'Reset colors', onclick() { picked.clear(); update(); } }, 'Reset');
  const palette = make('div', {}, make('h2', {}, 'Colors'), reset, swatches);
  const preview = make('div', { className: 'preview', role: 'group', ariaLabel: 'Preview' });
  const download = make('p', { className: 'fine' });
  const { field, status, copy } = copyField();
  field.ariaLabel = 'Embed code';
  const warning = make('p', { className: 'note', ariaLive: 'polite' });
  const save = make('button', { onclick: saveAndTell }, 'Save poster');
  let isSaving = false;

  /** Only the first kind is the app with its controls. */
  function chosenKind() {
    const chosen = kinds[kind.selectedIndex];
    return chosen === kinds[0] ? { ...chosen, attributes: { ...chosen.attributes, ...excerpt.attributes() } } : chosen;
  }

  async function saveAndTell() {
    if (isSaving) return;
    [isSaving, status.textContent] = [true, 'Drawing the poster…'];
    status.textContent = await savePoster(preview, fragment).then(
      () => `Saved ${posterName(fragment)}. Put it ${FORMATS[format.value].posterPlace}.`,
      (error) => `The poster wasn’t saved. ${error.message}`,
    );
    isSaving = false;
  }

  function showKind() {
    const { attributes, colors, note } = chosenKind();
    excerpt.element.hidden = kind.selectedIndex > 0;
    warning.textContent = note ?? aboutFiles;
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
    const { attributes, colors: roles } = chosenKind();
    const chosen = [...picked].filter(([role]) => role in roles);
    /** @type {Record<string, string>} */
    const swatch = { ...(!attributes.figure && HERO_JOBS), ...('hero' in attributes && { surface: RACKS }), ...Object.fromEntries(chosen) };
    const hasJobs = !attributes.figure && chosen.some(([role]) => role in HERO_JOBS);
    const colors = { ...(hasJobs && HERO_JOBS), ...Object.fromEntries(chosen) };
    const fixed = theme.value || undefined;
    const shown = fixed ?? document.documentElement.dataset.theme ?? 'dark';
    for (const input of swatches.querySelectorAll('input')) input.value = swatch[input.name] ?? DEFAULTS[input.name][Number(shown === 'dark')];
    paintPreview(preview, shown, colors);
    const { write, advice, posterPlace } = FORMATS[format.value];
    // The picture goes with the caption: both describe the outcome.
    const poster = attributes.label && posterPlace && posterName(fragment);
    save.hidden = !poster;
    field.value = write({ page: embeddedPage(), attributes: { ...attributes, ...(poster && { poster }), ...(fixed && { theme: fixed }) }, colors });
    const steps = poster ? `${advice} Save the poster, and put it ${posterPlace}.` : advice;
    if (status.textContent !== steps) status.textContent = steps;
  }

  showKind();
  const buttons = make('div', { className: 'buttons' }, make('button', { className: 'gold', onclick: copy }, 'Copy embed code'), save);
  const element = make('div', { className: 'embed' },
    make('div', { className: 'options' }, make('label', {}, 'Embed as', kind), warning, excerpt.element, make('div', {}, make('h2', {}, 'Theme'), theme.element), palette),
    preview,
    make('div', { className: 'code' }, make('h2', {}, 'Code'), format.element, field, download, buttons, status));
  return { element, update };
}
