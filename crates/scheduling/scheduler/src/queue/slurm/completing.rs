//! Nodes of completing jobs, which have ended but haven't released their resources yet. A pass at the instant
//! that a job ends can't use them.

use std::collections::BTreeMap;

use switchyard_model::{JobId, NodeShare, Placement, SimDuration, SimTime};

use crate::pass::Pass;

/// The resources that a completing job still holds.
#[derive(Clone, Debug)]
pub(super) struct Held {
    /// When the resources become free.
    pub(super) until: SimTime,
    /// The job's start plus its time limit, which is when a plan still expects it to end.
    pub(super) limit: SimTime,
    pub(super) placement: Placement,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Completing {
    running: BTreeMap<JobId, (SimTime, Placement)>,
    /// The resources that completing jobs hold, in time order.
    held: Vec<Held>,
}

impl Completing {
    /// Tracks the jobs that started and ended. Returns whether any resources became free.
    pub(super) fn note_changes(&mut self, pass: &Pass<'_>, lasts: SimDuration) -> bool {
        if lasts.is_zero() {
            return false;
        }
        for &job in &pass.changes.started {
            if let Some(running) = pass.cluster.running_job(job) {
                self.running.insert(job, (running.expected_end, running.placement.clone()));
            }
        }
        for job in &pass.changes.ended {
            if let Some((limit, placement)) = self.running.remove(job) {
                self.held.push(Held { until: pass.now + lasts, limit, placement });
            }
        }
        let free = self.held.partition_point(|held| held.until <= pass.now);
        self.held.drain(..free);
        free > 0
    }

    /// Subtracts the held resources from this pass's free capacity.
    pub(super) fn hold(&self, pass: &mut Pass<'_>) {
        for held in &self.held {
            // Broken GPUs are already excluded from the free capacity.
            let sound = |share: &NodeShare| NodeShare {
                gpus: share.gpus.minus(pass.cluster.broken(share.node)),
                ..*share
            };
            let up = held
                .placement
                .0
                .iter()
                .filter(|share| pass.cluster.is_available(share.node))
                .map(sound)
                .collect();
            pass.room.take(&Placement(up));
        }
    }

    pub(super) fn held(&self) -> &[Held] {
        &self.held
    }
}
