//! How each service stands at the moment that is shown.

use std::collections::BTreeSet;

use switchyard_actions::words::grouped;
use switchyard_model::{NodeId, Service, SimDuration, WHOLE_REPLICA};
use switchyard_sim::{JobRecord, World};

use super::value_at;
use crate::captions::Tone;
use crate::cost::Cost;

/// The current state of an inference service. The counts are of model replicas.
#[derive(Clone, Debug)]
pub(crate) struct Status {
    pub index: usize,
    pub service: Service,
    pub needed: u64,
    pub ready: u64,
    pub pending: u64,
    /// The number of model replicas that have died, although the scheduler still lists them as running.
    pub stopped: u64,
    /// How long an evicted training job keeps its GPUs.
    pub grace: SimDuration,
    pub serving_nodes: BTreeSet<NodeId>,
    pub loading_nodes: BTreeSet<NodeId>,
    /// The nodes of the training jobs that are being evicted for this service.
    pub evicting_nodes: BTreeSet<NodeId>,
}

impl Status {
    /// The status of every service. Empty in a run without services.
    pub(crate) fn of_all(world: &World) -> Vec<Self> {
        let Some(plan) = world.services() else { return Vec::new() };
        let has_grace = world.policy().discipline.queue_kind().is_some();
        let (now, grace) = (world.now(), if has_grace { world.queues().grace() } else { SimDuration::ZERO });
        let mut all = Vec::new();
        for (index, planned) in plan.services().iter().enumerate() {
            all.push(Status {
                index,
                service: planned.service.clone(),
                needed: value_at(&planned.demand, now).0.div_ceil(WHOLE_REPLICA),
                ready: 0,
                pending: 0,
                stopped: 0,
                grace,
                serving_nodes: BTreeSet::new(),
                loading_nodes: BTreeSet::new(),
                evicting_nodes: BTreeSet::new(),
            });
        }
        for replica in world.pending_queue().iter().filter_map(|job| plan.replica(job)) {
            all[replica.service].pending += 1;
        }
        for record in running_jobs(world) {
            let (job, nodes) = (record.spec.id, record.placement.nodes());
            if let Some(replica) = plan.replica(job) {
                let status = &mut all[replica.service];
                match world.replica_ready_at(job) {
                    None => status.stopped += 1,
                    Some(ready) if ready > now => status.loading_nodes.extend(nodes),
                    Some(_) => {
                        status.ready += 1;
                        status.serving_nodes.extend(nodes);
                    }
                }
            } else if let Some(terms) = world.cluster_state().preemption(job, record.attempt)
                && let Some(replica) = terms.by.and_then(|by| plan.replica(by))
            {
                let status = &mut all[replica.service];
                status.grace = status.grace.max(terms.until.since(terms.at));
                status.evicting_nodes.extend(nodes);
            }
        }
        all
    }
}

/// The jobs and model replicas that the scheduler lists as running.
pub(crate) fn running_jobs(world: &World) -> impl Iterator<Item = &JobRecord> {
    let attempts = world.attempts();
    attempts.since(world.now()).into_iter().filter_map(|place| {
        world.cluster_state().job(attempts.get(place).filter(|attempt| attempt.until.is_none())?.job)
    })
}

/// "Model replicas ready", over all services.
pub(crate) fn headline_number(all: &[Status]) -> Option<Cost> {
    all.first()?;
    let (ready, needed) = all.iter().fold((0, 0), |sum, one| (sum.0 + one.ready, sum.1 + one.needed));
    let is_short = all.iter().any(|status| status.ready < status.needed);
    Some(Cost {
        label: "Model replicas ready",
        value: grouped(ready),
        unit: if ready > needed {
            format!("({} needed)", grouped(needed))
        } else {
            format!("of {} needed", grouped(needed))
        },
        detail: String::new(),
        about: "Copies of a model that have finished loading and can serve requests, and how many the current demand needs.",
        tone: if is_short { Tone::Bad } else { Tone::Plain },
    })
}
