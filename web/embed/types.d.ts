// What connects <switch-yard> with its add-ons, which it loads only when an attribute asks for one.

import type { Problem, Status } from '../embed.js';

export interface Parts {
  root: ShadowRoot;
  /** The parent of the frame. */
  stage: HTMLElement;
  /** Shows a problem on the element, or hides it if the message is empty. */
  report(message: string): void;
  update(): void;
  post(message: object): void;
  /** Those that have no answer yet. */
  requests: ReadonlyMap<number, unknown>;
  /** Continues the run in a new frame, without a second `ready` event. */
  reopen(): void;
}

export interface AddOn {
  /** It may change the settings before the element applies them, and set `page` to the URL of another page for the frame. */
  update(settings: Record<string, string>): void;
  onStatus(status: Status): void;
  /** Rewords an error of the app in terms of the author's attributes. */
  explain?(problem: Problem): Problem;
  remove(): void;
}
