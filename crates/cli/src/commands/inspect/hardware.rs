//! `switchyard inspect PRESET`: describes hardware, and times a collective or a training step on it.

use std::path::Path;

use clap::value_parser;
use serde_json::{Value, json};
use switchyard_fabric::{Collective, Hardware, Limit, LlmRun, Measurement, format_bytes, parse_bytes};
use switchyard_format::{counted, grouped};

use crate::failure::Failure;
use crate::show;

/// Large enough for bandwidth to decide the time.
const DEFAULT_BYTES: u64 = 8 << 30;
const MAX_NODES: i64 = 1 << 20;
/// The fitted latency of one ring step on AWS Elastic Fabric Adapter, and NCCL's own constant for InfiniBand and RoCE.
const EFA_HOP_US: f64 = 45.0;
const RDMA_HOP_US: f64 = 2.7;

#[derive(Debug, Default, PartialEq, clap::Args)]
#[command(next_help_heading = "Hardware")]
pub(crate) struct HardwareArgs {
    /// Collective to time: all-reduce, all-gather, reduce-scatter, or all-to-all
    #[arg(long, value_name = "NAME")]
    collective: Option<Collective>,

    /// Message size as nccl-tests prints it, such as 8589934592 or 8GiB [default: 8GiB]
    #[arg(long, value_name = "SIZE", value_parser = size)]
    bytes: Option<u64>,

    /// Number of participating nodes [default: 1]
    #[arg(long, value_name = "N", value_parser = value_parser!(u32).range(1..=MAX_NODES))]
    nodes: Option<u32>,

    /// Number of participating GPUs on each node [default: all]
    #[arg(long, value_name = "N", value_parser = value_parser!(u32).range(1..))]
    gpus_per_node: Option<u32>,

    /// Network bandwidth per GPU in Gb/s [default: from the preset or hardware file]
    #[arg(long, value_name = "RATE", value_parser = rate)]
    nic_gbps: Option<f64>,

    /// Network type, which sets the latency between nodes
    #[arg(long, value_name = "KIND", ignore_case = true)]
    network: Option<Network>,

    /// Turn off reduction inside the NVSwitches, like NCCL_NVLS_ENABLE=0
    #[arg(long)]
    no_nvls: bool,

    /// Estimate the training step time for a language model
    ///
    /// For example: params=70.6B,layers=80,hidden=8192,seq=8192,batch=256,tp=4,pp=4. The other keys are cp, vp,
    /// micro_batch, recompute, sharding, flops_per_token, and efficiency.
    #[arg(long, value_name = "KEY=VALUE,...", conflicts_with_all = ["collective", "bytes", "gpus_per_node"])]
    llm: Option<LlmRun>,
}

#[derive(Clone, Copy, Debug, PartialEq, clap::ValueEnum)]
enum Network {
    #[value(aliases = ["ib", "rdma"])]
    Infiniband,
    Roce,
    Efa,
}

fn size(text: &str) -> Result<u64, &'static str> {
    parse_bytes(text).filter(|&bytes| bytes > 0).ok_or("expected a size from 1 byte to 1024TiB, such as 8GiB")
}

fn rate(text: &str) -> Result<f64, &'static str> {
    text.parse().ok().filter(|rate| (0.1..=1e4).contains(rate)).ok_or("expected a number from 0.1 to 10000")
}

/// The preset that a path names, unless a file has that name.
pub(super) fn preset(path: &Path) -> Option<Hardware> {
    Hardware::preset(path.to_str()?).filter(|_| !path.exists() || path.is_dir())
}

/// Whether a word is part of a preset's name, as `h100` is.
pub(super) fn resembles_preset(word: &str) -> bool {
    let word = word.to_ascii_lowercase();
    word.len() >= 3 && Hardware::PRESETS.iter().any(|preset| preset.contains(&word))
}

impl HardwareArgs {
    pub(super) fn is_given(&self) -> bool {
        *self != HardwareArgs::default()
    }

    pub(super) fn page(&self, hardware: &Hardware, as_json: bool) -> Result<String, Failure> {
        let hardware = self.adjusted(hardware)?;
        let per_node = self.gpus_per_node.unwrap_or(hardware.node.gpus);
        if per_node > hardware.node.gpus {
            let (name, gpus) = (&hardware.name, hardware.node.gpus);
            return Err(Failure::Question(format!(
                "--gpus-per-node is {per_node}, but a {name} node has {gpus}"
            )));
        }
        let (nodes, bytes) = (self.nodes.unwrap_or(1), self.bytes.unwrap_or(DEFAULT_BYTES));
        if nodes == 1 && per_node == 1 && self.collective.is_some() {
            return Err(Failure::Question(
                "a collective needs at least 2 GPUs; increase --nodes or --gpus-per-node".into(),
            ));
        }
        let (figures, text) = match (&self.llm, self.collective) {
            (Some(run), _) => training_step(&hardware, run, nodes)?,
            (_, Some(collective)) => one_collective(&hardware, collective, bytes, nodes, per_node),
            _ => {
                let sizes = self.nodes.map_or_else(|| reference_sizes(&hardware), |nodes| vec![nodes]);
                overview(&hardware, bytes, &sizes, per_node)
            }
        };
        Ok(if as_json { show::json(&figures) } else { text })
    }

    fn adjusted(&self, hardware: &Hardware) -> Result<Hardware, Failure> {
        let mut overrides = json!({});
        if let Some(rate) = self.nic_gbps {
            let gpus_per_nic = f64::from(hardware.node.gpus / hardware.network.nics);
            overrides["network"]["nic_gbit_per_s"] = json!(rate * gpus_per_nic);
        }
        if let Some(network) = self.network {
            overrides["network"]["hop_us"] =
                json!(if network == Network::Efa { EFA_HOP_US } else { RDMA_HOP_US });
        }
        if self.no_nvls {
            overrides["interconnect"]["nvls_gb_per_s"] = Value::Null;
        }
        hardware.with(&overrides).map_err(|error| Failure::Question(error.to_string()))
    }
}

fn collective_json(collective: Collective, bytes: u64, nodes: u32, result: &Measurement) -> Value {
    json!({
        "collective": collective.name(), "bytes": bytes, "nodes": nodes, "gpus": result.gpus,
        "domains": result.domains, "time_us": result.time_us, "algbw": result.algbw, "busbw": result.busbw,
        "limited_by": result.limit.name(),
    })
}

fn one_collective(
    hardware: &Hardware,
    collective: Collective,
    bytes: u64,
    nodes: u32,
    per_node: u32,
) -> (Value, String) {
    let result = hardware.collective(collective, bytes, nodes, per_node);
    let mut figures = collective_json(collective, bytes, nodes, &result);
    (figures["kind"], figures["hardware"]) = (json!("collective"), json!(hardware.name));
    let mut gpus = format!("{} on {}", result.gpus, counted(nodes, "node"));
    if hardware.interconnect.nodes > 1 {
        gpus += &format!(" in {}", counted(result.domains, "NVLink domain"));
    }
    let limit = match result.limit {
        Limit::NvLink => "NVLink",
        Limit::Pcie => "PCIe",
        Limit::Network => "the network",
        _ => "latency",
    };
    let table = show::table(&[
        ("GPUs", gpus),
        ("time", format!("{:.1} us", result.time_us)),
        ("algorithm bandwidth", format!("{:.2} GB/s", result.algbw)),
        ("bus bandwidth", format!("{:.2} GB/s", result.busbw)),
        ("limited by", limit.to_owned()),
    ]);
    let mut text = format!("{}: {collective} of {} (modeled)\n\n{table}", hardware.name, format_bytes(bytes));
    text += "\n\nPublished measurements differ from the model by about 10% on average, and by more for messages under 64 MiB.";
    if hardware.interconnect.nvls_gb_per_s.is_some() && collective == Collective::AllReduce {
        text += "\nThis assumes that the NVSwitches reduce the data (NVLS). Add --no-nvls if yours don't.";
    }
    (figures, text)
}

fn training_step(hardware: &Hardware, run: &LlmRun, nodes: u32) -> Result<(Value, String), Failure> {
    let gpus = nodes * hardware.node.gpus;
    let step = run.step(hardware, gpus).map_err(|error| Failure::Question(error.to_string()))?;
    let tokens_per_s = run.tokens() / step.total();
    let figures = json!({
        "kind": "training_step", "hardware": hardware.name, "nodes": nodes, "gpus": gpus, "step_s": step.total(),
        "compute_s": step.compute, "waiting_s": step.waiting, "tokens_per_s": tokens_per_s,
        "efficiency": run.efficiency(),
    });
    let table = show::table(&[
        ("GPUs", format!("{gpus} on {}", counted(nodes, "node"))),
        ("step", format!("{:.3} s", step.total())),
        ("computing", format!("{:.3} s at {:.0}% of peak", step.compute, 100.0 * run.efficiency())),
        ("waiting", format!("{:.3} s", step.waiting)),
        ("tokens per second", grouped(tokens_per_s.round() as u64)),
    ]);
    Ok((figures, format!("{}: one training step (modeled)\n\n{table}", hardware.name)))
}

/// One node, and then 1, 2, 4, and 16 domains.
fn reference_sizes(hardware: &Hardware) -> Vec<u32> {
    let mut sizes = vec![1];
    sizes.extend([1, 2, 4, 16].map(|domains| domains * hardware.interconnect.nodes));
    sizes.dedup();
    sizes
}

fn overview(hardware: &Hardware, bytes: u64, sizes: &[u32], per_node: u32) -> (Value, String) {
    let mut reference = Vec::new();
    let mut table = format!("{:>7}{:>8}", "nodes", "GPUs");
    table.extend(Collective::ALL.map(|collective| format!("{collective:>16}")));
    for &nodes in sizes {
        table += &format!("\n{nodes:>7}{:>8}", nodes * per_node);
        for collective in Collective::ALL {
            let result = hardware.collective(collective, bytes, nodes, per_node);
            table += &format!("{:>16.1}", result.busbw);
            reference.push(collective_json(collective, bytes, nodes, &result));
        }
    }
    let text = format!(
        "{}: {}\n\n{}\n\nModeled bus bandwidth in GB/s for {}:\n\n{table}",
        hardware.name,
        hardware.title,
        show::table(&description(hardware)),
        format_bytes(bytes)
    );
    (json!({ "kind": "hardware", "hardware": hardware.to_document(), "reference": reference }), text)
}

fn description(hardware: &Hardware) -> Vec<(&'static str, String)> {
    let (gpu, node, links, network) =
        (&hardware.gpu, &hardware.node, &hardware.interconnect, &hardware.network);
    let (gpus, cpus) = (counted(node.gpus, "GPU"), counted(node.cpus, "CPU"));
    let mut rows = vec![
        ("GPU", format!("{}, {} GB, {} TFLOP/s, {} W", gpu.model, gpu.memory_gb, gpu.tflops, gpu.watts)),
        (
            "node",
            format!("{gpus}, {cpus}, {} GiB, {} W; {} per rack", node.memory_gib, node.watts, node.per_rack),
        ),
    ];
    if hardware.has_nvlink() {
        let (domain, chips) = (node.gpus * links.nodes, counted(hardware.nvswitches(), "NVSwitch chip"));
        let each = format!("{} of {} GB/s per GPU", counted(hardware.nvlinks(), "link"), links.link_gb_per_s);
        rows.push(("NVLink", format!("{each}; {chips} for {}", counted(domain, "GPU"))));
        rows.push(("NVLS", if links.nvls_gb_per_s.is_some() { "on" } else { "off" }.to_owned()));
    } else {
        rows.push(("PCIe", format!("{} GB/s per GPU; no NVLink", links.link_gb_per_s)));
    }
    rows.push(("NICs", format!("{} of {} Gb/s per node", network.nics, network.nic_gbit_per_s)));
    let blocking = match network.oversubscription {
        ratio if ratio > 1.0 => format!("oversubscribed {ratio}:1"),
        _ => "non-blocking".to_owned(),
    };
    let (rails, spines) = (counted(network.rails, "rail"), counted(network.spines, "spine"));
    rows.push((
        "network",
        format!("{rails}, {} per leaf, {spines}, {blocking}", counted(network.nodes_per_leaf, "node")),
    ));
    if gpu.mig {
        rows.push(("MIG profiles", show::list(hardware.mig_profiles().iter())));
    }
    for entry in &hardware.mig {
        let gpus = match &entry.gpus[..] {
            [] => "all GPUs".to_owned(),
            [gpu] => format!("GPU {gpu}"),
            gpus => format!("GPUs {}", show::list(gpus.iter())),
        };
        let nodes =
            if entry.nodes.is_empty() { "all nodes".to_owned() } else { show::list(entry.nodes.iter()) };
        let free = hardware.mig_fits(entry.layout.iter().fold(0, |used, mig| used | mig.slot_mask()));
        let mut fits: Vec<_> = free.iter().map(|mig| mig.profile).collect();
        fits.dedup();
        let room =
            if fits.is_empty() { "full".to_owned() } else { format!("room for {}", show::list(fits.iter())) };
        rows.push(("MIG layout", format!("{gpus} of {nodes}: {}; {room}", show::list(entry.layout.iter()))));
    }
    if !hardware.assumed.is_empty() {
        rows.push(("assumed", hardware.assumed.join(", ")));
    }
    rows
}
