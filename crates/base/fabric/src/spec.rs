//! The fields of a hardware file, and the values that they may have.

use serde::Serialize;

use crate::document::{Field, Invalid};
use crate::mig::MigLayout;

pub(crate) const VERSION: u32 = 1;

/// Everything that a hardware file states. GB/s means 10⁹ bytes per second in one direction.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct HardwareSpec {
    /// The short name, such as `dgx-h100`.
    pub name: String,
    /// The name on a label, such as "NVIDIA DGX H100".
    pub title: String,
    /// One GPU.
    pub gpu: GpuSpec,
    /// One node.
    pub node: NodeSpec,
    /// NVLink or PCIe between the GPUs of a domain.
    pub interconnect: InterconnectSpec,
    /// The network between domains.
    pub network: NetworkSpec,
    /// The GPUs that are divided into MIG instances.
    pub mig: Vec<MigLayout>,
    /// The fields whose values have no source, such as `gpu.idle_watts`.
    pub assumed: Vec<String>,
}

/// One GPU.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct GpuSpec {
    /// The name that jobs request, as in `--gres=gpu:h100:8`.
    pub model: String,
    /// The name that `nvidia-smi` prints.
    pub product: String,
    /// Its memory.
    pub memory_gb: u32,
    /// Peak dense BF16 TFLOP/s.
    pub tflops: f64,
    /// Power at full load.
    pub watts: f64,
    /// Power when idle.
    pub idle_watts: f64,
    /// Whether it supports MIG. Its model determines the profiles.
    pub mig: bool,
}

/// One node.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct NodeSpec {
    /// Physical GPUs.
    pub gpus: u32,
    /// CPU cores.
    pub cpus: u32,
    /// Host memory.
    pub memory_gib: u32,
    /// Nodes in one rack.
    pub per_rack: u32,
    /// Power at full load, including the GPUs.
    pub watts: f64,
    /// Power when idle, including the GPUs.
    pub idle_watts: f64,
}

/// NVLink or PCIe between the GPUs of a domain.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct InterconnectSpec {
    /// Nodes in one NVLink domain.
    pub nodes: u32,
    /// A GPU's NVLinks to each NVSwitch chip of its domain. It is empty for PCIe.
    pub links_per_switch: Vec<u32>,
    /// The nominal rate of one NVLink, or of a GPU's PCIe slot.
    pub link_gb_per_s: f64,
    /// The bus bandwidth that a ring approaches for large messages.
    pub ring_gb_per_s: f64,
    /// The algorithm bandwidth of an all-reduce inside the NVSwitches (NVLink SHARP), if they can do that.
    pub nvls_gb_per_s: Option<f64>,
}

/// A two-level network of leaf and spine switches.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct NetworkSpec {
    /// NICs in one node. Neighboring GPUs share one if there are fewer NICs than GPUs.
    pub nics: u32,
    /// The line rate of one NIC, in Gb/s.
    pub nic_gbit_per_s: f64,
    /// The latency of one step of a ring between domains.
    pub hop_us: f64,
    /// The leaves that one node connects to. NIC `i` is on rail `i % rails`.
    pub rails: u32,
    /// The nodes that connect to the same leaves.
    pub nodes_per_leaf: u32,
    /// Spine switches. Every leaf connects to all of them.
    pub spines: u32,
    /// A leaf's bandwidth to its nodes, divided by its bandwidth to the spines.
    pub oversubscription: f64,
}

impl HardwareSpec {
    /// Whether the GPUs are connected by NVLink.
    pub fn has_nvlink(&self) -> bool {
        !self.interconnect.links_per_switch.is_empty()
    }

    /// NVSwitch chips in one domain.
    pub fn nvswitches(&self) -> u32 {
        self.interconnect.links_per_switch.len() as u32
    }

    /// NVLinks of one GPU.
    pub fn nvlinks(&self) -> u32 {
        self.interconnect.links_per_switch.iter().sum()
    }

    /// The NIC that is closest to a GPU.
    pub const fn nic_of(&self, gpu: u32) -> u32 {
        gpu / self.gpus_per_nic()
    }

    /// The power of a node with this many busy GPUs. It is assumed to rise linearly from idle to full load.
    pub fn node_watts(&self, busy_gpus: f64) -> f64 {
        let load = (busy_gpus / f64::from(self.node.gpus)).clamp(0.0, 1.0);
        self.node.idle_watts + (self.node.watts - self.node.idle_watts) * load
    }

    pub(crate) const fn gpus_per_nic(&self) -> u32 {
        self.node.gpus / self.network.nics
    }

    pub(crate) fn read(root: &Field<'_>) -> Result<Self, Invalid> {
        root.object(&[
            "$schema",
            "version",
            "base",
            "name",
            "title",
            "gpu",
            "node",
            "interconnect",
            "network",
            "mig",
            "assumed",
        ])?;
        let name = root.get("name").word()?;
        let gpu = GpuSpec::read(&root.get("gpu"))?;
        let node = NodeSpec::read(&root.get("node"), &gpu)?;
        let mut spec = HardwareSpec {
            title: root.get("title").optional().map_or(Ok(&*name), |title| title.text())?.to_owned(),
            name,
            interconnect: InterconnectSpec::read(&root.get("interconnect"), &node)?,
            network: NetworkSpec::read(&root.get("network"), &node)?,
            gpu,
            node,
            mig: Vec::new(),
            assumed: root.get("assumed").list(64, |path| {
                let word = path.word()?;
                match word.split_once('.').and_then(|(section, key)| root.get(section).get(key).optional()) {
                    Some(_) => Ok(word),
                    None => Err(path.expected("a field of this file, such as \"gpu.idle_watts\"")),
                }
            })?,
        };
        spec.mig = root.get("mig").list(1024, |layout| MigLayout::read(&layout, &spec))?;
        Ok(spec)
    }
}

impl GpuSpec {
    /// Whether its model is of NVIDIA's Blackwell generation, such as `b200`, `gb300` or `rtx-pro-6000`.
    pub fn is_blackwell(&self) -> bool {
        let key = self.model_key();
        ["b200", "b300", "rtxpro"].iter().any(|name| key.contains(name))
    }

    /// The model in lower case, without punctuation.
    pub(crate) fn model_key(&self) -> String {
        self.model.to_ascii_lowercase().replace(['-', '_', '.'], "")
    }

    fn read(gpu: &Field<'_>) -> Result<Self, Invalid> {
        gpu.object(&["model", "product", "memory_gb", "tflops", "watts", "idle_watts", "mig"])?;
        let model = gpu.get("model").word()?;
        let watts = gpu.get("watts").number(1.0..=1e5)?;
        Ok(GpuSpec {
            product: gpu.get("product").optional().map_or(Ok(&*model), |name| name.text())?.to_owned(),
            model,
            memory_gb: gpu.get("memory_gb").count(8..=100_000)?,
            tflops: gpu.get("tflops").number(0.1..=1e6)?,
            watts,
            idle_watts: idle_watts(gpu, watts)?,
            mig: gpu.get("mig").optional().map_or(Ok(false), |mig| mig.flag())?,
        })
    }
}

fn idle_watts(section: &Field<'_>, watts: f64) -> Result<f64, Invalid> {
    let field = section.get("idle_watts");
    match field.number(0.0..=1e7)? {
        idle if idle > watts => Err(field.expected(format!("at most \"watts\" ({watts})"))),
        idle => Ok(idle),
    }
}

impl NodeSpec {
    fn read(node: &Field<'_>, gpu: &GpuSpec) -> Result<Self, Invalid> {
        node.object(&["gpus", "cpus", "memory_gib", "per_rack", "watts", "idle_watts"])?;
        let gpus = node.get("gpus").count(1..=64)?;
        let watts = node.get("watts").number(1.0..=1e7)?;
        let of_gpus = gpu.watts * f64::from(gpus);
        if watts < of_gpus {
            return Err(node.get("watts").expected(format!("at least node.gpus × gpu.watts ({of_gpus})")));
        }
        Ok(NodeSpec {
            gpus,
            cpus: node.get("cpus").count(1..=65_536)?,
            memory_gib: node.get("memory_gib").count(1..=1 << 20)?,
            per_rack: node.get("per_rack").count(1..=1024)?,
            watts,
            idle_watts: idle_watts(node, watts)?,
        })
    }
}

impl InterconnectSpec {
    fn read(section: &Field<'_>, node: &NodeSpec) -> Result<Self, Invalid> {
        section.object(&["nodes", "links_per_switch", "link_gb_per_s", "ring_gb_per_s", "nvls_gb_per_s"])?;
        let (nodes, ring, nvls) =
            (section.get("nodes"), section.get("ring_gb_per_s"), section.get("nvls_gb_per_s"));
        let spec = InterconnectSpec {
            nodes: nodes.count(1..=1024)?,
            links_per_switch: section.get("links_per_switch").list(256, |links| links.count(1..=256))?,
            link_gb_per_s: section.get("link_gb_per_s").number(0.01..=1e5)?,
            ring_gb_per_s: ring.number(0.01..=1e5)?,
            nvls_gb_per_s: section
                .get("nvls_gb_per_s")
                .optional()
                .map(|rate| rate.number(0.01..=1e5))
                .transpose()?,
        };
        let is_pcie = spec.links_per_switch.is_empty();
        let nominal = spec.link_gb_per_s * f64::from(spec.links_per_switch.iter().sum::<u32>().max(1));
        let within_links = format!("at most the rate of a GPU's links ({nominal}, from link_gb_per_s)");
        if !node.per_rack.is_multiple_of(spec.nodes) {
            Err(nodes.expected(format!("a divisor of node.per_rack ({})", node.per_rack)))
        } else if is_pcie && spec.nodes > 1 {
            Err(nodes.expected("1 when links_per_switch is empty"))
        } else if is_pcie && spec.nvls_gb_per_s.is_some() {
            Err(nvls.expected("null when links_per_switch is empty"))
        } else if spec.ring_gb_per_s > nominal {
            Err(ring.expected(within_links))
        } else if spec.nvls_gb_per_s.is_some_and(|rate| rate > nominal) {
            Err(nvls.expected(within_links))
        } else {
            Ok(spec)
        }
    }
}

impl NetworkSpec {
    fn read(network: &Field<'_>, node: &NodeSpec) -> Result<Self, Invalid> {
        network.object(&[
            "nics",
            "nic_gbit_per_s",
            "hop_us",
            "rails",
            "nodes_per_leaf",
            "spines",
            "oversubscription",
        ])?;
        let (nics, rails, per_leaf) =
            (network.get("nics"), network.get("rails"), network.get("nodes_per_leaf"));
        let spec = NetworkSpec {
            nics: nics.count(1..=64)?,
            nic_gbit_per_s: network.get("nic_gbit_per_s").number(0.1..=1e5)?,
            hop_us: network.get("hop_us").number(0.01..=1e5)?,
            rails: rails.count(1..=64)?,
            nodes_per_leaf: per_leaf.count(1..=65_536)?,
            spines: network.get("spines").count(1..=1024)?,
            oversubscription: network.get("oversubscription").number(1.0..=1000.0)?,
        };
        if !node.gpus.is_multiple_of(spec.nics) {
            Err(nics.expected(format!("a divisor of node.gpus ({})", node.gpus)))
        } else if !spec.nics.is_multiple_of(spec.rails) {
            Err(rails.expected(format!("a divisor of network.nics ({})", spec.nics)))
        } else if !spec.nodes_per_leaf.is_multiple_of(node.per_rack)
            && !node.per_rack.is_multiple_of(spec.nodes_per_leaf)
        {
            Err(per_leaf.expected(format!("a multiple or a divisor of node.per_rack ({})", node.per_rack)))
        } else {
            Ok(spec)
        }
    }
}
