//! The steps of one attempt. Most attempts are thrown away, so steps reach the log only with the attempt that counts.

use switchyard_model::{JobId, SharedSort};

use super::admitted::Holder;
use crate::cluster::Cluster;
use crate::decision::{Log, Sentence};
use crate::{Job, Step, StepKind};

/// Writes a step's text and detail. It is only called when explaining.
pub(super) type Words<'a, Text> = &'a dyn Fn() -> (Text, String);

#[derive(Clone, Debug, Default)]
pub(super) struct Notes {
    is_on: bool,
    steps: Vec<Step>,
}

impl Notes {
    pub(super) const fn new(is_on: bool) -> Notes {
        Notes { is_on, steps: Vec::new() }
    }

    pub(super) fn add(&mut self, kind: StepKind, job: JobId, words: Words<'_, impl Into<Sentence>>) {
        if self.is_on {
            self.steps.push(step(kind, job, words));
        }
    }

    /// Takes back the step that chose a victim.
    pub(super) fn spare(&mut self, victim: JobId, words: Words<'_, impl Into<Sentence>>) {
        if let Some(position) = self.eviction_of(victim) {
            self.steps[position] = step(StepKind::Spare, victim, words);
        }
    }

    /// Takes back the choice of all victims.
    pub(super) fn drop_evictions(&mut self) {
        self.steps.retain(|step| step.kind == StepKind::Check);
    }

    fn eviction_of(&self, victim: JobId) -> Option<usize> {
        self.steps.iter().position(|step| step.kind == StepKind::Evict && step.job == victim)
    }

    /// Continues with a later attempt, so this one's conclusion becomes an ordinary step.
    pub(super) fn continue_with(&mut self, later: Notes) {
        self.steps.iter_mut().for_each(|step| step.kind = StepKind::Check);
        self.steps.extend(later.steps);
    }

    pub(super) const fn len(&self) -> usize {
        self.steps.len()
    }

    pub(super) fn truncate(&mut self, count: usize) {
        self.steps.truncate(count);
    }

    /// Moves the steps to the log in place of the job's earlier ones: all of them, or those up to the choice of a victim.
    pub(super) fn flush(&mut self, job: JobId, through: Option<JobId>, log: &mut Log) {
        let last = through.and_then(|victim| self.eviction_of(victim));
        log.truncate(job, 0);
        for step in self.steps.drain(..last.map_or(self.steps.len(), |last| last + 1)) {
            log.note(job, || step);
        }
    }
}

/// Writes a step about a job straight to the log.
pub(super) fn note(log: &mut Log, kind: StepKind, job: JobId, words: Words<'_, impl Into<Sentence>>) {
    log.note(job, || step(kind, job, words));
}

fn step(kind: StepKind, job: JobId, words: Words<'_, impl Into<Sentence>>) -> Step {
    let (text, detail) = words();
    Step::new(kind, job, text, detail)
}

pub(super) fn job_name(cluster: &Cluster, id: JobId) -> &str {
    cluster.jobs.get(&id).map_or("another job", |entry| &entry.job.name)
}

pub(super) fn job_title(cluster: &Cluster, id: JobId) -> &str {
    cluster.jobs.get(&id).map_or("another job", |entry| entry.job.title())
}

/// The admitted pods that have no node: "its pod", "its 3 pods" or "1 of its 3 pods".
pub(super) fn unbound_pods(job: &Job, holder: &Holder) -> String {
    match (holder.unbound(job).count(), holder.seats.len()) {
        (_, 1) => "its pod".to_owned(),
        (unbound, all) if unbound == all => format!("its {all} pods"),
        (unbound, all) => format!("{unbound} of its {all} pods"),
    }
}

/// Lists nodes: "n0", "n0 and n1" or "n0, n1 and 3 more".
pub(super) fn node_names(cluster: &Cluster, nodes: &[u32]) -> String {
    let mut distinct = nodes.to_vec();
    distinct.shared_sort();
    distinct.dedup();
    let name = |node: u32| &cluster.nodes[node as usize].node.name;
    match *distinct {
        [] => "no node".to_owned(),
        [only] => name(only).to_string(),
        [first, second] => format!("{} and {}", name(first), name(second)),
        [first, second, ..] => format!("{}, {} and {} more", name(first), name(second), distinct.len() - 2),
    }
}
