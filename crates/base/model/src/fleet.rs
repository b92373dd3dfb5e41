//! A cluster's hardware: classes of identical nodes, arranged in racks. Each rack has a leaf switch, and spine switches
//! connect the racks.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::racks::{RackSpec, places, racks};
use crate::{GpuId, NamedResourceError, NamedResources, NodeId, RackId, Resources, SharedSort, Topology};

/// The maximum number of nodes, so that a typo can't exhaust a browser's memory.
const NODES_MAX: u64 = 1 << 20;
/// The maximum number of CPUs per node.
const CPUS_PER_NODE_MAX: u32 = 1 << 16;
/// The maximum number of GPUs per node, which is the capacity of a [`GpuSet`](crate::GpuSet).
const GPUS_PER_NODE_MAX: u32 = 64;

/// The description of a cluster's nodes and racks, as it appears in a scenario file. [`build`](Self::build) turns it into a
/// [`Fleet`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "fleet"))]
#[serde(deny_unknown_fields)]
pub struct FleetSpec {
    /// The cluster's display name.
    pub name: Arc<str>,
    /// Kinds of nodes. Each begins a new rack.
    #[serde(deserialize_with = "read_classes")]
    pub classes: Vec<NodeClass>,
    /// The number of racks under each spine switch. 0 puts all racks under one switch.
    #[serde(default)]
    pub racks_per_switch: u32,
    /// An explicit list of all racks. By default, the classes determine them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub racks: Vec<RackSpec>,
    /// Blocks, switches and node weights for Slurm's topology plugins; see models/slurm.md.
    #[serde(default, skip_serializing_if = "Topology::is_empty")]
    pub topology: Topology,
}

/// A group of identical nodes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "node_class"))]
#[serde(deny_unknown_fields)]
pub struct NodeClass {
    /// The prefix of the names of this class's nodes.
    pub name: Arc<str>,
    /// `from_one` (`n01`) or `dash_from_zero` (`n-0`). Default: `from_one`.
    #[serde(default)]
    pub naming: Naming,
    /// Names of the first nodes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub names: Vec<Arc<str>>,
    /// The number of nodes.
    pub count: u32,
    /// Each node's `cpus`, and optionally its `gpus` and `memory_mib`, which default to 0.
    pub node: Resources,
    /// How many of them share a rack.
    pub nodes_per_rack: u32,
    /// NVSwitch domains: `"node"`, `"none"`, `{"per_node": {"gpus": 4}}` or `{"nodes": {"nodes": 18}}`. Default:
    /// `"node"`.
    #[serde(default)]
    pub domains: Domains,
    /// The GPU model, which [jobs can request](reference/sites.md#the-terms-of-a-job).
    pub gpu_model: Option<Arc<str>>,
    /// The features that jobs can request.
    #[serde(default)]
    pub features: Vec<Arc<str>>,
    /// [Named resources](reference/sites.md#named-resources) per node.
    #[serde(default, skip_serializing_if = "NamedResources::is_empty")]
    pub resources: NamedResources,
    /// Each node's allocatable CPU under Kueue, Volcano and KAI, in thousandths, if that is less than its `cpus`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub allocatable_millicpu: Option<u64>,
}

/// Exports up to 0.7.0 list a class's `resources` and `allocatable_millicpu` among its features.
fn read_classes<'de, D: serde::Deserializer<'de>>(deserializer: D) -> Result<Vec<NodeClass>, D::Error> {
    let mut classes = Vec::<NodeClass>::deserialize(deserializer)?;
    for NodeClass { features, resources, allocatable_millicpu, .. } in &mut classes {
        features.retain(|feature| {
            let exact = feature.strip_prefix("allocatable-millicpu=").and_then(|count| count.parse().ok());
            *allocatable_millicpu = exact.or(*allocatable_millicpu);
            exact.is_none() && !resources.add_feature(feature)
        });
    }
    Ok(classes)
}

impl NodeClass {
    /// Creates a class of `count` nodes whose names start with `name`. It has four nodes per rack and one NVSwitch domain
    /// per node.
    pub fn new(name: &str, count: u32, node: Resources) -> NodeClass {
        NodeClass {
            name: name.into(),
            naming: Naming::FromOne,
            names: Vec::new(),
            count,
            node,
            nodes_per_rack: 4,
            domains: Domains::Node,
            gpu_model: None,
            features: Vec::new(),
            resources: NamedResources::new(),
            allocatable_millicpu: None,
        }
    }

    /// The name of a node; `index` counts from 0.
    fn node_name(&self, index: u32) -> Arc<str> {
        match self.names.get(index as usize) {
            Some(name) => Arc::clone(name),
            None => self.naming.name(self, index),
        }
    }
}

/// How the nodes of a class are named.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
pub enum Naming {
    /// The class's name followed by a zero-padded number from 1: `n01`, `n02`, ..., `n32`. Sorting by name preserves the
    /// order.
    #[default]
    FromOne,
    /// The class's name, a dash and a number from 0, as in a Kubernetes node pool: `dgx8-0`, ..., `dgx8-11`. Sorting by name
    /// puts `dgx8-10` before `dgx8-2`.
    DashFromZero,
}

impl Naming {
    /// The name of a node; `index` counts from 0.
    fn name(self, class: &NodeClass, index: u32) -> Arc<str> {
        match self {
            Naming::FromOne => {
                let width = class.count.to_string().len();
                format!("{}{:0width$}", class.name, index + 1).into()
            }
            Naming::DashFromZero => format!("{}-{index}", class.name).into(),
        }
    }
}

/// How GPUs are grouped into NVSwitch domains. The GPUs in a domain communicate over NVLink.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum Domains {
    /// All GPUs of a node form one domain.
    #[default]
    Node,
    /// There are no NVSwitches, so each GPU is its own domain.
    None,
    /// Each run of `gpus` consecutive GPUs in a node forms a domain. For example, a node can have two boards of 4 GPUs.
    PerNode { gpus: u32 },
    /// Each run of `nodes` consecutive nodes in a rack forms a domain. For example, 18 nodes with 4 GPUs each are one NVL72.
    Nodes { nodes: u32 },
}

/// A compute node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    /// The node's index in [`Fleet::nodes`].
    pub id: NodeId,
    /// Its host name.
    pub name: Arc<str>,
    /// The rack that contains the node.
    pub rack: RackId,
    /// The node's position in its rack, starting with 0 at the bottom.
    pub tray: u32,
    /// The node's total CPUs, GPUs and memory.
    pub capacity: Resources,
    /// The cluster-wide ID of the node's first GPU. Its other GPUs have the following IDs.
    pub first_gpu: GpuId,
    /// The index of the node's class in [`FleetSpec::classes`].
    pub class: u32,
    /// The model of its GPUs.
    pub gpu_model: Option<Arc<str>>,
    /// The features that jobs can require of the node (Slurm: `Features`).
    pub features: Arc<[Arc<str>]>,
    /// Its allocatable CPU under Kubernetes, in thousandths, if that is less than its capacity.
    pub allocatable_millicpu: Option<u64>,
}

/// A rack and its leaf switch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rack {
    /// The rack's index in [`Fleet::racks`].
    pub id: RackId,
    /// Its nodes, bottom to top.
    pub nodes: Vec<NodeId>,
    /// The number of the spine switch above the rack, starting at 0.
    pub switch: u32,
}

/// The reason that a [`FleetSpec`] is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[allow(missing_docs, reason = "some fields need no more than their names")]
pub enum FleetError {
    /// The cluster has no nodes.
    #[error("cluster \"{name}\" has no nodes; add a class with a count of at least 1")]
    Empty { name: Arc<str> },
    /// A class has nodes without CPUs.
    #[error("class \"{class}\" has nodes without CPUs; a node needs at least 1")]
    NoCpus {
        /// The class's name.
        class: Arc<str>,
    },
    /// A class has more CPUs per node than are supported.
    #[error("class \"{class}\" has {cpus} CPUs per node; up to {CPUS_PER_NODE_MAX} are supported")]
    TooManyCpus {
        /// The class's name.
        class: Arc<str>,
        /// The number of CPUs per node that was specified.
        cpus: u32,
    },
    /// The cluster has more CPUs in total than are supported.
    #[error("cluster \"{name}\" has {cpus} CPUs; up to {} are supported", u32::MAX)]
    TooManyCpusInAll {
        name: Arc<str>,
        /// The total number of CPUs that was specified.
        cpus: u64,
    },
    /// A class has 0 nodes per rack.
    #[error("class \"{class}\" has 0 nodes per rack; at least 1 is needed")]
    NoNodesPerRack {
        /// The class's name.
        class: Arc<str>,
    },
    /// A class has more GPUs per node than are supported.
    #[error("class \"{class}\" has {gpus} GPUs per node; up to {GPUS_PER_NODE_MAX} are supported")]
    TooManyGpus {
        /// The class's name.
        class: Arc<str>,
        /// The number of GPUs per node that was specified.
        gpus: u32,
    },
    /// The cluster has more nodes than are supported.
    #[error("cluster \"{name}\" has {nodes} nodes; up to {NODES_MAX} are supported")]
    TooManyNodes {
        name: Arc<str>,
        /// The number of nodes that was specified.
        nodes: u64,
    },
    /// The list of racks is invalid, for example because it doesn't contain each node exactly once.
    #[error("invalid racks in cluster \"{name}\": {problem}")]
    Racks {
        name: Arc<str>,
        /// The problem, and how to fix it.
        problem: String,
    },
    /// A class's named resources contradict its GPUs or CPUs.
    #[error("invalid resources in class \"{class}\": {problem}")]
    NamedResources { class: Arc<str>, problem: NamedResourceError },
    /// The topology's blocks or switches are inconsistent with the nodes or with each other.
    #[error("invalid topology in cluster \"{name}\": {problem}")]
    Topology { name: Arc<str>, problem: String },
}

/// A cluster's nodes and racks, validated and numbered. Create one with [`FleetSpec::build`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fleet {
    name: Arc<str>,
    nodes: Vec<Node>,
    racks: Vec<Rack>,
    capacity: Resources,
    /// The NVSwitch domain layout of each node class.
    pub(crate) domains: Vec<Domains>,
    /// The named resources of each node class.
    pub(crate) named: Vec<NamedResources>,
    pub(crate) topology: Topology,
}

impl FleetSpec {
    /// Describes a cluster of `count` identical nodes, four per rack, whose names start with `n`.
    pub fn uniform(name: &str, count: u32, node: Resources) -> FleetSpec {
        FleetSpec::of(name, vec![NodeClass::new("n", count, node)])
    }

    /// Describes a cluster with these classes, and all racks under one spine switch.
    pub fn of(name: &str, classes: Vec<NodeClass>) -> FleetSpec {
        FleetSpec {
            name: name.into(),
            classes,
            racks_per_switch: 0,
            racks: Vec::new(),
            topology: Topology::default(),
        }
    }

    /// Validates the description and numbers its nodes, racks and GPUs.
    ///
    /// # Errors
    /// Returns an error if the description has no nodes, exceeds a supported size, or is inconsistent.
    pub fn build(&self) -> Result<Fleet, FleetError> {
        self.validate()?;
        let mut fleet = Fleet {
            name: Arc::clone(&self.name),
            nodes: Vec::new(),
            racks: racks(self)?,
            capacity: Resources::default(),
            domains: self.classes.iter().map(|class| class.domains).collect(),
            named: self.classes.iter().map(|class| class.resources.clone()).collect(),
            topology: self.topology.clone(),
        };
        let mut places = places(&fleet.racks).into_iter();
        let mut next_gpu = 0;
        for (place, class) in (0..).zip(&self.classes) {
            let features: Arc<[Arc<str>]> = class.features.as_slice().into();
            for index in 0..class.count {
                let Some((rack, tray)) = places.next() else { continue };
                fleet.nodes.push(Node {
                    id: NodeId(fleet.nodes.len() as u32),
                    name: class.node_name(index),
                    rack,
                    tray,
                    capacity: class.node,
                    first_gpu: GpuId(next_gpu),
                    class: place,
                    gpu_model: class.gpu_model.clone(),
                    features: Arc::clone(&features),
                    allocatable_millicpu: class.allocatable_millicpu,
                });
                next_gpu += class.node.gpus;
            }
            fleet.capacity = fleet.capacity.plus(&class.node.scaled(class.count));
        }
        let checked = fleet.topology.check(fleet.nodes.len());
        checked.map_err(|problem| FleetError::Topology { name: Arc::clone(&self.name), problem })?;
        Ok(fleet)
    }

    fn validate(&self) -> Result<(), FleetError> {
        for class in &self.classes {
            let name = || Arc::clone(&class.name);
            if class.node.cpus == 0 {
                return Err(FleetError::NoCpus { class: name() });
            }
            if class.node.cpus > CPUS_PER_NODE_MAX {
                return Err(FleetError::TooManyCpus { class: name(), cpus: class.node.cpus });
            }
            if class.nodes_per_rack == 0 {
                return Err(FleetError::NoNodesPerRack { class: name() });
            }
            if class.node.gpus > GPUS_PER_NODE_MAX {
                return Err(FleetError::TooManyGpus { class: name(), gpus: class.node.gpus });
            }
            class
                .check_resources()
                .map_err(|problem| FleetError::NamedResources { class: name(), problem })?;
        }
        let nodes: u64 = self.classes.iter().map(|class| u64::from(class.count)).sum();
        let cpus = self.classes.iter().map(|class| u64::from(class.count) * u64::from(class.node.cpus)).sum();
        let name = Arc::clone(&self.name);
        match nodes {
            0 => Err(FleetError::Empty { name }),
            _ if nodes > NODES_MAX => Err(FleetError::TooManyNodes { name, nodes }),
            _ if cpus > u64::from(u32::MAX) => Err(FleetError::TooManyCpusInAll { name, cpus }),
            _ => Ok(()),
        }
    }
}

impl Fleet {
    /// The cluster's display name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// All nodes, indexed by [`NodeId`].
    pub fn nodes(&self) -> &[Node] {
        &self.nodes
    }

    /// All racks, indexed by [`RackId`].
    pub fn racks(&self) -> &[Rack] {
        &self.racks
    }

    /// All nodes in lexicographic order of their names. The model in k8s-gpu-scheduler-lab tries nodes in this order.
    pub fn by_name(&self) -> Vec<NodeId> {
        let mut nodes: Vec<&Node> = self.nodes.iter().collect();
        nodes.shared_sort_by(|a, b| a.name.cmp(&b.name).then(a.id.cmp(&b.id)));
        nodes.into_iter().map(|node| node.id).collect()
    }

    /// The node with this ID, if there is one.
    pub fn node(&self, id: NodeId) -> Option<&Node> {
        self.nodes.get(id.index())
    }

    /// The total CPUs, GPUs and memory of all nodes.
    pub const fn capacity(&self) -> Resources {
        self.capacity
    }

    /// Whether the cluster has any GPUs. If it does, job sizes are measured in GPUs, and otherwise in CPUs.
    pub const fn has_gpus(&self) -> bool {
        self.capacity.gpus > 0
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::assert_matches;

    use super::*;

    #[test]
    fn the_default_cluster_has_eight_racks_of_four_nodes_with_eight_gpus() {
        let fleet = FleetSpec::yard().build().unwrap();
        assert_eq!((fleet.racks().len(), fleet.nodes().len(), fleet.capacity().gpus), (8, 32, 256));
        let n06 = &fleet.nodes()[5];
        assert_eq!((&*n06.name, n06.rack, n06.tray, n06.first_gpu), ("n06", RackId(1), 1, GpuId(40)));
    }

    #[test]
    fn invalid_clusters_are_rejected_with_a_message() {
        let mut spec = FleetSpec::yard();
        spec.classes[0].count = 0;
        assert_eq!(spec.build().unwrap_err(), FleetError::Empty { name: "yard".into() });
        spec.classes[0].count = u32::MAX;
        assert_matches!(spec.build(), Err(FleetError::TooManyNodes { .. }));
        spec.classes[0].node.cpus = u32::MAX;
        assert_matches!(spec.build(), Err(FleetError::TooManyCpus { .. }));
        spec.classes[0].node.cpus = 1 << 16;
        spec.classes[0].count = 1 << 17;
        assert_matches!(spec.build(), Err(FleetError::TooManyCpusInAll { .. }));
        spec.classes[0].nodes_per_rack = 0;
        let said = spec.build().unwrap_err().to_string();
        insta::assert_snapshot!(said, @r#"class "n" has 0 nodes per rack; at least 1 is needed"#);
    }
}
