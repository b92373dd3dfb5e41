//! Writes what `scontrol show config`, `node`, `partition` and `topology` say as the files that configure such a cluster.

use super::assumptions::Assumptions;
use super::input::{Input, Kind};
use super::nodes::Node;
use super::record::Record;
use super::site::SeenPartition;
use super::topology::Printed;
use crate::slurm_conf::is_neutral;

/// The prefixes of the settings that affect scheduling.
const SETTINGS: &str = "ClusterName SchedulerType SchedulerParameters SelectType Priority Preempt FairShare KillWait \
    MessageTimeout OverTimeLimit Licenses TopologyParam";
const OF_PARTITIONS: &str = "Default DefaultTime MaxTime MaxNodes PriorityTier PriorityJobFactor GraceTime PreemptMode \
    TRESBillingWeights";
/// The unmodeled partition settings that affect jobs already accepted.
const NOT_MODELLED: &str = "LLN MaxCPUsPerNode MaxCPUsPerSocket MaxMemPerCPU \
    MaxMemPerNode MinNodes OverTimeLimit ReqResv SelectTypeParameters";
/// Defaults that `scontrol` always prints, which would otherwise be reported as not modeled.
const DEFAULTS: [(&str, &str); 3] =
    [("PriorityWeightAssoc", "0"), ("OverTimeLimit", "0"), ("FairShareDampeningFactor", "1")];

pub(super) fn pair(key: &str, value: &str) -> String {
    let value = value.replace([' ', '"', '#', '\\'], "");
    if value.is_empty() { value } else { format!("{key}={value} ") }
}

pub(super) fn pairs(record: &Record, keys: &str) -> String {
    keys.split(' ').map(|key| pair(key, record.get(key))).collect()
}

fn not_modelled(partition: &Record) -> impl Iterator<Item = &'static str> {
    NOT_MODELLED.split(' ').filter(|key| partition.has(key) && !is_neutral(key, partition.get(key)))
}

/// Reports unmodeled partition settings. If the snapshot has a configuration, the reader of [`files`] does
/// that.
pub(super) fn tell_not_modelled(input: &Input, partitions: &[SeenPartition], assumptions: &mut Assumptions) {
    if input.printed_settings.len() > 0 {
        return;
    }
    for SeenPartition { record, .. } in partitions {
        // The slurm.conf reader has already reported its own settings.
        for key in not_modelled(record).filter(|_| !record.has("IsConfigured")) {
            assumptions.about(
                "Some partition settings are not modeled",
                &format!("{key} of {}", record.get("PartitionName")),
            );
        }
    }
}

/// The node's line in a `slurm.conf`. Its weight only matters if `with_topology` is set.
pub(super) fn node_line(node: &Node, with_topology: bool) -> String {
    let [cpus, gpus, memory] = node.capacity();
    let gres = match node.models.as_slice() {
        _ if gpus == 0 => String::new(),
        [model] => format!("gpu:{model}:{gpus}"),
        _ => format!("gpu:{gpus}"),
    };
    let rest = pair("Gres", &gres) + &pair("Features", &node.features.join(","));
    let weight = node.weight.filter(|weight| with_topology && *weight != 1);
    let rest = rest + &pair("Weight", &weight.map(|weight| weight.to_string()).unwrap_or_default());
    format!("NodeName={} CPUs={cpus} RealMemory={memory} {rest}", node.name)
}

pub(super) fn files(
    input: &Input,
    nodes: &[Node],
    partitions: &[SeenPartition],
    topology: Option<&Printed>,
) -> Vec<(String, String)> {
    if input.printed_settings.len() == 0 {
        return Vec::new();
    }
    let mut text = String::new();
    for (key, value) in input.printed_settings.pairs().filter(|setting| !DEFAULTS.contains(setting)) {
        if SETTINGS.split(' ').any(|known| key.starts_with(known)) {
            text += &(pair(key, value) + "\n");
        }
    }
    if let Some(topology) = topology {
        // With a `topology.yaml`, Slurm ignores this setting, and `scontrol show config` may print any value.
        text += if topology.has_blocks {
            "TopologyPlugin=topology/block\n"
        } else {
            "TopologyPlugin=topology/tree\n"
        };
    }
    text.extend(nodes.iter().map(|node| node_line(node, topology.is_some()) + "\n"));
    for SeenPartition { record, nodes: members, .. } in partitions {
        let names: Vec<&str> = members.iter().flatten().map(|node| &*nodes[node.index()].name).collect();
        let members = if members.is_some() { names.join(",") } else { "ALL".to_owned() };
        text.extend([
            pairs(record, "PartitionName"),
            pair("Nodes", &members),
            not_modelled(record).map(|key| pairs(record, key)).collect(),
            // The snapshot's own reader follows the other values, and a QOS if that is listed.
            if record.says("OverSubscribe", "EXCLUSIVE") {
                pairs(record, "OverSubscribe")
            } else {
                String::new()
            },
            if input.all(Kind::Qos).is_empty() { pairs(record, "QOS") } else { String::new() },
            pairs(record, OF_PARTITIONS) + "\n",
        ]);
    }
    let mut files = vec![("slurm.conf".to_owned(), text)];
    files.extend(topology.map(|topology| ("topology.conf".to_owned(), topology.text.clone())));
    files
}
