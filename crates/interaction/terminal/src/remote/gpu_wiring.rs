//! `nvidia-smi topo`, `nvlink` and `mig`: how a node's GPUs are connected and divided.

use std::fmt::Write as _;

use switchyard_fabric::{Fabric, Health, MigInstance, Part};
use switchyard_model::{Node, RunDigest, SharedSort};
use switchyard_sim::operations::FaultKind;

use crate::context::Context;
use crate::options::Options;
use crate::{Printed, refuse};

const LEGEND: &str = "
Legend:

  X    = Self
  SYS  = Connection traversing PCIe as well as the SMP interconnect between NUMA nodes (e.g., QPI/UPI)
  NODE = Connection traversing PCIe as well as the interconnect between PCIe Host Bridges within a NUMA node
  PHB  = Connection traversing PCIe as well as a PCIe Host Bridge (typically the CPU)
  PXB  = Connection traversing multiple PCIe bridges (without traversing the PCIe Host Bridge)
  PIX  = Connection traversing at most a single PCIe bridge
  NV#  = Connection traversing a bonded set of # NVLinks

NIC Legend:

";
/// Every node is taken to have two CPU sockets, each with half of the GPUs.
const SOCKETS: u32 = 2;

/// Runs a subcommand. Their options, such as `-lgi`, are whole words.
pub(super) fn run(context: &Context<'_>, node: &Node, name: &str, words: &[&str]) -> Printed {
    let fabric = context.fabric(&format!("nvidia-smi {name}"))?;
    let flag = |word: &&str| word.starts_with('-') && !word.starts_with("-i") && !word.starts_with("--id");
    let (flags, rest): (Vec<&str>, Vec<&str>) = words.iter().copied().partition(flag);
    let options = Options::parse("nvidia-smi", "-i --id=GPU", &rest)?;
    let only = options.number_of("-i")?;
    let installed = fabric.hardware().node.gpus.min(node.capacity.gpus);
    let gpus: Vec<u32> = (0..installed).filter(|gpu| only.is_none_or(|only| only == *gpu as usize)).collect();
    if gpus.is_empty() {
        return refuse!("No devices were found");
    }
    if context.lasted(FaultKind::DriverHang, Some(node.id)).is_some() {
        return context.hang();
    }
    let wiring = Wiring { fabric, node };
    match (name, &*flags, &*options.operands) {
        ("topo", ["-m" | "--matrix"], []) => Ok(wiring.matrix()),
        ("nvlink", ["-s" | "--status"], []) if !fabric.hardware().has_nvlink() => {
            context.warn("(These GPUs have no NVLinks. They communicate over PCIe.)");
            Ok(String::new())
        }
        ("nvlink", ["-s" | "--status"], []) => Ok(gpus.iter().map(|gpu| wiring.link_status(*gpu)).collect()),
        ("mig", ["-lgi" | "--list-gpu-instances"], []) => wiring.mig_instances(&gpus),
        ("mig", ["-lgip" | "--list-gpu-instance-profiles"], []) => wiring.mig_profiles(&gpus),
        ("mig", ["-lgipp" | "--list-gpu-instance-possible-placements"], []) => wiring.mig_placements(&gpus),
        _ => refuse!(
            "nvidia-smi: this terminal supports topo -m, nvlink -s, mig -lgi, mig -lgip and mig -lgipp"
        ),
    }
}

/// The hardware of one node.
#[derive(Clone, Copy)]
pub(super) struct Wiring<'a> {
    pub(super) fabric: &'a Fabric,
    pub(super) node: &'a Node,
}

/// A row or column of the topology matrix.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Endpoint {
    Gpu(u32),
    Nic(u32),
}

impl Wiring<'_> {
    /// A made-up UUID that is the same in every run.
    fn uuid(self, gpu: u32, instance: u32) -> String {
        let mut digest = RunDigest::default();
        let mut half = |salt: u32| {
            [salt, instance, gpu, self.node.id.0, salt]
                .iter()
                .for_each(|word| digest.absorb(&word.to_le_bytes()));
            digest.0
        };
        let hex = format!("{:016x}{:016x}", half(1), half(2));
        [0..8, 8..12, 12..16, 16..20, 20..32].map(|digits| &hex[digits]).join("-")
    }

    fn heading(self, gpu: u32) -> String {
        format!("GPU {gpu}: {} (UUID: GPU-{})\n", self.fabric.hardware().gpu.product, self.uuid(gpu, 0))
    }

    /// A GPU's lines in `nvidia-smi -L`.
    pub(super) fn listing(self, gpu: u32) -> String {
        let mut out = self.heading(gpu);
        for (device, instance) in (0..).zip(self.instances(gpu)) {
            let name = instance.profile.to_string();
            let _ = writeln!(
                out,
                "  MIG {name:11} Device {device:2}: (UUID: MIG-{})",
                self.uuid(gpu, device + 1)
            );
        }
        out
    }

    /// The speed of each of a GPU's NVLinks, as a fraction of the full speed.
    fn links(self, gpu: u32) -> Vec<f64> {
        let (fabric, node) = (self.fabric, self.node.id);
        let is_failed = fabric.health(Part::Gpu(node, gpu)) == Health::Failed;
        let own = if is_failed { 0.0 } else { fabric.health(Part::NvLink(node, gpu)).speed() };
        let bundles = (0..).zip(&fabric.hardware().interconnect.links_per_switch);
        let bundle = |(switch, links): (u32, &u32)| {
            std::iter::repeat_n(own * fabric.health(Part::NvSwitch(node, switch)).speed(), *links as usize)
        };
        bundles.flat_map(bundle).collect()
    }

    fn link_status(self, gpu: u32) -> String {
        let mut out = self.heading(gpu);
        let full = self.fabric.hardware().interconnect.link_gb_per_s;
        for (link, speed) in self.links(gpu).into_iter().enumerate() {
            let _ = match speed > 0.0 {
                true => writeln!(out, "\t Link {link}: {} GB/s", (full * speed * 1e3).round() / 1e3),
                false => writeln!(out, "\t Link {link}: <inactive>"),
            };
        }
        out
    }

    /// The NIC that shares an endpoint's PCIe switch, and the CPU socket above that switch.
    fn place(self, endpoint: Endpoint) -> (u32, u32) {
        let hardware = self.fabric.hardware();
        let gpu = match endpoint {
            Endpoint::Gpu(gpu) => gpu,
            Endpoint::Nic(nic) => nic * hardware.node.gpus / hardware.network.nics,
        };
        (hardware.nic_of(gpu), gpu * SOCKETS / hardware.node.gpus)
    }

    fn connection(self, from: Endpoint, to: Endpoint) -> String {
        let nvlinks = match (from, to) {
            (Endpoint::Gpu(one), Endpoint::Gpu(other)) => self
                .links(one)
                .into_iter()
                .zip(self.links(other))
                .filter(|(one, other)| one * other > 0.0)
                .count(),
            _ => 0,
        };
        match (self.place(from), self.place(to)) {
            _ if from == to => " X ".to_owned(),
            _ if nvlinks > 0 => format!("NV{nvlinks}"),
            (one, other) if one == other => "PIX".to_owned(),
            (one, other) if one.1 == other.1 => "NODE".to_owned(),
            _ => "SYS".to_owned(),
        }
    }

    /// The output of `nvidia-smi topo -m`. The real tool separates columns with tabs. Spaces keep them aligned in any font.
    fn matrix(self) -> String {
        let hardware = self.fabric.hardware();
        let nics = 0..hardware.network.nics;
        let all: Vec<Endpoint> =
            (0..hardware.node.gpus).map(Endpoint::Gpu).chain(nics.clone().map(Endpoint::Nic)).collect();
        let name = |endpoint: &Endpoint| match endpoint {
            Endpoint::Gpu(gpu) => format!("GPU{gpu:<3}"),
            Endpoint::Nic(nic) => format!("NIC{nic:<3}"),
        };
        let mut out = format!(
            "      {}CPU Affinity  NUMA Affinity  GPU NUMA ID\n",
            all.iter().map(name).collect::<String>()
        );
        let cpus = self.node.capacity.cpus.div_ceil(SOCKETS).max(1);
        for from in &all {
            let mut line =
                all.iter().fold(name(from), |line, to| format!("{line}{:6}", self.connection(*from, *to)));
            if let (Endpoint::Gpu(_), (_, socket)) = (from, self.place(*from)) {
                let affinity = format!("{}-{}", socket * cpus, (socket + 1) * cpus - 1);
                let _ = write!(line, "{affinity:14}{socket:<15}N/A");
            }
            let _ = writeln!(out, "{}", line.trim_end());
        }
        nics.fold(out + LEGEND, |out, nic| format!("{out}  NIC{nic}: mlx5_{nic}\n"))
    }

    /// The MIG instances of a GPU, by their first memory slot.
    fn instances(self, gpu: u32) -> Vec<MigInstance> {
        let devices = self.fabric.devices(self.node.id).iter().filter(|device| device.gpu == gpu);
        let mut instances: Vec<_> = devices.filter_map(|device| device.mig).collect();
        instances.shared_sort_by_key(|instance| instance.start);
        instances
    }

    /// Joins what `describe` says about each GPU that is in MIG mode.
    fn for_mig_gpus(self, gpus: &[u32], describe: impl Fn(u32, &[MigInstance]) -> String) -> Printed {
        let divided = gpus
            .iter()
            .map(|gpu| (*gpu, self.instances(*gpu)))
            .filter(|(_, instances)| !instances.is_empty());
        let out: String = divided.map(|(gpu, instances)| describe(gpu, &instances)).collect();
        if out.is_empty() { refuse!("No MIG-enabled devices found.") } else { Ok(out) }
    }

    fn mig_instances(self, gpus: &[u32]) -> Printed {
        let rule = format!("+{}+\n", "-".repeat(55));
        let rows = self.for_mig_gpus(gpus, |gpu, instances| {
            let row = |(id, MigInstance { profile, start, .. }): (u32, &MigInstance)| {
                format!(
                    "| {gpu:3}  MIG {:14}{:4}{id:9}{start:11}:{:<6}|\n{rule}",
                    profile.to_string(),
                    profile.id,
                    profile.slots
                )
            };
            (1..).zip(instances).map(row).collect()
        })?;
        Ok(format!(
            "{rule}| GPU instances:                                        |\n\
             | GPU   Name             Profile  Instance   Placement  |\n\
             |                          ID       ID       Start:Size |\n|{}|\n{rows}",
            "=".repeat(55)
        ))
    }

    /// The table of MIG profiles. The real table has more columns, for engines that aren't modeled.
    fn mig_profiles(self, gpus: &[u32]) -> Printed {
        let (hardware, rule) = (self.fabric.hardware(), format!("+{}+\n", "-".repeat(42)));
        let rows = self.for_mig_gpus(gpus, |gpu, instances| {
            let fitting =
                hardware.mig_fits(instances.iter().fold(0, |used, instance| used | instance.slot_mask()));
            let row = |profile: switchyard_fabric::MigProfile| {
                let free = fitting.iter().filter(|instance| instance.profile == profile).count();
                format!(
                    "| {gpu:3}  MIG {:14}{:3}{free:6}/{:<8}|\n",
                    profile.to_string(),
                    profile.id,
                    profile.starts().len()
                )
            };
            hardware.mig_profiles().into_iter().map(row).collect::<String>() + &rule
        })?;
        Ok(format!(
            "{rule}| GPU instance profiles:                   |\n\
             | GPU   Name             ID    Instances   |\n\
             |                              Free/Total  |\n|{}|\n{rows}",
            "=".repeat(42)
        ))
    }

    fn mig_placements(self, gpus: &[u32]) -> Printed {
        self.for_mig_gpus(gpus, |gpu, _| {
            let mut out = String::new();
            for profile in self.fabric.hardware().mig_profiles() {
                let starts: Vec<String> = profile.starts().iter().map(u32::to_string).collect();
                let plural = if starts.len() > 1 { 's' } else { ' ' };
                let _ = writeln!(
                    out,
                    "GPU {gpu:2} Profile ID {:2} Placement{plural}: {{{}}}:{}",
                    profile.id,
                    starts.join(","),
                    profile.slots
                );
            }
            out
        })
    }
}
