//! What a snapshot shows that a simulation doesn't need, but an answer does.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{NodeId, SimTime};

use super::clock::Clock;
use super::dependencies::{DependencyNotes, Planned};
use super::input::Input;
use super::nodes::{Nodes, Service};
use super::queue::{Queue, State};

/// The facts of a Slurm snapshot that only matter for explanations and what-ifs.
#[derive(Clone, Debug, Default)]
pub struct Background {
    /// The listed jobs that aren't simulated, usually because they have ended.
    pub skipped_jobs: Vec<SkippedJob>,
    /// The usual ID for each other ID in the files, such as `7_2` for the raw ID of that array task.
    pub aliases: BTreeMap<String, String>,
    /// The nodes that are out of service.
    pub outages: Vec<NodeOutage>,
    /// What the jobs' specs can't say about their dependencies.
    pub dependencies: DependencyNotes,
    /// Commands whose output is in the files, so there is no point in asking for it.
    pub given_commands: Vec<&'static str>,
}

/// A listed job that isn't simulated. Values that the files lack are empty.
#[derive(Clone, Debug, Default)]
pub struct SkippedJob {
    /// The ID that users see.
    pub id: Arc<str>,
    /// Slurm's name for its state.
    pub state: &'static str,
    /// Slurm's reason for that state.
    pub reason: String,
    /// Its nodes, as a host list.
    pub nodes: String,
    /// Its exit status and signal, such as `1:0`.
    pub exit_code: String,
    /// When it ended.
    pub end: Option<SimTime>,
}

/// A node that is out of service.
#[derive(Clone, Debug)]
pub struct NodeOutage {
    /// The node.
    pub node: NodeId,
    /// Its state, in words that can follow "is".
    pub state: &'static str,
    /// The reason that Slurm or an operator gave.
    pub reason: Option<Arc<str>>,
}

impl Background {
    pub(super) fn of(
        input: &Input,
        (queue, jobs): (&Queue<'_>, &[Planned]),
        nodes: &Nodes,
        clock: &Clock,
    ) -> Self {
        let mut background = Background { given_commands: input.given_commands(), ..Background::default() };
        let left_out =
            queue.entries.iter().zip(jobs).filter(|(entry, job)| job.left_out && !entry.is_canceled);
        let left_out = left_out.map(|(entry, _)| (entry.row, Arc::clone(&entry.label)));
        for (row, id) in queue.ended.iter().cloned().chain(left_out) {
            let row = &queue.rows[row];
            let end = clock.moment(row.record, "EndTime").ok().flatten();
            let end = end.filter(|end| row.state == State::Ended && (clock.zero..=clock.now).contains(end));
            background.skipped_jobs.push(SkippedJob {
                id,
                state: if row.record.says("JobState", "COMPLETING") { "COMPLETING" } else { row.state_name },
                reason: row.record.get("Reason").to_owned(),
                nodes: row.record.get("NodeList").to_owned(),
                exit_code: row.record.get("ExitCode").to_owned(),
                end: end.map(|end| clock.simulated(end)),
            });
        }
        for row in &queue.rows {
            for alias in ["JobId", "SLUID"].map(|key| row.record.get(key)) {
                if !alias.is_empty() && alias != row.label {
                    background.aliases.insert(alias.to_owned(), row.label.clone());
                }
            }
        }
        for (index, node) in
            (0..).zip(&nodes.all).filter(|(_, node)| node.service != Service::Up && !nodes.is_placeholder)
        {
            background.outages.push(NodeOutage {
                node: NodeId(index),
                state: node.outage.unwrap_or("out of service"),
                reason: node.has_reason.then(|| Arc::clone(&node.reason)),
            });
        }
        background
    }
}
