//! The part of a scenario that describes a real cluster: its site, the date, and the initial state.
//!
//! # A run at a site
//!
//! - **A late start** takes over the replay's timers, reservations and usage.
//! - **Preemption** is a log entry. The victim's nodes enforce the grace time even without a leader. They become
//!   free once the job has stopped on all of them, so an unresponsive node can delay this until its lease expires.
//! - **An initial state** is taken as is. The first scheduling pass comes a second later, when overdue jobs end.
//!   Nodes that are down stay off until they are resumed or restarted.
//! - **`PreemptMode=WITHIN`** spares the running jobs of a snapshot, because their priorities are unknown.
//! - **The run ends** when all remaining jobs need an operator: they are held, exceed a limit, or wait for a job or
//!   node that will never be available.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{InitialState, Job, SimDuration, SimTime, Site};
use switchyard_scheduler::ReplayOptions;

/// The site, date and initial state of a [`Scenario`](crate::Scenario). In a scenario file, these fields are top-level keys.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Environment {
    /// Partitions, QOS, limits, licenses and advance reservations.
    pub site: Arc<Site>,
    /// The Unix time that corresponds to simulated time zero.
    pub unix_start: Option<u64>,
    /// The state, and therefore the time, at which the run begins. Implies [`instant`](Self::instant).
    pub initial: Option<Arc<InitialState>>,
    /// Jobs start exactly as in a replay while nothing fails: a leader is elected as the run begins, and submissions, commits, starts and
    /// ends take no time. Heartbeats, elections and reports keep their latencies, as do disturbed links and disks.
    pub instant: bool,
}

impl Environment {
    /// The start of time axes. For a snapshot, this is when it was taken, since nothing earlier is known.
    pub fn axis_begin(&self) -> SimTime {
        self.initial.as_ref().map_or(SimTime::ZERO, |initial| initial.at)
    }

    /// Whether decisions take no time while nothing fails.
    pub const fn is_instant(&self) -> bool {
        self.instant || self.initial.is_some()
    }

    /// The options of a replay of the same run.
    pub fn replay_options(&self) -> ReplayOptions<'static> {
        ReplayOptions {
            site: Arc::clone(&self.site),
            unix_start: self.unix_start,
            ..ReplayOptions::default()
        }
    }

    /// Whether it changes nothing about how jobs are scheduled.
    pub(crate) fn is_plain(&self) -> bool {
        !self.is_instant() && self.site.is_plain()
    }

    /// No job starts before this, so that the initial state can be seen as it was given.
    pub(crate) fn first_pass(&self) -> SimTime {
        self.initial.as_ref().map_or(SimTime::ZERO, |initial| initial.at + SimDuration::from_secs(1))
    }

    /// Whether this moment is not after that of the initial state.
    pub(crate) fn is_past(&self, at: SimTime) -> bool {
        self.initial.as_ref().is_some_and(|initial| at <= initial.at)
    }

    /// Gives each job without a time limit its partition's default.
    pub(crate) fn fill_limits(&self, jobs: &mut [Job]) {
        for job in jobs.iter_mut().filter(|job| job.spec.limit.is_zero()) {
            job.spec = self.site.with_limit(Arc::clone(&job.spec));
        }
    }
}
