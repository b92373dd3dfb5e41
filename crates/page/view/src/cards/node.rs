//! Which job has which GPUs of an open node.

use switchyard_actions::slots::Slots;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, shows_gpus, thing_name};
use switchyard_model::{JobId, NodeId, SharedSort};
use switchyard_sim::World;

use crate::job_colors::JobColors;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeCard {
    /// What kind of node it is.
    pub title: String,
    pub tenants: Vec<Tenant>,
}

/// A job on the node, or the GPUs that have none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tenant {
    /// The job, and the number of its color.
    pub job: Option<(JobId, u8)>,
    pub label: String,
    pub share: String,
    pub is_selected: bool,
}

impl NodeCard {
    pub(super) fn of(world: &World, colors: &JobColors, node: NodeId, selected: Option<JobId>) -> Self {
        let (slots, has_gpus) = (Slots::of(world, node), shows_gpus(world.fleet(), node));
        let capacity = world.fleet().node(node).map(|node| node.capacity).unwrap_or_default();
        let title = match world
            .fabric()
            .filter(|_| capacity.gpus > 0)
            .map(switchyard_fabric::Fabric::hardware)
        {
            Some(hardware) => hardware.title.to_string(),
            None if has_gpus => {
                format!("{}, {}", counted(capacity.gpus.into(), "GPU"), counted(capacity.cpus.into(), "CPU"))
            }
            None => counted(capacity.cpus.into(), "CPU"),
        };
        let Some(agent) = world.agents().get(node.index()) else {
            return NodeCard { title, tenants: Vec::new() };
        };
        let mut tenants = Vec::new();
        let mut free: Vec<u32> = (0..capacity.gpus).collect();
        for part in agent.running() {
            let units: Vec<u32> = part.share.gpus.slots().collect();
            free.retain(|unit| !units.contains(unit));
            tenants.push(Tenant {
                job: Some((part.job, colors.of_job(world, part.job).unwrap_or(0))),
                label: thing_name(world, Thing::Job(part.job)),
                share: if units.is_empty() {
                    counted(part.share.cpus.into(), "CPU")
                } else {
                    gpus(&slots, &units)
                },
                is_selected: selected == Some(part.job),
            });
        }
        let (broken, idle): (Vec<u32>, Vec<u32>) =
            free.into_iter().partition(|unit| !agent.is_up() || agent.gpus().of(*unit).is_some());
        for (label, units) in
            [("Idle", idle), ("Unavailable", broken)].into_iter().filter(|(_, units)| !units.is_empty())
        {
            tenants.push(Tenant {
                job: None,
                label: label.to_owned(),
                share: gpus(&slots, &units),
                is_selected: false,
            });
        }
        NodeCard { title, tenants }
    }
}

/// `GPU 3`, `GPUs 0–3, 6`, `Part of GPU 7`, or `GPUs 2–7, part of GPU 1`.
fn gpus(slots: &Slots<'_>, units: &[u32]) -> String {
    let (instances, whole): (Vec<u32>, Vec<u32>) = units.iter().partition(|unit| slots.is_instance(**unit));
    match (whole.is_empty(), instances.is_empty()) {
        (true, _) => format!("Part of {}", numbered(slots, &instances)),
        (false, true) => numbered(slots, &whole),
        (false, false) => format!("{}, part of {}", numbered(slots, &whole), numbered(slots, &instances)),
    }
}

fn numbered(slots: &Slots<'_>, units: &[u32]) -> String {
    let mut numbers: Vec<u32> = units.iter().map(|unit| slots.gpu_of(*unit)).collect();
    numbers.shared_sort();
    numbers.dedup();
    let runs = numbers.chunk_by(|one, next| one + 1 == *next).map(|run| match run {
        [first, _, .., last] => format!("{first}–{last}"),
        _ => run.iter().map(ToString::to_string).collect::<Vec<_>>().join(", "),
    });
    format!("{} {}", if numbers.len() == 1 { "GPU" } else { "GPUs" }, runs.collect::<Vec<_>>().join(", "))
}
