// The dialog that exports a picture of the scene, or a clip of the last action.

import { button, buttons, field, hint, MAIN, say, showDialog } from '../classroom/widgets.mjs';
import { make } from '../make.mjs';
import { download } from '../save.mjs';
import { build } from '../site.mjs';
import { drawFrames } from './frames.mjs';

export { drawFrames, frameDrawn } from './frames.mjs';

/** @type {[string, number, number][]} */
const SIZES = [['Small', 800, 450], ['720p', 1280, 720], ['1080p', 1920, 1080], ['4K', 3840, 2160], ['Square', 1080, 1080], ['Portrait', 1080, 1920]];
/** A GIF's frames last a whole number of hundredths of a second. */
const FRAME_MS = { video: 40, gif: 80 };
/** A larger GIF would take hundreds of megabytes. */
const GIF_PIXELS = 1_200_000;

/**
 * @param {string} name of the file, without its extension
 * @param {boolean} isClip
 */
export function open(name, isClip) {
  // Opening a dialog moves the focus, which the app must not hear of during its own frame.
  queueMicrotask(() => show(name, isClip));
}

/** @param {number} min @param {number} max @param {number} step */
function numberField(min, max, step) {
  return make('input', { type: 'number', required: true, min: `${min}`, max: `${max}`, step: `${step}` });
}

/** @param {string} name @param {boolean} isClip */
function show(name, isClip) {
  // Video encoders need even sizes.
  const [width, height, seconds] = [numberField(240, 3840, isClip ? 2 : 1), numberField(240, 3840, isClip ? 2 : 1), numberField(2, 30, 1)];
  const preset = make('select', {}, ...SIZES.map(([label]) => make('option', {}, label)), make('option', { hidden: true }, 'Custom'));
  const choose = (/** @type {number} */ index) => {
    [preset.value, width.valueAsNumber, height.valueAsNumber] = SIZES[index];
  };
  const format = make('select', { onchange: () => choose(format.value === 'gif' ? 0 : 1) }, make('option', { value: 'video' }, 'Video'), make('option', { value: 'gif' }, 'GIF'));
  preset.onchange = () => choose(preset.selectedIndex);
  width.oninput = height.oninput = () => { preset.value = 'Custom'; };
  choose(isClip ? 1 : 2);
  seconds.value = '14';
  const option = make('input', { type: 'checkbox', checked: isClip });
  const fields = make('fieldset', { className: 'studio' },
    make('div', { className: 'size', hidden: !isClip }, field('Format', format), field('Seconds', seconds)),
    make('div', { className: 'size' }, field('Size', preset), field('Width', width), field('Height', height)),
    make('label', {}, option, isClip ? 'Captions and labels' : 'Transparent background'));
  const asOnScreen = make('input', { type: 'checkbox', onchange: () => { fields.hidden = asOnScreen.checked; } });
  const screenshot = make('label', { className: 'answer', hidden: isClip }, asOnScreen, 'With the caption and metrics, as on screen');
  const canvas = make('canvas', { hidden: true, role: 'img', ariaLabel: 'Preview' });
  const progress = make('progress', { hidden: true, ariaLabel: 'Progress' });
  let job = new AbortController();
  const cancel = button('Cancel', () => job.abort(new Error('Canceled.')), { hidden: true });

  async function save() {
    if (asOnScreen.checked) {
      window.wasmBindings.switchyard_html('intents', '', JSON.stringify([{ export: { save: 'scene' } }]));
      return;
    }
    if (![seconds, width, height].every((input) => input.reportValidity())) return;
    const size = { width: width.valueAsNumber, height: height.valueAsNumber };
    Object.assign(canvas, size, { hidden: false });
    job = new AbortController();
    [fields.disabled, cancel.hidden, progress.hidden, progress.value] = [true, false, !isClip, 0];
    say('Drawing… Keep this tab in front.');
    try {
      if (isClip) {
        const clip = { format: format.value === 'gif' ? /** @type {const} */ ('gif') : /** @type {const} */ ('video'), seconds: seconds.valueAsNumber, hasCaptions: option.checked };
        say(await saveClip(name, canvas, clip, job.signal, progress));
      } else {
        await drawFrames(canvas, { ...size, is_transparent: option.checked, has_captions: false, frame_ms: 0 }, { count: 1, signal: job.signal });
        const blob = await new Promise((done) => canvas.toBlob(done));
        if (!blob) throw new Error('The browser can’t save a picture this large. Choose a smaller size.');
        download(`${name}.png`, blob);
        say(`Saved ${name}.png.`);
      }
    } finally {
      [fields.disabled, cancel.hidden, progress.hidden] = [false, true, true];
    }
  }

  const about = isClip ? 'The clip starts a second before your last action. Your run stays as it is.' : 'The picture shows the cluster from where you are looking now, without any controls.';
  const dialog = showDialog(isClip ? 'Export a clip' : 'Export a picture', hint(about), screenshot, fields, canvas, progress, buttons(button('Save', save, MAIN), cancel));
  dialog.addEventListener('close', () => cancel.click());
  dialog.querySelector('.close')?.addEventListener('click', () => cancel.click());
}

/**
 * Returns a sentence about the file.
 * @param {string} name
 * @param {HTMLCanvasElement} canvas
 * @param {{ format: 'video' | 'gif', seconds: number, hasCaptions: boolean }} clip
 * @param {AbortSignal} signal
 * @param {HTMLProgressElement} progress
 */
async function saveClip(name, canvas, { format, seconds, hasCaptions }, signal, progress) {
  const { width, height } = canvas;
  if (format === 'gif' && width * height > GIF_PIXELS) throw new Error('A GIF can have at most 1.2 million pixels. Choose a smaller size, or a video.');
  const encoder = await (await loadEncoders())[format](canvas, FRAME_MS[format]);
  progress.max = Math.round((1000 * seconds) / FRAME_MS[format]);
  const take = async (/** @type {number} */ index) => {
    await encoder.add(index);
    progress.value = index + 1;
  };
  const settings = { width, height, is_transparent: false, has_captions: hasCaptions, frame_ms: FRAME_MS[format] };
  await drawFrames(canvas, settings, { count: progress.max, signal, take }).catch(async (error) => {
    await encoder.cancel?.();
    throw error;
  });
  const blob = await encoder.finish();
  const extension = blob.type.split('/')[1];
  download(`${name}.${extension}`, blob);
  const warning = extension === 'webm' ? ' This browser can’t encode MP4, and some sites don’t accept WebM.' : '';
  return `Saved ${name}.${extension} (${(blob.size / 1e6).toFixed(1)} MB).${warning}`;
}

/** A classic script also loads in a sandbox and from disk. */
async function loadEncoders() {
  if (!window.switchyardEncoders) {
    await new Promise((done) => document.head.append(make('script', { src: 'encoders.js', className: 'data', onload: done, onerror: done })));
  }
  if (window.switchyardEncoders) return window.switchyardEncoders;
  throw new Error(`The encoder didn’t load. ${build.worker ? 'Check your connection, and try again.' : 'It needs Node.js. Check the output of the build.'}`);
}
