//! Reads `topology.yaml`, which Slurm has since 25.05 in place of `topology.conf`: several topologies in one file.
//!
//! Each has a name and one of `tree` (switches), `block` or `flat`; partitions may choose one. Source: `topology.yaml(5)`.

use std::sync::Arc;

use super::Spot;
use super::error::SlurmConfError;
use super::nodes::expand;
use super::notes::{Notes, some};
use super::topology::Switch;
use crate::parse::yaml::Fault;
use crate::parse::yaml_tree::Node;

/// A switch or a block.
struct Group {
    line: u64,
    name: Arc<str>,
    nodes: String,
    children: String,
}

impl Group {
    fn of(name: &Node, nodes: &Node, children: &str) -> Result<Group, Fault> {
        Ok(Group {
            line: name.line,
            name: name.name()?.into(),
            nodes: nodes.text()?.into(),
            children: children.into(),
        })
    }
}

#[derive(Default)]
struct Topology {
    line: u64,
    name: String,
    is_default: bool,
    switches: Vec<Group>,
    blocks: Vec<Group>,
    /// Lines and keys.
    not_modelled: Vec<(u64, &'static str)>,
}

impl Topology {
    fn of(node: &Node) -> Result<Topology, Fault> {
        // The last key is about how Slurm looks for a node, not which it may be.
        let [name, default, tree, block, ring, torus, ..] = node.fields([
            "topology",
            "cluster_default",
            "tree",
            "block",
            "ring",
            "torus3d",
            "flat",
            "enable_one_node_select",
        ])?;
        let mut topology = Topology {
            line: name.line,
            name: name.name()?.into(),
            is_default: default.flag()?,
            ..Topology::default()
        };
        let ([switches], [sizes, blocks]) =
            (tree.fields(["switches"])?, block.fields(["block_sizes", "blocks"])?);
        for switch in switches.items()? {
            let [name, nodes, children] = switch.fields(["switch", "nodes", "children"])?;
            topology.switches.push(Group::of(&name, &nodes, children.text()?)?);
        }
        for block in blocks.items()? {
            let [name, nodes] = block.fields(["block", "nodes"])?;
            topology.blocks.push(Group::of(&name, &nodes, "")?);
        }
        topology.not_modelled.extend(ring.lists_any().then_some((name.line, "ring")));
        topology.not_modelled.extend(torus.lists_any().then_some((name.line, "torus3d")));
        topology.not_modelled.extend(sizes.items()?.first().map(|size| (size.line, "block_sizes")));
        Ok(topology)
    }
}

/// Whether a text is YAML rather than lines of `Key=value`.
pub(super) fn is_yaml(text: &str) -> bool {
    let said = text.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
    said.take(1).any(|line| line.starts_with(['-', '[', '%']))
}

/// Whether a file that begins so is a `topology.yaml`.
pub fn is_topology_yaml(head: &str) -> bool {
    let keys = ["- topology:", "- cluster_default:", "cluster_default:"];
    is_yaml(head) && head.lines().any(|line| keys.iter().any(|key| line.trim_start().starts_with(key)))
}

/// The switches or blocks of the topology that counts, and whether they are blocks.
pub(super) fn read(name: &str, text: &str, notes: &mut Notes) -> Result<(Vec<Switch>, bool), SlurmConfError> {
    let file: Arc<str> = name.into();
    let spot = |line| Spot { file: Arc::clone(&file), line };
    let topologies: Vec<Topology> = Node::read(text)
        .and_then(|list| list.items()?.iter().map(Topology::of).collect())
        .map_err(|Fault { line, column, problem }| SlurmConfError::TopologyYaml {
            at: spot(line),
            column,
            problem,
        })?;
    let Some(chosen) = topologies.iter().find(|one| one.is_default).or(topologies.first()) else {
        return Ok((Vec::new(), false));
    };
    let others: Vec<&str> =
        topologies.iter().filter(|one| !std::ptr::eq(*one, chosen)).map(|one| &*one.name).collect();
    if !others.is_empty() {
        notes.add(
            &spot(chosen.line),
            format!("topology {} is used for all partitions. Ignored: {}.", chosen.name, some(&others)),
        );
    }
    for &(line, key) in &chosen.not_modelled {
        notes.not_modelled(&spot(line), key);
    }
    if let (Some(block), Some(first)) = (chosen.blocks.first(), chosen.switches.first()) {
        return Err(SlurmConfError::SwitchesAndBlocks { at: spot(block.line), first: spot(first.line) });
    }
    let switch = |group: &Group| {
        let at = spot(group.line);
        let (nodes, switches) =
            (expand(&at, "nodes", &group.nodes)?, expand(&at, "children", &group.children)?);
        Switch { at, name: Arc::clone(&group.name), nodes, switches }.checked()
    };
    let switches = chosen.blocks.iter().chain(&chosen.switches).map(switch).collect::<Result<_, _>>()?;
    Ok((switches, !chosen.blocks.is_empty()))
}
