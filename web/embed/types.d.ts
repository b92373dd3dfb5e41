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
}

export interface AddOn {
  /** It may change the settings before the element applies them. */
  update(settings: Record<string, string>): void;
  onStatus(status: Status): void;
  /** Rewords an error of the app in terms of the author's attributes. */
  explain?(problem: Problem): Problem;
  remove(): void;
}
