// The types of <switch-yard>, which embed.js defines. Times are simulated seconds.

/** Each of these is both an attribute and a property. */
export interface Attributes {
  /** The name of a lab, such as `backfill`. */
  lab?: string | null;
  seed?: number | string | null;
  /** The time to start at. It isn't updated as the simulation runs; read `current.t` for that. */
  t?: number | string | null;
  policy?: string | null;
  /** A Switchyard link or its fragment. `lab`, `seed`, `t`, and `policy` override it. */
  state?: string | null;
  /** A level, or a list of the actions to offer, such as `kill-node backfill`. For a figure, up to two controls, such as `backfill`. */
  controls?: 'minimal' | 'full' | 'none' | (string & {}) | null;
  /** `auto` matches the surrounding page. */
  theme?: 'auto' | 'dark' | 'light' | null;
  start?: 'click' | 'visible' | null;
  /** Pixels, or a CSS length. */
  width?: number | string | null;
  height?: number | string | null;
  /** The URL of the image to show before the app loads. */
  poster?: string | null;
  /** The URL of the Switchyard folder. Required if embed.js is bundled or loaded from somewhere else. */
  src?: string | null;
  /** Sandboxes the frame with `allow-scripts` and any tokens listed here. */
  sandbox?: boolean | string | null;
  /** Returns the keys to the slide deck after each click. In reveal.js, this is automatic. */
  slides?: boolean | string | null;
  /** The title on the poster, which is also the accessible name. */
  label?: string | null;
  /** Shows the cluster alone on a transparent background, in the page's colors. */
  hero?: boolean | string | null;
  /** The hero's invitation to click, or `none`. */
  hint?: string | null;
  /** A selector for the element whose paragraphs set the time, the camera and the actions as the reader scrolls. */
  story?: string | null;
  /** Draws a light figure instead of the 3D app. The attributes below describe its cluster. */
  figure?: 'nodes' | 'gantt' | 'chart' | 'raft' | 'levers' | 'operations' | 'guesses' | null;
  /** Enlarges a figure, from 0.5 to 4 times. */
  scale?: number | string | null;
  plot?: 'pending' | 'utilization' | 'wait' | 'position' | 'progress' | null;
  nodes?: number | string | null;
  /** Per node. */
  gpus?: number | string | null;
  replicas?: number | string | null;
  /** One job on each line, such as `at=5min nodes=2 runs=20min`. */
  jobs?: string | null;
  /** One event on each line, such as `10min kill n3`. */
  events?: string | null;
  /** Such as `placement=best-fit backfill=off`. */
  settings?: string | null;
  /** A time with a unit, such as `90min`. */
  from?: string | null;
  until?: string | null;
}

/** Every method except `unload` loads the app if necessary. Each resolves once the request has taken effect, or rejects with a `Problem`. */
export interface Methods {
  readonly status: Status;
  /** The last state that the app reported. */
  readonly current: State | undefined;
  load(): Promise<State>;
  /** Frees the app and shows the poster again. The next load resumes the simulation. */
  unload(): Promise<void>;
  play(): Promise<State>;
  pause(): Promise<State>;
  seek(t: number): Promise<State>;
  /** Simulated seconds per second. */
  setSpeed(speed: number): Promise<State>;
  setPolicy(policy: string): Promise<State>;
  command(command: Command): Promise<State>;
  getState(): Promise<State>;
  /** Opens a link or its fragment, such as the `link` of a state. */
  setState(link: string): Promise<State>;
}

export type Status = 'idle' | 'loading' | 'ready' | 'failed';

export type Command =
  | { name: 'killLeader' | 'heal' | 'clearSelection' | 'resetCamera' }
  | { name: 'killReplica' | 'restartReplica'; replica: string }
  | { name: 'killNode' | 'restartNode' | 'drainNode' | 'resumeNode' | 'selectNode'; node: number | string }
  | { name: 'killRack' | 'restartRack'; rack: number }
  | { name: 'partition'; replicas: string[]; nodes?: (number | string)[] }
  | { name: 'setBackfill' | 'setCaptions'; on: boolean }
  | { name: 'submitJob'; nodes: number; runtime: number; limit: number }
  | { name: 'setTimeLimit'; job: number; limit: number }
  | { name: 'holdJob' | 'releaseJob' | 'cancelJob' | 'selectJob'; job: number }
  | { name: 'openTab'; tab: 'charts' | 'gantt' | 'queue' | 'queues' | 'inference' | 'raft' | 'terminal' | 'events' | 'invariants' | 'compare' | 'now' | 'automation' | 'policy' | 'script' }
  | { name: 'lookAt'; target: string }
  | { name: 'colorBy'; by: 'account' | 'job' | 'state' | 'utilization' | 'wait' | 'term' }
  | { name: 'colourBy'; by: 'account' | 'job' | 'state' | 'utilisation' | 'wait' | 'term' };

/** The metrics are omitted while the simulation is running a file that the user opened. */
export type State = Playback & (({ private: false } & Figures) | ({ private: true } & { [Key in keyof Figures]?: undefined }));

export interface Playback {
  t: number;
  playing: boolean;
  speed: number;
  link: string;
}

export interface Figures {
  seeking: boolean;
  policy: string;
  policyInForce: string;
  backfill: boolean;
  leader: string | null;
  pending: number;
  running: number;
  finished: number;
  backfilled: number;
  nodes: number;
  idleNodes: number;
  /** GPU utilization, from 0 to 1. */
  utilisation: number;
  /** The first 20 pending jobs. */
  queue: Job[];
  selectedJob: Job | null;
}

export interface Job {
  id: number;
  account: string;
  limit: number;
  submitted: number;
  state: 'pending' | 'running' | 'completed' | 'timeout' | 'cancelled' | 'failed';
  started: number | null;
  reason: string | null;
  why: string | null;
  expected: number | null;
}

export interface RunEvent {
  kind: string;
  t: number;
  text: string;
  job?: number;
  count?: number;
}

export interface Problem {
  code: string;
  message: string;
  /** The action that keeps a link from opening. `reason` is `null` if it can't be read. */
  action?: { t: number; reason: string | null };
}

export interface Events {
  ready: CustomEvent<State>;
  state: CustomEvent<State>;
  event: CustomEvent<RunEvent>;
  error: CustomEvent<Problem>;
}

/** The attributes, plus event listeners under their React names: `onready`, `onstate`. */
export type Props = Attributes & { [Type in keyof Events as `on${Type}`]?: (event: Events[Type]) => void };

export interface SwitchYardElement extends HTMLElement, Attributes, Methods {
  addEventListener: Listen & HTMLElement['addEventListener'];
  removeEventListener: Listen & HTMLElement['removeEventListener'];
}

type Listen = <Type extends keyof Events>(type: Type, listener: (event: Events[Type]) => void, options?: boolean | AddEventListenerOptions) => void;

declare global {
  interface HTMLElementTagNameMap {
    'switch-yard': SwitchYardElement;
  }
}
