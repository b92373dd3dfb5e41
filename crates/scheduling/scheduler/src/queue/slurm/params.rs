//! The parameters of Slurm's two schedulers, with its defaults.
//!
//! # Adding a Slurm parameter
//!
//! Add the field to `SlurmParams` in this
//! file. Parse it in `crates/scheduling/scheduler/src/queue/slurm/settings.rs`, and apply it in that folder. List it in
//! `crates/interaction/terminal/src/show_config.rs` and `docs/reference/settings.md`. Other keys of
//! `slurm.conf` go in `crates/readers/site/src/slurm_conf/keys.rs`, `crates/readers/site/src/slurm_conf/read.rs` and
//! `docs/reference/slurm.md`.

use serde::{Deserialize, Serialize};
use switchyard_model::SimDuration;

use crate::Order;
use crate::pass::ranking::Key;

/// Slurm's `SchedulerParameters`, limited to those that are modeled. Names, units and defaults are Slurm's.
///
/// Meaning and ranges: `slurm.conf(5)`. [`SlurmParams::set`] and [`SlurmParams::parse`] read them as Slurm does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "slurm"))]
#[serde(default, deny_unknown_fields)]
pub struct SlurmParams {
    /// An event-triggered main pass examines this many jobs plus one. Default 100.
    pub default_queue_depth: u32,
    /// Seconds between full main passes, which have no depth limit. 0 makes every pass a full one, and -1 disables main
    /// passes, so that only backfill starts jobs. Default 60.
    pub sched_interval: i32,
    /// How many jobs of one partition a main pass looks at; 0 means all.
    pub partition_job_depth: u32,
    /// Seconds between backfill cycles; -1: no backfill. Default 30.
    pub bf_interval: i32,
    /// How far ahead a cycle plans, in minutes. A job that can't start within this window gets no reservation. Default
    /// 1440.
    pub bf_window: u32,
    /// The resolution of reservations, in seconds. Their starts and ends are rounded outward to multiples of it.
    /// Default 60.
    pub bf_resolution: u32,
    /// How many jobs a cycle tries. Default 500.
    pub bf_max_job_test: u32,
    /// How many jobs a cycle starts; 0 means any number.
    pub bf_max_job_start: u32,
    /// How many jobs of one user a cycle tries; 0 means all. It is ignored if `bf_max_job_assoc` is set.
    pub bf_max_job_user: u32,
    /// How many jobs of one partition a cycle tries; 0 means all.
    pub bf_max_job_part: u32,
    /// How many jobs of one user in one partition a cycle tries; 0 means all.
    pub bf_max_job_user_part: u32,
    /// How many jobs of one user and account a cycle tries; 0 means all.
    pub bf_max_job_assoc: u32,
    /// A job with a lower priority than this gets no reservation, so it blocks no other job.
    pub bf_min_prio_reserve: u32,
    /// Whether backfill plans licenses too. If so, a job that is waiting for licenses reserves them against later jobs.
    /// Otherwise, a cycle skips that job.
    pub bf_licenses: bool,
    /// How backfill chooses among suitable nodes. This is not a Slurm parameter.
    pub plan_on: PlanOn,
    /// How many tasks of one array get a reservation in a cycle; the others are not tried. Default 20.
    #[serde(skip_serializing_if = "is_default_array_reservations")]
    pub bf_max_job_array_resv: u32,
    /// The longest that a job waits for its `--switches`, in seconds, and how long it waits if it gives no time. Default 300.
    #[serde(skip_serializing_if = "is_default_switch_wait")]
    pub max_switch_wait: u32,
    /// Switchyard's own key: 1 if backfill cycles preempt, as in Slurm, and 0 if only main passes do, as in slurm-scheduler-lab.
    /// Default 1.
    #[serde(skip_serializing_if = "is_default_bf_preempt")]
    #[cfg_attr(feature = "schemars", schemars(range(max = 1)))]
    pub bf_preempt: u32,
}

fn is_default_bf_preempt(value: &u32) -> bool {
    *value == SlurmParams::default().bf_preempt
}

fn is_default_switch_wait(seconds: &u32) -> bool {
    *seconds == SlurmParams::default().max_switch_wait
}

fn is_default_array_reservations(tasks: &u32) -> bool {
    *tasks == SlurmParams::default().bf_max_job_array_resv
}

/// How backfill chooses among the nodes that could run a job.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum PlanOn {
    /// The nodes that `select/cons_tres` returns from Slurm's will-run test, including the side effects of how Slurm
    /// calls it. Jobs also start on the nodes that it would choose, unless the policy's placement isn't first fit. See
    /// [`PlacementRule::Consecutive`](crate::PlacementRule::Consecutive).
    WillRun,
    /// At the earliest possible start, the nodes that become free first. Ties go to the lowest node number.
    #[default]
    FirstFree,
    /// At the earliest possible start, the lowest-numbered nodes, as in slurm-scheduler-lab.
    Lowest,
}

impl PlanOn {
    /// The name of this parameter, which doesn't exist in a real `slurm.conf`.
    pub const KEY: &'static str = "plan_on";

    /// Every choice, with its name.
    pub const ALL: [(&'static str, PlanOn); 3] =
        [("will_run", PlanOn::WillRun), ("first_free", PlanOn::FirstFree), ("lowest", PlanOn::Lowest)];
}

impl Default for SlurmParams {
    fn default() -> Self {
        SlurmParams {
            default_queue_depth: 100,
            sched_interval: 60,
            partition_job_depth: 0,
            bf_interval: 30,
            bf_window: 1440,
            bf_resolution: 60,
            bf_max_job_test: 500,
            bf_max_job_start: 0,
            bf_max_job_user: 0,
            bf_max_job_part: 0,
            bf_max_job_user_part: 0,
            bf_max_job_assoc: 0,
            bf_min_prio_reserve: 0,
            bf_licenses: false,
            plan_on: PlanOn::FirstFree,
            bf_max_job_array_resv: 20,
            max_switch_wait: 300,
            bf_preempt: 1,
        }
    }
}

impl SlurmParams {
    /// Whether there are backfill cycles.
    pub const fn has_backfill(&self) -> bool {
        self.bf_interval > 0
    }

    pub(crate) const fn has_main_passes(&self) -> bool {
        self.sched_interval >= 0
    }

    /// Whether the job's priority reaches `bf_min_prio_reserve`, so that it gets a reservation and blocks later jobs.
    /// Always true unless the order is multifactor priority.
    pub(super) fn reserves(&self, order: &Order, key: Key) -> bool {
        let has_priority = order.multifactor().is_some();
        !has_priority || -key.value_as_given() >= f64::from(self.bf_min_prio_reserve)
    }

    /// Whether jobs start only when a scheduling timer fires, instead of right after each submission or job end.
    ///
    /// slurmctld's own loop checks once a second whether a pass is needed (`_slurmctld_background` in
    /// `src/slurmctld/controller.c`), and its backfill thread has a loop of its own. With intervals of one or two
    /// seconds, these loops determine all start times. With longer intervals, the delay is negligible, and a pass
    /// follows each event at once.
    pub(crate) fn ticks(&self) -> bool {
        let often = |secs: i32| (1..=2).contains(&secs);
        (often(self.bf_interval) || !self.has_backfill()) && often(self.sched_interval)
    }

    /// Time between full main passes, if there is a timer for them.
    pub(crate) fn full_pass_period(&self) -> Option<SimDuration> {
        period(self.sched_interval)
    }

    /// Time between backfill cycles, if there are any.
    pub(crate) fn cycle_period(&self) -> Option<SimDuration> {
        period(self.bf_interval)
    }

    /// The longer of the main pass period and the backfill period.
    pub(crate) fn longest_timer(&self) -> SimDuration {
        self.full_pass_period().max(self.cycle_period()).unwrap_or_default()
    }

    /// How far ahead a cycle plans.
    pub(crate) fn window(&self) -> SimDuration {
        SimDuration::from_secs(u64::from(self.bf_window) * 60)
    }

    /// The time resolution of reservations, at least a second.
    pub(crate) fn resolution(&self) -> SimDuration {
        SimDuration::from_secs(self.bf_resolution.max(1).into())
    }
}

/// Converts an interval in seconds to a timer's period, or `None` if it means no timer.
fn period(secs: i32) -> Option<SimDuration> {
    u64::try_from(secs).ok().filter(|&secs| secs > 0).map(SimDuration::from_secs)
}
