//! An ordered view of pending jobs that reads from the leader's plan on demand.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{Assessment, JobId, Names, SharedSort, SimTime};
use switchyard_scheduler::{Plan, Reason, Wording};
use switchyard_sim::{Event, JobRecord, JobState, Jobs, World};

use super::Why;
use crate::policy::{Expected, reservations_may_move};

/// A snapshot of all pending jobs, in queue order if a leader has planned them and in submission order
/// otherwise. It is cheap to create, however long the queue is.
#[derive(Clone, Debug)]
pub struct Waiters {
    jobs: Jobs,
    plan: Option<Arc<Plan>>,
    /// Expected start times.
    forecast: Arc<BTreeMap<JobId, SimTime>>,
    /// Jobs whose start is planned but not yet committed.
    starting: Vec<JobId>,
    /// Jobs that arrived after the plan was made, or all pending jobs if there is no plan.
    others: Vec<JobId>,
    /// The pending reason for jobs that aren't in the leader's plan.
    unseen: Why,
    behind: Vec<usize>,
    /// Whether every eligible job has a reservation, as under conservative backfill.
    all_reserved: bool,
    /// Whether reservations are guaranteed, so that no later job can delay one.
    reservations_hold: bool,
    names: Names,
    now: SimTime,
    /// What the snapshot that the world started from says about its pending jobs.
    assessments: Arc<BTreeMap<JobId, Assessment>>,
    /// Whether nothing has happened since the snapshot that the world started from.
    is_as_assessed: bool,
}

/// A cache key for the queue order: equal values mean the same order.
#[derive(Clone, Debug)]
pub struct Line {
    plan: Option<Arc<Plan>>,
    starting: Vec<JobId>,
    others: Vec<JobId>,
    known_starts: usize,
}

impl PartialEq for Line {
    fn eq(&self, other: &Self) -> bool {
        let same_plan = match (&self.plan, &other.plan) {
            (Some(plan), Some(other)) => Arc::ptr_eq(plan, other),
            (plan, other) => plan.is_none() && other.is_none(),
        };
        same_plan
            && self.known_starts == other.known_starts
            && self.starting == other.starting
            && self.others == other.others
    }
}

/// A pending job.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Waiter {
    pub job: JobId,
    pub why: Why,
    /// The reason that `squeue` shows.
    pub code: &'static str,
    /// Its reservation under conservative backfill. Otherwise its forecast start, if that is known yet.
    pub planned: Option<SimTime>,
    /// Whether `planned` is a reservation that later jobs cannot delay. If not, it is only an estimate.
    pub is_bound: bool,
    /// The snapshot's assessment of the job, while it is still valid. It replaces the leader's reason and forecast.
    pub assessment: Option<Assessment>,
    names: Names,
    now: SimTime,
}

/// Every view gets its words about a pending job from here.
impl Waiter {
    /// What the job is called after the word "job".
    pub fn name(&self) -> String {
        self.names.job(self.job)
    }

    /// Why it is pending, as a sentence.
    pub fn reason(&self) -> String {
        match &self.assessment {
            Some(assessment) => assessment.reason.to_string(),
            None => self.why.sentence(&self.names, self.now),
        }
    }

    pub const fn names(&self) -> &Names {
        &self.names
    }

    /// How its reason names jobs and times.
    pub fn wording(&self) -> Wording {
        Wording::new(&self.names, self.now)
    }

    /// The numbers behind the reason; may be empty.
    pub fn evidence(&self) -> String {
        match &self.assessment {
            Some(assessment) => assessment.evidence.to_string(),
            None => self.why.evidence(&self.names, self.now),
        }
    }

    /// When it starts if every job runs to its time limit.
    pub fn expected(&self) -> Expected {
        match &self.assessment {
            Some(Assessment { start: None, .. }) => {
                Expected::Unknown("The snapshot doesn't show when it could start. See the forecast.")
            }
            _ => Expected::of(self.planned, &self.why),
        }
    }
}

impl Waiters {
    pub fn of(world: &World) -> Self {
        let jobs = world.cluster_state().jobs().clone();
        let waits = |job: &JobId| is_pending(&jobs, *job);
        let plan = world.plan().cloned();
        let starts = plan.iter().flat_map(|plan| &plan.starts).map(|start| start.job);
        let starting: Vec<JobId> = starts.filter(waits).collect();
        let others = match &plan {
            Some(_) => {
                newcomers(world).into_iter().filter(waits).filter(|job| !starting.contains(job)).collect()
            }
            None => world.pending_queue().iter().collect(),
        };
        let unseen = match (&plan, world.leader()) {
            (Some(_), _) => Why::NotSeenYet,
            (None, Some(_)) => Why::LeaderCatchesUp,
            (None, None) => Why::NoLeader,
        };
        let discipline = world.policy().discipline;
        let initial = world.environment().initial.as_ref();
        Waiters {
            names: world.names().clone(),
            now: world.now(),
            assessments: initial.map(|initial| Arc::clone(&initial.assessments)).unwrap_or_default(),
            is_as_assessed: initial.is_some_and(|initial| world.now() <= initial.at)
                && world.interventions().is_empty(),
            jobs,
            plan,
            forecast: world.quick_forecast(),
            starting,
            others,
            unseen,
            behind: behind_a_blocked_job(world),
            all_reserved: discipline.is_conservative(),
            reservations_hold: !discipline.guarantees().replans && !reservations_may_move(world),
        }
    }

    /// Whether the start times of all eligible jobs are upper bounds.
    pub const fn starts_are_bounds(&self) -> bool {
        self.all_reserved && self.reservations_hold
    }

    fn planned(&self) -> &[switchyard_scheduler::Waiting] {
        self.plan.as_ref().map_or(&[], |plan| &plan.waiting)
    }

    pub fn len(&self) -> usize {
        self.starting.len() + self.planned().len() + self.others.len()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The job at this queue position, starting at 0.
    pub fn get(&self, place: usize) -> Option<Waiter> {
        let job = self.job(place)?;
        let unplanned = |why| Some(self.unplanned(job, why));
        let Some(place) = place.checked_sub(self.starting.len()) else { return unplanned(Why::Starting) };
        let Some(waiting) = self.planned().get(place) else { return unplanned(self.unseen.clone()) };
        let why = match is_pending(&self.jobs, waiting.job) {
            true => Why::Reason(waiting.reason.clone()),
            false => Why::Gone,
        };
        let is_behind = self.behind.binary_search(&place).is_ok() && why != Why::Gone;
        let code = if is_behind { "Priority" } else { why.slurm() };
        let is_held = why == Why::Reason(Reason::Held);
        if let Some(assessment) =
            self.assessments.get(&job).filter(|one| self.is_as_assessed || one.is_held && is_held)
        {
            let (planned, assessment) = (assessment.start, Some(assessment.clone()));
            return Some(Waiter { code, planned, assessment, ..self.unplanned(job, why) });
        }
        // The forecast has every job overrun its limit by the launch latency, which would cost the next job its reservation.
        let reserved = waiting.expected.filter(|_| self.all_reserved);
        let planned = reserved.or_else(|| self.forecast.get(&waiting.job).copied());
        let head = self.plan.as_ref().and_then(|plan| plan.head_reservation());
        let has_reservation = reserved.is_some() || head.is_some_and(|head| head.job == waiting.job);
        let is_bound = has_reservation && self.reservations_hold;
        Some(Waiter { code, planned, is_bound, ..self.unplanned(job, why) })
    }

    /// A pending job that the leader's plan says nothing about.
    pub fn unplanned(&self, job: JobId, why: Why) -> Waiter {
        let (names, now) = (self.names.clone(), self.now);
        Waiter { job, why, code: "None", planned: None, is_bound: false, assessment: None, names, now }
    }

    /// What the jobs and times are called.
    pub const fn names(&self) -> &Names {
        &self.names
    }

    /// The cache key for the current order.
    pub fn line(&self) -> Line {
        Line {
            plan: self.plan.clone(),
            starting: self.starting.clone(),
            others: self.others.clone(),
            known_starts: self.forecast.len(),
        }
    }

    /// The ID of the job at this queue position.
    pub fn job(&self, place: usize) -> Option<JobId> {
        let Some(place) = place.checked_sub(self.starting.len()) else { return Some(self.starting[place]) };
        match self.planned().get(place) {
            Some(waiting) => Some(waiting.job),
            None => self.others.get(place - self.planned().len()).copied(),
        }
    }

    /// All job IDs, in queue order.
    pub fn jobs(&self) -> impl Iterator<Item = JobId> {
        let planned = self.planned().iter().map(|waiting| waiting.job);
        self.starting.iter().copied().chain(planned).chain(self.others.iter().copied())
    }

    /// All pending jobs, excluding those canceled since the last scheduling pass.
    pub fn all(&self) -> impl Iterator<Item = Waiter> {
        (0..self.len()).filter_map(|place| self.get(place)).filter(|waiter| waiter.why != Why::Gone)
    }

    /// A job's position in the queue.
    pub fn place_of(&self, job: JobId) -> Option<usize> {
        self.jobs().position(|other| other == job)
    }

    /// A job's record in the cluster state.
    pub fn record(&self, job: JobId) -> Option<&JobRecord> {
        self.jobs.get(job)
    }
}

/// Plan positions of jobs that lack resources and are behind another such job in their partition. Slurm's
/// main pass skips them.
fn behind_a_blocked_job(world: &World) -> Vec<usize> {
    let plan = world.plan().filter(|_| world.policy().discipline.slurm_params().is_some());
    let (mut blocked, mut behind) = (Vec::new(), Vec::new());
    for (place, waiting) in plan.iter().flat_map(|plan| &plan.waiting).enumerate() {
        if waiting.reason.slurm_code() == "Resources"
            && let Some(record) = world.cluster_state().job(waiting.job)
            && record.spec.terms.reservation.is_none()
        {
            let partition = world.site().destination(&record.spec.terms);
            if blocked.contains(&partition) {
                behind.push(place);
            } else {
                blocked.push(partition);
            }
        }
    }
    behind
}

fn is_pending(jobs: &Jobs, job: JobId) -> bool {
    jobs.get(job).is_some_and(|record| record.state == JobState::Pending)
}

/// Jobs submitted or requeued since the leader's last pass, in submission order. The plan has all the others.
fn newcomers(world: &World) -> Vec<JobId> {
    let Some(planned) = world.leader().and_then(|(leader, _)| Some(leader.controller()?.planned_at())) else {
        return Vec::new();
    };
    let since = world.events().iter().rev().take_while(|record| record.at > planned);
    let mut came: Vec<_> = since
        .filter_map(|record| match record.event {
            Event::JobAccepted(job) | Event::JobRequeued { job, .. } => {
                Some((world.cluster_state().job(job)?.spec.submit, job))
            }
            _ => None,
        })
        .collect();
    came.shared_sort();
    came.dedup();
    came.into_iter().map(|(_, job)| job).collect()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::collections::BTreeSet;

    use switchyard_model::{NodeId, SimDuration};
    use switchyard_sim::{Command, Order, Scenario};

    use super::*;

    fn yard_under(policy: &str) -> World {
        let scenario = Scenario { policy: policy.into(), ..switchyard_sim::sizes::yard_scenario(None, 1) };
        let (mut world, _) = World::from_scenario(&scenario, None).unwrap();
        world.run_until(SimTime::from_secs(10_800), u64::MAX);
        world
    }

    #[test]
    fn under_conservative_backfill_a_job_shows_its_reservation_and_starts_by_then() {
        for policy in ["conservative", "conservative-machine"] {
            let mut world = yard_under(policy);
            let (waiters, plan) = (Waiters::of(&world), Arc::clone(world.plan().unwrap()));
            assert!(waiters.starts_are_bounds() && plan.reservations.len() > 10);
            let shown: Vec<_> = waiters.all().map(|one| (one.job, one.planned, one.is_bound)).collect();
            let reserved: Vec<_> =
                plan.reservations.iter().map(|one| (one.job, Some(one.at), true)).collect();
            assert_eq!(shown, reserved, "{policy}");
            world.run_until(plan.reservations.iter().map(|one| one.at).max().unwrap(), u64::MAX);
            for one in &plan.reservations {
                let record = world.cluster_state().job(one.job).unwrap();
                let is_on_time = record.started_at <= one.at + SimDuration::from_secs(1);
                assert!(
                    record.attempt == 1 && is_on_time,
                    "{policy}: job {} at {}, not {}",
                    one.job,
                    record.started_at,
                    one.at
                );
            }
        }
    }

    #[test]
    fn a_start_time_is_only_a_bound_where_it_is_reserved() {
        for (policy, bounds) in [("kubernetes", 0), ("easy-machine", 1), ("conservative-replan", 0)] {
            let waiters = Waiters::of(&yard_under(policy));
            assert!(!waiters.starts_are_bounds() && waiters.len() > 1, "{policy}");
            assert_eq!(waiters.all().filter(|waiter| waiter.is_bound).count(), bounds, "{policy}");
        }
    }

    #[test]
    fn every_pending_job_is_listed_exactly_once() {
        let (mut world, _) = World::from_scenario(&Scenario::yard(5), None).unwrap();
        let (mut most, mut late) = (0, 0);
        for round in 0..4_000_u64 {
            world.run_until(world.now() + SimDuration::from_millis(1_730), u64::MAX);
            match round {
                900 => world.apply(Command::CrashNode(NodeId(3))).unwrap(),
                1_500 => {
                    let leader = world.leader().unwrap().0.id();
                    world.apply(Command::CrashReplica(leader)).unwrap();
                }
                2_000 | 2_500 => {
                    let job = world.pending_queue().iter().next().unwrap();
                    world.apply(Command::Order(Order::Cancel(job))).unwrap();
                }
                _ => {}
            }
            let waiters = Waiters::of(&world);
            let seen: Vec<JobId> = waiters.all().map(|waiter| waiter.job).collect();
            let known =
                world.cluster_state().jobs().iter().filter(|(_, record)| record.state == JobState::Pending);
            let known: BTreeSet<JobId> = known.map(|(job, _)| *job).collect();
            assert_eq!(seen.iter().copied().collect::<BTreeSet<_>>(), known, "{}", world.now());
            assert_eq!(seen.len(), known.len(), "{}", world.now());
            assert_eq!(world.pending_queue().len(), known.len());
            most = most.max(seen.len());
            late += waiters.others.len();
        }
        assert!(most > 5 && late > 0, "{most} {late}");
    }
}
