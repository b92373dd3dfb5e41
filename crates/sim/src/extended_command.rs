//! The commands that [`Command`] has no variant for, and the decoded form that Switchyard's own code matches on.
//!
//! # Adding a command to the world
//!
//! Add a variant to both enums in this file, its name to `crates/sim/src/compat/command.rs`, and the name to the aliases in
//! `crates/sim/src/command.rs`. The compiler then lists the matches that must handle it, such as those in
//! `crates/sim/src/world/execute.rs` and `crates/actions/src/commands.rs`. Then regenerate the manual's tables and schemas.

use serde::{Deserialize, Serialize};

use crate::Command;

/// A command that is newer than [`Command`], which can't grow because callers match it exhaustively.
///
/// Convert it with `into` to use it wherever a [`Command`] goes, and get it back with [`Command::as_extended`]. A program that
/// records a world's interventions and replays them therefore gets the same run, even if it doesn't know this type.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
#[non_exhaustive]
pub enum ExtendedCommand {
    /// The remaining jobs arrive at this percentage of the workload's own rate, from 10 to 1,000.
    SetArrivalRate(#[cfg_attr(feature = "schemars", schemars(range(min = 10, max = 1_000)))] u32),
}

/// What a [`Command`] means, from [`Command::decode`]. This type is internal, so it can be matched exhaustively and still grow.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DecodedCommand<'a> {
    /// Sets the time limits with the model of this name.
    TimeLimits(&'a str),
    /// Sets the arrival rate, in percent.
    ArrivalRate(u32),
    /// Any other command. Its variant has only one meaning.
    Plain(&'a Command),
}
