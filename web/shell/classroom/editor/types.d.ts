// The keys of a lab file that the editor changes. It keeps all others as they are. See docs/lab.schema.json.

export interface Button {
  text: string;
  reply?: string;
  correct?: boolean;
  then?: string;
  do?: unknown[];
}

export interface RaftBoard { logs: string; moves?: string[]; goal?: string; most?: number }
export interface TableBoard { nodes: number; jobs: number[][]; goal: number }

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
  board?: { raft?: RaftBoard; table?: TableBoard };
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
  phrases?: Record<string, string>;
}
