//! The simulation's latencies and timeouts, and the reasons for their defaults.

use serde::{Deserialize, Serialize};
use switchyard_model::SimDuration;

use crate::net::LinkConditions;

/// The upper bound on any duration: one day. No realistic value is longer, and sums of such values can't overflow.
const DAY_MICROS: u64 = 86_400_000_000;
/// The upper bound on the election timeout, in ticks.
const TICKS_MAX: u32 = 10_000;
/// The maximum clock drift for which [`Timing::lease_with_margin`] is safe.
const DRIFT_PPM_MAX: u32 = 333_333;

/// The simulation's latencies, timeouts and related limits. Durations are in microseconds unless they are in ticks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "timing"))]
#[serde(default, deny_unknown_fields)]
pub struct Timing {
    /// One Raft tick. Default: 250 ms.
    pub tick_micros: u64,
    /// Minimum election timeout; each is random and less than twice this. Default: 8.
    pub election_ticks: u32,
    /// Heartbeat interval, below `election_ticks`. Default: 2.
    pub heartbeat_ticks: u32,
    /// Maximum entries per append. Default: 64.
    pub entries_per_message: u32,
    /// The minimum latency of a message. Default: 2 ms.
    ///
    /// It includes the leaf and spine switches and the software at both ends.
    pub latency_micros: u64,
    /// The most that is added to a message's latency at random. Default: 1 ms.
    pub jitter_micros: u64,
    /// The rate of lost messages. Default: 0.
    #[cfg_attr(feature = "schemars", schemars(range(max = 1_000_000)))]
    pub loss_ppm: u32,
    /// The rate of slow messages. Default: 0.
    #[cfg_attr(feature = "schemars", schemars(range(max = 1_000_000)))]
    pub tail_ppm: u32,
    /// The minimum delay of a slow message. One in `k` of them takes `k` times as long, up to 1,000 times. Default: 10
    /// ms.
    pub tail_micros: u64,
    /// The rate of duplicated messages. Default: 0.
    #[cfg_attr(feature = "schemars", schemars(range(max = 1_000_000)))]
    pub duplicate_ppm: u32,
    /// The maximum delay of a duplicate. Default: 1 s.
    pub replay_micros: u64,
    /// The rate of messages that may overtake others. Default: all.
    #[cfg_attr(feature = "schemars", schemars(range(max = 1_000_000)))]
    pub reorder_ppm: u32,
    /// How many messages can be in flight on a link before more are dropped. Default: 0 (unlimited).
    pub capacity: u32,
    /// The chance that a message clogs its link. Default: 0.
    #[cfg_attr(feature = "schemars", schemars(range(max = 1_000_000)))]
    pub clog_ppm: u32,
    /// The maximum time for which a link stays clogged. Default: 5 s.
    pub clog_micros: u64,
    /// The minimum time of an fsync. Default: 4 ms.
    pub fsync_micros: u64,
    /// The most that is added to an fsync at random. Default: 2 ms.
    pub fsync_jitter_micros: u64,
    /// Node heartbeat interval, below `suspect_micros`. Default: 5 s.
    pub report_micros: u64,
    /// How long a node may run jobs after sending an acknowledged heartbeat. Default: 20 s (the page uses 5 min, like
    /// Slurm and Kubernetes).
    pub lease_micros: u64,
    /// Clock drift that leases tolerate; with more, or a clock jump, a job can run twice. Default: 200.
    ///
    /// The leader waits longer than a lease by the combined drift of both clocks.
    #[cfg_attr(feature = "schemars", schemars(range(max = 333_333)))]
    pub drift_ppm: u32,
    /// Silence until a node gets no new jobs, at most `lease_micros`. Default: 11 s.
    pub suspect_micros: u64,
    /// Time until the login host tries another replica. Default: 1 s.
    pub client_retry_micros: u64,
    /// Time from a change to its scheduling pass. Default: 5 ms.
    pub pass_delay_micros: u64,
    /// The time of a write to the accounting database. Default: 10 ms.
    pub accounting_micros: u64,
    /// The delay before such a write is retried. Default: 10 s.
    pub accounting_retry_micros: u64,
    /// Applied entries between snapshots; the last eighth stays in the log, and replicas further behind get the
    /// snapshot. Default: 4,096.
    pub snapshot_entries: u32,
}

impl Default for Timing {
    /// Two heartbeats per second and election timeouts of 2 to 4 s, in coarse ticks that keep a simulated
    /// hour cheap. A lease lasts four reports, so three may be lost. The 10 ms per accounting transaction is
    /// a guess. The 10 s retry delay is slurmctld's, and a real queue drained within that time after a stall.
    fn default() -> Self {
        Timing {
            tick_micros: 250_000,
            election_ticks: 8,
            heartbeat_ticks: 2,
            entries_per_message: 64,
            latency_micros: 2_000,
            jitter_micros: 1_000,
            loss_ppm: 0,
            tail_ppm: 0,
            tail_micros: 10_000,
            duplicate_ppm: 0,
            replay_micros: 1_000_000,
            reorder_ppm: 1_000_000,
            capacity: 0,
            clog_ppm: 0,
            clog_micros: 5_000_000,
            fsync_micros: 4_000,
            fsync_jitter_micros: 2_000,
            report_micros: 5_000_000,
            lease_micros: 20_000_000,
            drift_ppm: 200,
            suspect_micros: 11_000_000,
            client_retry_micros: 1_000_000,
            pass_delay_micros: 5_000,
            accounting_micros: 10_000,
            accounting_retry_micros: 10_000_000,
            snapshot_entries: 4_096,
        }
    }
}

impl Timing {
    /// The mean time that a job occupies its nodes beyond its runtime: a commit and a message each for its
    /// start and end, plus the wait for the next pass.
    pub(crate) const fn turnaround(&self) -> SimDuration {
        let message = self.latency_micros + self.jitter_micros / 2;
        let commit = 2 * message + self.fsync_micros + self.fsync_jitter_micros / 2;
        SimDuration::from_micros(2 * (commit + message) + self.pass_delay_micros)
    }

    pub(crate) const fn tick(&self) -> SimDuration {
        SimDuration::from_micros(self.tick_micros)
    }

    pub(crate) const fn report(&self) -> SimDuration {
        SimDuration::from_micros(self.report_micros)
    }

    pub(crate) const fn mean_latency(&self) -> SimDuration {
        SimDuration::from_micros(self.latency_micros + self.jitter_micros / 2)
    }

    /// Whether every heartbeat on an undisturbed link is answered before the next one is due, and before its node is suspect.
    pub(crate) const fn has_reliable_heartbeats(&self) -> bool {
        let round_trip = 2 * (self.latency_micros + self.jitter_micros);
        (self.loss_ppm | self.tail_ppm | self.duplicate_ppm | self.clog_ppm | self.capacity) == 0
            && round_trip < self.report_micros
            && self.report_micros + round_trip < self.suspect_micros
    }

    /// The duration of the lease that a node gets when its report is answered.
    pub const fn lease(&self) -> SimDuration {
        SimDuration::from_micros(self.lease_micros)
    }

    /// How long a leader must wait by its own clock to be sure that a node's lease has expired.
    ///
    /// With a drift of up to `d`, the lease lasts up to `lease / (1 - d)`, while the leader's wait shrinks by
    /// up to `1 + d`. The ratio `(1 + d) / (1 - d)` is at most `1 + 3 d` for `d` up to a third. The margin
    /// also covers an election timeout, since a deposed leader's clock may be slow while its followers' are
    /// fast.
    pub(crate) const fn lease_with_margin(&self) -> SimDuration {
        let counted = self.lease_micros + self.tick_micros * self.election_ticks as u64;
        SimDuration::from_micros(
            self.lease_micros + (counted * 3 * self.drift_ppm as u64).div_ceil(1_000_000),
        )
    }

    /// By how many thousandths the ticks of two replicas can differ: `(1 + d) / (1 - d)` is at most `1 + 3 d` for a
    /// clock drift of `d`.
    pub(crate) const fn tick_drift(&self) -> u32 {
        (3 * self.drift_ppm).div_ceil(1_000)
    }

    /// The default conditions of a link.
    pub fn conditions(&self) -> LinkConditions {
        // In the order of the parameters.
        LinkConditions::new([
            self.latency_micros,
            self.jitter_micros,
            self.tail_ppm.into(),
            self.tail_micros,
            self.loss_ppm.into(),
            self.duplicate_ppm.into(),
            self.replay_micros,
            self.reorder_ppm.into(),
            self.capacity.into(),
            self.clog_ppm.into(),
            self.clog_micros,
        ])
    }

    /// The longest election timeout.
    pub const fn election_timeout_max(&self) -> SimDuration {
        SimDuration::from_micros(self.tick_micros * 2 * self.election_ticks as u64)
    }

    /// A sentence that describes the first invalid value, if any.
    pub(crate) fn problem(&self) -> Option<&'static str> {
        let durations = [
            self.tick_micros,
            self.fsync_micros,
            self.fsync_jitter_micros,
            self.report_micros,
            self.lease_micros,
            self.suspect_micros,
            self.client_retry_micros,
            self.pass_delay_micros,
            self.accounting_micros,
            self.accounting_retry_micros,
        ];
        if durations.into_iter().any(|micros| micros > DAY_MICROS) || self.election_ticks > TICKS_MAX {
            Some("a duration in `timing` is longer than a day, or timing.election_ticks is above 10000")
        } else if self.tick_micros == 0 {
            Some("timing.tick_micros must be at least 1")
        } else if self.heartbeat_ticks == 0 || self.election_ticks <= self.heartbeat_ticks {
            Some(
                "timing.election_ticks must be greater than timing.heartbeat_ticks, and both must be at least 1",
            )
        } else if self.entries_per_message == 0 {
            Some("timing.entries_per_message must be at least 1")
        } else if self.report_micros == 0 || self.report_micros >= self.suspect_micros {
            Some("timing.report_micros must be at least 1 and shorter than timing.suspect_micros")
        } else if self.suspect_micros > self.lease_micros {
            Some("timing.suspect_micros must not be longer than timing.lease_micros")
        } else if self.client_retry_micros == 0 {
            Some("timing.client_retry_micros must be at least 1")
        } else if self.snapshot_entries == 0 {
            Some("timing.snapshot_entries must be at least 1")
        } else if self.drift_ppm > DRIFT_PPM_MAX {
            Some(
                "timing.drift_ppm must be at most 333333; leases are unsafe when clocks drift by more than a third",
            )
        } else {
            self.conditions().problem()
        }
    }
}
