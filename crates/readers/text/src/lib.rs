//! Turns a file's bytes into text, and text into table rows or JSON values. It never opens a file.

#![allow(missing_docs, reason = "internal; many items need no more than their names")]

pub mod binary;
pub mod error;
pub mod json_problem;
pub mod memory;
mod plain_json;
pub mod sheet;
mod slurm_dates;
mod slurm_durations;
mod source;
mod text;
mod unpack;
mod utf16;

pub use error::{ReadError, shown};
pub use plain_json::plain_json;
pub use slurm_dates::stamp;
pub use slurm_durations::{digits, duration};
pub use source::Source;
pub use text::text_of;
