//! Detects long periods in which periodic passes can't start or preempt any job, so that a replay can skip to the next event.

use switchyard_model::{SimDuration, SimTime};

use super::Pass;
use super::explain::PassOutcome;
use super::ranking::Key;
use crate::preempt::{Claim, Rights};
use crate::{Multifactor, Order, Pending};

/// The number of passes without an event after which the queue is checked for a `Standstill`. It is one day of Slurm's
/// five-minute priority updates.
const CALM_PASSES: u64 = 288;
/// The value that replaces `CALM_PASSES` when reasons are requested. It is higher because they cite the last pass, which
/// should be recent.
const CALM_PASSES_WITH_REASONS: u64 = 50_000;

/// A condition under which periodic passes can be skipped. It lasts until a job arrives or leaves, a node changes, a
/// begin time is reached, or an advance reservation starts or ends.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Standstill {
    /// No pass is known to be skippable.
    #[default]
    No,
    /// The queue order can't change, so the priority updates before `until` need no pass.
    SameOrder { until: SimTime, period: SimDuration },
    /// No job could start or preempt, even if it were first in the queue.
    NobodyFits,
}

impl Standstill {
    /// The time of the first priority update, at or after `next`, that needs a scheduling pass.
    pub(crate) fn tick(self, next: Option<SimTime>) -> Option<SimTime> {
        let next = next?;
        match self {
            Standstill::No => Some(next),
            Standstill::NobodyFits | Standstill::SameOrder { until: SimTime::MAX, .. } => None,
            Standstill::SameOrder { until, period } => {
                Some(next + period.saturating_mul(until.since(next).as_micros() / period.as_micros().max(1)))
            }
        }
    }
}

impl Pass<'_> {
    /// Checks whether upcoming periodic passes can be skipped, and sets [`Pass::standstill`]. Call it before starting any job.
    pub(crate) fn look_for_standstill(&mut self) {
        let every = if self.explains { CALM_PASSES_WITH_REASONS } else { CALM_PASSES };
        if self.changes.calm_passes == 0 || !self.changes.calm_passes.is_multiple_of(every) {
            return;
        }
        let (cluster, ranking) = (self.cluster, self.ranking);
        let queue =
            ranking.entries().filter_map(|entry| Some((entry.key, cluster.pending_by(entry.handle)?)));
        let queue = queue.flat_map(|(key, job)| job.alternatives().iter().map(move |job| (key, job)));
        let eligible: Vec<_> = queue.filter(|(_, job)| self.ineligibility(job).is_none()).collect();
        if !eligible.iter().any(|(_, job)| self.could_act(job)) {
            self.standstill = Standstill::NobodyFits;
        } else if let Order::Multifactor(rules) = &self.policy.order
            && rules.options.is_default()
            && self.order_stays(rules, &eligible)
        {
            let period = rules.calc_period.max(Multifactor::SHORTEST_PERIOD);
            self.standstill = Standstill::SameOrder { until: self.next_turn(), period };
        }
    }

    /// Which periodic passes can be skipped after this one. None can if this pass started or preempted a job.
    pub(crate) const fn standstill_after(&self) -> Standstill {
        if self.is_without_effect() { self.standstill } else { Standstill::No }
    }

    fn could_act(&self, job: &Pending) -> bool {
        let may_preempt = |rules| {
            let rights = Rights::new(rules, self.cluster);
            let by = Claim { spec: &job.spec, value: 0 };
            self.cluster
                .running()
                .any(|other| rights.has_right(by, Claim { spec: &other.spec, value: u64::MAX }))
        };
        !matches!(self.attempt(job.shortest(), None), Err(PassOutcome::NoRoom))
            || self.policy.preempt.as_ref().is_some_and(may_preempt)
    }

    fn order_stays(&self, rules: &Multifactor, jobs: &[(Key, &Pending)]) -> bool {
        let period = rules.calc_period.max(Multifactor::SHORTEST_PERIOD);
        let is_of_age = |(_, job): &(Key, &Pending)| job.eligible() + rules.max_age + period <= self.now;
        let by_value = self.policy.preempt.is_some()
            || self.policy.discipline.slurm_params().is_some_and(|params| params.bf_min_prio_reserve > 0);
        let stays_ahead = |[(key, job), (next_key, next)]: &[(Key, &Pending); 2]| {
            let (one, other) = (&job.spec, &next.spec);
            // Fair share affects one user's jobs equally, except for rounding and the floor that `nice` can
            // reach.
            let alike = one.user == other.user && one.account == other.account && one.terms.nice <= 0;
            let reach = if alike { 0.0 } else { f64::from(rules.weights.fairshare) };
            job.tier() != next.tier() || next_key.value_as_given() - key.value_as_given() > reach + 2.0
        };
        (rules.weights.fairshare == 0 || !by_value && jobs.array_windows().all(stays_ahead))
            && (rules.weights.age == 0 || jobs.iter().all(is_of_age))
    }

    /// Whether every pass recomputes the ranks, so that the queue order may change whenever a scheduling timer fires.
    pub(crate) fn ranks_move_between_ticks(&self) -> bool {
        match &self.policy.order {
            Order::Multifactor(rules) => rules.calc_period.is_zero() && self.standstill == Standstill::No,
            _ => self.changes.reordered,
        }
    }

    /// Whether a replay may be about to end, because no job is running. Passes aren't skipped then, since the time of
    /// the last pass determines the order of the jobs that never started.
    pub(crate) fn may_be_among_the_last(&self) -> bool {
        self.cluster.running().len() == 0 && self.changes.calm_passes < CALM_PASSES
    }

    /// Whether the pass hasn't started or preempted any job so far.
    pub(crate) const fn is_without_effect(&self) -> bool {
        self.starts.is_empty() && self.preemptions.is_empty()
    }

    /// The earliest time at which a pending job's run would newly cross the start or end of an advance reservation, or a
    /// limit on run-minutes could allow more.
    pub(crate) fn next_turn(&self) -> SimTime {
        let kept = self.cluster.kept();
        let entries = (!kept.is_empty()).then(|| self.ranking.entries()).into_iter().flatten();
        let turns =
            entries.filter_map(|entry| Some(*kept.edges_from(self.now + entry.limit).first()? - entry.limit));
        turns.chain(self.cluster.next_usage_update(self.now)).min().unwrap_or(SimTime::MAX)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, clippy::panic)]
    use std::sync::Arc;

    use switchyard_model::{AdvanceReservation, FleetSpec, JobId, JobSpec, NodeId, Resources, Shape, Site};

    use super::*;
    use crate::{Cluster, Policy, Scheduler, SlurmSettings};

    const CENTURY: u64 = 100 * 365 * 86_400;

    fn job(id: u64, nodes: u32, limit: u64) -> JobSpec {
        let shape = Shape::Nodes { nodes, per_node: Resources::cpus(1) };
        JobSpec::new(JobId(id), SimTime::ZERO, SimDuration::from_secs(limit), shape)
    }

    /// Schedules `jobs` on two nodes, never ending any, until the scheduler requests no more passes. Returns the start
    /// times in seconds.
    fn starts(policy: &Policy, site: &Site, jobs: &[JobSpec]) -> Vec<u64> {
        let fleet = FleetSpec::uniform("case", 2, Resources::cpus(1)).build().unwrap();
        let mut cluster = Cluster::with_site(Arc::new(fleet), Arc::new(site.clone()));
        let mut scheduler = Scheduler::without_reasons(policy.clone());
        let (mut now, mut starts) = (SimTime::ZERO, Vec::new());
        for job in jobs {
            cluster.submit(Arc::new(job.clone()), now).unwrap();
        }
        for _ in 0..10 * CALM_PASSES {
            for start in scheduler.plan(&cluster, now).starts {
                cluster.start(start.job, start.placement, now).unwrap();
                starts.push(now.as_micros() / 1_000_000);
            }
            match scheduler.wake_at(&cluster, now) {
                Some(next) if next < SimTime::from_secs(2 * CENTURY) => now = next,
                _ => return starts,
            }
        }
        panic!("{policy:?} still makes passes at {now}");
    }

    fn configured(key: &str, value: &str) -> Policy {
        let mut settings = SlurmSettings::default();
        settings.set(key, value).unwrap();
        settings.policy().unwrap()
    }

    #[test]
    fn a_century_of_waiting_takes_few_passes() {
        let mut late = job(1, 1, 60);
        late.terms.begin = SimTime::from_secs(CENTURY);
        let maintenance = AdvanceReservation {
            name: "maintenance".into(),
            start: SimTime::ZERO,
            end: SimTime::from_secs(CENTURY),
            nodes: vec![NodeId(0)],
            users: vec![],
            accounts: vec![],
        };
        let (open, closed) = (Site::default(), Site { reservations: vec![maintenance], ..Site::default() });
        let others = [
            configured("PriorityWeightFairshare", "1000"),
            configured("SchedulerParameters", "bf_interval=1,sched_interval=1"),
            Policy { order: Order::Wfp3, ..Policy::named("slurm").unwrap() },
        ];
        for policy in crate::Family::WholeJobs
            .names()
            .into_iter()
            .map(|name| Policy::named(name).unwrap())
            .chain(others)
        {
            assert_eq!(starts(&policy, &open, &[late.clone()]), [CENTURY]);
            assert_eq!(starts(&policy, &closed, &[job(1, 2, 60)]), [CENTURY]);
            assert_eq!(starts(&policy, &open, &[job(1, 2, 3 * CENTURY), job(2, 2, 3 * CENTURY)]), [0]);
        }
    }

    #[test]
    fn a_job_that_fits_behind_a_blocked_one_needs_ticks_only_while_priorities_change() {
        let mut jobs = [job(1, 1, 3 * CENTURY), job(2, 2, 60), job(3, 1, 60)];
        let mut policy = configured("SchedulerType", "sched/builtin");
        assert_eq!(starts(&policy, &Site::default(), &jobs), [0]);
        let mut by_share = policy.clone();
        by_share.set("PriorityWeightFairshare", "10000").unwrap();
        by_share.set("PriorityWeightJobSize", "1000").unwrap();
        jobs[0].terms.nice = -1000;
        assert_eq!(starts(&by_share, &Site::default(), &jobs), [0]);
        // The third job is a day younger and one point higher, so it leads once both reach the maximum age.
        policy.set("PriorityWeightAge", "100000").unwrap();
        policy.set("PriorityMaxAge", "2-0").unwrap();
        (jobs[2].terms.begin, jobs[2].terms.nice) = (SimTime::from_secs(86_400), -1);
        assert_eq!(starts(&policy, &Site::default(), &jobs), [0, 3 * 86_400]);
    }
}
