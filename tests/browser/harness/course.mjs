// Plays whole labs quickly, and checks at each step that what it is about can be seen.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { allowHurryingFrames } from './clock.mjs';
import { reach, WAYS } from './labs.mjs';
import { IS_RELEASE } from './published.mjs';
import { defineLinesOf, visitReady } from './visit.mjs';

/** @import { TestContext } from 'node:test' */
/** @import { Visit, VisitOptions } from './visit.mjs' */
/** @typedef {{ text: string, reply?: string, correct?: boolean }} Answer */

/** @param {string} name */
const read = (name) => JSON.parse(readFileSync(new URL(`../../../traces/labs/${name}.json`, import.meta.url), 'utf8'));
/** @param {Answer} answer */
const isRight = (answer) => answer.correct ?? answer.reply?.startsWith('Yes');

/** @type {{ name: string, title: string, chapter?: string, edition?: number, elective?: boolean }[]} */
export const LABS = read('index');
const LAYOUTS = /** @type {const} */ (['desktop', 'phone', 'figure']);

/**
 * The labs to play in a layout. The layouts take turns, except that the release check plays every lab in each one.
 * @param {(typeof LAYOUTS)[number]} layout
 */
export function labsFor(layout) {
  return LABS.filter((_, index) => IS_RELEASE || LAYOUTS[index % LAYOUTS.length] === layout);
}

/**
 * Opens a page that never waits for the screen or for the camera to glide.
 * @param {TestContext} t
 * @param {VisitOptions} options
 */
export function visitQuickly(t, { settings, ...options }) {
  return visitReady(t, { ...options, settings: { ...settings, reducedMotion: 'reduce' }, prepare: (page) => page.addInitScript(allowHurryingFrames) });
}

/**
 * Runs in the page. Lets the step settle, and returns the text of each region and what is out of sight.
 * @param {{ hasDiagram: boolean, isFigure: boolean }} expected
 * @returns {Promise<{ problems: string[], texts: Record<string, string> }>}
 */
async function inspect({ hasDiagram, isFigure }) {
  const app = window.wasmBindings;
  // The caption, the layout, the camera and the labels each follow the one before by a frame.
  for (let frame = 0; frame < 6; frame += 1) {
    window.skipTime(150);
    app.switchyard_control('reveal', '', '');
    // The app publishes its state only while a script keeps asking for it.
    app.switchyard_state();
    await window.nextFrame?.();
  }
  const regions = [...document.querySelectorAll('#controls .region')];
  /** @param {string} name */
  const region = (name) => regions.find((one) => one.ariaLabel === name);
  /** @type {(box: DOMRect | undefined, x: number, y: number) => boolean} */
  const contains = (box, x, y) => Boolean(box && x >= box.left && x <= box.right && y >= box.top && y <= box.bottom);
  const problems = [];
  /** @type {import('./types.js').State['captions']} */
  const { subjects, notes } = JSON.parse(app.switchyard_state()).captions;
  const covers = regions.filter((one) => !one.matches('[aria-label="Scene"], [aria-label="Timeline"], [data-room="sides"], [data-room="clues"]'));
  const scene = [...document.querySelectorAll('.small-scene, .scene-room')].map((room) => room.getBoundingClientRect()).reverse().find((room) => room.height > 0);
  // In a figure, the worksheet comes before the scene.
  for (const { text, rect } of isFigure ? [] : subjects) {
    const [x, y] = [(rect[0] + rect[2]) / 2, (rect[1] + rect[3]) / 2];
    const panel = covers.find((one) => contains(one.getBoundingClientRect(), x, y))?.ariaLabel;
    const note = notes.find(({ rect: [left, top, right, bottom] }) => contains(new DOMRect(left, top, right - left, bottom - top), x, y))?.text;
    if (!contains(scene, x, y)) problems.push(`"${text}" is out of view, at ${rect.map(Math.round)}`);
    else if (panel ?? note) problems.push(`"${text}" is covered by "${panel ?? note}"`);
    else if (!notes.some((one) => one.text === text)) problems.push(`"${text}" has no label`);
  }
  const picture = region('Diagram')?.querySelector('[role="img"]')?.getBoundingClientRect();
  if (hasDiagram && !(picture && picture.width >= 300 && picture.height >= 120 && picture.bottom <= innerHeight)) {
    problems.push(`the diagram is ${picture ? `${picture.width} by ${picture.height}` : 'missing'}`);
  }
  for (const name of ['caption', 'steps', 'tools', 'board', 'verdict', ...(isFigure ? ['worksheet'] : [])]) {
    if (document.querySelector(`[data-block="${name}"][tabindex]`)) problems.push(`the ${name} needs scrolling`);
  }
  const texts = Object.fromEntries(regions.map((one) => [one.ariaLabel, window.linesOf(one).join('\n')]));
  return { problems, texts: { ...texts, Lab: `${texts['Your answer'] ?? ''}\n${texts.Lab ?? ''}` } };
}

/**
 * Runs in the page. Presses a button as a screen reader does, which takes fewer frames than the mouse.
 * @param {string} name
 */
async function activate(name) {
  const buttons = [...document.querySelectorAll('#controls .region:not([inert]) button')];
  const button = buttons.find((one) => (one.ariaLabel ?? one.textContent) === name);
  if (!(button instanceof HTMLElement)) throw new Error(`no button ${name} among: ${buttons.map((one) => one.textContent).join(' | ')}`);
  button.click();
  for (let frame = 0; frame < 3; frame += 1) await window.nextFrame?.();
}

/**
 * Opens a lab and plays it to its end, with a wrong and then the right answer to its closing question.
 * Returns what was out of sight along the way.
 * @param {Visit} visited
 * @param {string} name
 * @param {{ opposite?: boolean, isFigure?: boolean }} options `opposite` swaps the right and wrong predictions of `WAYS`
 */
export async function playLab(visited, name, { opposite = false, isFigure = false } = {}) {
  const edition = LABS.find((entry) => entry.name === name)?.edition;
  const file = edition ? `${name}.${edition}` : name;
  const lab = read(file);
  /** @type {string[]} */
  const problems = [];
  /** @param {string} id */
  const stepOf = (id) => lab.steps.find((/** @type {{ id: string }} */ step) => step.id === id) ?? { diagram: 'scene' };
  /** @param {string} id */
  const look = async (id) => {
    await reach(visited, name, id).catch(async () => assert.fail(`${name} did not reach ${id}:\n${await visited.text()}`));
    // A sweep's results arrive over several frames.
    if (stepOf(id).diagram?.bars) await visited.untilText(/Climate \d+ min/, 'Diagram');
    const { board, exercise, show_board: shownBoard, diagram = lab.diagram ?? 'scene' } = stepOf(id);
    const seen = await visited.page.evaluate(inspect, { hasDiagram: !board && !exercise && !shownBoard && diagram !== 'scene' && !diagram.services, isFigure });
    problems.push(...seen.problems.map((problem) => `${name}, ${id}: ${problem}`));
    return seen.texts;
  };
  /** @param {string} control */
  const press = (control) => (control.length === 1 ? visited.key(control) : visited.page.evaluate(activate, control));

  await visited.page.evaluate(defineLinesOf);
  await visited.act({ lab: { open: file } });
  for (const [id, control, says, region = 'Lab'] of WAYS[name] ?? assert.fail(`add ${name} to WAYS`)) {
    const texts = await look(id);
    if (says && !opposite) assert.match(texts[region] ?? '', says, `${name}, ${id}`);
    /** @type {Answer[]} */
    const answers = stepOf(id).answers ?? [];
    const usual = answers.find((answer) => answer.text === control);
    const other = opposite && usual && answers.find((answer) => isRight(answer) !== isRight(usual));
    await press(other ? other.text : control);
  }
  /** @type {Answer[]} */
  const answers = lab.question.answers;
  for (const answer of [answers.find((one) => !isRight(one)), answers.find(isRight)]) {
    await look('question');
    await press(answer?.text ?? assert.fail());
    const texts = await look('answer');
    assert.equal(texts['What is happening'].replaceAll('\n', ' '), answer?.reply);
    assert.ok(texts.Lab.includes(lab.reading[0][0]), `${name} offers further reading`);
    if (answer && !isRight(answer)) await press('Back');
  }
  return problems;
}
