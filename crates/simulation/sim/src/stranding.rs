//! The resources that partially scheduled jobs hold without running, now and over time.

use switchyard_model::{Fleet, SimTime};
use switchyard_scheduler::BoundPod;
use switchyard_scheduler::metrics::ResourceTime;

/// GPUs (processors, in a fleet without GPUs) that pods hold while they wait for the other pods of their jobs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Stranded {
    /// The number of jobs that are partially scheduled now.
    pub jobs: u32,
    /// The GPUs (or CPUs) that the pods of partially scheduled jobs hold.
    pub units: u32,
    /// The total resource time that bound pods have held while waiting for the rest of their jobs.
    pub time: ResourceTime,
}

impl Stranded {
    /// Counts the pods of one job until `now`.
    pub(crate) fn add<'a>(&mut self, pods: impl Iterator<Item = &'a BoundPod>, fleet: &Fleet, now: SimTime) {
        self.jobs += 1;
        for BoundPod { share, since } in pods {
            let units = if fleet.has_gpus() { share.gpus.len() } else { share.cpus };
            self.units += units;
            self.time += ResourceTime::of(units.into(), now.since(*since));
        }
    }
}
