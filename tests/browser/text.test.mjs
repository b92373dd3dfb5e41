// The page's text is real text: it can be selected, found and translated, in any alphabet, and never turns into markup.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { PNG } from 'pngjs';
import { useBrowser } from './harness/browser.mjs';
import { AXE, axeFindings } from './harness/figures.mjs';
import { openLink } from './harness/links.mjs';
import { documented, FULL, ownServer, PUBLISHED } from './harness/published.mjs';
import { assertNoErrors, preparedTab, Visit, visitReady } from './harness/visit.mjs';

useBrowser();

const PAUSED = 'v=1&scene=cluster&paused=1';
const BACKFILL = JSON.parse(readFileSync(new URL('../../traces/labs/backfill.json', import.meta.url), 'utf8'));

/** A link to a lab that has `text` wherever an author can write. */
function labWith(/** @type {string} */ text) {
  const answers = [{ text: `1 ${text}`, reply: `Yes. ${text}` }, { text: `2 ${text}`, reply: `No. ${text}` }];
  const steps = [
    { id: 'guess', text: `${text}? ${text}`, start_at: '10 min', answers, point: [[{ node: 0 }, text]] },
    { id: 'see', text, reply: true, rows: [[text, text]], goals: [[text, 'waiting > 0']] },
  ];
  const lab = { lab: 1, title: text, scenario: BACKFILL.scenario, jobs: BACKFILL.jobs, steps, question: { text, answers }, reading: [[text, `https://example.org/${text}`]] };
  return `v=1&lab_file=${encodeURIComponent(JSON.stringify(lab))}`;
}

test('captions and terminal output can be selected, found and copied, and so can tables', FULL, async (t) => {
  const visited = await visitReady(t, { hash: `${PAUSED}&tab=terminal` });
  const { page } = visited;
  const copied = await page.evaluateHandle(() => {
    /** @type {(string | null)[]} */
    const all = [];
    addEventListener('copy', (event) => setTimeout(() => event.defaultPrevented || all.push(String(getSelection()).trim())), true);
    return all;
  });
  await visited.act({ enter: 'squeue' });
  for (const text of ['Break this simulated GPU cluster', 'JOBID']) {
    // The locator fails if the page has a second, invisible copy.
    await page.locator('#stage').getByText(text).click({ clickCount: 3, position: { x: 120, y: 8 } });
    await visited.settle();
    await page.keyboard.press('Control+c');
    await visited.frames(3);
    assert.ok((await copied.jsonValue()).at(-1)?.startsWith(text), text);
  }
  assert.ok(await page.evaluate(() => Object(window).find('watch it recover', false, false, true) && getSelection()?.anchorNode?.parentElement?.checkVisibility({ opacityProperty: true })));

  await visited.act({ enter: 'sacct' });
  await visited.fill('Command line', 'help\n');
  const scrolled = () => page.locator('.output-room').evaluate((block) => block.scrollTop);
  const end = await scrolled();
  await page.keyboard.press('PageUp');
  assert.ok(await scrolled() < end, 'Page Up scrolls the output');

  await visited.act({ open_tab: 'queue' });
  await visited.press('Copy table');
  const rows = (await page.evaluate(() => navigator.clipboard.readText())).trimEnd().split('\n').map((row) => row.split('\t'));
  const { pending, running, waiting } = await visited.state();
  assert.deepEqual([rows[0].slice(0, 3), rows[1][0], rows.length], [['Job', 'Team', 'GPUs'], String(waiting[0][0]), pending + running + 1]);
  assertNoErrors(visited);
});

test("a translator's text stays until the wording changes, and translated buttons work", FULL, async (t) => {
  const visited = await visitReady(t, { hash: 'v=1&lab=backfill&step=guess' });
  const { page } = visited;
  await visited.locate('Later');
  // Chrome wraps each text in a font element, and other translators replace whole elements with copies.
  await page.evaluate(() => {
    for (const element of document.querySelectorAll('.text :is(h2, p, button)')) {
      element.replaceChildren(Object.assign(document.createElement('font'), { textContent: element.textContent.toUpperCase() }));
      if (element.matches('button')) element.replaceWith(element.cloneNode(true));
    }
  });
  await page.setViewportSize({ width: 1300, height: 740 });
  await visited.settle();
  assert.match(await visited.text(), /^IF THE SMALL JOBS GO FIRST/m);
  await visited.press('LATER');
  await visited.untilText(/^Backfill lets small jobs[\s\S]*Turn on backfill/m);
  assert.doesNotMatch(await visited.text(), /LATER|SMALL/);
  assertNoErrors(visited);
});

test('a sentence stays translated while its numbers change', async (t) => {
  const { page } = await visitReady(t, { hash: 'v=1&scene=cluster&paused=1' });
  const seen = await page.evaluate(() => {
    const region = { id: '1', role: 'region', name: 'Test', box: [0, 0, 300, 100], attributes: {}, children: [] };
    return ['Wait: 9 of 20 min', 'Wait: 10 of 20 min', 'Wait: 11.5 of 21 min', 'Done in 21 min'].map((text) => {
      const content = { tag: 'p.sample', attributes: [], text, children: [] };
      window.switchyardShell.text.show(JSON.stringify({ scale: 1, arrangement: [], names: ['sample'], changed: [{ name: 'sample', key: '', content, region }] }));
      const shown = document.querySelector('.sample')?.textContent;
      // Like Chrome, wrap each new text in a font element.
      for (const element of document.querySelectorAll(':is(.sample, .sample *):not(font, [translate="no"])')) {
        for (const node of [...element.childNodes].filter((node) => node instanceof Text)) {
          node.replaceWith(Object.assign(document.createElement('font'), { textContent: node.data.toUpperCase() }));
        }
      }
      return shown;
    });
  });
  assert.deepEqual(seen, ['Wait: 9 of 20 min', 'Wait: 10 of 20 min', 'WAIT: 11.5 OF 21 MIN', 'Done in 21 min']);
});

test('other alphabets are laid out properly, and the browser draws them where text is painted', FULL, async (t) => {
  const visited = await visitReady(t, { settings: { reducedMotion: 'reduce' } });
  const { page } = visited;
  const pictures = new Set();
  for (const [text, direction] of [['Что будет', 'ltr'], ['Кто лидер', 'ltr'], ['GPU ماذا يحدث', 'rtl']]) {
    await openLink(visited, labWith(text));
    await visited.untilCaption(new RegExp(text));
    await visited.settle();
    assert.equal(await page.locator('.caption h2').getAttribute('dir'), direction);
    const [first, second] = [await visited.locate(`1 ${text}`), await visited.locate(`2 ${text}`)];
    assert.equal(first[0] > second[0], direction === 'rtl');
    await visited.shot('other-alphabets');
    // The note on the node is painted. Blanks or question marks would look the same for the first two.
    const { rect: [x, y, right, bottom] } = await visited.untilNote(new RegExp(text));
    const clip = { x: x + 8, y: y + 4, width: Math.min(40, right - x - 16), height: bottom - y - 8 };
    pictures.add((await page.screenshot({ clip })).toString('base64'));
  }
  assert.equal(pictures.size, 3);
  assertNoErrors(visited);
});

test('markup in a link, a lab or a command stays text under the documented policy', PUBLISHED, async (t) => {
  const markup = '"><i onclick=x()>&lt;';
  const [policy] = documented('Content security policy');
  const headers = (/** @type {string} */ _, /** @type {string} */ address) => ({ 'Content-Security-Policy': policy.replaceAll('https://example.org/switchyard/', address).replaceAll('\n', ' ') });
  const { address } = await ownServer(t, { headers });
  const { page, errors } = await preparedTab(t);
  await page.route('**/labs/index.json', (route) => route.fulfill({ json: [{ name: markup, title: markup, about: markup, chapter: 'Raft' }] }));
  await page.route('**/labs/glossary.json', (route) => route.fulfill({ json: [[markup, markup, markup]] }));
  await page.goto(`${address}#${labWith(markup)}`);
  const visited = new Visit(page, errors);
  const showsIn = async (/** @type {string[]} */ ...selectors) => {
    for (const selector of selectors) await page.locator(selector, { hasText: markup }).first().waitFor();
    assert.equal(await page.locator('i, [onclick]').count(), 0);
  };
  await showsIn('.caption h2', '.caption p', '.steps button');
  assert.equal(await page.title(), `${markup} – Switchyard`);
  await visited.press(`2 ${markup}`);
  await showsIn('.verdict .small', '.verdict .reply', '.worksheet th', '.worksheet td', '.goal');
  await visited.press('Test yourself');
  await visited.press(`1 ${markup}`);
  await showsIn('.choice', '.worksheet a');
  await visited.act({ open_tab: 'terminal' });
  await visited.act({ enter: markup });
  await showsIn('.terminal');
  await visited.act({ show_page: 'learn' });
  await showsIn('.next h3', '.chapter a');
  await visited.press('Glossary');
  await showsIn('dt', 'dd a');
  await visited.act({ show_page: 'scenes' });
  await page.waitForFunction(() => document.querySelector('.scenes')?.querySelector('img')?.naturalWidth);
  assertNoErrors(visited);
});

test('an exported picture has its caption', FULL, async (t) => {
  const visited = await visitReady(t, { hash: PAUSED, drawEveryFrame: true, settings: { viewport: { width: 640, height: 360 }, colorScheme: 'dark' } });
  const box = await visited.page.locator('.caption h2').boundingBox();
  assert.ok(box);
  const download = visited.page.waitForEvent('download');
  for (const intent of ['open', { save: 'scene' }]) await visited.act({ export: intent });
  const { data, width } = PNG.sync.read(readFileSync(await (await download).path()));
  let ink = 0;
  for (let y = Math.ceil(box.y); y < box.y + box.height; y += 1) {
    for (let x = Math.ceil(box.x); x < box.x + box.width; x += 1) ink += Number(data[4 * (y * width + x)] > 128);
  }
  assert.ok(ink > 0.1 * box.width * box.height, `${ink} light pixels`);
});

test('axe-core finds nothing, and no text is cut off, from a phone to 4K', FULL, async (t) => {
  const visited = await visitReady(t, { settings: { reducedMotion: 'reduce' } });
  const { page } = visited;
  await page.evaluate(AXE);
  const links = [
    'scene=cluster&i=600:crash_node:n26,600:crash_node:n27,601:partition:A.B.n0.n1.n2.n3.n4.n9.n17.n23&t=611&paused=1&tab=terminal',
    'lab=backfill&step=see&path=n,a0,b0,n,n', 'incident=4711&paused=1',
    'scene=cluster&present=election', ...['learn', 'glossary', 'scenes', 'files'].map((name) => `page=${name}`),
  ];
  const findings = [];
  for (const link of links) {
    await openLink(visited, `v=1&${link}`);
    // The second size is a laptop at 200% zoom.
    for (const [width, height, colorScheme] of /** @type {const} */ ([[360, 640, 'light'], [640, 360, 'dark'], [3840, 2160, 'light']])) {
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ colorScheme });
      await visited.frames(10);
      const cut = await page.locator('.text').evaluateAll((blocks) => blocks
        .filter((block) => block.scrollWidth > block.clientWidth + 1 || block.matches(':is([data-block="caption"], [data-block="steps"])[tabindex]'))
        .map((block) => `the ${block.dataset.block} is cut off`));
      findings.push(...[...cut, ...await page.evaluate(axeFindings)].map((finding) => `${link} at ${width}: ${finding}`));
    }
  }
  assert.deepEqual(findings, []);
});
