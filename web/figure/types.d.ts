// The JSON that crates/interaction/figure/src/changes.rs writes. Times are simulated seconds.

export interface Control {
  label: string;
  style: 'switch' | 'choice' | 'slider';
  options: string[];
  chosen: number;
  /** The first and last option with which the reader's job fits. */
  fits: [number, number] | null;
}

export interface Outline {
  from: number;
  until: number;
  pictured: number;
  speed: number;
  /** How long an action takes to have its effect. */
  settle: number;
  controls: Control[];
}

export interface Shape {
  key: string;
  name: string;
  attributes: Record<string, string>;
  /** The class and the text of each part of a label. */
  spans: [string, string][];
}

export interface Target {
  rect: [left: number, top: number, width: number, height: number];
  state: string;
  action: string;
}

/** The part of a drawing that has a time axis. */
export interface Plot {
  left: number;
  width: number;
  bottom: number;
  from: number;
  until: number;
}

export interface Changes {
  headline: string;
  detail: string;
  alt: string;
  clock: string;
  plot: Plot | null;
  killable: string;
  button: string | null;
  secondButton: string | null;
  shapes: Shape[];
  order: string[] | null;
  targets: Target[] | null;
}
