// The checks of a device. They drive the real app in a frame of the same origin.

import { canReadPixels } from '../figure/pixels.js';

/** @import { SwitchYardElement as Yard } from '../embed.js' */
/** @typedef {['PASS' | 'SLOW' | 'FAIL' | 'SKIP', string]} Result */
/** @typedef {[string, (yard: Yard) => Promise<Result>]} Check */

const RUN = 'v=2&i=620:crash_node:n04,700:crash_replica:A&t=1800&paused=1';
/** tests/browser/check-page.test.mjs compares this with the command line. */
export const DIGEST = '3e71c257594285d2';
const SCENES = { cluster: 'A small cluster', llama3: "Llama 3's 16,384 GPUs", inference: 'Inference beside training', quotas: 'Kubernetes quotas', nvl72: 'NVL72 racks', compare: 'Side by side' };
const MEASURE_MS = 3000;
/** Motion looks choppy below this many frames per second. */
const SMOOTH_FPS = 20;
/** Every scene has more pixels than this share in each kind of color. */
const LEAST_SHARE = 0.001;

/** @type {(isGood: boolean, detail: string) => Result} */
const judge = (isGood, detail) => [isGood ? 'PASS' : 'FAIL', detail];
const appOf = (/** @type {Yard} */ yard) => /** @type {Window} */ (yard.shadowRoot?.querySelector('iframe')?.contentWindow);

/** @type {<T>(yard: Yard, read: (gl: WebGL2RenderingContext, quality: number) => T) => Promise<T>} */
const nextScene = (yard, read) => new Promise((resolve) => appOf(yard).switchyardShell.webgl.afterNextScene((gl, quality) => resolve(read(gl, quality))));

/** @type {Check[]} */
export const CHECKS = [
  ['Startup', startup],
  ['Simulation', digest],
  ...Object.entries(SCENES).map(([name, title]) => /** @type {Check} */ ([title, (yard) => scene(yard, name)])),
  ['Highest and lowest quality', qualities],
  ['Recovery from a simulated loss of the context', recovery],
];

export function describeDevice() {
  const gl = document.createElement('canvas').getContext('webgl2');
  const renderer = gl?.getParameter(gl.getExtension('WEBGL_debug_renderer_info')?.UNMASKED_RENDERER_WEBGL ?? gl.RENDERER);
  return [
    `Browser: ${navigator.userAgent}`,
    `Window: ${innerWidth} x ${innerHeight} at a pixel ratio of ${devicePixelRatio}`,
    `Cores: ${navigator.hardwareConcurrency}`,
    `Graphics: ${gl ? `${renderer}, ${gl.getParameter(gl.SAMPLES)} samples per pixel` : 'no WebGL2'}`,
  ];
}

/** @param {Yard} yard */
async function startup(yard) {
  // Nothing else in a scene is pure green, so these pixels show that the shaders find the right material.
  for (const role of ['running', 'reserved', 'yours']) yard.style.setProperty(`--switchyard-${role}`, 'lime');
  yard.style.setProperty('--switchyard-surface', 'black');
  const idle = await frameRate(() => new Promise(requestAnimationFrame), 500);
  const began = performance.now();
  await yard.command({ name: 'setCaptions', on: false });
  const [version] = appOf(yard).wasmBindings.switchyard_report().split('\n');
  return judge(true, `${version} loaded in ${((performance.now() - began) / 1000).toFixed(1)} s; the empty page ran at ${idle.text}`);
}

/** @param {Yard} yard */
async function digest(yard) {
  await yard.setState(RUN);
  const { wasmBindings } = appOf(yard);
  while (!wasmBindings.switchyard_state()) await yard.getState();
  const found = JSON.parse(wasmBindings.switchyard_state()).digest;
  return judge(found === DIGEST, `digest ${found}, expected ${DIGEST}`);
}

/** @param {Yard} yard @param {string} name @returns {Promise<Result>} */
async function scene(yard, name) {
  await yard.setState(`v=1&scene=${name}`);
  await yard.play();
  const rate = await frameRate(() => nextScene(yard, () => {}), MEASURE_MS);
  const [verdict, picture] = await nextScene(yard, inspect);
  return [verdict === 'PASS' && rate.fps < SMOOTH_FPS ? 'SLOW' : verdict, `${rate.text}; ${picture}`];
}

/** Shows whether lowering the quality helps on this device. @param {Yard} yard @returns {Promise<Result>} */
async function qualities(yard) {
  await yard.setState('v=1&scene=cluster');
  await yard.play();
  const [app, rates] = [appOf(yard), /** @type {string[]} */ ([])];
  const before = Reflect.get(app, 'switchyardQuality');
  for (const level of [4, 0]) {
    Reflect.set(app, 'switchyardQuality', level);
    rates.push((await frameRate(() => nextScene(yard, () => {}), MEASURE_MS)).text);
  }
  Reflect.set(app, 'switchyardQuality', before);
  return ['PASS', `highest ${rates[0]}; lowest ${rates[1]}`];
}

/** @param {Yard} yard @returns {Promise<Result>} */
async function recovery(yard) {
  await yard.setState(RUN);
  await yard.play();
  const gl = await nextScene(yard, (gl) => gl);
  const extension = gl.getExtension('WEBGL_lose_context');
  if (!extension) return ['SKIP', 'This browser can’t simulate the loss.'];
  extension.loseContext();
  const failed = new Promise((_, reject) => yard.addEventListener('error', ({ detail }) => reject(detail)));
  return Promise.race([nextScene(yard, inspect), failed]);
}

/** @param {() => Promise<unknown>} nextFrame @param {number} milliseconds */
async function frameRate(nextFrame, milliseconds) {
  await nextFrame();
  const began = performance.now();
  let [last, frames, longest] = [began, 0, 0];
  while (last - began < milliseconds) {
    await nextFrame();
    const now = performance.now();
    [last, frames, longest] = [now, frames + 1, Math.max(longest, now - last)];
  }
  const fps = Math.round((1000 * frames) / (last - began));
  return { fps, text: `${fps || 'under 1'} fps (longest frame ${Math.round(longest)} ms)` };
}

/** @param {WebGL2RenderingContext} gl @param {number} quality @returns {Result} */
function inspect(gl, quality) {
  const { drawingBufferWidth: width, drawingBufferHeight: height } = gl;
  const [error, about] = [gl.getError(), `quality ${quality + 1} of 5 at ${width} x ${height}`];
  if (error !== gl.NO_ERROR && error !== gl.CONTEXT_LOST_WEBGL) return ['FAIL', `${about}; WebGL error 0x${error.toString(16)}`];
  if (!canReadPixels()) return ['SKIP', `${about}; this browser doesn’t let pages read pixels`];
  const pixels = new Uint8Array(4 * width * height);
  gl.readPixels(0, 0, width, height, gl.RGBA, gl.UNSIGNED_BYTE, pixels);
  const counts = { background: 0, racks: 0, jobs: 0 };
  for (let at = 0; at < pixels.length; at += 4) {
    const [red, green, blue, alpha] = [pixels[at], pixels[at + 1], pixels[at + 2], pixels[at + 3]];
    if (red + green + blue < 12 && alpha > 250) counts.background += 1;
    else if (green > 1.3 * Math.max(red, blue, 80)) counts.jobs += 1;
    else if (red > 25 && blue >= red && blue < 110) counts.racks += 1;
  }
  const shares = Object.entries(counts).map(([name, count]) => `${((100 * count) / (width * height)).toFixed(1)}% ${name}`);
  return judge(Object.values(counts).every((count) => count > LEAST_SHARE * width * height), `${about}; ${shares.join(', ')}`);
}
