// A home page with a hero, for its tests and its benchmark.

export const HOME_PAGE = `<!doctype html><html lang="en"><title>Home</title><meta name="viewport" content="width=device-width">
<style>
  body { margin: 0; font: 20px system-ui; color: #f6e9f2; background: #220a26;
    --switchyard-running: #9468f5; --switchyard-reserved: #fdb88a; --switchyard-yours: #f762a8 }
  body.light { color: #14281f; background: #f7f3e8; --switchyard-running: #12806a; --switchyard-reserved: #f0b429; --switchyard-yours: #e2603b }
  main { display: grid; grid-template-columns: 1fr 2fr; align-items: center; padding: 32px }
  @media (width < 600px) { main { display: block; padding: 16px } }
  switch-yard { display: block; aspect-ratio: 4/3 }
  switch-yard:not(:defined) > * { display: none }
  a { color: inherit }
  footer { height: 300vh }
</style>
<script async src="{{site}}embed.js"></script>
<main><h1>Your name</h1><switch-yard hero><a slot="pin" data-target="rack:2" href="#work">My work</a></switch-yard></main>
<footer>Thanks for visiting.</footer>`;

/** @param {import('playwright-core').Worker} worker */
export const isHeroWorker = (worker) => /hero[/-]worker/.test(worker.url());

/**
 * Init scripts don't reach workers, so this runs a script in each hero's worker while it is still downloading its module.
 * @param {import('playwright-core').Page} page
 * @param {() => unknown} script
 */
export function prepareHeroWorkers(page, script) {
  // A worker may be gone by then.
  page.on('worker', (worker) => isHeroWorker(worker) && worker.evaluate(script).catch(() => {}));
}

/**
 * Draws the last frame of the small app for a screenshot.
 * @param {import('playwright-core').Worker} worker
 */
export function drawHero(worker) {
  return worker.evaluate(async () => {
    await new Promise(requestAnimationFrame);
    self.deferredDrawing?.draw();
    for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
  });
}
