//! Reads `topology.yaml`, an alternative to `topology.conf` since Slurm 25.05 that holds several topologies in one
//! file.
//!
//! Each has a name and one of `tree` (switches), `block` or `flat`; partitions may choose one. Source:
//! `topology.yaml(5)`.

use std::sync::Arc;

use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::Value;
use serde_saphyr::{Location, Spanned};

use super::Spot;
use super::error::SlurmConfError;
use super::nodes::expand;
use super::notes::Notes;
use super::topology::{Switch, TopologyConf, block_sizes};
use crate::parse::yaml::{self, Fault};

/// A key without a value counts as missing, so every optional field is an `Option`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Topology {
    topology: Spanned<String>,
    cluster_default: Option<bool>,
    tree: Option<Tree>,
    block: Option<Blocks>,
    ring: Option<Value>,
    torus3d: Option<Value>,
    #[serde(rename = "flat")]
    _flat: Option<IgnoredAny>,
    /// Changes how Slurm searches for a node, not which nodes it may choose.
    #[serde(rename = "enable_one_node_select")]
    _one_node_select: Option<IgnoredAny>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Tree {
    switches: Option<Vec<TreeSwitch>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TreeSwitch {
    switch: Spanned<String>,
    nodes: Option<String>,
    children: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Blocks {
    block_sizes: Option<Vec<Spanned<u32>>>,
    blocks: Option<Vec<Block>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Block {
    block: Spanned<String>,
    nodes: Option<String>,
}

/// Whether a text is YAML rather than lines of `Key=value`.
pub(super) fn is_yaml(text: &str) -> bool {
    let said = text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
    said.take(1).any(|line| line.starts_with(['-', '[', '%']))
}

/// Whether `head` looks like the start of a `topology.yaml`.
pub fn is_topology_yaml(head: &str) -> bool {
    let keys = ["- topology:", "- {topology:", "- cluster_default:", "cluster_default:"];
    is_yaml(head) && head.lines().any(|line| keys.iter().any(|key| line.trim_start().starts_with(key)))
}

fn refusal(file: &Arc<str>, Fault { line, column, problem }: Fault) -> SlurmConfError {
    SlurmConfError::TopologyYaml { at: Spot { file: Arc::clone(file), line }, column, problem }
}

fn refuse(file: &Arc<str>, at: Location, problem: &str) -> SlurmConfError {
    refusal(file, Fault { line: at.line(), column: at.column(), problem: problem.to_owned() })
}

/// The default topology, which holds the others. It is the first with `cluster_default`, or else the first.
pub(super) fn read(file: &Arc<str>, text: &str) -> Result<TopologyConf, SlurmConfError> {
    let documents = yaml::read_documents::<Spanned<Vec<Topology>>>(text);
    let mut documents = documents.map_err(|fault| refusal(file, fault))?.into_iter();
    let mut topologies = documents.next().map(|list| list.value).unwrap_or_default();
    if let Some(second) = documents.next() {
        return Err(refuse(file, second.defined, "found a second YAML document; only one is allowed"));
    }
    if topologies.is_empty() {
        return TopologyConf::new(Arc::clone(file), Vec::new(), None, Notes::default());
    }
    let index = topologies.iter().position(|one| one.cluster_default == Some(true)).unwrap_or(0);
    let mut default = convert(file, topologies.remove(index))?;
    for other in topologies {
        default.others.push(convert(file, other)?);
    }
    Ok(default)
}

fn convert(file: &Arc<str>, chosen: Topology) -> Result<TopologyConf, SlurmConfError> {
    let spot = |at: Location| Spot { file: Arc::clone(file), line: at.line() };
    let (mut notes, mut unmodeled) = (Notes::on("topology.yaml(5)"), None);
    for (key, section) in [("ring", chosen.ring), ("torus3d", chosen.torus3d)] {
        let mut members = section.iter().filter_map(Value::as_object).flat_map(|members| members.values());
        if members.any(|member| member.get(0).is_some()) {
            notes.not_modelled(&spot(chosen.topology.defined), key);
            unmodeled = Some(key);
        }
    }
    let switches = chosen.tree.and_then(|tree| tree.switches).unwrap_or_default();
    let (sizes, blocks) = chosen.block.map(|block| (block.block_sizes, block.blocks)).unwrap_or_default();
    let list: Vec<String> = sizes.iter().flatten().map(|size| size.value.to_string()).collect();
    let sizes = match sizes.iter().flatten().next() {
        Some(first) => block_sizes(&spot(first.defined), "block_sizes", &list.join(","))?,
        None => Vec::new(),
    };
    let blocks = blocks.unwrap_or_default();
    if let (Some(block), Some(first)) = (blocks.first(), switches.first()) {
        return Err(SlurmConfError::SwitchesAndBlocks {
            at: spot(block.block.defined),
            first: spot(first.switch.defined),
        });
    }
    let has_blocks = !blocks.is_empty();
    let blocks =
        blocks.into_iter().map(|Block { block, nodes }| TreeSwitch { switch: block, nodes, children: None });
    let unit = |TreeSwitch { switch, nodes, children }| {
        let at = spot(switch.defined);
        if switch.value.is_empty() {
            return Err(refuse(file, switch.defined, "a name is missing"));
        }
        let nodes = expand(&at, "nodes", &nodes.unwrap_or_default())?;
        let switches = expand(&at, "children", &children.unwrap_or_default())?;
        Switch { at, name: switch.value.into(), nodes, switches }.checked()
    };
    let units = blocks.chain(switches).map(unit).collect::<Result<_, _>>()?;
    let conf = TopologyConf::new(Arc::clone(file), units, has_blocks.then_some(sizes), notes)?;
    Ok(TopologyConf { label: chosen.topology.value.into(), unmodeled, ..conf })
}
