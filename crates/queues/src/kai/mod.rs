//! KAI Scheduler 0.17.0. `docs/models/kai.md` has its rules.
//!
//! A cycle computes fair shares and then runs its actions in a `Session`. `allocate` starts pods. The three actions in
//! `evict` share one `search` for victims, which grows a `pile` of candidates and runs a `trial` on parts of it.

mod allocate;
mod amount;
mod config;
mod dead_ends;
mod dry_run;
mod evict;
mod explain;
mod line;
mod nodes;
mod options;
mod pile;
mod placement;
mod queue;
mod reclaim;
mod request;
mod room;
mod roster;
mod scheduler;
mod search;
mod session;
mod shared_gpus;
mod shares;
mod stale;
mod topology;
mod trial;

pub use options::{DRA_LABEL, JobOptions, Portion, SharedGpus, TopologyConstraint};
pub use scheduler::{QueueShare, queue_shares};

use self::config::Config;
use self::queue::QueueSpec;
use self::topology::Topology;
use crate::QueueError;
use crate::engine::{Built, Setup};

pub(crate) const API_GROUP: &str = "run.ai";

/// Everything that the objects configure.
#[derive(Debug)]
struct Rules {
    config: Config,
    queues: Vec<QueueSpec>,
    topologies: Vec<Topology>,
    has_min_runtimes: bool,
}

pub(crate) fn build(setup: &Setup<'_>) -> Result<Built, QueueError> {
    let mut unmodeled = Vec::new();
    let mut config = Config::read(setup.objects, &mut unmodeled)?;
    if let Some(reclaims) = setup.reclaim {
        config.set_reclaim(reclaims);
    }
    let (tree, queues, default_queue) = queue::read_queues(setup)?;
    let of_queues = queues.iter().flat_map(|queue| [queue.preempt_min_runtime, queue.reclaim_min_runtime]);
    let mut runtimes = of_queues.flatten().chain([config.preempt_min_runtime, config.reclaim_min_runtime]);
    let has_min_runtimes = runtimes.any(|runtime| !runtime.is_zero());
    let rules =
        Rules { config, queues, topologies: topology::read_topologies(setup.objects)?, has_min_runtimes };
    Ok(Built { engine: Box::new(scheduler::Kai::new(rules)), tree, default_queue, unmodeled })
}
