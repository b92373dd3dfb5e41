// The class summary as the worker sends it: see crates/interaction/classroom/src/class.rs.

export interface Chart {
  kind: 'prediction' | 'question' | 'closing' | 'goal';
  text: string;
  /** Students are indexes into the class's list. */
  bars: { text: string; is_correct: boolean; students: number[] }[];
  has_rounds: boolean;
  /** The most common wrong boards, or kinds of mistakes in rounds. */
  mistakes: Chart['bars'];
  missing: number[];
}

/** One student's work on a question or a goal. Each answer or try comes with whether it is correct. */
export interface Detail {
  kind: Chart['kind'];
  text: string;
  answer: [string, boolean] | null;
  tries: [string, boolean][];
}

export interface Class {
  title: string;
  version: number;
  headline: string;
  possible: number;
  files: number;
  students: { id: string; name: string; partner: string | null; files: number; date: string; points: (number | null)[]; tries: number[]; score: number; possible: number; details: Detail[][] }[];
  labs: { title: string; possible: number; perfect: number; charts: Chart[] }[];
  review: number | null;
  warnings: string[];
}

export interface Book {
  classes: Class[];
  problems: { file: string; problem: string }[];
  /** For each assignment that the teacher has to add, a sentence that says why. */
  missing: string[];
  summary: string;
  columns: string[];
  rows: string[][];
  csv: string;
}
