//! When a cluster's jobs were submitted, started and ended, from a history alone or from a history and a snapshot.

use std::sync::Arc;

use switchyard_model::{
    Fleet, FleetSpec, JobId, JobSpec, LocalClock, Oracle, SharedSort, SimDuration, SimTime, Site,
};
use switchyard_scheduler::Policy;
use switchyard_workload::{Report, Workload, fit_terms};

use super::calibration::WINDOW;
use super::past::LOOKBACK;
use crate::LiveCluster;
use crate::runtimes::needs_row;

/// One job of a [`JobLog`]. Its ID and times replace those in `spec`, which may be on another clock.
#[derive(Debug)]
pub(super) struct LoggedJob {
    pub(super) spec: Arc<JobSpec>,
    pub(super) id: JobId,
    pub(super) submit: SimTime,
    pub(super) begin: SimTime,
    /// The job's start time, or [`SimTime::MAX`] if it hasn't started.
    pub(super) start: SimTime,
    /// The job's end time, or [`SimTime::MAX`] if it hasn't ended.
    pub(super) end: SimTime,
    pub(super) is_limit_assumed: bool,
    /// Whether the job counts in the statistics of runtime over time limit: it had a limit, and wasn't preempted or ended by a
    /// node failure.
    pub(super) needs_row: bool,
}

impl LoggedJob {
    /// The jobs that have a recorded start, on the history's own clock.
    pub(super) fn all_of(history: &Workload) -> impl Iterator<Item = LoggedJob> {
        history.jobs.iter().enumerate().filter_map(|(index, job)| {
            let recorded = history.recorded(index);
            let start = job.spec.submit + recorded.wait?;
            Some(LoggedJob {
                start,
                end: start + Oracle::new().runtime(&job.truth),
                is_limit_assumed: recorded.limit_assumed,
                needs_row: needs_row(&job.spec, recorded),
                ..LoggedJob::pending(&job.spec)
            })
        })
    }

    fn pending(spec: &Arc<JobSpec>) -> Self {
        LoggedJob {
            spec: Arc::clone(spec),
            id: spec.id,
            submit: spec.submit,
            begin: spec.terms.begin,
            start: SimTime::MAX,
            end: SimTime::MAX,
            is_limit_assumed: false,
            needs_row: false,
        }
    }

    fn map_times(&self, map: &dyn Fn(SimTime) -> SimTime) -> Self {
        let [submit, begin, start, end] = [self.submit, self.begin, self.start, self.end]
            .map(|at| if at == SimTime::MAX { at } else { map(at) });
        LoggedJob { spec: Arc::clone(&self.spec), submit, begin, start, end, ..*self }
    }
}

/// A cluster and its past jobs.
#[derive(Debug)]
pub(crate) struct JobLog {
    pub(super) name: Arc<str>,
    /// The jobs, in order of submission.
    pub(super) jobs: Vec<LoggedJob>,
    /// After this time, jobs may be missing.
    pub(super) complete_until: SimTime,
    pub(super) fleet_spec: FleetSpec,
    pub(super) fleet: Arc<Fleet>,
    pub(super) site: Arc<Site>,
    pub(super) policy: Policy,
    pub(super) clock: LocalClock,
}

impl JobLog {
    /// The recent past of a snapshot. Histories only list finished jobs, so the snapshot supplies the running and pending
    /// ones. Without those, the longest waits would be missing.
    pub(crate) fn before(live: &LiveCluster, histories: Vec<Workload>) -> JobLog {
        // Today's reservations say nothing about the past.
        let site = Site { reservations: Vec::new(), ..Site::clone(&live.site) };
        let fitted = |mut workload: Workload| {
            fit_terms(&mut workload, &live.fleet, &site, &mut Report::default());
            workload
        };
        let snapshot_zero = seconds(live.clock.unix_start);
        let now = live.initial.at + snapshot_zero;
        // The times in `jobs` are Unix times.
        let (mut jobs, mut last_end) = (Vec::new(), SimTime::ZERO);
        for history in histories.into_iter().map(fitted) {
            let zero = (history.origin + seconds(history.unix_start.unwrap_or(0))).since(SimTime::ZERO);
            for job in LoggedJob::all_of(&history) {
                let end = job.end + zero;
                // A job that ended after the snapshot is either in the snapshot or wasn't submitted yet.
                if end <= now && end + WINDOW + LOOKBACK > now {
                    last_end = last_end.max(end);
                    jobs.push(job.map_times(&|at| at + zero));
                }
            }
        }
        for job in &fitted(Workload::new(&live.name, live.jobs.clone())).jobs {
            let start = live.started(job.spec.id);
            if start.is_some() || live.is_eligible(&job.spec) {
                let job = LoggedJob { start: start.unwrap_or(SimTime::MAX), ..LoggedJob::pending(&job.spec) };
                jobs.push(job.map_times(&|at| at + snapshot_zero));
            }
        }

        let first = jobs.iter().map(|job| job.submit.as_micros() / 1_000_000).min();
        let unix_start = first.unwrap_or(u64::MAX).min(live.clock.unix_start);
        let on_own_clock = |at: SimTime| SimTime::ZERO + at.since(SimTime::from_secs(unix_start));
        // The histories and the snapshot may use the same IDs.
        let renumbered =
            |(id, index): (u64, usize)| LoggedJob { id: JobId(id), ..jobs[index].map_times(&on_own_clock) };
        let by_submit = ascending(jobs.iter().map(|job| job.submit.as_micros()));
        JobLog {
            name: Arc::clone(&live.name),
            jobs: (1..).zip(by_submit).map(renumbered).collect(),
            complete_until: on_own_clock(last_end),
            fleet_spec: live.fleet_spec.clone(),
            fleet: Arc::clone(&live.fleet),
            site: Arc::new(site),
            policy: live.policy.clone().without_foresight().beginning_at(unix_start),
            clock: LocalClock::new(unix_start, 0),
        }
    }

    /// The time of the snapshot on this log's clock.
    pub(crate) fn time_of(&self, live: &LiveCluster) -> SimTime {
        live.initial.at + seconds(live.clock.unix_start.saturating_sub(self.clock.unix_start))
    }

    pub(super) fn submitted_by(&self, at: SimTime) -> &[LoggedJob] {
        &self.jobs[..self.jobs.partition_point(|job| job.submit <= at)]
    }
}

const fn seconds(count: u64) -> SimDuration {
    SimDuration::from_secs(1).saturating_mul(count)
}

/// The indices of the keys, from the smallest key to the largest. Sharing one sort keeps the WebAssembly binary small.
pub(super) fn ascending(keys: impl Iterator<Item = u64>) -> impl Iterator<Item = usize> {
    let mut indexed: Vec<(u64, usize)> = keys.zip(0..).collect();
    indexed.shared_sort();
    indexed.into_iter().map(|(_, index)| index)
}
