// The JSON that tests exchange with the app, and what they add to `window`.

export type Intent = string | Record<string, unknown>;

/** `State` in src/host/exports.rs. */
export interface State {
  scenario: string;
  policy: string;
  policy_asked: string;
  /** The caption for the world as it is now. `captions` has the one on screen. */
  card: string;
  notice: string;
  seed: number;
  now_micros: number;
  speed: number;
  reached: number;
  pending: number;
  running: number;
  finished: number;
  requeued: number;
  backfilled: number;
  jobs: number;
  submitted: number;
  accepted: number;
  unanswered: number;
  busy: number;
  units: number;
  partitions: number;
  frames: number;
  playing: boolean;
  opening: boolean;
  backfill: boolean;
  done: boolean;
  digest: string | null;
  leader: string | null;
  term: number | null;
  replicas: { name: string; up: boolean; role: string | null; term: number; commit: number; last: number; applied: number }[];
  nodes: { name: string; up: boolean; fenced: boolean; state: string | null; running: number }[];
  violations: string[];
  waiting: [number, string][];
  import: { Read?: object; Failed?: object } | null;
  files: { name: string; standing: 'used' | 'unused' | 'refused' | 'unread'; role: string }[];
  reading: number | null;
  reading_preview: boolean;
  selected: string | Record<string, number | number[]> | null;
  baseline: { since_micros: number; at_micros: number; swapped: boolean; sentence: string; with: Course; without: Course } | null;
  planner: { stage: 'running' | 'canceled' | 'refused' | 'done'; words: string; question: string; cluster: string; command: string; answer: unknown; preliminary: { runs: number; total_runs: number; words: string } | null } | null;
  compare: { stage: 'idle' | 'running' | 'done'; words: string; command: string };
  findings: { stage: 'running' | 'stopped' | 'done'; words?: string; command?: string } | null;
  replay_check: { stage: 'running' | 'stopped' | 'done'; words?: string; fit?: 'good' | 'partial' | 'poor' } | null;
  incident: { number: string; step: string; ready: boolean } | null;
  lab: { name: string; step: string; ready: boolean } | null;
  hardware: { open: number | null; network: { job: number | null; flows: number } | null };
  captions: {
    title: string;
    body: string;
    /** Rectangles are left, top, right and bottom, in the app's logical pixels. */
    notes: { text: string; rect: number[] }[];
    subjects: { text: string; rect: number[] }[];
    labels: string[];
    placed_labels: { text: string; rect: number[] }[];
    dimmed: boolean;
    hover: string | null;
    ringed: number[];
    /** The caption band, if there is one. */
    bubbles: { text: string; rect: number[]; anchor: number[] }[];
  };
}

interface Course {
  waiting: number;
  running: number;
  idle: number;
  mean_wait_micros: number;
  healthy_jobs_hurt: number;
  digest: string;
}

declare global {
  interface Window {
    linesOf(parent: Element): string[];
    deferredDrawing?: { draw(): void; sceneCoverage(): number };
    locatedControl: { wasClicked: boolean };
    skipTime(milliseconds: number): void;
    endFramePause?(): void;
    nextFrame?(): Promise<unknown>;
    heldClock: { tick(milliseconds: number): void };
    timedFrames: { ms: number; calls: number }[];
    got: unknown[];
  }
}
