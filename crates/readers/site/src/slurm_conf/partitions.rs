//! `PartitionName` lines: which nodes, under which rules.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{
    CollectTree, Fleet, NodeId, Partition, PreemptMode, SharedSort, SimDuration, slurm_time,
};

use super::error::SlurmConfError;
use super::keys::{self, Concern};
use super::nodes::{NodeSetLine, expand};
use super::notes::{LineReader, Notes, some};
use super::pairs::{last, whole};
use super::{Setting, SlurmConf, Spot};

/// A partition whose node names aren't resolved yet.
#[derive(Clone, Debug)]
pub(super) struct PartitionLine {
    pub(super) at: Spot,
    /// The partition's node names, or `None` for all nodes.
    nodes: Option<Vec<String>>,
    pub(super) partition: Partition,
    pub(super) billing: Option<Setting>,
    /// The line's pairs as they were written, preceded by the defaults.
    pairs: Vec<(String, String)>,
}

impl PartitionLine {
    /// The name of its topology, if it has its own.
    pub(super) fn topology(&self) -> Option<&str> {
        last(&self.pairs, &["Topology"]).filter(|name| !name.is_empty())
    }
}

impl SlurmConf {
    /// The name and all pairs of each partition. Of several pairs with one key, the last counts.
    pub(crate) fn partition_pairs(&self) -> impl Iterator<Item = (&str, &[(String, String)])> {
        self.partitions.iter().map(|line| (&*line.partition.name, &line.pairs[..]))
    }
}

impl LineReader<'_> {
    /// Reads a line that begins with `PartitionName`, with its defaults in front.
    pub(super) fn read_partition(
        &mut self,
        name: &str,
        pairs: &[(String, String)],
    ) -> Result<PartitionLine, SlurmConfError> {
        let at = self.at.clone();
        let mut line = PartitionLine {
            at,
            nodes: Some(Vec::new()),
            partition: Partition::new(name, None),
            billing: None,
            pairs: pairs.to_vec(),
        };
        for (key, value) in pairs {
            match keys::partition_concern(key) {
                Concern::Used => self.set(&mut line, &key.to_ascii_lowercase(), value)?,
                concern => {
                    self.notes.unused(self.at, concern, (key, value), &format!(" of partition {name}"));
                }
            }
        }
        // `Priority` overrides the other two keys wherever it appears, even in the defaults
        // (`read_config.c`).
        if let Some(value) = last(pairs, &["Priority"]) {
            let both = self.small("Priority", value)?;
            (line.partition.tier, line.partition.job_factor) = (both, both);
            if last(pairs, &["PriorityTier", "PriorityJobFactor"]).is_some() {
                self.say(format!(
                    "Priority={both} overrides PriorityTier and PriorityJobFactor, as in Slurm."
                ));
            }
        }
        Ok(line)
    }

    fn set(&mut self, line: &mut PartitionLine, key: &str, value: &str) -> Result<(), SlurmConfError> {
        let partition = &mut line.partition;
        match key {
            "nodes" => line.nodes = self.nodes(value)?,
            "default" => partition.default = self.yes("Default", value)?,
            "defaulttime" if value.eq_ignore_ascii_case("NONE") => partition.default_time = None,
            "defaulttime" => partition.default_time = self.time("DefaultTime", value)?,
            "maxtime" => partition.max_time = self.time("MaxTime", value)?,
            "maxnodes" => partition.max_nodes = self.most("MaxNodes", value)?,
            "prioritytier" => partition.tier = self.small("PriorityTier", value)?,
            "priorityjobfactor" => partition.job_factor = self.small("PriorityJobFactor", value)?,
            "tresbillingweights" => {
                line.billing =
                    Some(Setting { key: "TRESBillingWeights", value: value.to_owned(), at: self.at.clone() });
            }
            "gracetime" => partition.grace = SimDuration::from_secs(self.seconds("GraceTime", value)?),
            "preemptmode" => partition.preempt = self.preempt(value),
            "oversubscribe" | "shared" => partition.exclusive = self.exclusive(value),
            "state" => partition.down = self.down(value),
            _ => {}
        }
        Ok(())
    }

    fn nodes(&self, value: &str) -> Result<Option<Vec<String>>, SlurmConfError> {
        if value.split(',').any(|name| name.trim().eq_ignore_ascii_case("ALL")) {
            return Ok(None);
        }
        expand(self.at, "Nodes", value).map(Some)
    }

    fn exclusive(&mut self, value: &str) -> bool {
        let upper = value.to_ascii_uppercase();
        if upper != "EXCLUSIVE" && upper != "NO" {
            self.notes.not_modelled(self.at, &format!("OverSubscribe={value}"));
        }
        upper == "EXCLUSIVE"
    }

    fn down(&mut self, value: &str) -> bool {
        let upper = value.to_ascii_uppercase();
        if upper != "UP" && upper != "DOWN" {
            self.say(format!(
                "State={upper} rejects new jobs in Slurm. In the simulation they stay pending, as with DOWN."
            ));
        }
        upper != "UP"
    }

    fn preempt(&mut self, value: &str) -> Option<PreemptMode> {
        let mut mode = None;
        for word in value.split(',').map(|word| word.trim().to_ascii_uppercase()) {
            match word.as_str() {
                "OFF" | "CLUSTER" => mode = Some(PreemptMode::Off),
                "CANCEL" => mode = Some(PreemptMode::Cancel),
                "REQUEUE" => mode = Some(PreemptMode::Requeue),
                "SUSPEND" | "ON" => {
                    mode = Some(PreemptMode::Off);
                    let said = "PreemptMode=SUSPEND is not modeled for partitions. This partition's jobs keep running, and other jobs wait.";
                    self.say(said);
                }
                _ => self.notes.not_modelled(self.at, &format!("PreemptMode={word} on a partition")),
            }
        }
        mode
    }

    fn yes(&self, key: &str, value: &str) -> Result<bool, SlurmConfError> {
        match value.to_ascii_lowercase().as_str() {
            "yes" | "up" | "true" | "1" => Ok(true),
            "no" | "down" | "false" | "0" => Ok(false),
            _ => Err(self.at.wrong(key, "YES or NO", value)),
        }
    }

    fn time(&self, key: &str, value: &str) -> Result<Option<SimDuration>, SlurmConfError> {
        let expected = "a duration, such as 7-00:00:00 or INFINITE";
        let time = slurm_time(value).ok_or_else(|| self.at.wrong(key, expected, value))?;
        // Slurm keeps whole minutes, rounded up.
        Ok((time < SimDuration::MAX)
            .then(|| SimDuration::from_secs(60).saturating_mul(time.as_micros().div_ceil(60_000_000))))
    }

    fn most(&self, key: &str, value: &str) -> Result<Option<u32>, SlurmConfError> {
        if ["UNLIMITED", "INFINITE"].iter().any(|word| value.eq_ignore_ascii_case(word)) {
            return Ok(None);
        }
        whole(value).map(Some).ok_or_else(|| self.at.wrong(key, "a whole number or UNLIMITED", value))
    }

    fn small(&self, key: &str, value: &str) -> Result<u16, SlurmConfError> {
        value.parse().map_err(|_| self.at.wrong(key, "a whole number up to 65535", value))
    }

    fn seconds(&self, key: &str, value: &str) -> Result<u64, SlurmConfError> {
        let seconds = whole::<u32>(value).map(u64::from);
        seconds.ok_or_else(|| self.at.wrong(key, "a whole number of seconds", value))
    }
}

/// Finds the nodes by their names.
pub(super) fn resolve(
    lines: &[PartitionLine],
    sets: &[NodeSetLine],
    fleet: &Fleet,
    notes: &mut Notes,
) -> Vec<Partition> {
    let by_name: BTreeMap<&str, NodeId> =
        fleet.nodes().iter().map(|node| (&*node.name, node.id)).collect_tree();
    let sets: BTreeMap<&str, &NodeSetLine> = sets.iter().rev().map(|set| (&*set.name, set)).collect_tree();
    let resolve = |line: &PartitionLine| {
        let Some(names) = &line.nodes else { return line.partition.clone() };
        let mut missing: Vec<&str> = Vec::new();
        let mut nodes: Vec<NodeId> = Vec::new();
        let mut add = |name| match by_name.get(name) {
            Some(&node) => nodes.push(node),
            None => missing.push(name),
        };
        for name in names {
            match sets.get(name.as_str()) {
                None => add(name),
                Some(set) => {
                    set.nodes.iter().for_each(|name| add(name));
                    with_feature(fleet, set.feature.as_ref()).for_each(&mut add);
                }
            }
        }
        nodes.shared_sort();
        nodes.dedup();
        say_missing(line, &missing, nodes.len(), notes);
        Partition { nodes: Some(nodes), ..line.partition.clone() }
    };
    lines.iter().map(resolve).collect()
}

fn with_feature<'a>(fleet: &'a Fleet, feature: Option<&'a Arc<str>>) -> impl Iterator<Item = &'a str> {
    let has = move |node: &&switchyard_model::Node| {
        let has_all = |all: &str| all.split('&').all(|one| node.features.iter().any(|own| **own == *one));
        feature.is_some_and(|feature| feature.split('|').any(has_all))
    };
    fleet.nodes().iter().filter(has).map(|node| &*node.name)
}

fn say_missing(line: &PartitionLine, missing: &[&str], left: usize, notes: &mut Notes) {
    let name = &line.partition.name;
    let none = if left == 0 { "; it has no nodes left, so its jobs never start" } else { "" };
    let missing_shown = some(missing);
    if !missing.is_empty() {
        notes.add(
            &line.at,
            format!("partition {name} lists nodes that are not in the cluster: {missing_shown}{none}."),
        );
    } else if left == 0 {
        notes.add(&line.at, format!("partition {name} has no nodes, so its jobs never start."));
    }
}
