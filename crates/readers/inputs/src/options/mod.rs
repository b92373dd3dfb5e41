//! The options of a run that aren't in the settings table: its input files, and how often it is repeated.
//!
//! With the `clap` feature, these are also the command's flags, and their comments are its help.

mod formats;
mod input;
mod replicates;
mod slowdown;

pub use formats::{FormatArgs, SelectionArgs};
pub use input::{InputArgs, OverrunArg, SlurmArgs};
pub use replicates::ReplicateArgs;
pub use slowdown::{SlowdownArg, SlowdownArgs, usual_slowdown};
