// The essay as a page. crates/interaction/figure/tests/figures/essay.rs checks its numbers. BROWSERS=chromium,firefox chooses the browsers.

import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { newTab, siteAddress, TIMEOUT_MS, useBrowser } from './harness/browser.mjs';
import { ENGINES } from './harness/engines.mjs';
import { AXE, axeFindings, layoutProblems } from './harness/figures.mjs';
import { serveHost } from './harness/host.mjs';
import { FULL, ownServer } from './harness/published.mjs';
import { preparedTab } from './harness/visit.mjs';

useBrowser();

const ARTEFACTS = new URL('../../artefacts/', import.meta.url);
const read = (/** @type {string} */ name) => readFileSync(new URL(`../../web/essay/${name}`, import.meta.url), 'utf8');
/** @type {[width: number, height: number, theme: 'light' | 'dark'][]} */
const SCREENS = [[360, 740, 'light'], [390, 844, 'dark'], [660, 900, 'light'], [1280, 720, 'light'], [3840, 2160, 'dark']];

for (const [width, height, colorScheme] of SCREENS) {
  test(`at ${width} pixels in the ${colorScheme} theme, nothing shifts or overlaps, and axe-core finds nothing`, FULL, async (t) => {
    const { page, errors } = await preparedTab(t, { settings: { viewport: { width, height }, colorScheme }, drawEveryFrame: true });
    await page.goto(`${await siteAddress()}essay/`);
    await page.evaluate(() => {
      Object(window).shifts = [];
      const record = (/** @type {PerformanceEntry} */ entry) => Object(window).shifts.push(Object(entry).sources.map((/** @type {{ node?: Element }} */ { node }) => node?.outerHTML?.slice(0, 80)));
      new PerformanceObserver((list) => list.getEntries().forEach(record)).observe({ type: 'layout-shift', buffered: true });
    });
    for (const figure of await page.locator('switch-yard[figure]').all()) {
      await figure.scrollIntoViewIfNeeded();
      await figure.locator('.clock').waitFor();
    }
    assert.deepEqual(await page.evaluate(layoutProblems, 10), []);
    assert.deepEqual(await page.evaluate(() => Object(window).shifts), []);
    await page.evaluate(AXE);
    assert.deepEqual(await page.evaluate(axeFindings), []);
    assert.deepEqual(errors, []);
  });
}

for (const name of (process.env.BROWSERS?.split(',') ?? Object.keys(ENGINES)).filter((name) => name !== 'chromium')) {
  test(`${name} lays it out without overlaps or findings too`, { timeout: 10 * TIMEOUT_MS, ...FULL }, async (t) => {
    const engine = await ENGINES[name](t);
    // WebDriver can't set the color scheme or make a window this narrow, so the essay gets its theme in a frame.
    const essay = (/** @type {string} */ theme) => read('index.html').replace('<head>', '<head><base href="/switchyard/essay/">').replace('"essay.css">', `"/${theme}.css"><script src="/axe.js"></script>`);
    const sheet = (/** @type {string} */ query) => read('essay.css').replace('(prefers-color-scheme: dark)', query).replaceAll('url(', 'url(/switchyard/essay/');
    const checks = `${AXE}\nwindow.check = async () => [...await (${layoutProblems})(5), ...await (${axeFindings})()];`;
    const files = { '/light': essay('light'), '/dark': essay('dark'), '/light.css': sheet('not all'), '/dark.css': sheet('all'), '/axe.js': checks };
    await engine.goto(await serveHost(t, '<body style="margin: 0"></body>', { files }));
    for (const [width, theme] of [[3840, 'light'], [360, 'dark'], [900, 'light']]) {
      const problems = await engine.evaluate(async ([width, theme]) => {
        const frame = Object.assign(document.createElement('iframe'), { width, height: innerHeight, src: `/${theme}`, frameBorder: 0 });
        document.body.replaceChildren(frame);
        await new Promise((resolve) => { frame.onload = resolve; });
        const found = await Object(frame.contentWindow).check();
        frame.contentDocument?.querySelector('#too-long')?.scrollIntoView();
        return found;
      }, [width, theme]);
      assert.deepEqual(problems, [], `${width} pixels, ${theme}`);
    }
    mkdirSync(ARTEFACTS, { recursive: true });
    writeFileSync(new URL(`essay-${name}.png`, ARTEFACTS), await engine.screenshot());
    assert.deepEqual(engine.problems, []);
  });
}

test('the old article leads to the essay, whose figures share one download and leave the app alone', async (t) => {
  const { address, requests } = await ownServer(t, {});
  const page = await newTab(t);
  await page.goto(`${address}examples/why-waiting.html`);
  await page.waitForURL(/essay/);
  await page.evaluate(() => Promise.all([...document.querySelectorAll('switch-yard')].filter(({ figure }) => figure).map((figure) => figure.load())));
  assert.deepEqual(requests.map(({ name }) => name).filter((name) => /\.wasm|^index|stills/.test(name)), ['engine/figures_bg.wasm']);
});

test('without JavaScript, each figure is a still picture', FULL, async (t) => {
  const page = await newTab(t, { javaScriptEnabled: false });
  await page.goto(`${await siteAddress()}essay/`);
  const widths = await page.locator('switch-yard[figure] img').evaluateAll((images) => images.map((image) => Object(image).naturalWidth));
  assert.deepEqual(widths, Array(7).fill(776));
});

test('the second essay replies to a guess beside it, and its figures work in a blog column and on a phone', async (t) => {
  const { page, errors } = await preparedTab(t, { settings: { viewport: { width: 660, height: 900 }, reducedMotion: 'reduce' }, drawEveryFrame: true });
  await page.goto(`${await siteAddress()}essay/beliefs/`);
  /** @type {(id: string, text: string) => Promise<void>} */
  const says = (id, text) => page.locator(`#${id} .sentence`, { hasText: text }).waitFor();
  /** @type {(name: string) => Promise<void>} */
  const press = (name) => page.getByRole('button', { name }).first().click();

  const covers = page.getByText('Make a guess, or show the answer').filter({ visible: true });
  assert.equal(await covers.count(), 4);
  await page.getByRole('radio', { name: 'Exact time limits' }).check();
  for (const left of [3, 2, 1]) {
    assert.equal(await covers.count(), left, 'a guess or a click uncovers one figure');
    await page.locator('.cover:visible').first().click();
  }
  const reply = await page.getByRole('status').getByText('No, it’s backfill.').boundingBox();
  const choices = await page.locator('#settings .guess').boundingBox();
  assert.ok(reply && choices && reply.y - choices.y - choices.height < 24);
  await page.locator('#levers').scrollIntoViewIfNeeded();
  await press('Favor large jobs');
  await says('levers', 'rises by 33%');
  await page.getByRole('radio', { name: 'All 11' }).check();
  await says('levers', 'rises by 127%');
  assert.match(await page.locator('#settings pre').textContent() ?? '', /embed\.js.*\n<switch-yard figure="levers" settings="example=slurm-lab"/);

  await page.locator('#padding').scrollIntoViewIfNeeded();
  await page.locator('#padding').getByRole('radio', { name: 'Exact' }).check();
  await says('padding', '01:10');
  await page.locator('#stall').scrollIntoViewIfNeeded();
  await page.getByRole('button', { name: 'Make state read-only' }).dblclick({ delay: 60 });
  await says('stall', 'rejects every new job');
  await page.locator('#blind').scrollIntoViewIfNeeded();
  await page.getByRole('slider', { name: 'Incidents' }).press('End');
  await says('blind', '0.204');
  await page.locator('#rotation').scrollIntoViewIfNeeded();
  await press('Roll back the key');
  await says('rotation', 'The keys match again');

  for (const width of [660, 360]) {
    await page.setViewportSize({ width, height: 900 });
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
    assert.deepEqual(await page.evaluate(layoutProblems, 4), [], `${width} pixels`);
  }
  await page.evaluate(AXE);
  assert.deepEqual(await page.evaluate(axeFindings), []);
  assert.deepEqual(errors, []);
});

test('both essays follow the default font size', FULL, async (t) => {
  const { page } = await preparedTab(t, { settings: { viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' } });
  await (await page.context().newCDPSession(page)).send('Page.setFontSizes', { fontSizes: { standard: 32 } });
  for (const path of ['essay/', 'essay/beliefs/']) {
    await page.goto((await siteAddress()) + path);
    const sizes = await page.evaluate(() => [getComputedStyle(document.body).fontSize, document.documentElement.scrollWidth <= innerWidth]);
    assert.deepEqual(sizes, ['36px', true], path);
  }
});
