//! What actually runs on the nodes, according to the starts and ends that the checker observed.

use std::collections::BTreeMap;
use std::sync::Arc;

use imbl::OrdSet;
use switchyard_model::{GpuSet, JobId, NodeId, NodeShare, Resources, ServicePlan};

use super::Findings;
use super::invariant::Invariant;
use crate::wire::AttemptId;

#[derive(Clone, Debug, Default)]
pub(super) struct Machines {
    running: BTreeMap<NodeId, Vec<(AttemptId, NodeShare)>>,
    attempts: BTreeMap<JobId, Vec<(u32, NodeId)>>,
    /// The attempts of each job that ever started on a node.
    started: OrdSet<(AttemptId, NodeId)>,
    /// GPUs that don't work; nodes without any are left out.
    broken: BTreeMap<NodeId, GpuSet>,
    /// The inference services. Their model replicas are left out of `attempts`.
    pub(super) services: Arc<ServicePlan>,
}

impl Machines {
    /// A node on which this attempt runs now.
    pub(super) fn runs_on(&self, part: AttemptId) -> Option<NodeId> {
        let here = self.attempts.get(&part.job)?.iter().find(|(attempt, _)| *attempt == part.attempt);
        here.map(|(_, node)| *node)
    }

    /// Sets which of a node's GPUs are broken.
    pub(super) fn gpus_are(&mut self, node: NodeId, broken: GpuSet) {
        match broken.is_empty() {
            true => self.broken.remove(&node),
            false => self.broken.insert(node, broken),
        };
    }

    pub(super) fn part_starts(
        &mut self,
        part: AttemptId,
        share: NodeShare,
        capacity: Resources,
        findings: &mut Findings,
    ) {
        let AttemptId { job, attempt } = part;
        if self.started.insert((part, share.node)).is_some() {
            findings.broken(Invariant::RunsOnce, || {
                format!("attempt {attempt} of job {job} starts twice on node {}", share.node.0)
            });
        }
        let other =
            self.attempts.get(&job).and_then(|all| all.iter().find(|(other, _)| *other != attempt)).copied();
        if self.services.replica(job).is_none() {
            self.attempts.entry(job).or_default().push((attempt, share.node));
        }
        if let Some((other, node)) = other {
            findings.broken(Invariant::RunsOnce, || {
                format!(
                    "job {job} runs as attempt {attempt} on node {} while attempt {other} runs on node {}",
                    share.node.0, node.0
                )
            });
        }
        if self.broken.get(&share.node).is_some_and(|broken| broken.overlaps(share.gpus)) {
            findings.broken(Invariant::Exclusive, || {
                format!("job {job} starts on a broken GPU on node {}", share.node.0)
            });
        }
        let here = self.running.entry(share.node).or_default();
        let gpus = here.iter().fold(GpuSet::default(), |sum, (_, share)| sum.union(share.gpus));
        let cpus: u32 = here.iter().map(|(_, share)| share.cpus).sum();
        let memory: u64 = here.iter().map(|(_, share)| share.memory_mib).sum();
        here.push((part, share));
        if gpus.overlaps(share.gpus)
            || cpus + share.cpus > capacity.cpus
            || memory + share.memory_mib > capacity.memory_mib
        {
            findings.broken(Invariant::Exclusive, || {
                format!("job {job} is allocated resources on node {} that are already in use", share.node.0)
            });
        }
    }

    pub(super) fn part_ends(&mut self, part: AttemptId, node: NodeId) {
        if let Some(here) = self.running.get_mut(&node) {
            here.retain(|(other, _)| *other != part);
        }
        if let Some(attempts) = self.attempts.get_mut(&part.job) {
            attempts.retain(|one| *one != (part.attempt, node));
            if attempts.is_empty() {
                self.attempts.remove(&part.job);
            }
        }
    }
}
