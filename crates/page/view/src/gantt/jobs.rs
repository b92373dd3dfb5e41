//! Gantt rows by job: started jobs in start order, then pending jobs in queue order.

use switchyard_actions::accounts::Accounts;
use switchyard_actions::policy::Expected;
use switchyard_actions::queue::{Waiter, Waiters, Why};
use switchyard_model::{JobId, SimTime};
use switchyard_sim::{Attempts, World};

use super::{Kind, hours};

/// One bar in a job's row.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stretch {
    pub kind: Kind,
    /// Start and end, in hours since the run began.
    pub hours: (f64, f64),
}

/// The row of one job attempt or one pending job.
#[derive(Clone, Debug, PartialEq)]
pub struct JobLane {
    pub job: JobId,
    pub name: String,
    /// The account's color index.
    pub account: u8,
    /// Whether the job started ahead of one that was earlier in the queue.
    pub backfilled: bool,
    /// Attempt number, starting at 1, or 0 for a pending job.
    pub attempt: u32,
    /// The row's bars. Empty if the job's start time is unknown.
    pub stretches: Vec<Stretch>,
    /// Why the job is pending. Empty once it has started.
    pub why: String,
}

/// The job rows. Each is built only when drawn, so a long history adds no cost.
#[derive(Clone, Debug)]
pub struct JobLanes {
    now: SimTime,
    attempts: Attempts,
    /// Indexes of the attempts in the time window.
    started: Vec<usize>,
    waiters: Waiters,
    accounts: Accounts,
    reserved: Option<JobId>,
}

impl JobLanes {
    /// Rows for all attempts that ran since `begin` and all pending jobs.
    pub(super) fn of(world: &World, accounts: &Accounts, begin: SimTime) -> Self {
        JobLanes {
            now: world.now(),
            started: world.attempts().since(begin),
            attempts: world.attempts().clone(),
            waiters: Waiters::of(world),
            accounts: accounts.clone(),
            reserved: world.plan().and_then(|plan| plan.head_reservation()).map(|first| first.job),
        }
    }

    pub fn len(&self) -> usize {
        self.started.len() + self.waiters.len()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Number of rows for pending jobs, which come last.
    pub fn waiting(&self) -> usize {
        self.waiters.len()
    }

    /// The row at this index, counting from the top.
    pub fn lane(&self, lane: usize) -> Option<JobLane> {
        match self.started.get(lane) {
            Some(place) => self.started(*place),
            None => self.waits(&self.waiters.get(lane - self.started.len())?),
        }
    }

    fn started(&self, place: usize) -> Option<JobLane> {
        let attempt = self.attempts.get(place)?;
        let spec = &self.waiters.record(attempt.job)?.spec;
        let stretch = |kind, from, to| Stretch { kind, hours: (hours(from), hours(to)) };
        let limit = attempt.from + spec.limit;
        let stretches = match attempt.until {
            Some(until) => vec![stretch(Kind::Ran, attempt.from, until)],
            None if limit > self.now && !self.accounts.is_model_replica(spec) => {
                vec![stretch(Kind::Runs, attempt.from, self.now), stretch(Kind::UntilLimit, self.now, limit)]
            }
            None => vec![stretch(Kind::Runs, attempt.from, self.now)],
        };
        Some(JobLane {
            job: attempt.job,
            name: self.waiters.names().job(attempt.job),
            account: self.accounts.color_of(spec),
            backfilled: attempt.backfilled,
            attempt: attempt.number,
            stretches,
            why: String::new(),
        })
    }

    fn waits(&self, waiter: &Waiter) -> Option<JobLane> {
        let job = waiter.job;
        let spec = &self.waiters.record(job)?.spec;
        let kind = if self.reserved == Some(job) { Kind::Reserved } else { Kind::Planned };
        let stretch = match waiter.expected() {
            Expected::At(at) => Some(Stretch { kind, hours: (hours(at), hours(at + spec.limit)) }),
            // The job is starting right now.
            Expected::Unknown(_) if waiter.why == Why::Starting => {
                Some(Stretch { kind, hours: (hours(self.now), hours(self.now + spec.limit)) })
            }
            Expected::Unknown(_) => None,
        };
        Some(JobLane {
            job,
            name: waiter.name(),
            account: self.accounts.color_of(spec),
            backfilled: false,
            attempt: 0,
            stretches: stretch.into_iter().collect(),
            why: waiter.reason(),
        })
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, clippy::panic)]
    use switchyard_model::NodeId;
    use switchyard_sim::Command;

    use super::super::{GanttView, LaneOf, Lanes};
    use super::*;
    use switchyard_actions::testing::{job, pass, world};

    fn lanes(world: &World) -> Vec<JobLane> {
        let view = GanttView::of(world, &Accounts::of(world.jobs()), LaneOf::Job);
        let Lanes::Jobs(lanes) = &view.lanes else { panic!("{view:?}") };
        assert_eq!(lanes.lane(lanes.len()), None);
        (0..lanes.len()).filter_map(|lane| lanes.lane(lane)).collect()
    }

    fn kinds(lane: &JobLane) -> (u64, Vec<Kind>) {
        (lane.job.0, lane.stretches.iter().map(|stretch| stretch.kind).collect())
    }

    #[test]
    fn started_jobs_are_listed_above_pending_ones() {
        let jobs = vec![
            job(7, "a", 1, 600, 3),
            job(8, "b", 2, 600, 4),
            job(9, "a", 3, 60, 1),
            job(6, "a", 100, 900, 2),
        ];
        let lanes = lanes(&world(4, jobs, 120));
        let told: Vec<_> = lanes.iter().map(kinds).collect();
        let expected = [
            (7, vec![Kind::Runs, Kind::UntilLimit]),
            (9, vec![Kind::Ran]),
            (8, vec![Kind::Reserved]),
            (6, vec![Kind::Planned]),
        ];
        assert_eq!(told, expected);
        assert_eq!(lanes.iter().map(|lane| lane.backfilled).collect::<Vec<_>>(), [false, true, false, false]);
        let (kept, next) = (lanes[2].stretches[0].hours, lanes[3].stretches[0].hours);
        assert!(
            (kept.0 - lanes[0].stretches[1].hours.1).abs() < 0.1 / 3_600.0,
            "it starts when the leader hears that job 7 has ended"
        );
        assert!((kept.1 - kept.0 - 1.0 / 6.0).abs() < 1e-9 && next.0 >= kept.1 - 1e-9);
        insta::assert_snapshot!(lanes[2].why, @"Needs 4 nodes; 1 is free.");
    }

    #[test]
    fn a_job_that_lost_its_node_has_a_lane_for_each_attempt() {
        let mut world = world(3, vec![job(7, "a", 1, 3_000, 2)], 60);
        world.apply(Command::CrashNode(NodeId(1))).unwrap();
        pass(&mut world, 120);
        let told: Vec<_> = lanes(&world).iter().map(|lane| (lane.attempt, kinds(lane).1)).collect();
        assert_eq!(told, [(1, vec![Kind::Ran]), (2, vec![Kind::Runs, Kind::UntilLimit])]);
    }

    #[test]
    fn start_times_are_unknown_without_a_leader() {
        let mut world = world(4, vec![job(7, "a", 1, 600, 3), job(8, "b", 2, 600, 4)], 60);
        let leader = world.leader().unwrap().0.id();
        world.apply(Command::CrashReplica(leader)).unwrap();
        let last = lanes(&world).pop().unwrap();
        assert_eq!((last.job, last.stretches, &*last.why), (JobId(8), vec![], "No leader to schedule it."));
    }
}
