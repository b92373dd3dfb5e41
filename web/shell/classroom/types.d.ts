// The class summary as the worker sends it: see crates/classroom/src/class.rs.

export interface Chart {
  kind: 'prediction' | 'question' | 'goal';
  text: string;
  /** Students are indexes into the class's list. */
  bars: { text: string; is_correct: boolean; students: number[] }[];
  /** The most common wrong boards. */
  mistakes: Chart['bars'];
  missing: number[];
}

export interface Class {
  title: string;
  version: number;
  headline: string;
  possible: number;
  files: number;
  students: { id: string; name: string; partner: string | null; files: number; date: string; points: (number | null)[]; score: number; possible: number }[];
  labs: { title: string; possible: number; perfect: number; charts: Chart[] }[];
  review: number | null;
  warnings: string[];
}

export interface Book {
  classes: Class[];
  problems: { file: string; status: string; problem: string }[];
  summary: string;
  columns: string[];
  rows: string[][];
  csv: string;
}
