//! Builds a cluster from hardware, and turns MIG instances into the typed GPUs that a scheduler sees.
//!
//! # Applying hardware to an existing cluster
//!
//! - Its largest nodes must have the hardware's number of GPUs. Smaller nodes have only the first GPUs and NICs.
//! - A multi-node NVLink domain lies within one rack, so at least one rack must be that large.
//! - Racks under the same switch share leaves, up to `nodes_per_leaf` nodes.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{
    CollectTree, Domains, Fleet, FleetSpec, NamedResources, Node, NodeClass, NodeId, RackSpec, Resources,
    SharedSort,
};

use crate::document::excerpt;
use crate::layout::Layout;
use crate::{Device, Hardware, HardwareError, MigLayout};

/// A [`GpuSet`](switchyard_model::GpuSet) holds this many devices.
const MAX_DEVICES: usize = 64;

impl Hardware {
    /// A cluster of this many nodes, named `n01`, `n02`, and so on.
    ///
    /// # Errors
    /// When there are no nodes or too many, or a MIG layout names a node that doesn't exist.
    pub fn fleet(&self, nodes: u32) -> Result<FleetSpec, HardwareError> {
        let node = &self.node;
        let each =
            Resources { cpus: node.cpus, gpus: node.gpus, memory_mib: u64::from(node.memory_gib) << 10 };
        let class = NodeClass {
            nodes_per_rack: node.per_rack,
            domains: match self.interconnect.nodes {
                _ if !self.has_nvlink() => Domains::None,
                1 => Domains::Node,
                nodes => Domains::Nodes { nodes },
            },
            gpu_model: Some(self.gpu.model.as_str().into()),
            ..NodeClass::new("n", nodes, each)
        };
        let racks_per_switch = (self.network.nodes_per_leaf / node.per_rack).max(1);
        self.apply(&FleetSpec { racks_per_switch, ..FleetSpec::of(&self.name, vec![class]) })
    }

    /// An existing cluster with this hardware's MIG instances. Without any, the cluster is returned unchanged.
    ///
    /// # Errors
    /// When the cluster is invalid, or its nodes or racks can't be this hardware.
    pub fn apply(&self, spec: &FleetSpec) -> Result<FleetSpec, HardwareError> {
        let build = |spec: &FleetSpec| spec.build().map_err(|error| self.mismatch(error));
        let fleet = build(spec)?;
        let mut divided = self.divided_nodes(&fleet)?;
        divided.retain(|&node, devices| !has_devices(&fleet, node, devices));
        let spec = if divided.is_empty() { spec.clone() } else { self.divide(spec, &fleet, &divided)? };
        Layout::new(self, &build(&spec)?)?;
        Ok(spec)
    }

    pub(crate) fn mismatch(&self, problem: impl std::fmt::Display) -> HardwareError {
        HardwareError::Mismatch { hardware: self.name.clone(), problem: problem.to_string() }
    }

    /// The devices of each node that has MIG instances, in the order in which the scheduler numbers them.
    pub(crate) fn divided_nodes(
        &self,
        fleet: &Fleet,
    ) -> Result<BTreeMap<NodeId, Vec<Device>>, HardwareError> {
        let mut gpus: BTreeMap<NodeId, Vec<Option<&MigLayout>>> = BTreeMap::new();
        if self.mig.is_empty() {
            return Ok(BTreeMap::new());
        }
        let with_gpus = || fleet.nodes().iter().filter(|node| node.capacity.gpus > 0);
        let exact: BTreeMap<&str, &Node> = with_gpus().map(|node| (&*node.name, node)).collect_tree();
        let loose: BTreeMap<String, &Node> =
            with_gpus().map(|node| (unpadded(&node.name), node)).collect_tree();
        for (index, entry) in self.mig.iter().enumerate() {
            let invalid =
                |key, problem| HardwareError::Field { field: format!("mig[{index}].{key}"), problem };
            let find = |name: &String| {
                let node = exact.get(name.as_str()).or_else(|| loose.get(&unpadded(name))).copied();
                node.ok_or_else(|| {
                    invalid("nodes", format!("names \"{}\", which is not a GPU node", excerpt(name)))
                })
            };
            let named: Vec<&Node> = entry.nodes.iter().map(find).collect::<Result<_, _>>()?;
            for node in if named.is_empty() { with_gpus().collect() } else { named } {
                let layouts = gpus.entry(node.id).or_insert_with(|| vec![None; self.node.gpus as usize]);
                for (gpu, layout) in (0..).zip(layouts) {
                    if (entry.gpus.is_empty() || entry.gpus.contains(&gpu)) && layout.replace(entry).is_some()
                    {
                        return Err(invalid(
                            "gpus",
                            format!("assigns a second MIG layout to GPU {gpu} of {}", node.name),
                        ));
                    }
                }
            }
        }
        Ok(gpus.into_iter().map(|(node, layouts)| (node, devices(&layouts))).collect_tree())
    }

    /// Splits the classes wherever the devices change. Nodes keep their numbers, names, and racks.
    fn divide(
        &self,
        spec: &FleetSpec,
        fleet: &Fleet,
        divided: &BTreeMap<NodeId, Vec<Device>>,
    ) -> Result<FleetSpec, HardwareError> {
        let mut classes = Vec::new();
        let alike = |a: &Node, b: &Node| a.class == b.class && divided.get(&a.id) == divided.get(&b.id);
        for nodes in fleet.nodes().chunk_by(alike) {
            let first = &nodes[0];
            let mut class = NodeClass {
                count: nodes.len() as u32,
                names: nodes.iter().map(|node| Arc::clone(&node.name)).collect(),
                ..spec.classes[first.class as usize].clone()
            };
            if let Some(devices) = divided.get(&first.id) {
                if first.capacity.gpus != self.node.gpus || fleet.resources(first.id).gpu_models().count() > 0
                {
                    let (node, gpus) = (&first.name, self.node.gpus);
                    return Err(
                        self.mismatch(format!("\"mig\" needs {gpus} GPUs of one model on node {node}"))
                    );
                }
                if devices.len() > MAX_DEVICES {
                    let problem = format!("gives {} more than {MAX_DEVICES} devices", first.name);
                    return Err(HardwareError::Field { field: "mig".into(), problem });
                }
                class.node.gpus = devices.len() as u32;
                class.resources.add_all(&typed_gpus(devices));
            }
            classes.push(class);
        }
        // Each class would start a new rack, so the racks have to be listed, which rules out multi-node domains.
        // A `Fabric` takes its domains from the racks and is not affected.
        for class in classes.iter_mut().filter(|class| matches!(class.domains, Domains::Nodes { .. })) {
            class.domains = Domains::Node;
        }
        let racks =
            fleet.racks().iter().map(|rack| RackSpec { nodes: rack.nodes.clone(), switch: rack.switch });
        Ok(FleetSpec { classes, racks: racks.collect(), ..spec.clone() })
    }
}

/// `n001` as `n1`, so that one file works for generated clusters of any size.
fn unpadded(name: &str) -> String {
    let (prefix, number) = name.split_at(name.trim_end_matches(|digit: char| digit.is_ascii_digit()).len());
    format!("{prefix}{}", number.trim_start_matches('0'))
}

/// Instances come first, sorted by profile name, as in [`Fleet::gpus_of_models`]. Whole GPUs follow.
fn devices(layouts: &[Option<&MigLayout>]) -> Vec<Device> {
    let mut devices = Vec::new();
    for (gpu, entry) in (0..).zip(layouts) {
        match entry {
            Some(entry) => devices.extend(entry.layout.iter().map(|&mig| Device { gpu, mig: Some(mig) })),
            None => devices.push(Device { gpu, mig: None }),
        }
    }
    devices.shared_sort_by_cached_key(|device| {
        (device.mig.is_none(), device.mig.map(|mig| mig.profile.to_string()))
    });
    devices
}

fn typed_gpus(devices: &[Device]) -> NamedResources {
    let instances = devices.iter().filter_map(|device| device.mig);
    instances.map(|mig| (format!("{}{}", NamedResources::GPU_PREFIX, mig.profile), 1)).collect()
}

/// Whether the cluster already lists exactly these devices for a node.
pub(crate) fn has_devices(fleet: &Fleet, node: NodeId, devices: &[Device]) -> bool {
    let typed = typed_gpus(devices);
    fleet.node(node).is_some_and(|node| node.capacity.gpus as usize == devices.len())
        && fleet.resources(node).gpu_models().eq(typed.gpu_models())
}
