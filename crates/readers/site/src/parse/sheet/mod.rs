//! Cells and their values as spreadsheets save them and people type them, in both traces and snapshots.
//!
//! What runs for every cell is `#[inline]`, because this crate is optimized for size and the trace readers for speed.

pub mod cells;
pub mod date;
pub mod duration;
pub mod heading;
pub mod number;
