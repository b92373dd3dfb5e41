//! The options of `sbatch` that size a job: nodes, tasks, GPUs, CPUs and memory.

use std::sync::Arc;

use switchyard_actions::requests::spread_gpus;
use switchyard_sim::ListedJob;

use super::{FAILED, NO_SUCH_NODES, terms};
use crate::context::Context;
use crate::options::Options;
use crate::{Complaint, refuse};

const INVALID_GRES: &str = "Invalid generic resource (gres) specification";

/// What a number of GPUs applies to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Per {
    Job,
    Node,
    Task,
}

pub(super) fn read(
    context: &Context<'_>,
    options: &Options<'_>,
    job: &mut ListedJob,
) -> Result<(), Complaint> {
    let nodes = options.number_of("-N")?;
    if nodes.is_some_and(|nodes| !(1..=context.world.agents().len()).contains(&nodes)) {
        return refuse!("{FAILED}: Node count specification invalid");
    }
    let tasks = options.count("-n", "number of tasks")?;
    let tasks_per_node = options.count("--ntasks-per-node", "number of tasks")?;
    let nodes =
        nodes.map(|nodes| nodes as u32).or(tasks.zip(tasks_per_node).map(|(all, each)| all.div_ceil(each)));
    let (gpus, cpus) = (gpus(context, options, job)?, options.count("-c", "number of CPUs")?);
    let memory = options.parsed("--mem", "memory size", mebibytes)?;
    // As in Slurm, zero asks for all of a node's memory.
    let largest = context.largest_node(&terms::partition(context, job).name);
    job.memory_mib = memory.map(|mib| if mib == 0 { largest.memory_mib } else { mib });

    // Tasks may go anywhere unless something is requested per node.
    let is_per_node = nodes.is_some() || job.memory_mib.is_some() || !job.resources.is_empty();
    match (gpus, tasks) {
        (Some((Per::Job, gpus)), _) => match nodes {
            None => spread_gpus(job, gpus, most_gpus(context, job)),
            Some(nodes) if gpus < nodes => {
                return refuse!("{FAILED}: {INVALID_GRES}\n(Each node needs at least one GPU.)");
            }
            Some(nodes) if !gpus.is_multiple_of(nodes) => {
                return refuse!(
                    "sbatch: this terminal needs the same number of GPUs on each node. Make --gpus a multiple of --nodes."
                );
            }
            Some(nodes) => (job.nodes, job.gpus) = (nodes, Some(gpus / nodes)),
        },
        (None | Some((Per::Task, _)), Some(tasks)) if !is_per_node => job.tasks = tasks,
        _ => job.nodes = nodes.unwrap_or(1),
    }
    let tasks_each = match job.nodes {
        0 => 1,
        nodes => tasks_per_node.or(tasks.map(|tasks| tasks.div_ceil(nodes))).unwrap_or(1),
    };
    match gpus {
        Some((Per::Node, gpus)) => job.gpus = Some(gpus),
        Some((Per::Task, gpus)) => job.gpus = Some(gpus.saturating_mul(tasks_each)),
        _ => {}
    }
    // Otherwise, the job gets CPUs in proportion to its GPUs.
    if cpus.is_some() || gpus.is_none() && (tasks.is_some() || tasks_per_node.is_some()) {
        job.cpus = Some(cpus.unwrap_or(1).saturating_mul(tasks_each));
    }
    if job.memory_mib.is_some_and(|mib| mib > largest.memory_mib) {
        return refuse!(
            "sbatch: error: Memory specification can not be satisfied\n{FAILED}: {NO_SUCH_NODES}"
        );
    }
    if job.cpus.is_some_and(|cpus| cpus > largest.cpus) {
        return refuse!("sbatch: error: CPU count per node can not be satisfied\n{FAILED}: {NO_SUCH_NODES}");
    }
    job.segment = options.count("--segment", "segment size")?;
    match job.segment {
        Some(segment) if segment < job.nodes && !job.nodes.is_multiple_of(segment) => refuse!(
            "sbatch: fatal: --segment={segment} does not fit the job size ({}): node count must be evenly divisible by segment size",
            job.nodes
        ),
        _ => Ok(()),
    }
}

/// Reads the four ways to ask for GPUs. It also sets the job's GPU model and its other generic resources.
fn gpus(
    context: &Context<'_>,
    options: &Options<'_>,
    job: &mut ListedJob,
) -> Result<Option<(Per, u32)>, Complaint> {
    let invalid = |why: &str| Complaint::new(format!("sbatch: error: {INVALID_GRES}\n({why})"));
    let fleet = context.world.fleet();
    let mut requests = Vec::new();
    for item in options.list("--gres").unwrap_or_default() {
        let (name, count) = split_count(item.strip_prefix("gres/").unwrap_or(item));
        match name.split_once(':').unwrap_or((name, "")) {
            ("gpu", model) => requests.push((Per::Node, model, count)),
            _ if fleet.nodes().iter().any(|node| fleet.resources(node.id).get(name) > 0) => {
                job.resources.add(name, count.into());
            }
            _ => return Err(invalid(&format!("No node has a resource named {name}."))),
        }
    }
    for (key, per) in [("-G", Per::Job), ("--gpus-per-node", Per::Node), ("--gpus-per-task", Per::Task)] {
        if let Some(text) = options.value(key) {
            let (model, count) = text.rsplit_once(':').unwrap_or(("", text));
            requests.push((per, model, count.parse().map_err(|_| options.invalid("number of GPUs", text))?));
        }
    }
    let (per, model, count) = match *requests {
        [] => return Ok(None),
        [request] => request,
        _ => {
            return refuse!(
                "sbatch: this terminal accepts only one GPU option: --gpus, --gpus-per-node, --gpus-per-task or --gres."
            );
        }
    };
    if count == 0 || per == Per::Task && !options.has("-n") && !options.has("--ntasks-per-node") {
        return Err(invalid(if count == 0 {
            "Request at least one GPU."
        } else {
            "--gpus-per-task needs --ntasks."
        }));
    }
    if !model.is_empty() {
        let models = gpu_models(context);
        let known =
            models.iter().find(|known| known.eq_ignore_ascii_case(model)).ok_or_else(|| match &*models {
                [] => invalid("This cluster doesn't define GPU models, so omit the model name."),
                _ => invalid(&format!("The GPU models are {}.", models.join(", "))),
            })?;
        job.gpu_model = Some(Arc::clone(known));
    }
    Ok(Some((per, count)))
}

/// Splits `gpu:a100:2` into `gpu:a100` and 2. The count defaults to 1.
fn split_count(item: &str) -> (&str, u32) {
    item.rsplit_once(':').and_then(|(name, count)| Some((name, count.parse().ok()?))).unwrap_or((item, 1))
}

/// All GPU models and MIG profiles of the cluster.
fn gpu_models(context: &Context<'_>) -> Vec<Arc<str>> {
    let fleet = context.world.fleet();
    let mut models: Vec<Arc<str>> = Vec::new();
    for node in fleet.nodes() {
        let named = fleet.resources(node.id).gpu_models().map(|(model, _)| model);
        for model in named.chain(node.gpu_model.as_deref()) {
            if models.iter().all(|known| **known != *model) {
                models.push(model.into());
            }
        }
    }
    models
}

/// The most GPUs of the job's model on a node of its partition.
fn most_gpus(context: &Context<'_>, job: &ListedJob) -> u32 {
    let (fleet, models) = (context.world.fleet(), job.gpu_model.as_slice());
    let nodes = context.nodes_of(terms::partition(context, job));
    let most = nodes.into_iter().map(|node| fleet.gpus_of_models(node, models).len()).max().unwrap_or(0);
    // MIG instances count as GPUs in the fleet, but a job without a model means whole ones.
    context
        .world
        .fabric()
        .filter(|_| models.is_empty())
        .map_or(most, |fabric| most.min(fabric.hardware().node.gpus))
}

/// `500`, `64G` or `1TB`. A bare number is in MiB.
fn mebibytes(text: &str) -> Option<u64> {
    let (number, unit) =
        text.split_at(text.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(text.len()));
    let number = u64::from(number.parse::<u32>().ok()?);
    match unit.to_ascii_uppercase().trim_end_matches('B') {
        "K" => Some(number.div_ceil(1_024)),
        "" | "M" => Some(number),
        "G" => Some(number << 10),
        "T" => Some(number << 20),
        _ => None,
    }
}
