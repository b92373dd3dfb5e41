//! Writes what `scontrol show config`, `node`, `partition` and `topology` say as the files that configure such a cluster.

use std::collections::BTreeSet;

use switchyard_model::{Fleet, Topology};

use super::assumptions::Assumptions;
use super::input::{Input, Kind};
use super::nodes::Node;
use super::record::Record;
use super::site::SeenPartition;
use crate::slurm_conf::{SlurmConf, TopologyConf, is_neutral};

/// How the settings begin that concern a schedule.
const SETTINGS: &str = "ClusterName SchedulerType SchedulerParameters SelectType Priority Preempt FairShare KillWait \
    MessageTimeout OverTimeLimit Licenses";
const OF_PARTITIONS: &str = "Default DefaultTime MaxTime MaxNodes PriorityTier PriorityJobFactor GraceTime PreemptMode \
    TRESBillingWeights";
/// What is not modelled of a partition, and bears on jobs that it has already accepted.
const NOT_MODELLED: &str = "LLN MaxCPUsPerNode MaxCPUsPerSocket MaxMemPerCPU \
    MaxMemPerNode MinNodes OverTimeLimit ReqResv SelectTypeParameters";
/// `scontrol` prints these though nobody has set them, and they would be reported as not modelled.
const DEFAULTS: [(&str, &str); 3] =
    [("PriorityWeightAssoc", "0"), ("OverTimeLimit", "0"), ("FairShareDampeningFactor", "1")];

fn pair(key: &str, value: &str) -> String {
    let value = value.replace([' ', '"', '#', '\\'], "");
    if value.is_empty() { value } else { format!("{key}={value} ") }
}

fn pairs(record: &Record, keys: &str) -> String {
    keys.split(' ').map(|key| pair(key, record.get(key))).collect()
}

fn not_modelled(partition: &Record) -> impl Iterator<Item = &'static str> {
    NOT_MODELLED.split(' ').filter(|key| partition.has(key) && !is_neutral(key, partition.get(key)))
}

/// Where there are settings, the reader of [`files`] tells this instead.
pub(super) fn tell_not_modelled(input: &Input, partitions: &[SeenPartition], assumptions: &mut Assumptions) {
    if input.settings.len() > 0 {
        return;
    }
    for SeenPartition { record, .. } in partitions {
        // The reader of slurm.conf has told about its own settings.
        for key in not_modelled(record).filter(|_| !record.has("IsConfigured")) {
            assumptions.about(
                "Some partition settings are not modeled",
                &format!("{key} of {}", record.get("PartitionName")),
            );
        }
    }
}

/// Weights only matter `with_topology`.
fn node_lines(nodes: &[Node], with_topology: bool) -> String {
    let line = |node: &Node| {
        let [cpus, gpus, memory] = node.capacity();
        let gres = match node.models.as_slice() {
            _ if gpus == 0 => String::new(),
            [model] => format!("gpu:{model}:{gpus}"),
            _ => format!("gpu:{gpus}"),
        };
        let rest = pair("Gres", &gres) + &pair("Features", &node.features.join(","));
        let weight = node.weight.filter(|weight| with_topology && *weight != 1);
        let rest = rest + &pair("Weight", &weight.map(|weight| weight.to_string()).unwrap_or_default());
        format!("NodeName={} CPUs={cpus} RealMemory={memory} {rest}\n", node.name)
    };
    nodes.iter().map(line).collect()
}

fn topology(input: &Input) -> String {
    let line = |record: &Record| {
        pairs(
            record,
            if record.has("Switches") { "SwitchName Switches" } else { "SwitchName BlockName Nodes" },
        ) + "\n"
    };
    let records = input.all(Kind::Switch);
    let mut names = BTreeSet::new();
    let units = records.iter().filter(|record| {
        !record.has("AggregatedBlock") && names.insert(record.get(record.first(&["SwitchName", "BlockName"])))
    });
    let sizes: BTreeSet<u32> =
        records.iter().filter_map(|record| record.get("BlockSize").parse().ok()).collect();
    let sizes: Vec<u32> = sizes.into_iter().collect();
    let mut text: String = units.map(line).collect();
    if !sizes.is_empty() && Topology::are_block_sizes(&sizes) {
        text += &pair("BlockSizes", &sizes.iter().map(u32::to_string).collect::<Vec<_>>().join(","));
    }
    text
}

/// The nodes in the racks of the topology; `None` if that makes no sense.
pub(super) fn racked(input: &Input, nodes: &[Node]) -> Option<Fleet> {
    let mut no_includes = |_: &str| Err(String::new());
    let mut conf = SlurmConf::read("", &node_lines(nodes, true), &mut no_includes).ok()?;
    conf.set_topology(TopologyConf::read("", &topology(input), &mut no_includes).ok()?);
    conf.fleet()?.build().ok().filter(|fleet| fleet.nodes().len() == nodes.len())
}

pub(super) fn files(
    input: &Input,
    nodes: &[Node],
    partitions: &[SeenPartition],
    with_topology: bool,
) -> Vec<(String, String)> {
    if input.settings.len() == 0 {
        return Vec::new();
    }
    let mut text = String::new();
    for (key, value) in input.settings.pairs().filter(|setting| !DEFAULTS.contains(setting)) {
        if SETTINGS.split(' ').any(|known| key.starts_with(known)) || with_topology && key == "TopologyPlugin"
        {
            text += &(pair(key, value) + "\n");
        }
    }
    text += &node_lines(nodes, with_topology);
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
    files.extend(with_topology.then(|| ("topology.conf".to_owned(), topology(input))));
    files
}
