//! The samples that the charts of a live cluster show.

use serde::{Deserialize, Serialize};
use switchyard_model::SimTime;

use crate::World;

/// The queue length and the GPUs at work at one moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Load {
    /// The moment.
    pub at: SimTime,
    /// This includes jobs that can't be submitted, so that a partition never looks like a shorter queue.
    pub pending: u32,
    /// The GPUs that do useful work.
    pub working: u32,
    /// The GPUs that stalled jobs hold.
    pub stuck: u32,
}

impl Load {
    /// The charts show at most this many samples: an hour and the lead-in, until a long run's samples are thinned out.
    const MOST: usize = 360 + Self::LEAD_IN;
    const LEAD_IN: usize = 30;

    /// The samples from a little before `since`, as far as the charts reach back, followed by the present.
    pub fn recent(world: &World, since: SimTime) -> Vec<Self> {
        let (begin, all) = (world.environment().axis_begin(), world.samples());
        let latest = all.len().saturating_sub(Self::MOST)..all.len();
        let first_after = latest.clone().find(|index| all[*index].at >= since).unwrap_or(latest.end);
        let first = first_after.saturating_sub(Self::LEAD_IN).max(latest.start);
        let samples = (first..latest.end).map(|index| all[index]);
        let loads = samples.filter(|sample| sample.at >= begin).chain([world.figures()]).map(|sample| {
            let stuck = world.stuck_at(sample.at);
            let working = sample.busy.saturating_sub(stuck.busy);
            Load { at: sample.at, pending: sample.queued(), working, stuck: stuck.all }
        });
        loads.collect()
    }
}
