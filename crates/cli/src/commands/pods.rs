//! `switchyard pods`: pods on GPU nodes, one at a time, against a placement policy.

use std::path::PathBuf;
use std::sync::Arc;

use clap::ValueEnum;
use switchyard_inputs::load;
use switchyard_model::{PodNode, PodRecord};
use switchyard_scheduler::{PodOptions, PodPolicy, PodRun, Ties, TypicalPods, run_pods};
use switchyard_traces::{inflate, openb, shuffled};

use crate::exit::Exit;
use crate::failure::Failure;
use crate::open;
use crate::output::{Kind, Output};
use crate::show::{self, placements, pods_json, pods_table};

/// Results go to standard output, everything else to standard error.
#[derive(Debug, clap::Args)]
pub(crate) struct PodsArgs {
    /// Pod list (CSV), or `-` for standard input
    ///
    /// The columns are name, cpu_milli, memory_mib, num_gpu, gpu_milli and, optionally, gpu_spec.
    pub(crate) pods: PathBuf,

    /// Node list (CSV)
    ///
    /// The columns are sn, cpu_milli, memory_mib, gpu and model.
    #[arg(long, value_name = "NODES.csv")]
    pub(crate) nodes: PathBuf,

    /// Placement policy: random, dotprod, clustering, packing, bestfit or fgd
    #[arg(long, value_name = "NAME", value_parser = PodPolicy::named)]
    pub(crate) policy: PodPolicy,

    /// Resample the pods until they request FACTOR times the cluster's GPUs
    #[arg(long, value_name = "FACTOR", value_parser = switchyard_inputs::pod_input::demand)]
    pub(crate) demand: Option<f64>,

    /// Random seed for sampling, ordering, tie-breaking and the random policy
    #[arg(long, default_value_t = 42)]
    pub(crate) seed: u64,

    /// Order in which pods arrive [default: shuffled with --demand, otherwise file]
    #[arg(long, value_enum)]
    pub(crate) order: Option<OrderArg>,

    /// How to break ties between nodes [default: shuffled if the pods are shuffled, otherwise name]
    #[arg(long, value_enum)]
    pub(crate) ties: Option<TiesArg>,

    /// Print the results as JSON
    ///
    /// GPUs are in thousandths, and shares are percentages.
    #[arg(long)]
    pub(crate) json: bool,

    /// Write each pod's placement to a CSV file
    ///
    /// The columns are seq, pod, node, gpu_index, fragmented_gpu_milli, used_gpu_milli and reason.
    #[arg(long, value_name = "FILE.csv")]
    pub(crate) placements: Option<PathBuf>,
}

impl PodsArgs {
    pub(crate) fn order(&self) -> OrderArg {
        let by_demand = if self.demand.is_some() { OrderArg::Shuffled } else { OrderArg::File };
        self.order.unwrap_or(by_demand)
    }

    pub(crate) fn ties(&self) -> TiesArg {
        let by_order = if self.order() == OrderArg::Shuffled { TiesArg::Shuffled } else { TiesArg::Name };
        self.ties.unwrap_or(by_order)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum OrderArg {
    /// The order in the file
    File,
    /// Random order
    Shuffled,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum TiesArg {
    /// Pick the node that comes first in the file
    File,
    /// Pick the node whose name sorts first
    Name,
    /// Pick the first node in a random order that is fixed for the run
    Shuffled,
}

impl TiesArg {
    pub(crate) const fn rule(self) -> Ties {
        match self {
            TiesArg::File => Ties::AsGiven,
            TiesArg::Name => Ties::ByName,
            TiesArg::Shuffled => Ties::Shuffled,
        }
    }

    pub(crate) const fn name(self) -> &'static str {
        match self {
            TiesArg::File => "file",
            TiesArg::Name => "name",
            TiesArg::Shuffled => "shuffled",
        }
    }
}

/// The inputs of a pod placement run.
pub(crate) struct Setting {
    pub(crate) workload: String,
    pub(crate) nodes: Vec<PodNode>,
    /// The pods in arrival order.
    pub(crate) pods: Vec<PodRecord>,
}

pub(crate) fn run(args: &PodsArgs) -> Result<Exit, Failure> {
    let output = Output::named("--placements", args.placements.as_deref(), Kind::Placements)?;
    let name = open::name_of(&args.nodes);
    let nodes = load::reported(
        &name,
        openb::read_nodes(&name, &crate::session::new().open(&args.nodes)?.source.whole()?)?,
        &mut crate::session::new(),
    );
    let name = open::name_of(&args.pods);
    let original = load::reported(
        &name,
        openb::read_pods(&name, &crate::session::new().open(&args.pods)?.source.whole()?)?,
        &mut crate::session::new(),
    );

    let typical = Some(Arc::new(TypicalPods::of(&original)));
    let setting = Setting { workload: name, pods: incoming(args, original, &nodes)?, nodes };
    let options = PodOptions { seed: args.seed, ties: args.ties().rule(), typical };
    let run = run_pods(&setting.nodes, &setting.pods, args.policy, &options);
    say_not_scheduled(&setting, &run);
    if let Some(file) = &output {
        file.write(|out| placements::write(out, &setting, &run))?;
    }
    let page = if args.json {
        pods_json::page(args, &setting, &run)
    } else {
        pods_table::page(args, &setting, &run)
    };
    show::result(&page)?;
    Ok(if run.scheduled() == 0 { Exit::NoProgress } else { Exit::Ok })
}

/// Orders the pods and adjusts the list to the requested demand.
fn incoming(args: &PodsArgs, pods: Vec<PodRecord>, nodes: &[PodNode]) -> Result<Vec<PodRecord>, Failure> {
    let pods = match args.order() {
        OrderArg::File => pods,
        OrderArg::Shuffled => shuffled(&pods, args.seed),
    };
    let Some(demand) = args.demand else { return Ok(pods) };
    let capacity = nodes.iter().map(PodNode::total_gpu_milli).sum();
    Ok(inflate(&pods, capacity, demand, args.seed)?)
}

fn say_not_scheduled(setting: &Setting, run: &PodRun) {
    let mut refused = setting.pods.iter().zip(&run.outcomes).filter_map(|(pod, outcome)| {
        let reason = outcome.as_ref().err()?;
        Some((&pod.name, reason))
    });
    let Some((pod, reason)) = refused.next() else { return };
    let pods = match 1 + refused.count() {
        1 => "1 pod was not scheduled:".to_owned(),
        count => format!("{count} pods were not scheduled, including"),
    };
    show::say(&format!("{pods} {pod}: {reason} {}", reason.evidence()));
}
