//! Reads cluster descriptions in the YAML format of k8s-gpu-scheduler-lab.
//!
//! ```yaml
//! name: lab
//! topology:
//!   racksPerSwitch: 2
//! nodeClasses:
//!   - { name: dgx8, count: 12, gpus: 8, cpus: 96, memoryGi: 1024, nvlink: true, nodesPerRack: 4 }
//! ```
//!
//! Node classes keep their order, each one starts a new rack, and racks are numbered consecutively. The defaults are 32
//! for `cpus`, 256 for `memoryGi` and false for `nvlink`. An unknown key is an error.

use serde::Deserialize;
use switchyard_model::{Domains, FleetSpec, NamedResources, Naming, NodeClass, Resources};
use thiserror::Error;

use crate::parse::yaml;

/// An error in a YAML cluster description.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error(
    "{file}, line {line}, column {column}: {problem}; expected a cluster description with name, topology and nodeClasses (name, count, gpus, cpus, memoryGi, nvlink, nodesPerRack, resources)"
)]
pub struct FleetYamlError {
    /// The file's name.
    pub file: String,
    /// The line, starting at 1; 0 when it isn't known.
    pub line: u64,
    /// The column, starting at 1; 0 when it isn't known.
    pub column: u64,
    /// What is wrong there.
    pub problem: String,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Fleet {
    name: String,
    #[serde(default)]
    topology: Topology,
    node_classes: Vec<Class>,
}

#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Topology {
    /// 0 puts all racks under one switch.
    #[serde(default)]
    racks_per_switch: u32,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Class {
    name: String,
    count: u32,
    gpus: u32,
    #[serde(default = "cpus")]
    cpus: u32,
    #[serde(default = "memory_gib", rename = "memoryGi")]
    memory_gib: u32,
    #[serde(default)]
    nvlink: bool,
    #[serde(default = "nodes_per_rack")]
    nodes_per_rack: u32,
    #[serde(default)]
    resources: NamedResources,
}

const fn cpus() -> u32 {
    32
}

const fn memory_gib() -> u32 {
    256
}

const fn nodes_per_rack() -> u32 {
    4
}

/// Reads a cluster description. `file` is the file name used in messages.
///
/// # Errors
/// When the text isn't YAML, or doesn't describe a cluster.
pub fn read_fleet_yaml(file: &str, text: &str) -> Result<FleetSpec, FleetYamlError> {
    let fleet: Fleet = yaml::read(text).map_err(|fault| {
        let yaml::Fault { line, column, problem } = fault;
        FleetYamlError { file: file.to_owned(), line, column, problem }
    })?;
    let classes = fleet.node_classes.iter().map(Class::nodes).collect();
    Ok(FleetSpec { racks_per_switch: fleet.topology.racks_per_switch, ..FleetSpec::of(&fleet.name, classes) })
}

impl Class {
    fn nodes(&self) -> NodeClass {
        let memory_mib = u64::from(self.memory_gib) << 10;
        let node = Resources { cpus: self.cpus, gpus: self.gpus, memory_mib };
        let mut class = NodeClass {
            naming: Naming::DashFromZero,
            domains: if self.nvlink { Domains::Node } else { Domains::None },
            nodes_per_rack: self.nodes_per_rack,
            ..NodeClass::new(&self.name, self.count, node)
        };
        class.resources.add_all(&self.resources);
        class
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    const LAB: &str = "name: k8s-lab\ntopology:\n  racksPerSwitch: 2\nnodeClasses:\n\
        \x20 - {name: dgx8, count: 12, gpus: 8, cpus: 96, memoryGi: 1024, nvlink: true, nodesPerRack: 4}\n\
        \x20 - name: mid4\n    count: 8 # no NVLink\n    gpus: 4\n    cpus: 48\n    memoryGi: 512\n    nodesPerRack: 4\n\
        \x20 - name: edge2\n    count: 6\n    gpus: 2\n    cpus: 24\n    memoryGi: 128\n    nodesPerRack: 6\n";

    #[test]
    fn the_labs_default_cluster() {
        assert_eq!(read_fleet_yaml("f", LAB).unwrap(), FleetSpec::k8s_lab());
        let typed = format!("```yaml\n{}```\n", LAB.replace("  ", "\t").replace(": ", ":\u{a0}"));
        assert_eq!(read_fleet_yaml("f", &typed).unwrap(), FleetSpec::k8s_lab());
        let short = "name: x\nnodeClasses: [{name: a, count: 1, gpus: 0}]\n";
        let class = &read_fleet_yaml("f", short).unwrap().classes[0];
        assert_eq!(class.node, Resources { cpus: 32, gpus: 0, memory_mib: 256 << 10 });
    }

    #[test]
    fn a_class_can_have_named_resources() {
        let text =
            "name: x\nnodeClasses: [{name: a, count: 1, gpus: 4, resources: {rdma/ib: 2, 'gpu:t4': 1}}]";
        let class = &read_fleet_yaml("f", text).unwrap().classes[0];
        assert_eq!(class.resources, [("gpu:t4", 1), ("rdma/ib", 2)].into_iter().collect());
        assert_eq!(read_fleet_yaml("f", &text.replace('2', "-2")).unwrap_err().line, 2);
    }

    #[test]
    fn errors_are_reported_with_their_position() {
        let said = |text: &str| read_fleet_yaml("f.yaml", text).unwrap_err().to_string();
        let unknown = said(&LAB.replace("nvlink", "nvLink"));
        assert!(unknown.starts_with("f.yaml, line 5, column ") && unknown.contains("nvLink"), "{unknown}");
        let number = said(&LAB.replace("count: 8", "count: many"));
        assert!(number.starts_with("f.yaml, line 7, column "), "{number}");
        for text in ["", "name: x", "[", "name: x\nnodeClasses: 3", "a: &a [*a]", "\u{0}"] {
            assert!(said(text).contains("expected a cluster description with name"), "{text}");
        }
    }
}
