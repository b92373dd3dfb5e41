// Decides when the hero draws: 30 times a second, more often after a click, and never at rest or out of view.

const CALM_MS = 1000 / 30;
/** A frame may come this much before it is due, because the times of frames jitter. */
const JITTER_MS = 1.5;
/** The full frame rate lasts this long after a click, which covers an election and the repair. */
const LIVELY_MS = 12_000;
/** Drawing goes on for this long after the last change, so that every animation can finish. */
const SETTLES_MS = 2000;

export class Frames {
  #draw;
  #request = 0;
  /** @type {number | undefined} When the last frame was drawn, unless there has been a break since. */
  #last;
  /** When the next calm frame is due. It advances evenly, whatever the time between the browser's frames. */
  #due = 0;
  #livelyUntil = 0;
  #awakeUntil = 0;
  #isEnabled = false;

  /** @param {(secs: number) => boolean} draw returns whether the scene is still moving */
  constructor(draw) {
    this.#draw = draw;
  }

  /** Call it after any change. @param {boolean} isEnabled whether a frame would be seen */
  wake(isEnabled) {
    this.#isEnabled = isEnabled;
    this.#awakeUntil = performance.now() + SETTLES_MS;
    if (isEnabled) this.#request ||= requestAnimationFrame(this.#tick);
    else this.#last = undefined;
  }

  useFullRate() {
    this.#livelyUntil = performance.now() + LIVELY_MS;
  }

  /** @param {number} time */
  #tick = (time) => {
    const now = performance.now();
    if (this.#isEnabled && (this.#last === undefined || now < this.#livelyUntil || time >= this.#due - JITTER_MS)) {
      if (this.#draw((time - (this.#last ?? time)) / 1000)) this.#awakeUntil = now + SETTLES_MS;
      const isOnSchedule = time >= this.#due - JITTER_MS && time < this.#due + CALM_MS;
      [this.#last, this.#due] = [time, (isOnSchedule ? this.#due : time) + CALM_MS];
    }
    if (this.#isEnabled && now < this.#awakeUntil) this.#request = requestAnimationFrame(this.#tick);
    else [this.#request, this.#last] = [0, undefined];
  };
}
