//! Groups pending jobs by what can block them, so that a pass can skip thousands of blocked jobs without looking at them.
//!
//! A job with an unmet dependency is checked again only when the job that it waits for changes. Jobs that ask for the
//! same amounts under the same limits share a gate. Usage only grows during a pass, so once a limit blocks one of them,
//! it blocks the rest until the pass ends.

use std::collections::BTreeMap;
use std::num::NonZeroU32;

use switchyard_model::JobId;

use crate::cluster::Met;
use crate::limits::{Cap, Used};
use crate::pass::Pass;
use crate::pass::batch::Skip;
use crate::pass::ranking::Entry;
use crate::{Cluster, Pending, shortcuts};

/// Identifies jobs that are blocked together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Gate(NonZeroU32);

impl Gate {
    /// The jobs with an unmet dependency.
    pub(crate) const DEPENDENCY: Gate = Gate(NonZeroU32::MIN);

    pub(crate) const fn index(self) -> usize {
        self.0.get() as usize
    }
}

/// Assigns gates to pending jobs.
#[derive(Clone, Debug, Default)]
pub(crate) struct Gates {
    /// For each job, the pending jobs whose first unmet dependency is on it.
    dependents: BTreeMap<JobId, Vec<JobId>>,
    /// The key has three numbers for each limit: the ID of its usage total, its maximum, and the job's amount.
    by_limits: BTreeMap<Vec<[u64; 3]>, Gate>,
}

impl Gates {
    /// The job's gate, or `None` if every pass has to look at it.
    pub(crate) fn assign(&mut self, job: &Pending, cluster: &Cluster) -> Option<Gate> {
        job.rules.as_ref().filter(|_| shortcuts::are_on())?;
        if let Some(unmet) = first_unmet(job, cluster) {
            self.dependents.entry(unmet).or_default().push(job.spec.id);
            return Some(Gate::DEPENDENCY);
        }
        let key = |cap: &Cap| Some([cap.sum?.into(), cap.most?, cap.charge(&least_usage(job))]);
        let limits: Vec<[u64; 3]> = caps(job).iter().filter_map(key).collect();
        // Another partition or a shorter time limit may let a job with variants through.
        if limits.is_empty() || job.has_variants() {
            return None;
        }
        let next = Gate(Gate::DEPENDENCY.0.saturating_add(self.by_limits.len() as u32 + 1));
        Some(*self.by_limits.entry(limits).or_insert(next))
    }

    /// Takes the jobs that need a new gate because `job` has changed. Some may have left the queue.
    pub(crate) fn take_dependents(&mut self, job: JobId) -> Vec<JobId> {
        self.dependents.remove(&job).unwrap_or_default()
    }
}

impl Pass<'_> {
    /// What a walk through the queue skips from the start. A job with an unmet dependency only needs a reason.
    pub(crate) fn skip(&self) -> Skip {
        if self.explains { Skip::default() } else { Skip::dependents() }
    }

    /// Skips the later jobs with this job's gate, if it is at a limit.
    pub(crate) fn close_gate_at_limit(&self, entry: &Entry, job: &Pending, skip: &Skip) {
        if let Some(gate) = entry.gate.filter(|_| self.is_at_limit(job)) {
            skip.close(gate);
        }
    }

    /// Whether running jobs leave too little of a limit for this job, and so for all jobs with its gate.
    pub(crate) fn is_at_limit(&self, job: &Pending) -> bool {
        let asked = least_usage(job);
        caps(job).iter().any(|cap| {
            cap.sum.is_some() && self.taken.exceeded(self.cluster, self.now, cap, &asked).is_some()
        })
    }
}

/// The first job that `job` depends on and still waits for.
pub(super) fn first_unmet(job: &Pending, cluster: &Cluster) -> Option<JobId> {
    Some(job.spec.terms.after.iter().find(|dependency| cluster.met(dependency) != Met::Yes)?.job)
}

fn caps(job: &Pending) -> &[Cap] {
    job.rules.as_ref().map_or(&[], |rules| &rules.caps)
}

/// The least that a job counts toward its limits, wherever it is placed.
pub(super) fn least_usage(job: &Pending) -> Used<'static> {
    let nodes = if caps(job).is_empty() { 1 } else { job.machines.least_nodes(&job.request) };
    Used { amount: job.request.total, nodes, placement: None }
}

/// How many jobs of one block of the queue have each gate.
#[derive(Clone, Debug, Default)]
pub(super) struct GateCounts {
    without_gate: usize,
    by_gate: Vec<(Gate, usize)>,
}

impl GateCounts {
    pub(super) fn count_mut(&mut self, gate: Option<Gate>) -> &mut usize {
        let Some(gate) = gate else { return &mut self.without_gate };
        self.by_gate.retain(|(_, count)| *count > 0);
        let index = self.by_gate.iter().position(|(other, _)| *other == gate).unwrap_or_else(|| {
            self.by_gate.push((gate, 0));
            self.by_gate.len() - 1
        });
        &mut self.by_gate[index].1
    }

    pub(super) fn are_all_closed(&self, skip: &Skip) -> bool {
        self.without_gate == 0 && self.by_gate.iter().all(|&(gate, count)| count == 0 || skip.is_closed(gate))
    }
}
