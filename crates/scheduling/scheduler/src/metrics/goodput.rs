//! What failures, checkpoints and slow placements cost. Replays and the simulated cluster both report through these types.

use std::collections::BTreeMap;

use switchyard_fabric::Hardware;
use switchyard_model::{FailureCause, Outcome, Progress, SimDuration, SimTime, Tier};

use super::{ResourceTime, UsageLedger};

/// How allocated GPU time was spent (CPU time, on a cluster without GPUs). The five [`parts`](Self::parts) add up to all of it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct TimeSplit {
    /// Work that was kept, measured as the time that it takes at full speed.
    pub useful: ResourceTime,
    /// The extra time that the useful work took because of its placement, its neighbors or degraded hardware.
    pub slowdown: ResourceTime,
    /// Time spent blocked while writing checkpoints.
    pub writing: ResourceTime,
    /// Time spent restarting after interruptions.
    pub restarting: ResourceTime,
    /// Work not saved by a checkpoint when its attempt was interrupted or canceled.
    pub lost: ResourceTime,
}

impl TimeSplit {
    /// The five categories of allocated time, each with its key in exports.
    pub const fn parts(&self) -> [(&'static str, ResourceTime); 5] {
        [
            ("useful", self.useful),
            ("slowdown", self.slowdown),
            ("checkpoint_writes", self.writing),
            ("restarts", self.restarting),
            ("lost", self.lost),
        ]
    }

    /// The time spent computing work that was kept.
    pub fn productive(&self) -> ResourceTime {
        self.useful + self.slowdown
    }

    /// What checkpoints and interruptions cost: writes, restarts and lost work.
    pub fn overhead(&self) -> ResourceTime {
        self.writing + self.restarting + self.lost
    }

    /// The total allocated time: productive time plus overhead.
    pub fn total(&self) -> ResourceTime {
        self.productive() + self.overhead()
    }

    /// The effective training time ratio: productive time over running time. `None` if nothing ran.
    pub fn ettr(&self) -> Option<f64> {
        (self.total().as_micros() > 0).then(|| self.productive().share_of(self.total()))
    }

    /// How many times as long the kept work took as it would at full speed. `None` if no work was kept.
    pub fn slowdown_factor(&self) -> Option<f64> {
        (self.useful.as_micros() > 0).then(|| self.productive().share_of(self.useful))
    }

    fn add(&mut self, other: &TimeSplit) {
        self.useful += other.useful;
        self.slowdown += other.slowdown;
        self.writing += other.writing;
        self.restarting += other.restarting;
        self.lost += other.lost;
    }
}

/// One attempt of a job, as a [`GoodputTally`] counts it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AttemptUsage {
    /// The GPUs that the attempt held (CPUs, on a cluster without GPUs).
    pub units: u64,
    /// How long the attempt ran.
    pub length: SimDuration,
    /// How the attempt's time was spent.
    pub time: TimeSplit,
    /// How the attempt ended; `None` while it is running.
    pub outcome: Option<Outcome>,
    /// Why the attempt failed, if its outcome is [`Outcome::NodeFail`].
    pub cause: FailureCause,
    /// Whether the job went back to the queue.
    pub is_requeued: bool,
    /// The topology tier that the attempt spanned, such as a node or a rack, if placement affects its speed.
    pub tier: Option<Tier>,
}

impl AttemptUsage {
    /// An attempt on `units` GPUs that ended at `end` with `outcome`, or is still running then.
    pub fn new(units: u64, progress: &Progress, end: SimTime, outcome: Option<Outcome>) -> Self {
        let kept = match outcome {
            Some(Outcome::NodeFail | Outcome::Preempted | Outcome::Cancelled) => progress.saved_by(end),
            _ => progress.work_done(end),
        };
        Self::keeping(units, progress, end, outcome, kept)
    }

    /// Like [`new`](Self::new), for a job that keeps `kept` of its work in all. A preempted job may keep more than it had saved.
    pub fn keeping(
        units: u64,
        progress: &Progress,
        end: SimTime,
        outcome: Option<Outcome>,
        kept: SimDuration,
    ) -> Self {
        let (spent, done) = (progress.time_spent(end), progress.work_done(end));
        let [unsaved, dropped] =
            [done - progress.saved_by(end), done - kept].map(|work| u128::from(work.as_micros()));
        let lost = match (u128::from(spent.unsaved.as_micros()) * dropped.min(unsaved)).checked_div(unsaved) {
            Some(micros) => SimDuration::from_micros(micros as u64),
            None => SimDuration::ZERO,
        };
        let productive = spent.saved + spent.unsaved - lost;
        let useful = (kept - progress.checkpoint()).min(productive);
        let time = TimeSplit {
            useful: ResourceTime::of(units, useful),
            slowdown: ResourceTime::of(units, productive - useful),
            writing: ResourceTime::of(units, spent.writing),
            restarting: ResourceTime::of(units, spent.restart),
            lost: ResourceTime::of(units, lost),
        };
        let length = spent.restart + spent.saved + spent.writing + spent.unsaved;
        let cause = FailureCause::Other;
        AttemptUsage { units, length, time, outcome, cause, is_requeued: false, tier: None }
    }
}

/// The attempts of jobs that have something in common, such as their size.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct AttemptGroup {
    /// Attempts, including those that are running.
    pub attempts: u64,
    /// Attempts that a failure ended.
    pub interruptions: u64,
    /// Jobs that exited with an error, or were interrupted by a failure and not requeued.
    pub failed_jobs: u64,
    /// The lengths of the attempts, added up.
    pub running: SimDuration,
    /// How the time of the group's attempts was spent.
    pub time: TimeSplit,
}

impl AttemptGroup {
    /// Running time per interruption. `None` without interruptions.
    pub fn mean_time_to_failure(&self) -> Option<SimDuration> {
        self.running.as_micros().checked_div(self.interruptions).map(SimDuration::from_micros)
    }

    fn add(&mut self, attempt: &AttemptUsage) {
        let has_failed = matches!(attempt.outcome, Some(Outcome::NodeFail | Outcome::Failed));
        self.attempts += 1;
        self.interruptions += u64::from(attempt.outcome == Some(Outcome::NodeFail));
        self.failed_jobs += u64::from(has_failed && !attempt.is_requeued);
        self.running += attempt.length;
        self.time.add(&attempt.time);
    }
}

/// The sums over all attempts of a run so far. To include running attempts, add them to a copy.
#[derive(Clone, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct GoodputTally {
    /// All attempts.
    pub all: AttemptGroup,
    /// By job size. The key is the smallest power of two that is at least the job's GPUs, or 0 for jobs without any.
    pub by_size: BTreeMap<u64, AttemptGroup>,
    /// The attempts whose speed depends on their placement, grouped by the topology tier that they spanned.
    pub by_placement: BTreeMap<Tier, AttemptGroup>,
    /// Interruptions by cause.
    pub causes: BTreeMap<FailureCause, u64>,
    /// The productive time of interrupted attempts, for [`UsageLedger::saved`].
    pub saved: ResourceTime,
    /// How often a node failed, whether or not it was running a job. The caller maintains this count.
    pub node_failures: u64,
}

impl GoodputTally {
    /// Counts an attempt.
    pub fn add(&mut self, attempt: &AttemptUsage) {
        let size = if attempt.units == 0 { 0 } else { attempt.units.next_power_of_two() };
        self.all.add(attempt);
        self.by_size.entry(size).or_default().add(attempt);
        if let Some(tier) = attempt.tier {
            self.by_placement.entry(tier).or_default().add(attempt);
        }
        if attempt.outcome == Some(Outcome::NodeFail) {
            *self.causes.entry(attempt.cause).or_default() += 1;
        }
        if matches!(attempt.outcome, Some(Outcome::NodeFail | Outcome::Preempted)) {
            self.saved += attempt.time.productive();
        }
    }

    /// The results for a cluster of `nodes` nodes whose `ledger` covers `period`.
    pub fn report(
        self,
        ledger: &UsageLedger,
        period: SimDuration,
        nodes: u32,
        hardware: Option<&Hardware>,
    ) -> Goodput {
        // Power is linear in the load, so the mean load gives the mean power.
        let energy_kwh = hardware.map(|hardware| {
            let busy_gpus = ledger.allocated().share_of(ledger.capacity) * f64::from(hardware.node.gpus);
            hardware.node_watts(busy_gpus) / 1_000.0 * f64::from(nodes) * period.as_secs_f64() / 3_600.0
        });
        let time = self.all.time;
        Goodput { ettr: time.ettr(), goodput: time.useful.share_of(ledger.capacity), energy_kwh, tally: self }
    }
}

/// How much of a cluster's time became useful work.
#[derive(Clone, Debug, PartialEq, serde::Serialize, serde::Deserialize)]
pub struct Goodput {
    /// Productive time over running time, weighted by job size. Time in the queue doesn't count. `None` if nothing ran.
    pub ettr: Option<f64>,
    /// Useful work as a fraction of the cluster's capacity.
    pub goodput: f64,
    /// An estimate of the energy that the nodes used, without network and cooling. `None` without a hardware description.
    pub energy_kwh: Option<f64>,
    /// The totals over all attempts from which these metrics are computed.
    pub tally: GoodputTally,
}

impl Goodput {
    /// How the allocated time was spent.
    pub const fn time(&self) -> &TimeSplit {
        &self.tally.all.time
    }

    /// How many attempts a failure ended.
    pub const fn interruptions(&self) -> u64 {
        self.tally.all.interruptions
    }
}
