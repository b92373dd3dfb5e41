//! The [`Topology`] of a [`FleetSpec`], stored in the `features` of its first class. Files give it the key `topology`.

use std::fmt::Display;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::{FleetSpec, NodeClass, NodeId, PartitionTopology, RackSpec, Topology, TopologyUnit};

const BLOCK_SIZES: &str = "topology/block_sizes=";
const WEIGHTS: &str = "topology/weights=";
/// The prefix of a feature that stores a block or switch. It is followed by `PARENT;NODES;NAME`.
const UNIT: &str = "topology/unit=";
/// Begins a [`PartitionTopology`], which the block sizes, units and partitions after it belong to.
const SECTION: &str = "topology/by_partition=";
const PARTITION: &str = "topology/partition=";

/// Whether a feature stores a part of the topology.
pub(super) fn is_stored(feature: &str) -> bool {
    [BLOCK_SIZES, WEIGHTS, UNIT, SECTION, PARTITION].iter().any(|prefix| feature.starts_with(prefix))
}

fn join(numbers: impl IntoIterator<Item = impl Display>) -> String {
    numbers.into_iter().map(|number| number.to_string()).collect::<Vec<_>>().join(",")
}

fn split(list: &str) -> impl Iterator<Item = u32> {
    list.split(',').filter_map(|number| number.parse().ok())
}

impl FleetSpec {
    /// The topology that was [set](Self::set_topology), or an empty one.
    pub fn topology(&self) -> Topology {
        let mut topology = Topology::default();
        for feature in self.classes.iter().take(1).flat_map(|class| &class.features) {
            topology.by_partition.extend(feature.starts_with(SECTION).then(PartitionTopology::default));
            let (block_sizes, units) = match topology.by_partition.last_mut() {
                Some(own) => {
                    own.partitions.extend(feature.strip_prefix(PARTITION).map(Arc::from));
                    (&mut own.block_sizes, &mut own.units)
                }
                None => (&mut topology.block_sizes, &mut topology.units),
            };
            block_sizes.extend(feature.strip_prefix(BLOCK_SIZES).into_iter().flat_map(split));
            topology.weights.extend(feature.strip_prefix(WEIGHTS).into_iter().flat_map(split));
            units.extend(feature.strip_prefix(UNIT).and_then(|unit| {
                let (parent, rest) = unit.split_once(';')?;
                let (nodes, name) = rest.split_once(';')?;
                Some(TopologyUnit::new(name, split(nodes).map(NodeId).collect(), parent.parse().ok()))
            }));
        }
        topology
    }

    /// Sets the blocks or switches that Slurm's topology plugins schedule by. They are stored in the first class, so assign
    /// `classes` first.
    pub fn set_topology(&mut self, topology: &Topology) {
        let Some(NodeClass { features, .. }) = self.classes.first_mut() else { return };
        features.retain(|feature| !is_stored(feature));
        store_numbers(BLOCK_SIZES, &topology.block_sizes, features);
        store_numbers(WEIGHTS, &topology.weights, features);
        store_units(&topology.units, features);
        for own in &topology.by_partition {
            features.push(SECTION.into());
            features.extend(own.partitions.iter().map(|name| format!("{PARTITION}{name}").into()));
            store_numbers(BLOCK_SIZES, &own.block_sizes, features);
            store_units(&own.units, features);
        }
    }
}

fn store_numbers(prefix: &str, numbers: &[u32], features: &mut Vec<Arc<str>>) {
    features.extend((!numbers.is_empty()).then(|| format!("{prefix}{}", join(numbers)).into()));
}

fn store_units(units: &[TopologyUnit], features: &mut Vec<Arc<str>>) {
    for TopologyUnit { name, nodes, parent } in units {
        let nodes = join(nodes.iter().map(|node| node.0));
        features.push(format!("{UNIT}{};{nodes};{name}", join(parent)).into());
    }
}

/// A [`FleetSpec`] as files state it.
#[derive(Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields, rename = "FleetSpec", expecting = "struct FleetSpec")]
pub(crate) struct FleetSpecInFile {
    name: Arc<str>,
    /// Kinds of nodes. Each begins a new rack.
    classes: Vec<NodeClass>,
    /// 0 puts all racks under one switch.
    #[serde(default)]
    racks_per_switch: u32,
    /// All racks, where they do not follow from the classes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    racks: Vec<RackSpec>,
    /// Blocks, switches and node weights for Slurm's topology plugins; see models/slurm.md.
    #[serde(default, skip_serializing_if = "Topology::is_empty")]
    topology: Topology,
}

impl From<FleetSpecInFile> for FleetSpec {
    fn from(FleetSpecInFile { name, classes, racks_per_switch, racks, topology }: FleetSpecInFile) -> Self {
        let mut spec = FleetSpec { name, classes, racks_per_switch, racks };
        spec.set_topology(&topology);
        spec
    }
}

impl From<FleetSpec> for FleetSpecInFile {
    fn from(mut spec: FleetSpec) -> Self {
        let topology = spec.topology();
        spec.set_topology(&Topology::default());
        let FleetSpec { name, classes, racks_per_switch, racks } = spec;
        FleetSpecInFile { name, classes, racks_per_switch, racks, topology }
    }
}
