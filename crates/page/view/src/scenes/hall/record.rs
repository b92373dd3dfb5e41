//! How the training run has spent a day, and which failures stopped it.

use switchyard_model::{
    self as model, JobId, NodeId, RecordedFault, Reliability, SharedSort, SimDuration, SimTime,
};
use switchyard_scheduler::metrics::Window;
use switchyard_sim::{JobState, StretchKind, World};

/// The kinds of time that count as lost.
pub(super) const LOSSES: [StretchKind; 3] =
    [StretchKind::Lost, StretchKind::Restart, StretchKind::Checkpoint];

#[derive(Clone, Debug)]
pub(super) struct DayRecord {
    /// The period that the record covers, starting at midnight.
    pub period: Window,
    /// How the training run spent its time, in order. A restart includes the time that the run was stuck or pending before it.
    pub stretches: Vec<(StretchKind, Window)>,
    /// When the run's nodes failed. This includes failures while it was already stopped, so that every setting has the same ones.
    pub failures: Vec<SimTime>,
}

impl DayRecord {
    pub(super) const fn new(period: Window) -> Self {
        DayRecord { period, stretches: Vec::new(), failures: Vec::new() }
    }

    /// Builds the record, and also returns the node of each failure. The world doesn't keep the times of past failures, so those
    /// come from `faults`.
    pub(super) fn of(
        world: &World,
        job: JobId,
        settings: &Reliability,
        faults: &[RecordedFault],
    ) -> (Self, Vec<NodeId>) {
        let now = world.now();
        let mut record = DayRecord::new(Window { to: now, ..crate::day::around(now) });
        let is_finished =
            world.cluster_state().job(job).is_some_and(|job| matches!(job.state, JobState::Finished(_)));
        let (mut failures, mut start) = (Vec::new(), SimTime::ZERO);
        for one in world.interruptions().filter(|one| one.job == job) {
            let end = one.ended.unwrap_or(now);
            let next = one.restart.map_or(if is_finished { end } else { now }, |restart| restart.start);
            // A job can be placed on a node that has only just failed.
            let own = faults.iter().filter(|fault| {
                fault.start <= next
                    && start <= fault.end.min(fault.start + world.timing().lease())
                    && one.placement.share_of(fault.node).is_some()
            });
            let known = failures.len();
            failures.extend(own.map(|fault| (fault.start, fault.node)));
            if failures[known..].iter().all(|(at, _)| *at > end) {
                // It was another kind of fault, such as a network partition.
                failures.push((end, one.node));
            }
            start = next;
        }
        failures.shared_sort();
        failures.dedup();
        for stretch in world.progress_strip(job).unwrap_or_default().stretches {
            let (from, to) = (stretch.from, stretch.until);
            match stretch.kind {
                StretchKind::Lost => {
                    let stop =
                        failures.iter().map(|(at, _)| *at).find(|at| (from..to).contains(at)).unwrap_or(to);
                    record.add(StretchKind::Lost, from, stop);
                    record.add(StretchKind::Restart, stop, to);
                }
                // The strip merges the early checkpoints of a long attempt.
                StretchKind::Saved => record.add_work(settings, from, to, StretchKind::Saved),
                StretchKind::Pending if record.stretches.is_empty() && from == SimTime::ZERO => {}
                StretchKind::Pending => record.add(StretchKind::Restart, from, to),
                kind => record.add(kind, from, to),
            }
        }
        failures.retain(|(at, _)| *at >= record.period.from);
        record.failures = failures.iter().map(|(at, _)| *at).collect();
        (record, failures.iter().map(|(_, node)| *node).collect())
    }

    /// Adds the part of a stretch that is within the period.
    pub(super) fn add(&mut self, kind: StretchKind, from: SimTime, to: SimTime) {
        let (from, to) = (from.max(self.period.from), to.min(self.period.to));
        match self.stretches.last_mut() {
            _ if to <= from => {}
            Some((last, during)) if *last == kind => during.to = to,
            _ => self.stretches.push((kind, Window { from, to })),
        }
    }

    /// Adds uninterrupted work with its checkpoints. `rest` is what becomes of the work after the last one.
    pub(super) fn add_work(&mut self, settings: &Reliability, from: SimTime, to: SimTime, rest: StretchKind) {
        for stretch in settings.progress(from, SimDuration::MAX, SimDuration::ZERO, false).stretches(to) {
            match stretch.kind {
                model::StretchKind::Saved => self.add(StretchKind::Saved, stretch.from, stretch.to),
                model::StretchKind::Write => self.add(StretchKind::Checkpoint, stretch.from, stretch.to),
                _ => return self.add(rest, stretch.from, to),
            }
        }
    }

    /// The whole minutes of each of the [`LOSSES`]. They are rounded so that they add up to the rounded total.
    pub(super) fn losses(&self) -> [u64; 3] {
        let (mut secs, mut counted) = (0.0, 0);
        LOSSES.map(|kind| {
            let stretches = self.stretches.iter().filter(|stretch| stretch.0 == kind);
            secs += stretches.map(|(_, during)| during.length().as_secs_f64()).sum::<f64>();
            let total = (secs / 60.0).round() as u64;
            total - std::mem::replace(&mut counted, total)
        })
    }

    pub(super) fn minutes_lost(&self) -> u64 {
        self.losses().iter().sum()
    }
}
