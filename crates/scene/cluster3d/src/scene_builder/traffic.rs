//! Remembers the traffic of the jobs in view, since working it out for a large job takes longer than a frame has.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_fabric::{Health, Part, Traffic};
use switchyard_model::{JobId, Placement, Rate};
use switchyard_sim::World;

/// An open node has at most one job for each MIG instance.
const MOST_JOBS: usize = 64;

#[derive(Clone, Debug, Default)]
pub(super) struct TrafficCache {
    faults: Vec<(Part, Health)>,
    /// The cached traffic of each job. A job's traffic changes only with the faults, its placement, or a neighbor that changes its
    /// rate.
    jobs: BTreeMap<JobId, (Placement, Rate, Arc<Traffic>)>,
}

impl TrafficCache {
    pub(super) fn of(&mut self, world: &World, job: JobId) -> Option<Arc<Traffic>> {
        let fabric = world.fabric().filter(|fabric| fabric.profile(job).is_some())?;
        if !fabric.faults().eq(self.faults.iter().copied()) || self.jobs.len() > MOST_JOBS {
            *self = TrafficCache { faults: fabric.faults().collect(), jobs: BTreeMap::new() };
        }
        let (placement, rate) = (&world.cluster_state().job(job)?.placement, fabric.rate(job));
        if let Some((_, _, traffic)) =
            self.jobs.get(&job).filter(|known| known.0 == *placement && known.1 == rate)
        {
            return Some(Arc::clone(traffic));
        }
        let traffic = Arc::new(fabric.traffic(job)?);
        self.jobs.insert(job, (placement.clone(), rate, Arc::clone(&traffic)));
        Some(traffic)
    }
}
