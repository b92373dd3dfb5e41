// A framed page stops while it is out of view: its animation frames are held back. Browsers do that only for frames of
// another origin, and not all of them. Workers get their requests from animation frames, so they come to rest too.

const UNSEEN_FRAME_MS = 16;
/** A frame of another site that its host hides by CSS gets no more frames, and the observer does not say so. */
const OVERDUE_MS = 1000;

/** @type {Map<number, FrameRequestCallback>} the callbacks that have not run yet */
const waiting = new Map();
/** @type {Set<() => boolean>} */
const reasons = new Set();
let intersects = true;
let wasAway = false;
let timer = 0;
let lastRun = 0;

document.addEventListener('visibilitychange', () => { wasAway ||= document.hidden; });

export function isInSight() {
  return intersects && !document.hidden;
}

/** Whether the page was in view all the time since the last call. */
export function stayedInSight() {
  const stayed = !wasAway;
  wasAway = !isInSight();
  return stayed && !wasAway;
}

/**
 * Out of view, frames come by a timer as long as `isNeeded()`. Call it again when that may have become true.
 * @param {() => boolean} isNeeded
 */
export function runWhile(isNeeded) {
  reasons.add(isNeeded);
  runUnseen();
}

function runUnseen() {
  if (timer !== 0 || ![...reasons].some((isNeeded) => isNeeded())) return;
  timer = window.setTimeout(() => {
    timer = 0;
    if (isInSight() && performance.now() - lastRun < OVERDUE_MS) runUnseen();
    else runAll(performance.now());
  }, UNSEEN_FRAME_MS);
}

/** @param {number} now */
function runAll(now) {
  for (const id of [...waiting.keys()]) run(id, now);
}

/**
 * @param {number} id
 * @param {number} now
 */
function run(id, now) {
  const callback = waiting.get(id);
  waiting.delete(id);
  callback?.(now);
  lastRun = performance.now();
}

/** @param {Element} stage */
export function stopOutOfSight(stage) {
  // A frame of another site that starts hidden gets no word from the observer at all.
  intersects = false;
  const request = window.requestAnimationFrame.bind(window);
  const cancel = window.cancelAnimationFrame.bind(window);
  window.requestAnimationFrame = (callback) => {
    /** @type {number} */
    const id = request((now) => isInSight() && run(id, now));
    waiting.set(id, callback);
    runUnseen();
    return id;
  };
  window.cancelAnimationFrame = (id) => {
    waiting.delete(id);
    cancel(id);
  };
  const onChange = () => {
    wasAway ||= !isInSight();
    document.documentElement.toggleAttribute('data-unseen', !isInSight());
    if (isInSight()) request(runAll);
    else runUnseen();
  };
  new IntersectionObserver((entries) => {
    intersects = entries.at(-1)?.isIntersecting ?? intersects;
    onChange();
  }).observe(stage);
  document.addEventListener('visibilitychange', onChange);
  // A host may wait for the start of a figure that nobody sees yet.
  runWhile(() => !document.documentElement.matches('[data-ready], [data-failed]'));
}
