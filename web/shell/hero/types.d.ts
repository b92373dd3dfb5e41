// What connects the hero's frame, its worker and its module.

import type { State } from '../../embed.js';
import type { ModuleFile } from '../download.mjs';

/** crates/scene/hero/src/app.rs describes these. */
export interface HeroApp {
  attach(context: WebGL2RenderingContext): void;
  set_view(width: number, height: number, density: number, isDark: boolean, reducesMotion: boolean): void;
  set_playing(isPlaying: boolean): void;
  set_speed(speed: number): void;
  receive(json: string): void;
  update(secs: number): boolean;
  paint(secs: number, busySecs: number, level?: number): void;
  moved_pins(): string | undefined;
  /** A `Report` as JSON. */
  report(): string;
}

export type Report = [State, events: object[]];

export interface View {
  width: number;
  height: number;
  density: number;
  isInSight: boolean;
  reducesMotion: boolean;
}

export interface Opening {
  file: ModuleFile;
  link: string;
  /** The link from which the run starts over. */
  start: string;
}

export interface ToWorker {
  open?: Opening;
  view?: View;
  canvas?: OffscreenCanvas;
  fromHost?: { target?: string; message?: { pins?: string[]; click?: unknown; theme?: string; displayScale?: number } };
}
