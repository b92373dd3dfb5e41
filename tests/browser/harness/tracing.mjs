// Measures frames in CPU time, which other work on the machine affects much less than elapsed time.

/**
 * The main thread's CPU time for the longest animation frame during `work`, in milliseconds.
 * @param {import('playwright-core').Browser} browser
 * @param {import('./visit.mjs').Visit} visit
 * @param {() => Promise<unknown>} work
 */
export async function longestFrame(browser, visit, work) {
  // The app publishes its state for 30 frames after a request, which a visitor doesn't pay for.
  await visit.frames(32);
  await browser.startTracing(visit.page, { categories: ['devtools.timeline'] });
  await work();
  /** @type {{ traceEvents: { name: string, tdur?: number }[] }} */
  const { traceEvents } = JSON.parse((await browser.stopTracing()).toString());
  const micros = traceEvents.flatMap(({ name, tdur }) => (name === 'FireAnimationFrame' && tdur ? [tdur] : []));
  if (micros.length === 0) throw new Error('the trace has no frame with a CPU time');
  return Math.max(...micros) / 1000;
}
