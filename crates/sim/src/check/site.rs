//! The checker's own accounts of preemptions and licences.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{JobId, JobSpec, Outcome, SimTime, Site};

use super::Findings;
use super::invariant::Invariant;
use crate::cluster_state::{Cause, ClusterState, Entry, Preempted};

#[derive(Clone, Debug, Default)]
pub(super) struct SiteLedger {
    /// Running jobs that have to make room.
    victims: BTreeMap<JobId, Preempted>,
    /// The ends of requeue delays.
    delayed: BTreeMap<JobId, SimTime>,
    /// What running jobs hold.
    licences: BTreeMap<Arc<str>, u64>,
}

impl SiteLedger {
    /// An entry has taken effect.
    pub(super) fn committed(
        &mut self,
        entry: &Entry,
        cluster_state: &ClusterState,
        site: &Site,
        findings: &mut Findings,
    ) {
        let spec = |job| cluster_state.job(job).map(|record| &*record.spec);
        let mut require = |holds: bool, job: JobId, otherwise: &str| {
            if !holds {
                findings.broken(Invariant::EndsOnce, || format!("job {job} {otherwise}"));
            }
        };
        match *entry {
            Entry::Preempt { job, terms, .. } => {
                require(self.victims.insert(job, terms).is_none(), job, "is preempted twice in one attempt");
            }
            Entry::Start { job, at, .. } => {
                require(
                    self.delayed.remove(&job).is_none_or(|end| end <= at),
                    job,
                    "starts within its requeue delay",
                );
                for ask in spec(job).iter().flat_map(|spec| &spec.terms.licences) {
                    let held = self.licences.entry(Arc::clone(&ask.name)).or_default();
                    *held += u64::from(ask.count);
                    if site.licences.get(&ask.name).is_some_and(|all| *held > u64::from(*all)) {
                        findings.broken(Invariant::Conserved, || {
                            format!("job {job} is given licences of {} that are in use", ask.name)
                        });
                    }
                }
            }
            Entry::Finish { job, outcome, .. } => {
                let is_cancelled = self.leaves(spec(job)).is_some_and(|terms| terms.requeue_delay.is_none());
                require(
                    outcome != Outcome::Preempted || is_cancelled,
                    job,
                    "ends as preempted without such a decision",
                );
            }
            Entry::Requeue { job, cause, at, .. } => {
                let delay = self.leaves(spec(job)).and_then(|terms| terms.requeue_delay);
                if cause == Cause::Preempted {
                    require(delay.is_some(), job, "is requeued as preempted without such a decision");
                    self.delayed.insert(job, at + delay.unwrap_or_default());
                }
            }
            Entry::Request(_) | Entry::Node { .. } | Entry::Gpus { .. } => {}
        }
    }

    fn leaves(&mut self, spec: Option<&JobSpec>) -> Option<Preempted> {
        for ask in &spec?.terms.licences {
            if let Some(held) = self.licences.get_mut(&ask.name) {
                *held = held.saturating_sub(ask.count.into());
            }
        }
        self.victims.remove(&spec?.id)
    }
}
