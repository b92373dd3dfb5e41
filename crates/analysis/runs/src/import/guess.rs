//! A cluster that is guessed from a trace's jobs, and the real size that the visitor enters for it.

use serde::{Deserialize, Serialize};
use switchyard_inputs::input_file::InputFile;
use switchyard_model::{FleetSpec, Resources, Shape};
use switchyard_workload::{Format, Report, Workload};

use super::kind::Kind;
use super::{Import, TraceReport};
use crate::run_source::{JobSource, RunSource};

const MOST_NODES: u32 = 16_384;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Guess {
    pub nodes: u32,
    /// The number of nodes that the largest job needs.
    pub fewest_nodes: u32,
    pub node: Resources,
}

impl Guess {
    /// The guess for a trace, or `None` if the trace describes its own cluster.
    pub(super) fn of(workload: &Workload, report: &Report, cluster: &FleetSpec) -> Option<Guess> {
        let shapes = || workload.jobs.iter().map(|job| &job.spec.shape);
        let is_declared = match workload.made_for {
            Some(_) => report.format == Some(Format::Json),
            None => {
                workload.declared_procs.is_some() && shapes().all(|one| matches!(one, Shape::Tasks { .. }))
            }
        };
        let node = cluster.classes.first().filter(|_| !is_declared)?.node;
        let needs = |shape: &Shape| match shape {
            Shape::Nodes { nodes, .. } => *nodes,
            Shape::Tasks { tasks, per_task } => tasks.div_ceil(node.times(per_task).max(1)),
        };
        let nodes = cluster.classes.iter().map(|class| class.count).sum();
        Some(Guess { nodes, fewest_nodes: shapes().map(needs).fold(1, u32::max).min(nodes), node })
    }

    /// Clamps a node count so that the largest job fits and the page can hold the cluster.
    pub fn clamp(self, nodes: u32) -> u32 {
        nodes.min(MOST_NODES).max(self.fewest_nodes)
    }

    pub fn cluster(self, nodes: u32) -> FleetSpec {
        FleetSpec::uniform("your cluster", self.clamp(nodes), self.node)
    }
}

/// Asks for the real size of a guessed cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SizeQuestion {
    pub guess: Guess,
    pub answer: Option<u32>,
}

impl Import {
    pub(super) fn report_of(&self, file: &InputFile) -> Option<&TraceReport> {
        let entry = self.entries.iter().find(|entry| entry.file == *file)?;
        if let Some(Kind::Trace(report)) = &entry.kind { Some(report) } else { None }
    }

    /// The prompt for the real cluster size of the selected trace, if its cluster is a guess.
    pub fn size_question(&self) -> Option<SizeQuestion> {
        let guess = self.trace()?.guess?;
        let answer =
            self.real_size.filter(|(trace, _)| Some(*trace) == self.traces.last().map(|file| file.checksums));
        Some(SizeQuestion { guess, answer: answer.map(|(_, nodes)| guess.clamp(nodes)) })
    }

    /// The prompt for a run's real cluster size, if the run uses the selected trace's guessed cluster or a resized one.
    pub fn size_question_for(&self, source: &RunSource) -> Option<SizeQuestion> {
        let JobSource::File(file) = &source.jobs else { return None };
        let guess = self.size_question().filter(|_| self.traces.last() == Some(file))?.guess;
        let answer =
            source.scenario.fleet.as_ref().map(|fleet| fleet.classes.first().map_or(0, |class| class.count));
        if source.has_guessed_fleet() {
            return source.site.is_none().then_some(SizeQuestion { guess, answer: None });
        }
        let is_guessed = source.scenario.fleet == answer.map(|nodes| guess.cluster(nodes));
        (is_guessed && source.site.is_none()).then_some(SizeQuestion { guess, answer })
    }

    /// The run of a trace on this many nodes of its guessed cluster.
    pub fn sized_source(&self, file: InputFile, nodes: u32, seed: u64) -> Option<RunSource> {
        let cluster = self.report_of(&file)?.guess?.cluster(nodes);
        Some(RunSource::of_trace(file, Some(cluster), true, seed))
    }

    /// The run of a trace on the cluster that the command would guess for it.
    pub fn guessed_source(&self, file: InputFile, seed: u64) -> Option<RunSource> {
        let report = self.report_of(&file)?;
        Some(RunSource::guessed(file, (!report.is_implied).then(|| report.cluster.clone()), seed))
    }
}
