//! Switches a run of the search between any policies of the catalog, and gives its jobs shared GPUs and named devices.

use std::sync::Arc;

use rand::RngExt as _;
use switchyard_model::{NamedResources, Stream};
use switchyard_scheduler::{Family, NamedPolicy};

use crate::command::Command;
use crate::scenario::{Scenario, WorkloadSource};

/// Few GPUs make it likely that fractions fill a node.
const GPUS_PER_NODE: u32 = 2;
const SHARDS_PER_GPU: u64 = 10;
const DEVICE: &str = "rdma/ib";

/// The policies that one run switches between. With only a few, it spends long enough under each to leave state behind.
pub(super) struct Switches {
    policies: [Arc<str>; 3],
    chance: Stream,
}

impl Switches {
    /// The run begins with `first`, if that is given. One of the others is Kueue, Volcano or KAI, which have the most to
    /// take over.
    pub(super) fn new(first: Option<&str>, mut chance: Stream) -> Switches {
        let is_live = |named: &&NamedPolicy| !named.policy().discipline.with_whole_jobs().is_per_pod();
        let live: Vec<&str> = NamedPolicy::all().filter(is_live).map(|named| named.name).collect();
        let [drawn, other, with_queues] = [&live[..], &live, &Family::Queues.names()]
            .map(|names| names[chance.random_range(0..names.len())]);
        Switches { policies: [first.unwrap_or(drawn), other, with_queues].map(Arc::from), chance }
    }

    pub(super) fn first(&self) -> Arc<str> {
        Arc::clone(&self.policies[0])
    }

    /// Turns every choice of policy, and half of the backfill toggles, into a switch to one of the run's policies.
    pub(super) fn adapt(&mut self, command: Command) -> Command {
        match command {
            Command::SetBackfill(_) if self.chance.random_bool(0.5) => command,
            Command::SetBackfill(_) | Command::SetPolicy(_) => Command::SetPolicy(Arc::clone(
                &self.policies[self.chance.random_range(0..self.policies.len())],
            )),
            command => command,
        }
    }
}

/// The same run on nodes with shards and a device. Most jobs take a fraction of a GPU, and some need the device.
pub(super) fn with_devices(plain: &Scenario, chance: &mut Stream) -> Scenario {
    let mut scenario = plain.clone();
    let shards = SHARDS_PER_GPU * u64::from(GPUS_PER_NODE);
    for class in scenario.fleet.iter_mut().flat_map(|fleet| &mut fleet.classes) {
        class.node.gpus = GPUS_PER_NODE;
        class.resources.add_all(&[(NamedResources::SHARD, shards), (DEVICE, 2)].into_iter().collect());
    }
    let mut jobs = plain.workload.listed().to_vec();
    for job in &mut jobs {
        if chance.random_bool(0.8) {
            (job.nodes, job.gpus, job.cpus) = (1, Some(0), Some(1));
            job.resources.add(NamedResources::SHARD, chance.random_range(3..=7));
        }
        if chance.random_bool(0.2) {
            job.resources.add(DEVICE, 1);
        }
    }
    scenario.workload = WorkloadSource::Jobs(jobs);
    scenario
}
