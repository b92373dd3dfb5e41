//! The terminal: what an operator would type on the login host, answered from the simulated world in the tools' own formats.
//!
//! Slurm commands query the leader as they would `slurmctld`, and fail if it is unreachable. `sacct` reads
//! the accounting database, which holds committed records.
//!
//! # Adding a terminal command
//!
//! Add its module to this file, and list it in `crates/interaction/terminal/src/commands.rs`, `crates/interaction/terminal/src/help.rs` and
//! `crates/interaction/terminal/src/complete.rs`. A `kubectl` subcommand is dispatched in `crates/interaction/terminal/src/kubectl/mod.rs`
//! instead of `commands.rs`, and a command that runs over `ssh` in `crates/interaction/terminal/src/remote/mod.rs`. To let agents
//! use it in incidents, list it in `crates/cli/src/incident/guard.rs` and `crates/cli/src/incident/tools.rs`.
#![allow(missing_docs, reason = "an internal crate: comments go where a name doesn't say enough")]

pub mod checks;
mod commands;
mod complete;
mod context;
mod filters;
mod help;
mod hostlist;
mod inject;
mod job;
mod job_output;
mod kubectl;
mod launch;
mod metrics;
mod nccl;
mod node;
mod options;
mod pattern;
mod remote;
mod report;
mod reservations;
mod sacct;
mod sacctmgr;
mod sbatch;
mod scontrol;
mod sdiag;
mod selection;
mod session;
mod shell;
mod show;
mod show_config;
mod sinfo;
mod sprio;
mod squeue;
mod sreport;
mod sshare;
pub mod syntax;
mod table;
mod times;

use switchyard_controls::intent::Intent;
use switchyard_controls::resolve::only_looks;
use switchyard_sim::World;

use context::Context;

pub use hostlist::hostlist;
pub use session::{PROMPT, Session, TerminalView, explain_terms};

/// Limits the number of orders, since each becomes a log entry and part of the run's link.
const ORDERS_MAX: usize = 5_000;

const READ_ONLY: &str =
    "Access/permission denied\n(You can't change the cluster until you identify the root cause.)";

/// A command's error message. Nothing on its command line takes effect.
#[derive(Debug)]
struct Complaint(String, Status);

/// How a command line ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Status {
    /// Every command worked.
    #[default]
    Success,
    /// A command was understood, but failed.
    Failure,
    /// The terminal has no such command or option, or its arguments are wrong.
    Misuse,
}

impl Complaint {
    const fn new(text: String) -> Complaint {
        Complaint(text, Status::Failure)
    }
}

/// A command's standard output.
type Printed = Result<String, Complaint>;

/// Builds an `Err(Complaint)` from the arguments of `format!`.
macro_rules! refuse {
    ($($text:tt)*) => { Err($crate::Complaint::new(format!($($text)*))) };
}
use refuse;

/// Like `refuse!`, for a command line that the terminal doesn't understand.
macro_rules! misuse {
    ($($text:tt)*) => { Err($crate::Complaint(format!($($text)*), $crate::Status::Misuse)) };
}
use misuse;

/// The result of entering a command line.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Answer {
    /// The printed output.
    pub text: String,
    /// The requests to send to the control plane.
    pub intents: Vec<Intent>,
    /// Whether the command is blocked on something that has stalled, so that its output isn't shown yet.
    pub hangs: bool,
    clears_screen: bool,
    /// How the command line ended.
    pub status: Status,
    /// Whether `sinfo` marked a node as not responding.
    lists_silent_nodes: bool,
}

/// Runs a command line in a fresh terminal, and returns its untruncated output.
pub fn answer(world: &World, line: &str) -> Answer {
    respond(&Context::new(world, None, None), line)
}

/// Whether the line names any program that the terminal has, unlike a typo.
pub fn has_known_program(line: &str) -> bool {
    line.split_whitespace().any(|word| commands::Program::named(word).is_some())
}

fn respond(context: &Context<'_>, line: &str) -> Answer {
    let printed = run(context, line);
    let unknown = context.unknown_fields.take();
    if !unknown.is_empty() {
        context.warn(&format!("(Not simulated: {}.)", unknown.join(", ")));
    }
    if scontrol::has_open_orders(context.world) && context.controller("").is_ok() {
        context.warn(
            "(An earlier change hasn't been committed yet. It takes effect when the simulation advances.)",
        );
    }
    if context.was_slow.get() {
        context.warn("(The controller took 9 s to respond.)");
    }
    let aside = context.aside.take();
    match printed {
        Ok(text) => Answer { text: text + &aside.text, ..aside },
        Err(Complaint(text, status)) => {
            Answer { text: format!("{}\n{}", text.trim_end(), aside.text), status, ..Answer::default() }
        }
    }
}

fn run(context: &Context<'_>, line: &str) -> Printed {
    let mut piped = None;
    for words in shell::pipeline(line, &|| context.me())? {
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        piped = Some(commands::run(context, &words, piped.as_deref())?);
    }
    if context.world.has_hidden_faults() && !context.aside.borrow().intents.iter().all(only_looks) {
        context.aside.take();
        return refuse!("{READ_ONLY}");
    }
    let orders = context.aside.borrow().intents.len();
    if orders > ORDERS_MAX {
        context.aside.take();
        return refuse!(
            "Nothing was changed: this command would make {orders} changes, and the limit is {ORDERS_MAX}. Select fewer jobs or nodes."
        );
    }
    Ok(piped.unwrap_or_default())
}

#[cfg(test)]
mod faults_tests;
#[cfg(test)]
mod hardware_tests;
#[cfg(test)]
mod requests_tests;
#[cfg(test)]
mod shell_tests;
#[cfg(test)]
mod site_tests;
#[cfg(test)]
mod tests;
