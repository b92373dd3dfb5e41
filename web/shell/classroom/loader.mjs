// Stands in for the tools of main.mjs, which are only downloaded when a teacher or a student needs them.

import { make } from '../make.mjs';
import { options, setOptions } from '../options.mjs';
import { build } from '../site.mjs';
import { assignmentIn, carry } from './address.mjs';
import { load } from './service.mjs';
import { attempt, button, showBar } from './widgets.mjs';

/** @typedef {typeof import('./main.mjs')} Tools */

/** @type {Tools | undefined} */
let tools;
/** @type {Promise<Tools> | undefined} */
let loading;

/** The published site has a classic script, because a module needs CORS in a sandboxed frame. @returns {Promise<Tools>} */
function download() {
  if (!build.classroom) return import('./main.mjs');
  return new Promise((resolve, reject) => {
    const onload = () => (window.switchyardClassroom ? resolve(window.switchyardClassroom) : reject());
    document.head.append(make('script', { src: build.classroom, className: 'data', onload, onerror: reject }));
  });
}

/** Calls that wait for the download keep their order. @param {(tools: Tools) => unknown} call */
async function withTools(call) {
  loading ??= download().catch(() => {
    loading = undefined;
    throw new Error('Couldn’t download the classroom tools. Check your connection and try again, or reload the page.');
  });
  tools ??= await loading;
  return call(tools);
}

/** @param {(tools: Tools) => unknown} call */
const run = (call) => attempt(() => withTools(call));

/** Passes on news from the app, which is no reason to start the download. @param {(tools: Tools) => unknown} call */
function tell(call) {
  if (loading) run(call);
}

/** The functions that the app calls. */
export const classroom = {
  assign: () => run((tools) => tools.assign()),
  record: () => run((tools) => tools.record()),
  handOut: () => run((tools) => tools.handOut()),
  /** @param {string} [file] */
  editLab: (file) => run((tools) => tools.editLab(file)),
  /** @type {Tools['isAssigned']} */
  isAssigned: (file) => tools?.isAssigned(file) ?? false,
  /** @type {Tools['assignedScript']} */
  assignedScript: (file, step) => tools?.assignedScript(file, step),
  leftLab: () => tell((tools) => tools.leftLab()),
  /** @type {Tools['played']} */
  played: (...move) => tell((tools) => tools.played(...move)),
};

export const isClassOpen = () => Boolean(document.getElementById('class'));

/** @param {import('./uploads.mjs').Named[]} files */
export const collectHandIns = (files) => run((tools) => tools.collect(files));

/** @param {string} link @param {boolean} showsLabs */
function openAssignment(link, showsLabs) {
  const assignment = assignmentIn(link);
  if (!assignment) return;
  // The app may rewrite the address before the download ends.
  carry(assignment);
  // Labs need the editor and the other panels that an embed hides.
  setOptions({ controls: 'full' });
  withTools((tools) => tools.openAssignment(link, showsLabs)).catch(({ message }) => {
    showBar('Assignment', make('p', { role: 'alert', className: 'wraps' }, message), button('Try again', () => openAssignment(link, true)));
  });
}

/** Opens the assignment in the address, and resumes whatever this tab was doing before a reload. */
export function watchClassroom() {
  // The frames of a page share their session storage, so a frame only goes by its address.
  const stored = (/** @type {string} */ key) => (options.framed ? null : load('sessionStorage', key));
  if (stored('draft')) run((tools) => tools.resumeEditing());
  if (options.hero) return;
  const view = stored('class-view');
  if (view) run((tools) => tools.resumeClass(view));
  const follow = () => openAssignment(location.hash, !/&(lab|lab_file|z|t|page)=/.test(location.hash));
  if (assignmentIn(location.hash)) follow();
  else openAssignment(stored('assignment') ?? '', false);
  addEventListener('hashchange', follow);
}
