//! `get nodes`, `describe node` and `top nodes`.

use switchyard_model::{Node, Resources, SimTime};
use switchyard_sim::{NodeRecord, NodeState, World};

use super::super::context::Context;
use super::super::node::sound;
use super::{age, amounts, pods, table};

/// The release of kube-scheduler that the model was validated against.
const KUBELET_VERSION: &str = "v1.34.3";
const HEADS: &str = "NAME,STATUS,ROLES,AGE,VERSION";
const WIDE_HEADS: &str =
    "NAME,STATUS,ROLES,AGE,VERSION,INTERNAL-IP,EXTERNAL-IP,OS-IMAGE,KERNEL-VERSION,CONTAINER-RUNTIME";

/// A table of the named nodes, or of all nodes if `names` is empty.
fn list(
    world: &World,
    names: &[&str],
    heads: &str,
    row: &dyn Fn(&Node, &NodeRecord) -> Vec<String>,
) -> String {
    let nodes = world.fleet().nodes().iter().zip(world.cluster_state().nodes());
    let nodes = nodes.filter(|(node, _)| names.is_empty() || names.contains(&&*node.name));
    table(heads, &nodes.map(|(node, record)| row(node, record)).collect::<Vec<_>>())
}

/// The simulation has no addresses or operating systems, so the wide columns are plausible placeholders.
pub(super) fn get(world: &World, wide: bool, names: &[&str]) -> String {
    list(world, names, if wide { WIDE_HEADS } else { HEADS }, &|node, record| {
        let ready = if record.state == NodeState::Up { "Ready" } else { "NotReady" };
        let status = if record.drained { format!("{ready},SchedulingDisabled") } else { ready.to_owned() };
        let [_, high, middle, low] = node.id.0.wrapping_add(1).to_be_bytes();
        vec![
            node.name.to_string(),
            status,
            "<none>".to_owned(),
            age(world.now().since(SimTime::ZERO)),
            KUBELET_VERSION.to_owned(),
            format!("10.{high}.{middle}.{low}"),
            "<none>".to_owned(),
            "Ubuntu 24.04 LTS".to_owned(),
            "6.8.0".to_owned(),
            "containerd://2.1.4".to_owned(),
        ]
    })
}

/// The resources held on a node by running jobs and by the pods of partly scheduled jobs.
fn allocated(world: &World, node: &Node, record: &NodeRecord) -> Resources {
    let pods = world
        .cluster_state()
        .half_started()
        .flat_map(|(_, pods)| pods)
        .filter(|pod| pod.share.node == node.id);
    pods.fold(record.used(), |sum, pod| sum.plus(&pod.share.resources()))
}

pub(super) fn top(world: &World, names: &[&str]) -> String {
    list(
        world,
        names,
        "NAME,CPU(cores),CPU(%),MEMORY(bytes),MEMORY(%),GPUS(used/held/all)",
        &|node, record| {
            let (used, all) = (record.used(), node.capacity);
            let share =
                |used: u64, all: u64| format!("{}%", used.saturating_mul(100).checked_div(all).unwrap_or(0));
            vec![
                node.name.to_string(),
                format!("{}m", u64::from(used.cpus) * 1000),
                share(used.cpus.into(), all.cpus.into()),
                format!("{}Mi", used.memory_mib),
                share(used.memory_mib, all.memory_mib),
                format!("{}/{}/{}", used.gpus, allocated(world, node, record).gpus, all.gpus),
            ]
        },
    )
}

pub(super) fn describe(context: &Context<'_>, node: &Node, record: &NodeRecord) -> String {
    // As in Kubernetes, a node that isn't reporting has an unknown status.
    let (ready, reason) = match record.state {
        NodeState::Up => ("True", "KubeletReady"),
        NodeState::Joining | NodeState::Suspect => ("Unknown", "NodeStatusUnknown"),
        NodeState::Down => ("False", "LeaseExpired"),
    };
    let here = pods::all(context).into_iter().filter(|pod| pod.node.is_some_and(|(id, _)| id == node.id));
    format!(
        "Name:               {}\nUnschedulable:      {}\nConditions:\n  Type   Status   Reason\n  ----   ------   ------\n  \
         Ready  {ready:<7}  {reason}\nCapacity:\n{}Allocatable:\n{}Allocated resources:\n{}Non-terminated Pods:\n{}",
        node.name,
        record.drained,
        amounts(&node.capacity),
        // The device plugin excludes broken GPUs from the allocatable resources.
        amounts(&sound(context.world, node)),
        amounts(&allocated(context.world, node, record)),
        here.map(|pod| format!("  {}\n", pod.name)).collect::<String>(),
    )
}
