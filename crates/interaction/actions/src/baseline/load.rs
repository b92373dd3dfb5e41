//! The queue length and the GPUs at work over time, as the page's two live charts show them.

use serde::{Deserialize, Serialize};
use switchyard_engine::run_source::axis_begin;
use switchyard_model::SimTime;
use switchyard_sim::World;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Load {
    pub at: SimTime,
    pub pending: u32,
    /// The GPUs that do useful work, and those that stalled jobs hold.
    pub working: u32,
    pub stuck: u32,
}

impl Load {
    /// How many samples a comparison shows: ten minutes, until a long run's samples are thinned out.
    pub const SAMPLES_COMPARED: usize = 60;

    /// The last `count` samples, followed by the present.
    pub fn recent(world: &World, count: usize) -> Vec<Self> {
        let (begin, all) = (axis_begin(world.environment()), world.samples());
        let samples = (all.len().saturating_sub(count)..all.len()).map(|index| all[index]);
        let loads = samples.filter(|sample| sample.at >= begin).chain([world.figures()]).map(|sample| {
            let stuck = world.stuck_at(sample.at);
            let working = sample.busy.saturating_sub(stuck.busy);
            Load { at: sample.at, pending: sample.pending, working, stuck: stuck.all }
        });
        loads.collect()
    }
}
