// The exports of `crates/js`, for which wasm-bindgen writes core.js. They are internal.

import type { Job, Node } from './api.js';

export default function init(options: { module_or_path: Response | BufferSource }): Promise<unknown>;

/** Strings are JSON, except for keys, paths and names. */
export class Simulation {
  set(key: string, value: string): void;
  file(path: string, contents: Uint8Array): void;
  scheduler(name: string, functions: Functions): void;
  jobs(): string;
  replay(): string;
  compare(): string;
  whatIf(changes: string[]): string;
  forecast(): string;
  cluster(): Cluster;
  free(): void;
}

export class Cluster {
  advance(duration: string): void;
  finish(): void;
  inject(action: string): void;
  copy(): Cluster;
  notes(): string;
  state(): string;
  jobs(): string;
  nodes(): string;
  events(): string;
  free(): void;
}

export interface Builders {
  /** `names` are the table's extra columns, and `hidden` are those that a scheduler may not read. */
  forTable(names: string[], hidden: string[]): JobBuilder;
  node(numbers: Float64Array): Node;
}

export interface JobBuilder {
  /** `cells` has one value for each extra column, and then the job's ID in the table. */
  job(numbers: Float64Array, team: string, user: string, qos: string, partition: string, cells: Job['columns'][string][]): Job;
}

export interface Functions {
  builders: Builders;
  has(name: 'priority' | 'priorityIsFixed' | 'nodeScore' | 'schedule'): boolean;
  beginReplay(): void;
  priority(job: Job): number[];
  nodeScore(job: Job, node: Node): number;
  schedule(cluster: ClusterView): void;
}

export class ClusterView {
  pending(): Job[];
  running(): Job[];
  nodes(): Node[];
  idle_gpus(): number;
  idle_cpus(): number;
  idle_memory_gib(): number;
  now_minutes(): number;
  nodes_of(job: bigint): Node[];
  fits(job: bigint, nodes?: Uint32Array): boolean;
  start(job: bigint, nodes?: Uint32Array): void;
  preempt(job: bigint): void;
  suspend(job: bigint): void;
  wake_in(minutes: number): void;
  free(): void;
}

export function version(): string;

/** A figure of `web/figure/`, in figures.js and full.js. Structured values are JSON, whose types are in `web/figure/types.d.ts`. */
export class LiveFigure {
  static described(attributes: string): LiveFigure;
  /** Only in the full module. */
  static lab(attributes: string): string | undefined;
  /** Only in the full module. */
  static shared(attributes: string, labFile?: string): LiveFigure;
  outline(): string;
  frame(at: number, width: number, height: number, stretch: number): string;
  choose(control: number, option: number): void;
  act(at: number, label: string): boolean;
  work(): boolean;
  reset(): void;
  link(at: number): string | undefined;
  free(): void;
}
