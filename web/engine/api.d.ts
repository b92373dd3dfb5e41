// Switchyard as a library: a deterministic simulator of GPU clusters and their schedulers.
// Each call runs on the calling thread, so use a web worker for long ones.

/** Loads the jobs of a trace, or generates them. The table can be changed and passed back as a `trace`. */
export function jobs(settings: Settings): Promise<Jobs>;
/** Runs jobs under one policy, like `switchyard replay`. */
export function replay(settings: Settings): Promise<Replay>;
/** Runs the same jobs under several policies, like `switchyard compare`. */
export function compare(settings: CompareSettings): Promise<Comparison>;

/** Runs the same jobs with and without some changes, like `switchyard compare --what-if`. */
export function whatIf(settings: WhatIfSettings): Promise<WhatIf>;
/** Predicts when the pending jobs of a real cluster will start, like `switchyard now`. */
export function forecast(settings: ForecastSettings): Promise<Forecast>;
/** Builds a live cluster at time zero, from the settings of a replay or from a `scenario`. */
export function cluster(settings: Settings & { scenario?: InputFile | object }): Promise<Cluster>;
/** Fetches a file from a URL, or in Node.js, reads it from a path. */
export function file(location: string | URL): Promise<FileContents>;

/** A file in memory. Other files refer to it by its name. */
export interface FileContents {
  name: string;
  contents: string | Uint8Array | ArrayBuffer;
}

/** Any setting that names a file on the command line takes one of these. */
export type InputFile = FileContents | Promise<FileContents> | Blob;

/** The flags of the `switchyard` command, with `_` in place of `-`. */
interface CommonSettings {
  /** One or more files, an array of jobs, or an object of columns. */
  trace?: InputFile | InputFile[] | object[] | Record<string, ArrayLike<unknown>>;
  /** A synthetic workload, such as `yard:500:1`. */
  generate?: string;
  /** A policy's name, with modifiers as in `easy+order=shortest`. The default is `easy-machine`, or a Kubernetes dump's own scheduler. */
  policy?: string;
  /** The text of a Rhai script. */
  script?: string | InputFile;
  /** Files that other files refer to, such as a `gres.conf` or a scenario's trace. */
  files?: InputFile[];
  [setting: string]: unknown;
}

/** The settings of a single run. */
export interface Settings extends CommonSettings {
  /** Replaces parts of the policy. */
  scheduler?: Priority | Scheduler;
}

/** The settings of `whatIf`, which describe the baseline. */
export interface WhatIfSettings extends Settings {
  /** One or more of `KEY=VALUE`, such as `'nodes=+8'`. A file that a change names must be among `files`. */
  changes: string | string[];
}

/** The settings of `compare`. */
export interface CompareSettings extends CommonSettings {
  /** Their names, with the baseline first. */
  policies?: string | string[];
  /** One workload for each, such as `'0..9'` or `[1, 4, 7]`. */
  seeds?: string | number[];
  /** Each policy also runs with each of these. Each run gets a deep copy of an object, so keep any state in its properties. */
  scheduler?: Priority | Scheduler | (Priority | Scheduler)[];
}

/** The flags of `switchyard now`, with `_` in place of `-`. */
export interface ForecastSettings {
  /** A Slurm snapshot or a kubectl dump. */
  snapshot: InputFile | InputFile[];
  files?: InputFile[];
  [setting: string]: unknown;
}

/** What a call throws, unless your scheduler threw something or an argument has the wrong type. */
export interface EngineError extends Error {
  kind: 'setting' | 'input' | 'scheduler' | 'internal';
}

/** Orders the queue, highest first. In an array, each item breaks the ties of those before it. */
export type Priority = (job: Job) => number | readonly (number | boolean)[];

/** Up to three functions that replace parts of a policy. A run is only reproducible if these functions depend on nothing but their arguments. */
export interface Scheduler {
  priority?: Priority;
  /** Places each job on the nodes with the highest scores. */
  nodeScore?(job: Job, node: Node): number;
  /** Starts and preempts jobs, in place of the policy's backfill rule. */
  schedule?(cluster: ClusterView): void;
  /** Whether `priority` ignores `pending_minutes`, so that one call for each job is enough. */
  priorityIsFixed?: boolean;
  /** Results call the combination `POLICY+NAME`. */
  name?: string;
}

/** A pending or running job. Its resources are totals over all its nodes. */
export interface Job {
  /** The job's ID. */
  id: number;
  /** Its GPUs, on all nodes together. */
  gpus: number;
  /** Its CPUs, on all nodes together. */
  cpus: number;
  /** Its memory in GiB, on all nodes together. */
  memory_gib: number;
  /** The fewest nodes that it fits on, or the nodes that it runs on. */
  nodes: number;
  /** How long it has been pending, or was pending before it started. */
  pending_minutes: number;
  /** Its time limit. */
  limit_minutes: number;
  /** How much of its time limit is left. */
  remaining_minutes: number;
  /** The account that submitted it. */
  team: string;
  /** The user who submitted it. */
  user: string;
  /** The attempt number, starting at 1. */
  attempt: number;
  /** When it was submitted, on the clock of `ClusterView.now_minutes`. */
  submit_minutes: number;
  /** Whether it is running. */
  is_running: boolean;
  /** How long it has been running since the scheduler last started it. */
  running_minutes: number;
  /** How long it has run, in all of its attempts. */
  attained_minutes: number;
  /** Its attained service: `attained_minutes` times its GPUs. */
  attained_gpu_minutes: number;
  /** The name of its QOS, or an empty string. */
  qos: string;
  /** The name of its partition, or an empty string. */
  partition: string;
  /** Its own ID in the input table, or `id` if it has none. */
  input_id: number | string;
  /** Its cells in the columns of the input table that the reader doesn't use. `job.name` stands for `job.columns.name`. */
  columns: Record<string, number | string | boolean | null>;
}

/** The unused resources of a node or of the cluster. */
interface Idle {
  /** The GPUs that no job uses. */
  readonly idle_gpus: number;
  /** The CPUs that no job uses. */
  readonly idle_cpus: number;
  /** The memory that no job uses, in GiB. */
  readonly idle_memory_gib: number;
}

/** A node that is in service. */
export interface Node extends Idle {
  /** Its position in the cluster, starting at 0. */
  id: number;
  /** The position of its rack, starting at 0. */
  rack: number;
  /** All of its GPUs. */
  gpus: number;
  /** All of its CPUs. */
  cpus: number;
  /** All of its memory, in GiB. */
  memory_gib: number;
}

/** A node, its ID, or several of those. */
export type Nodes = Node | number | readonly (Node | number)[];

/** The queue, the running jobs and the nodes. It is only valid during one call of `schedule`. */
export interface ClusterView extends Idle {
  /** The jobs that could start, in queue order. */
  readonly pending: Job[];
  /** The running jobs, starting with the one that reaches its time limit first. */
  readonly running: Job[];
  /** The nodes that are in service. */
  readonly nodes: Node[];
  /** The simulated time. */
  readonly now_minutes: number;
  /** The nodes that a job runs on. */
  nodes_of(job: Job): Node[];
  /** Whether the job is pending, and the nodes have room for it now. */
  fits(job: Job, nodes?: Nodes): boolean;
  /** Starts a pending job, on these nodes if given, or throws if it doesn't fit. */
  start(job: Job, nodes?: Nodes): void;
  /** Stops a running job and requeues it. It loses the work that no checkpoint has saved. */
  preempt(job: Job): void;
  /** Stops a running job and requeues it, free of cost. It resumes where it left off. */
  suspend(job: Job): void;
  /** Asks for another call of `schedule` after this time, even if nothing happens. */
  wake_in(minutes: number): void;
}

/** Every result has notes. */
interface WithNotes {
  /** What was assumed, skipped or ignored. */
  notes: string[];
}

/** Every metric that applies, by its ID, such as `mean_pending_s`. The waits are `null` if no job started. */
export type Metrics = Record<string, number>;

/** The result of `jobs`. */
export interface Jobs extends WithNotes {
  /** One row for each job, with times in seconds. */
  table: ({ job_id: number; submit: number; runtime: number; limit: number | null; gpus: number; cpus: number } & InputColumns & Record<string, unknown>)[];
}

/** The columns that join a result to its input. */
interface InputColumns {
  /** The job's own ID, if the input has an ID column. */
  input_id?: number | string | null;
  /** The position of its row, starting at 0, if the input is a table. */
  input_row?: number | null;
  /** Its submission in ISO 8601, if the input has dates. */
  submitted_at?: string | null;
}

/** The columns that a replay and a live cluster have for each job. */
interface JobRow extends InputColumns {
  job_id: number;
  attempt: number;
  user: string;
  account: string;
  gpus: number;
  cpus: number;
  limit_s: number;
  submit_s: number;
  end_s: number | null;
  started_at?: string | null;
  ended_at?: string | null;
  backfilled: boolean;
  state: 'pending' | 'running' | 'completed' | 'timed_out' | 'failed' | 'node_failed' | 'preempted' | 'canceled';
}

/** The result of `replay`. */
export interface Replay extends WithNotes {
  /** The name of the policy, with its modifiers. */
  policy: string;
  metrics: Metrics;
  /** One row for each attempt of a job. Only the jobs of a kubectl dump have names. */
  jobs: (JobRow & { name?: string; nodes: number; start_s: number; wait_s: number; response_s: number | null; node_list: string })[];
  /** One row for each job that never started. The metrics leave these jobs out. */
  neverStarted: (InputColumns & { job_id: number; reason: string })[];
}

/** The result of `whatIf`. */
export interface WhatIf extends WithNotes {
  /** The answer, followed by any reasons not to take it at face value. */
  headline: string;
  /** What was changed. After a search, it is the value that was found, if any. */
  change: string | null;
  /** One row for each metric that matters to the question. The difference has an approximate 95% interval from `low` to `high`. */
  summary: {
    metric: string;
    baseline: number;
    changed: number;
    low: number | null;
    high: number | null;
    is_clear: boolean;
  }[];
}

/** The result of `compare`. */
export interface Comparison extends WithNotes {
  /** One row for each metric and policy. The paired `difference` from the first policy has an approximate 95% interval from `low` to `high`. */
  summary: {
    metric: string;
    policy: string;
    mean: number;
    sd: number | null;
    difference: number | null;
    low: number | null;
    high: number | null;
    verdict: 'better' | 'worse' | 'no clear difference' | null;
    /** What differs from the first policy's terms, if that rules out a verdict. */
    mismatch: 'arrivals' | 'limits' | 'started_jobs' | 'finished_jobs' | 'timed_out_jobs' | 'poor_fit' | null;
  }[];
  /** One row for each policy and workload. */
  runs: ({ policy: string; seed: number | null; slice: number | null } & Metrics)[];
}

/** The result of `forecast`. */
export interface Forecast extends WithNotes {
  /** One row for each pending job, with ISO 8601 times in the cluster's time zone. */
  jobs: {
    job_id: string;
    name: string | null;
    user: string;
    place: number | null;
    reason: string;
    reported_reason: string | null;
    earliest: string | null;
    about: string | null;
    latest: string | null;
    by_limits: string | null;
    never: boolean;
  }[];
  /** Everything that `switchyard now --json` prints. */
  details: Record<string, unknown>;
}

/** The main numbers of a `Cluster` at one moment. */
export interface State {
  /** The simulated time, in seconds. */
  simulated_s: number;
  /** The policy in force. */
  policy: string;
  /** The letter of the replica that leads, if any does. */
  leader: string | null;
  /** The number of pending jobs. */
  pending: number;
  /** The number of running jobs. */
  running: number;
  /** The number of jobs that have ended, with any outcome. */
  finished: number;
  /** How many times a job was requeued. */
  requeued: number;
  /** How many starts were backfills. */
  backfilled: number;
  /** The mean time pending before a start, over all starts so far. */
  mean_wait_per_start_s: number | null;
  /** The share of the services' demand that has been served, if there are services. */
  served_share: number | null;
  /** Whether no job is left that can run. */
  done: boolean;
  /** A sentence for each violation of an invariant. */
  violations: string[];
  /** A hash of everything that has happened. It is the same on every platform. */
  digest: string;
}

/** A simulated cluster with its control plane. */
export interface Cluster extends WithNotes {
  /** Runs for a number of seconds, or for a duration such as `'10min'`. */
  advance(duration: number | string): void;
  /** Runs until all jobs have ended, or nothing makes progress any more. */
  finish(): void;
  /** Applies a scenario's intervention now, such as `{ crash_node: 'n04' }` or `'heal'`. */
  inject(action: string | object): void;
  /** A cluster that continues independently from this moment. */
  copy(): Cluster;
  /** The time, the leader, the counts of jobs, and the digest. */
  state(): State;
  /** One row for each accepted job. A pending job has a `reason`. */
  jobs(): (JobRow & { start_s: number | null; node_list: string | null; reason: string | null })[];
  /** One row for each node, as the control plane sees it. `node` is the name that `inject` takes. */
  nodes(): { node: string; name: string; rack: number; gpus: number; cpus: number; state: 'joining' | 'up' | 'suspect' | 'down'; drained: boolean }[];
  /** The latest 20,000 events. */
  events(): { at_s: number; kind: string; text: string }[];
  /** Releases its memory now, instead of at garbage collection. It can't be used afterward. */
  free(): void;
}
