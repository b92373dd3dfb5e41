// The keys of a lab file that the editor changes. It keeps all others as they are. See docs/lab.schema.json.

export interface Button {
  text: string;
  reply?: string;
  correct?: boolean;
  then?: string;
  do?: unknown[];
}

export interface RaftBoard { logs: string; names?: string; moves?: string[]; goal?: string; most?: number; missed?: [string, string][] }
export interface TableBoard { nodes: number; jobs: number[][]; names?: string; goal: number }
export interface Board { raft?: RaftBoard; table?: TableBoard; waits?: string; candidates?: string }

export interface Experiment {
  settings?: [string, { text: string; missed?: string }[]][];
  goals: { text: string; when?: string; missed?: string }[];
  running: string;
  alerted?: string;
  met: string;
}

export interface Question {
  text: string;
  answers?: Button[];
}

export interface Step extends Question {
  id: string;
  buttons?: Button[];
  point?: [unknown, string][];
  rows?: [string, string][];
  goals?: [string, string][];
  run?: { pauses?: [string, string][] };
  board?: Board;
  experiment?: Experiment;
  sides?: string[];
  reply?: boolean;
  exercise?: { mode: string };
  challenge?: { hints?: string[] };
  goal_met?: boolean;
  branches?: [string, string][];
  then?: string;
}

export interface LabFile {
  [key: string]: unknown;
  title: string;
  steps: Step[];
  question?: Question;
  language?: string;
  phrases?: Record<string, string>;
}

// These two are as in crates/interaction/classroom/src/recording.rs.
export interface Stop extends Question { link: string; watching?: string; task?: string }
export interface Listed { stop: number; kind: string; text: string; about: string; has_action: boolean }

/** What a lab's recorded steps were made from. They are made again whenever a stop changes. */
export interface Recording {
  stops: Stop[];
  steps: (Listed & { id: string })[];
  /** Where the teacher left the recorded run. It is unset while they are recording. */
  returnsTo?: string;
}

export interface SavedDraft { id: string; time: number; lab: LabFile; recording?: Recording }
