// The exports of `crates/js`, for which wasm-bindgen writes core.js. They are internal.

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

export interface Functions {
  has(name: 'priority' | 'priorityIsFixed' | 'nodeScore' | 'schedule'): boolean;
  beginReplay(): void;
  priority(job: string): Float64Array;
  nodeScore(job: string, node: string): number;
  schedule(cluster: ClusterView): void;
}

export class ClusterView {
  pending(): string;
  running(): string;
  nodes(): string;
  idle_gpus(): number;
  idle_cpus(): number;
  idle_memory_gib(): number;
  now_minutes(): number;
  nodes_of(job: bigint): string;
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
