//! The checker's own sums of what each queue holds under Kueue, Volcano and KAI, and of what is on each shared GPU.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{CollectTree, Fleet, JobId, JobSpec, NodeId, SimTime};
use switchyard_queues::{DumpedCluster, Job, Kind, QueueScheduler};

use super::Findings;
use super::invariant::Invariant;
use crate::cluster_state::{ClusterState, Entry, JobState, Op, Order};

/// A queue or cohort that may use only so many GPUs.
#[derive(Clone, Debug)]
struct Limit {
    name: Arc<str>,
    gpus: f64,
    /// The queues whose jobs count toward this limit.
    queues: BTreeSet<Arc<str>>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct QuotaLedger {
    limits: Arc<[Limit]>,
    /// Whether quota is charged on admission, as in Kueue, rather than when a job starts.
    counts_admissions: bool,
    /// Decisions up to this moment were made under other limits.
    since: Option<SimTime>,
    holders: BTreeSet<JobId>,
    dump: Option<Arc<DumpedCluster>>,
}

impl QuotaLedger {
    /// Only the limits are taken from `scheduler`, which has no jobs.
    pub(super) fn new(
        scheduler: &QueueScheduler,
        state: &ClusterState,
        since: Option<SimTime>,
        dump: Option<Arc<DumpedCluster>>,
    ) -> Self {
        let status = scheduler.status();
        let limit = |index: usize| {
            let is_below = |leaf: &usize| {
                std::iter::successors(Some(*leaf), |&queue| status[queue].parent).any(|queue| queue == index)
            };
            let leaves = (0..status.len()).filter(|&queue| status[queue].is_leaf).filter(is_below);
            let queues = leaves.map(|leaf| Arc::clone(&status[leaf].name));
            let gpus = status[index].limit?;
            Some(Limit { name: Arc::clone(&status[index].name), gpus, queues: queues.collect_tree() })
        };
        let counts_admissions = scheduler.kind() == Kind::Kueue;
        let holds = |job: &JobId| match state.job(*job) {
            _ if counts_admissions => state.admission(*job).is_some(),
            Some(record) => {
                record.state == JobState::Running && state.preemption(*job, record.attempt).is_none()
            }
            None => false,
        };
        let holders = state.jobs().iter().map(|(job, _)| *job).filter(holds).collect_tree();
        QuotaLedger {
            limits: (0..status.len()).filter_map(limit).collect(),
            counts_admissions,
            since,
            holders,
            dump,
        }
    }

    /// Tracks and checks quota usage after an entry takes effect.
    pub(super) fn committed(&mut self, entry: &Entry, state: &ClusterState, findings: &mut Findings) {
        if self.limits.is_empty() {
            return;
        }
        let is_in = |job, wanted| state.job(job).is_some_and(|record| record.state == wanted);
        match *entry {
            // A job that was already running when Kueue took over is admitted even if it doesn't fit.
            Entry::Admit { job, .. } if is_in(job, JobState::Running) => drop(self.holders.insert(job)),
            // No queue manages such a pod, so it needs no quota.
            Entry::Start { job, .. } if self.is_lone_pod(job) => {}
            Entry::Admit { job, at, .. } if self.counts_admissions => self.grant(job, at, state, findings),
            Entry::Start { job, at, .. } if !self.counts_admissions => self.grant(job, at, state, findings),
            Entry::Start { job, at, .. } if self.applies_at(at) && !self.holders.contains(&job) => {
                findings
                    .broken(Invariant::QuotaLimits, || format!("job {job} starts without being admitted"));
            }
            Entry::Revoke { job, .. } if self.counts_admissions => drop(self.holders.remove(&job)),
            Entry::Preempt { job, .. } if !self.counts_admissions => drop(self.holders.remove(&job)),
            Entry::Finish { job, .. } | Entry::Requeue { job, .. } => drop(self.holders.remove(&job)),
            Entry::Request(ref request) => {
                if let Op::Order { order: Order::Cancel(job), .. } = request.op
                    && !is_in(job, JobState::Running)
                {
                    self.holders.remove(&job);
                }
            }
            _ => {}
        }
    }

    /// The GPUs that a job certainly counts toward its queue.
    fn gpus(&self, job: &JobSpec) -> u64 {
        if self.is_lone_pod(job.id) {
            return 0;
        }
        self.dump.as_ref().and_then(|dump| dump.min_gpus(job.id)).unwrap_or(job.shape.total().gpus.into())
    }

    fn is_lone_pod(&self, job: JobId) -> bool {
        self.dump.as_ref().is_some_and(|dump| dump.lone_pods.contains_key(&job))
    }

    fn applies_at(&self, decided: SimTime) -> bool {
        self.since.is_none_or(|since| decided > since)
    }

    fn grant(&mut self, job: JobId, at: SimTime, state: &ClusterState, findings: &mut Findings) {
        self.holders.insert(job);
        let Some(spec) = state.job(job).map(|record| &record.spec) else { return };
        if !self.applies_at(at) || self.gpus(spec) == 0 {
            return;
        }
        for limit in self.limits.iter().filter(|limit| limit.queues.contains(&spec.account)) {
            let held = self.holders.iter().filter_map(|job| state.job(*job));
            let held = held.filter(|record| limit.queues.contains(&record.spec.account));
            let gpus: u64 = held.map(|record| self.gpus(&record.spec)).sum();
            if gpus as f64 > limit.gpus {
                findings.broken(Invariant::QuotaLimits, || {
                    format!(
                        "job {job} brings queue {} to {gpus} GPUs; its limit is {}",
                        limit.name, limit.gpus
                    )
                });
            }
        }
    }
}

/// Checks that the fractions on each GPU add up to at most one, and that no shared GPU is also held whole.
pub(super) fn check_shared_gpus(jobs: &[&Job], fleet: &Fleet, findings: &mut Findings) {
    let bound = || {
        let pods = jobs.iter().flat_map(|job| &job.pods);
        pods.filter_map(|pod| Some((pod.spec.requests.gpus, pod.bound.as_ref()?)))
    };
    // The usage of each shared GPU in thousandths, by node and GPU.
    let mut shared: BTreeMap<u32, BTreeMap<u32, u32>> = BTreeMap::new();
    for (_, binding) in bound() {
        for gpu in &binding.shared_gpus {
            let each = binding.shared_gpu_milli / binding.shared_gpus.len() as u32;
            *shared.entry(binding.node).or_default().entry(*gpu).or_default() += each;
        }
    }
    let mut whole: BTreeMap<u32, u64> = BTreeMap::new();
    for (gpus, binding) in bound().filter(|(_, binding)| shared.contains_key(&binding.node)) {
        *whole.entry(binding.node).or_default() += gpus;
    }
    for (index, gpus) in &shared {
        let Some(node) = fleet.node(NodeId(*index)) else { continue };
        if let Some(milli) = gpus.values().find(|milli| **milli > 1000) {
            findings.broken(Invariant::SharedGpus, || {
                format!("the pods that share a GPU on {} use {}% of it", node.name, milli.div_ceil(10))
            });
        }
        let whole = whole.get(index).copied().unwrap_or(0);
        if whole + gpus.len() as u64 > node.capacity.gpus.into() {
            findings.broken(Invariant::SharedGpus, || {
                let (name, all, shared) = (&node.name, node.capacity.gpus, gpus.len());
                format!("{name} has {all} GPUs, but {whole} are allocated exclusively and {shared} more are shared")
            });
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_kube::PodSpec;
    use switchyard_model::{FleetSpec, Resources};
    use switchyard_queues::{Binding, Pod};

    use super::*;

    fn pod(whole: u32, shared: Option<(u32, u32)>) -> Pod {
        let requests = Resources { cpus: 1, gpus: whole, memory_mib: 0 }.into();
        let mut binding = Binding::new(0, SimTime::ZERO);
        if let Some((gpu, milli)) = shared {
            (binding.shared_gpus, binding.shared_gpu_milli) = (vec![gpu], milli);
        }
        let mut pod = Pod::new(Arc::new(PodSpec::new(requests)));
        pod.bound = Some(binding);
        pod
    }

    #[test]
    fn an_overfull_gpu_and_one_that_is_both_shared_and_held_whole_are_found() {
        let fleet =
            FleetSpec::uniform("n", 1, Resources { cpus: 8, gpus: 2, memory_mib: 0 }).build().unwrap();
        let seen = |pods: Vec<Pod>| {
            let mut findings = Findings::default();
            check_shared_gpus(&[&Job::new(JobId(1), "a", "q", SimTime::ZERO, pods)], &fleet, &mut findings);
            findings.violations.pop().map(|violation| violation.seen)
        };
        assert_eq!(seen(vec![pod(1, None), pod(0, Some((0, 500))), pod(0, Some((0, 500)))]), None);
        let overfull = seen(vec![pod(0, Some((0, 500))), pod(0, Some((0, 750)))]);
        insta::assert_snapshot!(overfull.unwrap(), @"the pods that share a GPU on n1 use 125% of it");
        let twice = seen(vec![pod(2, None), pod(0, Some((0, 100)))]);
        assert_eq!(twice.unwrap(), "n1 has 2 GPUs, but 2 are allocated exclusively and 1 more are shared");
    }
}
