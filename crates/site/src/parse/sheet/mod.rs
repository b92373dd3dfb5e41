//! Cells and their values as spreadsheets save them and people type them, in both traces and snapshots.

pub mod cells;
pub mod date;
pub mod duration;
pub mod heading;
pub mod number;
