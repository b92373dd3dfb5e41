//! Turns a file's bytes into text, and text into table rows. It never opens a file.

#![allow(missing_docs, reason = "internal; many items need no more than their names")]

mod admit;
pub mod binary;
pub mod error;
mod invalid;
pub mod sheet;
mod slurm_dates;
mod slurm_durations;
mod source;
pub mod unpack;

pub use admit::{admit, admit_document, admit_one};
pub use error::ReadError;
pub use invalid::{InvalidLines, invalid_note};
pub use slurm_dates::stamp;
pub use slurm_durations::{digits, duration};
pub use source::{Source, head_of, peek, text_of};
