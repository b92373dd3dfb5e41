//! Writes what `scontrol show config`, `node`, `partition` and `topology` say as the files that configure such a cluster.

use switchyard_model::Fleet;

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
    OverSubscribe QOS TRESBillingWeights";
/// What is not modelled of a partition, and bears on jobs that it has already accepted.
const NOT_MODELLED: &str = "Exclusive ExclusiveUser ExclusiveTopo LLN MaxCPUsPerNode MaxCPUsPerSocket MaxMemPerCPU \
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
        for key in not_modelled(record) {
            assumptions.about(
                "Some partition settings are not modeled",
                &format!("{key} of {}", record.get("PartitionName")),
            );
        }
    }
}

fn node_lines(nodes: &[Node]) -> String {
    let line = |node: &Node| {
        let [cpus, gpus, memory] = node.capacity();
        let gres = match node.models.as_slice() {
            _ if gpus == 0 => String::new(),
            [model] => format!("gpu:{model}:{gpus}"),
            _ => format!("gpu:{gpus}"),
        };
        let rest = pair("Gres", &gres) + &pair("Features", &node.features.join(","));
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
    input.all(Kind::Switch).iter().map(line).collect()
}

/// The nodes in the racks of the topology; `None` if that makes no sense.
pub(super) fn racked(input: &Input, nodes: &[Node]) -> Option<Fleet> {
    let mut no_includes = |_: &str| Err(String::new());
    let mut conf = SlurmConf::read("", &node_lines(nodes), &mut no_includes).ok()?;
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
    text += &node_lines(nodes);
    for SeenPartition { record, nodes: members, .. } in partitions {
        let names: Vec<&str> = members.iter().flatten().map(|node| &*nodes[node.index()].name).collect();
        let members = if members.is_some() { names.join(",") } else { "ALL".to_owned() };
        text.extend([
            pairs(record, "PartitionName"),
            pair("Nodes", &members),
            not_modelled(record).map(|key| pairs(record, key)).collect(),
            pairs(record, OF_PARTITIONS) + "\n",
        ]);
    }
    let mut files = vec![("slurm.conf".to_owned(), text)];
    files.extend(with_topology.then(|| ("topology.conf".to_owned(), topology(input))));
    files
}
