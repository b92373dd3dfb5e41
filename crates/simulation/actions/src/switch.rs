//! The settings that a visitor has asked for, which may not be committed yet.

use switchyard_sim::World;

/// What the Load slider reads before the visitor moves it, in percent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UsualLoad(pub u32);

impl UsualLoad {
    /// A trace has no stated load, so the slider is relative to its own rate.
    pub const OF_TRACE: UsualLoad = UsualLoad(100);

    /// `generated` is the load of the workload, if it was generated.
    pub fn of(generated: Option<u32>) -> Self {
        generated.map_or(Self::OF_TRACE, UsualLoad)
    }

    /// What the slider reads when jobs arrive at this percentage of the workload's own rate.
    pub const fn at(self, rate: u32) -> u32 {
        (self.0 * rate + 50) / 100
    }
}

/// Whether backfill will be on once pending requests are committed.
pub fn backfill_wanted(world: &World) -> bool {
    world.asked_setting().backfill
}

/// Explains what must happen before a requested change takes effect.
pub fn on_its_way(world: &World) -> &'static str {
    match world.leader() {
        Some(_) => "The change takes effect once a majority of the replicas has stored it.",
        None => "There is no leader, so the request will be retried until one is elected.",
    }
}
