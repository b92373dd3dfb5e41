//! The checker's independent record of preemptions and licenses.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{JobId, JobSpec, Outcome, SimTime, Site};

use super::Findings;
use super::invariant::Invariant;
use crate::cluster_state::{Cause, ClusterState, Entry, Preempted};

#[derive(Clone, Debug, Default)]
pub(super) struct SiteLedger {
    /// Running jobs that are being preempted.
    victims: BTreeMap<JobId, Preempted>,
    /// The ends of requeue delays.
    delayed: BTreeMap<JobId, SimTime>,
    /// The licenses held by running jobs.
    licenses: BTreeMap<Arc<str>, u64>,
}

impl SiteLedger {
    /// Tracks and checks preemptions and licenses after an entry takes effect.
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
                    let held = self.licenses.entry(Arc::clone(&ask.name)).or_default();
                    *held += u64::from(ask.count);
                    if site.licences.get(&ask.name).is_some_and(|all| *held > u64::from(*all)) {
                        findings.broken(Invariant::Conserved, || {
                            format!("job {job} is allocated {} licenses that are already in use", ask.name)
                        });
                    }
                }
            }
            Entry::Finish { job, outcome, .. } => {
                let is_cancelled = self.leaves(spec(job)).is_some_and(|terms| terms.requeue_delay.is_none());
                require(
                    outcome != Outcome::Preempted || is_cancelled,
                    job,
                    "ends as preempted without a preemption decision",
                );
            }
            Entry::Requeue { job, cause, at, .. } => {
                let delay = self.leaves(spec(job)).and_then(|terms| terms.requeue_delay);
                if cause == Cause::Preempted {
                    require(delay.is_some(), job, "is requeued as preempted without a preemption decision");
                    self.delayed.insert(job, at + delay.unwrap_or_default());
                }
            }
            Entry::Request(_)
            | Entry::Node { .. }
            | Entry::Gpus { .. }
            | Entry::Bind { .. }
            | Entry::Admit { .. }
            | Entry::Revoke { .. }
            | Entry::Plan => {}
        }
    }

    fn leaves(&mut self, spec: Option<&JobSpec>) -> Option<Preempted> {
        for ask in &spec?.terms.licences {
            if let Some(held) = self.licenses.get_mut(&ask.name) {
                *held = held.saturating_sub(ask.count.into());
            }
        }
        self.victims.remove(&spec?.id)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::{FleetSpec, LicenceAsk, Placement, PreemptMode, Resources, Shape, SimDuration};
    use switchyard_scheduler::Preempt;

    use super::*;
    use crate::cluster_state::{Op, Request, Roster};
    use crate::policies::Policies;
    use crate::sabotage::Broken;

    #[test]
    fn double_allocated_licenses_and_invalid_preemptions_are_detected() {
        let (job, attempt, at) = (JobId(1), 1, SimTime::ZERO);
        let mut spec =
            JobSpec::new(job, at, SimDuration::MAX, Shape::Tasks { tasks: 1, per_task: Resources::cpus(1) });
        spec.terms.licences.push(LicenceAsk { name: "solver".into(), count: 1 });
        let site = Site { licences: [("solver".into(), 1)].into(), ..Site::default() };
        let terms = Preempted::new(&spec, PreemptMode::Requeue, &Preempt::default(), at, at);
        let (fleet, policies) =
            (FleetSpec::yard().build().unwrap(), Policies::new(&[], &"fcfs".into()).unwrap());
        let mut state = ClusterState::new(&fleet, policies.first().clone(), Roster::new(1, 0));
        let submit = Entry::Request(Request { session: 1, seq: 1, op: Op::Submit(Arc::new(spec)) });
        state.apply(&submit, &fleet, &policies, Broken::default());
        let start = |secs| Entry::Start {
            job,
            attempt,
            placement: Placement::default(),
            at: SimTime::from_secs(secs),
            backfilled: false,
        };
        let after_a_start = |entries: &[&Entry]| {
            let (mut ledger, mut findings) = (SiteLedger::default(), Findings::default());
            [&start(0)]
                .iter()
                .chain(entries)
                .for_each(|entry| ledger.committed(entry, &state, &site, &mut findings));
            findings.violations.first().map(|violation| violation.invariant)
        };
        let preempt = Entry::Preempt { job, attempt, terms };
        let requeue = Entry::Requeue { job, attempt, cause: Cause::Preempted, at };
        let cancel = Entry::Finish { job, attempt, outcome: Outcome::Preempted, at };
        assert_eq!(after_a_start(&[&preempt, &requeue, &start(121)]), None);
        assert_eq!(after_a_start(&[&start(1)]), Some(Invariant::Conserved));
        for wrong in
            [&[&preempt, &requeue, &start(119)][..], &[&requeue], &[&preempt, &cancel], &[&preempt, &preempt]]
        {
            assert_eq!(after_a_start(wrong), Some(Invariant::EndsOnce));
        }
    }
}
