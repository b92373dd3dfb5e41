//! The topologies in a snapshot: those of its topology file, what `scontrol show topology` prints, and the `Topology=` of nodes
//! and partitions.
//!
//! `TopologyPlugin` doesn't decide whether they apply, because Slurm ignores it if there is a `topology.yaml`
//! (`topology_g_init` in `topology.c`), and only prints blocks or switches that it uses.
//!
//! # Which topology applies
//!
//! The `Topology=` of each node takes precedence over both the file and the printed topology.
//!
//! If a partition or node names a topology that the files don't describe, the headline of each job with several
//! nodes says so.

use std::collections::BTreeSet;

use switchyard_format::shown;
use switchyard_model::{CollectTree, Fleet, Topology};

use super::SnapshotOptions;
use super::assumptions::Assumptions;
use super::configuration::{node_line, pair, pairs};
use super::gaps::Affects;
use super::input::{Input, Kind};
use super::nodes::Node;
use super::record::Record;
use super::site::SeenPartition;
use crate::slurm_conf::{DEFAULT_TOPOLOGY, NodeChoice, SlurmConf, TopologyConf, memberships};

/// The output of one `scontrol show topology`.
pub(super) struct Printed {
    /// The output, converted to `topology.conf` syntax.
    pub(super) text: String,
    pub(super) has_blocks: bool,
}

impl Printed {
    fn all(input: &Input) -> Vec<Printed> {
        // Each output numbers its blocks from 0.
        let is_same = |one: &Record, next: &Record| {
            one.file == next.file
                && one.has("SwitchName") == next.has("SwitchName")
                && next.get("BlockIndex") != "0"
        };
        input.all(Kind::Switch).chunk_by(is_same).map(Printed::of).collect()
    }

    fn of(records: &[Record]) -> Printed {
        let line = |record: &Record| {
            let keys =
                if record.has("Switches") { "SwitchName Switches" } else { "SwitchName BlockName Nodes" };
            pairs(record, keys) + "\n"
        };
        let mut names = BTreeSet::new();
        let units = records.iter().filter(|record| {
            !record.has("AggregatedBlock")
                && names.insert(record.get(record.first(&["SwitchName", "BlockName"])))
        });
        let sizes: BTreeSet<u32> =
            records.iter().filter_map(|record| record.get("BlockSize").parse().ok()).collect_tree();
        let sizes: Vec<u32> = sizes.into_iter().collect();
        let mut text: String = units.map(line).collect();
        if !sizes.is_empty() && Topology::are_block_sizes(&sizes) {
            text += &pair("BlockSizes", &sizes.iter().map(u32::to_string).collect::<Vec<_>>().join(","));
        }
        Printed { text, has_blocks: records.iter().all(|record| !record.has("SwitchName")) }
    }
}

/// What the files say about the cluster's topologies.
#[derive(Default)]
pub(super) struct Topologies {
    /// All topologies, with the default first.
    all: Vec<TopologyConf>,
    /// The nodes in their racks, unless the configured cluster already has them right.
    pub(super) racked: Option<Fleet>,
    /// The output of `scontrol show topology`, if that is the only topology.
    pub(super) printed: Option<Printed>,
    pub(super) node_choice: Option<NodeChoice>,
    /// Whether there are signs of blocks or switches that the files don't list.
    is_incomplete: bool,
}

fn no_includes(_: &str) -> Result<String, String> {
    Err(String::new())
}

fn read(text: &str) -> Option<TopologyConf> {
    let mut conf = TopologyConf::read("", text, &mut no_includes).ok()?;
    // The list of nodes may be only a part of the cluster.
    conf.infer_block_sizes(&|_| true);
    Some(conf)
}

impl Topologies {
    pub(super) fn of(
        input: &Input,
        options: &SnapshotOptions,
        (nodes, partitions): (&[Node], &[SeenPartition]),
        assumptions: &mut Assumptions,
    ) -> Topologies {
        if input.kubernetes {
            return Topologies::default();
        }
        let live =
            Some(&input.topology_yaml).filter(|text| text.contains("topology:")).map(|text| read(text));
        let mut is_usable = !matches!(live, Some(None));
        let configured = || options.conf.as_ref()?.topology_file();
        let mut file = live.clone().flatten().or_else(configured).or_else(|| options.topology.clone());
        let others = file.as_mut().map(|file| std::mem::take(&mut file.others)).unwrap_or_default();
        let mut found = Topologies { all: file.into_iter().chain(others).collect(), ..Topologies::default() };
        let mut printed = Printed::all(input);
        for (index, one) in printed.iter().enumerate() {
            match read(&one.text) {
                Some(conf) => found.add_printed(conf, index == 0, nodes),
                None => is_usable = false,
            }
        }
        let has_own_lines = nodes.iter().any(|node| !node.topology.is_empty())
            || partitions.iter().any(|one| one.record.has("Topology"));
        let is_as_configured =
            options.site.is_some() && live.is_none() && printed.is_empty() && !has_own_lines;
        if is_as_configured {
            found.node_choice = options.conf.as_ref().map(SlurmConf::node_choice);
        } else if let Some(conf) = found.configure(nodes, partitions) {
            let fleet = conf.fleet().and_then(|fleet| fleet.build().ok());
            found.racked = fleet.filter(|fleet| fleet.nodes().len() == nodes.len());
            found.node_choice = found.racked.as_ref().map(|_| conf.node_choice());
            is_usable &= found.racked.is_some();
        }
        let says = |key, word| input.settings.says(key, word);
        let ignores_switches = says("TopologyParam", "TopoOptional")
            || says("SelectTypeParameters", "CR_LLN")
            || options.conf.as_ref().is_some_and(SlurmConf::ignores_switches);
        found.node_choice = found.node_choice.filter(|choice| {
            *choice == NodeChoice::ByBlocks || *choice == NodeChoice::BySwitches && !ignores_switches
        });
        if !is_usable {
            assumptions.say("The topology can't be used and is ignored");
        }
        let has_units = |node: &Node| memberships(&node.topology).any(|(_, path)| !path.is_empty());
        found.is_incomplete = !is_usable || found.all.is_empty() && nodes.iter().any(has_units);
        found.printed = printed.pop().filter(|_| found.all.len() == 1 && found.racked.is_some() && is_usable);
        found
    }

    /// What Slurm printed replaces what a file says. It has no name, so it is recognized by its units. Otherwise, the first output
    /// is taken to be the default topology, which is what `scontrol show topology` prints without a name.
    fn add_printed(&mut self, mut conf: TopologyConf, is_first: bool, nodes: &[Node]) {
        let units: BTreeSet<&str> = conf.switches.iter().map(|unit| &*unit.name).collect_tree();
        let is_same = |known: &TopologyConf| {
            known.blocks == conf.blocks && known.switches.iter().any(|unit| units.contains(&*unit.name))
        };
        let is_in_it =
            |(_, path): &(&str, &str)| path.rsplit(':').next().is_some_and(|unit| units.contains(unit));
        let by_nodes =
            nodes.iter().flat_map(|node| memberships(&node.topology)).find(is_in_it).map(|(name, _)| name);
        let index = (self.all.iter().position(is_same))
            .or_else(|| self.all.iter().position(|known| Some(&*known.label) == by_nodes))
            .or((is_first && !self.all.is_empty()).then_some(0));
        match index {
            Some(index) => {
                conf.label.clone_from(&self.all[index].label);
                self.all[index] = conf;
            }
            None => {
                conf.label = by_nodes.unwrap_or(DEFAULT_TOPOLOGY).into();
                self.all.push(conf);
            }
        }
    }

    /// A configuration of these nodes and partitions with the topologies.
    fn configure(&self, nodes: &[Node], partitions: &[SeenPartition]) -> Option<SlurmConf> {
        let (default, others) = self.all.split_first()?;
        let mut text = String::new();
        for node in nodes {
            text.extend([&node_line(node, true), &pair("Topology", &node.topology), "\n"]);
        }
        for one in partitions.iter().filter(|one| one.record.has("Topology")) {
            text.extend([&pairs(&one.record, "PartitionName Topology"), "\n"]);
        }
        let mut conf = SlurmConf::read("", &text, &mut no_includes).ok()?;
        let mut default = default.clone();
        default.others = others.to_vec();
        conf.set_topology(default);
        Some(conf)
    }

    /// Whether the files describe the topology, even if it is flat.
    pub(super) fn are_described(&self) -> bool {
        !self.all.is_empty() && !self.is_incomplete
    }

    /// Notes what is unknown about the topology for a job of several nodes. `name` is its partition's `Topology`.
    pub(super) fn check(&self, name: &str, job: Affects<'_>, assumptions: &mut Assumptions) {
        let is_default = name.is_empty() || name == DEFAULT_TOPOLOGY;
        let named = self.all.iter().find(|conf| *conf.label == *name);
        match named.or(self.all.first().filter(|_| is_default)) {
            None if !is_default => {
                let sentence = format!(
                    "The job's partition uses topology \"{}\", which these files don't describe",
                    shown(name)
                );
                assumptions.missing(job, &sentence, "scontrol show topoconf");
            }
            _ if self.is_incomplete => {
                let sentence = "The cluster has blocks or switches that these files don't describe";
                assumptions.missing(job, sentence, "scontrol show topology");
            }
            Some(TopologyConf { unmodeled: Some(kind), .. }) => {
                assumptions.unmodeled(job, &format!("topology/{kind}"));
            }
            _ => {}
        }
    }
}
