//! The wiring of one cluster: the NVLink domain, leaves, and devices of each node.

use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{Fleet, NodeId, SharedSort};

use crate::fleet::has_devices;
use crate::{Device, Hardware, HardwareError, Part, PartError};

#[derive(Debug)]
pub(crate) struct Layout {
    pub(crate) hardware: Hardware,
    nodes: Vec<Wiring>,
    /// The nodes of each NVLink domain. A PCIe node counts as a domain.
    domains: Vec<Vec<NodeId>>,
    leaf_groups: u32,
    whole_gpus: Vec<Device>,
    divided: BTreeMap<NodeId, Vec<Device>>,
}

/// One node. Nodes without GPUs are not connected to the fabric.
#[derive(Debug)]
pub(crate) struct Wiring {
    pub(crate) name: Arc<str>,
    /// Physical GPUs.
    pub(crate) gpus: u32,
    pub(crate) domain: u32,
    /// The nodes of a group connect to the same leaves.
    leaf_group: u32,
}

impl Layout {
    pub(crate) fn new(hardware: &Hardware, fleet: &Fleet) -> Result<Layout, HardwareError> {
        let divided = hardware.divided_nodes(fleet)?;
        if divided.iter().any(|(&node, devices)| !has_devices(fleet, node, devices)) {
            return Err(hardware.mismatch("its nodes don't have the instances that \"mig\" lists"));
        }
        let nodes = fleet.nodes().iter().map(|node| Wiring {
            name: Arc::clone(&node.name),
            gpus: if divided.contains_key(&node.id) { hardware.node.gpus } else { node.capacity.gpus },
            domain: 0,
            leaf_group: 0,
        });
        let mut layout = Layout {
            hardware: hardware.clone(),
            nodes: nodes.collect(),
            domains: Vec::new(),
            leaf_groups: 0,
            whole_gpus: (0..hardware.node.gpus).map(|gpu| Device { gpu, mig: None }).collect(),
            divided,
        };
        layout.connect(fleet);
        layout.check().map_err(|problem| hardware.mismatch(problem))?;
        Ok(layout)
    }

    /// Domains lie within racks. A leaf group takes whole racks under one switch, as long as they fit.
    fn connect(&mut self, fleet: &Fleet) {
        let per_leaf = self.hardware.network.nodes_per_leaf as usize;
        let mut racks: Vec<_> = fleet.racks().iter().collect();
        racks.shared_sort_by_key(|rack| rack.switch);
        let (mut switch, mut free_ports) = (None, 0);
        for rack in racks {
            let mut nodes = rack.nodes.clone();
            nodes.retain(|&node| self.node(node).is_some());
            for domain in nodes.chunks(self.hardware.interconnect.nodes as usize) {
                for node in domain {
                    self.nodes[node.index()].domain = self.domains.len() as u32;
                }
                self.domains.push(domain.to_vec());
            }
            for group in nodes.chunks(per_leaf) {
                if switch != Some(rack.switch) || free_ports < group.len() {
                    (switch, free_ports) = (Some(rack.switch), per_leaf);
                    self.leaf_groups += 1;
                }
                free_ports -= group.len();
                for node in group {
                    self.nodes[node.index()].leaf_group = self.leaf_groups - 1;
                }
            }
        }
    }

    fn check(&self) -> Result<(), String> {
        let (gpus, per_domain) = (self.hardware.node.gpus, self.hardware.interconnect.nodes);
        let Some(largest) = self.nodes.iter().rev().max_by_key(|node| node.gpus).filter(|node| node.gpus > 0)
        else {
            return Err("the cluster has no GPUs".into());
        };
        if largest.gpus != gpus {
            return Err(format!(
                "it has {gpus} GPUs per node, but the largest node, {}, has {}; choose another preset, or set \
                 node.gpus, network.nics, and network.rails in a hardware file",
                largest.name, largest.gpus
            ));
        }
        let most = self.domains.iter().map(Vec::len).max().unwrap_or(0);
        if self.domains.len() > 1 && most < per_domain as usize {
            return Err(format!(
                "its NVLink domains have {per_domain} nodes, but no rack has more than {most}; describe the \
                 racks, or set interconnect.nodes and node.per_rack in a hardware file"
            ));
        }
        Ok(())
    }

    /// A node that has GPUs.
    pub(crate) fn node(&self, node: NodeId) -> Option<&Wiring> {
        self.nodes.get(node.index()).filter(|node| node.gpus > 0)
    }

    pub(crate) fn domain_nodes(&self, node: NodeId) -> &[NodeId] {
        self.node(node).map_or(&[], |node| &self.domains[node.domain as usize])
    }

    pub(crate) fn devices(&self, node: NodeId) -> &[Device] {
        match self.divided.get(&node) {
            Some(devices) => devices,
            None => &self.whole_gpus[..self.node(node).map_or(0, |node| node.gpus as usize)],
        }
    }

    pub(crate) fn nics(&self, node: NodeId) -> u32 {
        self.node(node).map_or(0, |node| node.gpus.div_ceil(self.hardware.gpus_per_nic()))
    }

    pub(crate) fn leaves(&self) -> u32 {
        self.leaf_groups * self.hardware.network.rails
    }

    /// The leaf of a NIC that exists.
    pub(crate) fn leaf(&self, node: NodeId, nic: u32) -> u32 {
        let rails = self.hardware.network.rails;
        self.nodes[node.index()].leaf_group * rails + nic % rails
    }

    /// An NVSwitch is named by the first node of its domain.
    pub(crate) fn nvswitch(&self, node: NodeId, chip: u32) -> Part {
        Part::NvSwitch(self.domain_nodes(node).first().copied().unwrap_or(node), chip)
    }

    pub(crate) fn check_part(&self, part: Part) -> Result<Part, PartError> {
        let gpus = |node| self.node(node).map_or(0, |node| node.gpus);
        let with_nvlink = |node, count| if gpus(node) > 0 && self.hardware.has_nvlink() { count } else { 0 };
        let (index, count, canonical) = match part {
            Part::Gpu(node, gpu) => (gpu, gpus(node), part),
            Part::NvLink(node, gpu) => (gpu, with_nvlink(node, gpus(node)), part),
            Part::NvSwitch(node, chip) => {
                (chip, with_nvlink(node, self.hardware.nvswitches()), self.nvswitch(node, chip))
            }
            Part::Nic(node, nic) => (nic, self.nics(node), part),
            Part::Leaf(leaf) => (leaf, self.leaves(), part),
            Part::Spine(spine) => (spine, self.hardware.network.spines, part),
        };
        match count {
            0 => Err(PartError::Absent(self.part_name(part))),
            _ if index >= count => Err(PartError::OutOfRange { name: self.part_name(part), last: count - 1 }),
            _ => Ok(canonical),
        }
    }

    pub(crate) fn part_name(&self, part: Part) -> String {
        let name = |node: NodeId| match self.nodes.get(node.index()) {
            Some(node) => node.name.to_string(),
            None => format!("node {node}"),
        };
        match part {
            Part::Gpu(node, gpu) => format!("GPU {gpu} on {}", name(node)),
            Part::NvLink(node, gpu) => format!("NVLink of GPU {gpu} on {}", name(node)),
            Part::NvSwitch(node, chip) => match *self.domain_nodes(node) {
                [first, .., last] => format!("NVSwitch {chip} for {} through {}", name(first), name(last)),
                _ => format!("NVSwitch {chip} on {}", name(node)),
            },
            Part::Nic(node, nic) => format!("NIC {nic} on {}", name(node)),
            Part::Leaf(leaf) => format!("Leaf {leaf}"),
            Part::Spine(spine) => format!("Spine {spine}"),
        }
    }
}
