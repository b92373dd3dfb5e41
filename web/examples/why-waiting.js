// Ties the passages of each section to its figure. The reader moves time; all that is marked or filled in follows the figure's state.

/** @import { Job, State } from '../embed.js' */

/** How far down the room for text the reader's eyes are taken to be, in pixels. */
const READING_LINE = 120;

/** @param {number} t */
const clock = (t) => [t / 3600, (t / 60) % 60].map((part) => String(Math.floor(part)).padStart(2, '0')).join(':');

/** @param {Job} job @param {number} now */
function outcome({ state, started, submitted }, now) {
  if (started === null) return `Still pending at ${clock(now)}.`;
  const start = `Started at ${clock(started)}, after ${Math.round((started - submitted) / 60)} minutes in the queue.`;
  if (state === 'timeout') return `${start} It timed out before finishing.`;
  return state === 'completed' ? `${start} It completed.` : start;
}

/**
 * The texts of the elements with `data-live`.
 * @param {State & { private: false }} state
 * @returns {Record<string, string>}
 */
function readout({ t, selectedJob: job, queue, pending, idleNodes, nodes }) {
  const texts = { clock: clock(t), cluster: `${idleNodes} of ${nodes} nodes idle · ${pending} pending` };
  if (!job) return { ...texts, why: 'Click a pending job to see why it’s waiting, or click a step to return to your job.' };
  const place = queue.findIndex(({ id }) => id === job.id) + 1;
  const status = place > 0 ? `number ${place} in the queue` : job.state;
  return { ...texts, job: `Job ${job.id}: ${status} · limit ${job.limit / 60} min`, reason: job.reason ?? '', why: job.why ?? outcome(job, t) };
}

/** @param {HTMLElement} section */
function connect(section) {
  const [figure] = section.getElementsByTagName('figure');
  const [yard] = figure.getElementsByTagName('switch-yard');
  const [slider] = figure.getElementsByTagName('input');
  const [play] = figure.getElementsByTagName('button');
  const passages = [...section.getElementsByTagName('li')];
  const story = yard.getAttribute('state') ?? '';
  const yourJob = new URLSearchParams(story).get('sel');
  /** @type {HTMLElement | null} The experiment that is shown instead of the story. */
  let experiment = null;
  let hasStrayed = false;
  let reading = passages[0];
  let openRequests = 0;

  /** @param {Record<string, string>} texts */
  function fill(texts) {
    for (const slot of figure.querySelectorAll('[data-live]')) slot.textContent = texts[slot.getAttribute('data-live') ?? ''] ?? '';
  }

  /** @param {Error} error */
  const explain = (error) => fill({ why: error.message });

  /** @param {Promise<State>} request */
  async function ask(request) {
    openRequests += 1;
    const answer = await request.catch(explain);
    openRequests -= 1;
    if (answer) show(answer);
    return answer;
  }

  /** Of a repeated key in a link, the last counts. @param {number} t */
  function goTo(t) {
    const restores = experiment || hasStrayed;
    [experiment, hasStrayed] = [null, false];
    if (yard.current?.playing && openRequests === 0) ask(yard.pause());
    return ask(restores ? yard.setState(`${story}&t=${t}`) : yard.seek(t));
  }

  /** Where the room for text begins: below the figure, unless that stands beside it. */
  function textTop() {
    return figure.offsetWidth < section.offsetWidth || getComputedStyle(figure).position !== 'sticky' ? 0 : figure.offsetHeight;
  }

  function passageBeingRead() {
    const line = textTop() + READING_LINE;
    return passages.filter((passage) => passage.getBoundingClientRect().top < line).at(-1) ?? passages[0];
  }

  function isInView() {
    const { top, bottom } = figure.getBoundingClientRect();
    return bottom > 0 && top < innerHeight;
  }

  /** Scrolling alone loads no figure: the element decides that, by the reader's preferences. */
  function followReader() {
    if (yard.status !== 'ready' || !isInView() || passageBeingRead() === reading) return;
    reading = passageBeingRead();
    goTo(Number(reading.dataset.t));
  }

  /** @param {Element | null | undefined} text */
  function reveal(text) {
    if (!text || !isInView()) return;
    const { top, bottom } = text.getBoundingClientRect();
    if (top < textTop() || bottom > innerHeight) scrollBy(0, top - textTop() - 8);
    // The reader did not scroll, so time stays.
    reading = passageBeingRead();
  }

  /** @param {State} state */
  function show(state) {
    play.textContent = state.playing ? 'Pause' : 'Play';
    if (openRequests === 0) hasStrayed = state.private || `job:${state.selectedJob?.id}` !== yourJob;
    if (state.private) return fill({ why: 'This simulation is using your file. Click a step to return to the article.' });
    if (state.seeking) return;
    fill(readout(state));
    const current = experiment ?? passages.filter((passage) => Number(passage.dataset.t) <= state.t).at(-1);
    const before = section.querySelector('[aria-current]');
    if (current !== before) {
      before?.removeAttribute('aria-current');
      current?.setAttribute('aria-current', 'step');
      if (state.playing && openRequests === 0 && figure.getBoundingClientRect().top >= 0) reveal(current);
    }
    // An answer to an earlier seek must not pull the slider from under the reader's finger.
    if (openRequests > 0) return;
    slider.valueAsNumber = state.t;
    slider.ariaValueText = clock(state.t);
    if (state.playing && state.t >= Number(slider.max)) goTo(Number(slider.max));
  }

  yard.addEventListener('state', ({ detail }) => show(detail));
  yard.addEventListener('ready', ({ detail }) => {
    // The passages take the place of the figure's own captions.
    yard.command({ name: 'setCaptions', on: false }).catch(explain);
    show(detail);
    if (openRequests === 0) followReader();
  });
  addEventListener('scroll', followReader, { passive: true });
  // A click counts for more than the scrolling that led to it.
  section.addEventListener('click', () => { reading = passageBeingRead(); });
  slider.addEventListener('input', () => goTo(slider.valueAsNumber));
  slider.addEventListener('change', () => reveal(passages.filter((passage) => Number(passage.dataset.t) <= slider.valueAsNumber).at(-1)));
  play.addEventListener('click', () => {
    if (yard.current?.playing) return ask(yard.pause());
    if (experiment || slider.value === slider.max) {
      goTo(Number(slider.min));
      reveal(passages[0]);
    }
    return ask(yard.play());
  });
  for (const passage of passages) passage.addEventListener('click', () => goTo(Number(passage.dataset.t)));
  // The browser does not know that the figure covers a focused button.
  for (const button of section.querySelectorAll(':is(li, aside) button')) {
    button.addEventListener('focus', () => button.matches(':focus-visible') && reveal(button.parentElement));
  }
  for (const output of section.getElementsByTagName('output')) {
    const button = output.previousElementSibling;
    button?.addEventListener('click', async () => {
      experiment = output.parentElement;
      const state = await ask(yard.setState(`${story}&${button.getAttribute('data-link')}`));
      // A request that gave way to a later one gets that one's answer.
      if (experiment === output.parentElement && state && !state.private && state.selectedJob) output.value = outcome(state.selectedJob, state.t);
    });
  }
}

customElements.whenDefined('switch-yard').then(() => document.querySelectorAll('section').forEach(connect));
