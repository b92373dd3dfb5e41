//! Durations, numbers and tables, written the same way by the command, the reports and the page.

mod cluster;
pub mod csv;
mod duration;
pub mod html;
mod number;
mod table;
mod text;

pub use cluster::{cut_off_share, described, unit, units_of};
pub use duration::{long_span, measured, rounded, seconds, short_span, span, spelled, to_the_millisecond};
pub use number::{amount, count, counted, grouped, is_whole, ordinal, percent, tenths};
pub use table::{Columns, NOTHING, aligned, column_width, left_aligned, name_value_table};
pub use text::{
    INVALID_UTF8, NAMED, capital, joined, listed, listed_up_to, quoted, shown, uncapitalized, wrap,
};
