//! Nodes whose jobs have ended, and that are not free yet: a pass of the same moment doesn't get them.

use std::collections::BTreeMap;

use switchyard_model::{JobId, NodeShare, Placement, SimDuration, SimTime};

use crate::pass::Pass;

/// What a job that ended still holds.
#[derive(Clone, Debug)]
pub(super) struct Held {
    /// Until the first pass that finds it free.
    pub(super) until: SimTime,
    /// The end that its limit allowed it: that is when a plan still expects it to go.
    pub(super) limit: SimTime,
    pub(super) placement: Placement,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Completing {
    running: BTreeMap<JobId, (SimTime, Placement)>,
    /// In the order of time.
    held: Vec<Held>,
}

impl Completing {
    /// Takes notice of who started and who ended. Whether something is free now that wasn't before.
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

    /// Takes what is held out of the room of this pass.
    pub(super) fn hold(&self, pass: &mut Pass<'_>) {
        for held in &self.held {
            // Broken GPUs are not in the room anyway.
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
