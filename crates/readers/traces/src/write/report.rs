//! Counts what an output format couldn't represent, so that nothing is dropped silently.

use std::collections::BTreeMap;
use std::fmt;

use switchyard_model::{Job, JobConstraints, JobId, JobOptions, JobSpec, Oracle, PerMille, Shape};
use switchyard_workload::has_only_node_count;
use switchyard_workload::report::jobs;

/// A property of a job that an output format can't represent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Lost {
    /// GPUs.
    Gpus,
    /// How the processors are spread over nodes.
    Nodes,
    /// The factor of its QOS.
    QosFactor,
    /// Dependencies, arrays, licenses, features and what else it asks for.
    OtherTerms,
    /// How it computes and communicates.
    Profile,
}

impl Lost {
    /// The loss as the end of a sentence that begins "3 jobs:".
    pub const fn sentence(self) -> &'static str {
        match self {
            Lost::Gpus => "GPUs were omitted because the format doesn't support them",
            Lost::Nodes => "the per-node layout was omitted because the format doesn't support it",
            Lost::QosFactor => "the QOS factor was omitted because the format doesn't support it",
            Lost::Profile => "the profile was omitted because the format doesn't support it",
            Lost::OtherTerms => {
                "other constraints (such as dependencies, arrays, licenses and features) were omitted \
                 because the format doesn't support them"
            }
        }
    }

    fn is_lost(self, job: &Job) -> bool {
        let spec = &job.spec;
        match self {
            Lost::Gpus => spec.shape.total().gpus > 0,
            Lost::Nodes => matches!(spec.shape, Shape::Nodes { .. }),
            Lost::QosFactor => spec.qos != PerMille(0),
            Lost::OtherTerms => has_other_terms(spec),
            Lost::Profile => Oracle::new().profile(&job.truth).is_some(),
        }
    }
}

fn has_other_terms(spec: &JobSpec) -> bool {
    let terms = &spec.terms;
    // Cloning the names is cheap, and most jobs have no other constraints.
    let named = JobConstraints {
        partition: terms.partition.clone(),
        qos: terms.qos.clone(),
        exclusive: has_only_node_count(spec),
        options: JobOptions { fewest_nodes: terms.options.fewest_nodes, ..JobOptions::NONE }.into(),
        ..JobConstraints::default()
    };
    *terms != named
}

/// A summary of writing a workload.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WriteReport {
    /// The number of jobs that were written.
    pub jobs: u64,
    /// For each property that was lost, the number of affected jobs and the first of them.
    pub lost: BTreeMap<Lost, (u64, JobId)>,
    /// Options that describe the jobs' cluster, if the format can't store it and it can't be inferred from the jobs.
    pub machine: Option<String>,
}

impl WriteReport {
    pub(crate) fn count(&mut self, job: &Job, lost: &[Lost]) {
        self.jobs += 1;
        for &lost in lost.iter().filter(|lost| lost.is_lost(job)) {
            self.lost.entry(lost).or_insert((0, job.spec.id)).0 += 1;
        }
    }
}

impl fmt::Display for WriteReport {
    /// Writes one sentence per line, without a trailing newline.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Wrote {}.", jobs(self.jobs))?;
        for (lost, (count, first)) in &self.lost {
            let word = if *count == 1 { "" } else { "first: " };
            write!(f, "\n{}: {} ({word}job {first}).", jobs(*count), lost.sentence())?;
        }
        match &self.machine {
            Some(options) => write!(
                f,
                "\nThe format can't store the cluster description. Read the file with {options}, or write JSON instead."
            ),
            None => Ok(()),
        }
    }
}
