//! How large the job of a row is.

use switchyard_model::{Resources, Shape};
use switchyard_text::ReadError;
use switchyard_text::sheet::Notes;
use switchyard_text::sheet::heading::is_among;
use switchyard_workload::ChangeKind;

use super::job::TableRow;
use super::names::Meaning;
use super::scope::Scope;
use super::{slurm, values};
use crate::sacct::values::{self as sacct, Per, gres_gpus};

/// The job's shape, or `None` if it has zero nodes or tasks.
pub(super) fn shape(
    row: &TableRow<'_>,
    remarks: &mut Vec<ChangeKind>,
    notes: &mut Notes,
) -> Result<Option<Shape>, ReadError> {
    let count = |meaning| Ok::<_, ReadError>(row.count(meaning)?.map(u64::from));
    let mut rounded_up = |meaning| {
        count(meaning).or_else(|error| {
            let is_part =
                |amount: &f64| *amount > 0.0 && *amount < 1e6 && !has_three_decimals(row.text(meaning));
            // Kubernetes writes half a CPU as 500m.
            let thousandths = row.text(meaning).strip_suffix('m').and_then(|text| text.parse::<u32>().ok());
            let amount = thousandths.map(|amount| f64::from(amount) / 1000.0);
            let amount = amount.or_else(|| row.text(meaning).parse().ok()).filter(is_part).ok_or(error)?;
            notes.add(super::FRACTIONS, row.line, row.text(meaning));
            Ok::<_, ReadError>(Some(amount.ceil() as u64))
        })
    };
    let [own_procs, own_cpus, own_gpus] = [Meaning::Procs, Meaning::Cpus, Meaning::Gpus].map(&mut rounded_up);
    let tres =
        row.read(Meaning::Tres, "resources like cpu=8,mem=4000M,node=1", values::tres)?.unwrap_or_default();
    let (mut nodes, tasks) = (count(Meaning::Nodes)?.or(tres.nodes), count(Meaning::Tasks)?);
    let [of_cpus, of_gpus, of_memory] = row.columns.scopes;
    let scoped_memory = slurm::scoped_memory(row.text(Meaning::MemoryMib));
    let is_per_node =
        row.columns.has_gres && of_gpus == Scope::Part && gres_gpus(row.text(Meaning::Gpus)).is_some()
            || scoped_memory.is_some_and(|memory| memory.per == Per::Node);
    if nodes.is_none() && is_per_node {
        remarks.push(ChangeKind::NodesUnknown);
        nodes = Some(1);
    }
    let total = |amount: Option<u64>, scope| {
        let parts = match scope {
            Scope::Part => nodes.or(tasks),
            Scope::Task => tasks.or(nodes),
            Scope::Job => None,
        };
        amount.map(|amount| amount.saturating_mul(parts.unwrap_or(1)))
    };
    let procs = tres.cpus.or(own_procs?);
    let cpus = total(own_cpus?, of_cpus);
    if cpus.is_some() && (procs.is_some() && procs != cpus || nodes.is_some() && tasks > cpus) {
        notes.add(
            "two columns give different processor counts; the larger one is used",
            row.line,
            row.text(Meaning::Cpus),
        );
    }
    let cpus = cpus.max(procs).max(nodes.and(tasks));
    let gpus = own_gpus.or_else(|error| match row.text(Meaning::Gpus) {
        // A trailing `+` means that sacct has cut off the count.
        text if text.ends_with('+') => Err(error),
        text => gres_gpus(text).or(row.columns.has_gres.then_some(0)).map(Some).ok_or(error),
    })?;
    let of_site = || values::site_resources(row.text(Meaning::Tres));
    let by_id = of_site().filter(|(id, _)| row.columns.gpu_ids.contains(id)).map(|(_, amount)| amount);
    let gpus = tres.gpus.or(by_id.reduce(u64::saturating_add)).or(total(gpus, of_gpus));
    let is_whole = nodes.is_some() && cpus.is_none() && gpus.is_none();
    // Slurm leaves a list of resources empty if the job has none, but an empty count may be a missing value.
    if gpus.is_none() && !is_whole && row.columns.has(Meaning::Gpus) && !row.columns.has_gres {
        notes.add("the GPU count is empty, so the job has no GPUs", row.line, "");
    }
    let gpus = gpus.unwrap_or(0);
    if gpus == 0 && of_site().any(|(_, amount)| amount > 0) {
        let sentence = "a TRES ID above 1000 is ignored, so the job has no GPUs; if that ID counts GPUs, replace it \
             with gres/gpu in the file, or convert it with --columns gpu_tres=ID";
        notes.add(sentence, row.line, row.text(Meaning::Tres));
    }
    let mebibytes = |text: &str| values::count(text).or_else(|| Some(sacct::memory(text)?.mib));
    let memory = row.read(Meaning::MemoryMib, "memory in MiB, or with a unit like 16G", mebibytes)?;
    let memory = match scoped_memory.map(|memory| memory.per) {
        Some(Per::Cpu) => memory.map(|each| each.saturating_mul(cpus.or(tasks).or(nodes).unwrap_or(1))),
        Some(_) => total(memory, Scope::Part),
        None => total(memory, of_memory),
    };
    let memory_mib = tres.memory_mib.or(memory).unwrap_or(0);
    let given = nodes.or(tasks);
    let parts = given
        .or(Some(gpus).filter(|gpus| *gpus > 0))
        .or(cpus)
        .unwrap_or(row.columns.has(Meaning::Gpus).into());
    if parts == 0 {
        return Ok(None);
    }
    if is_whole {
        remarks.push(ChangeKind::WholeNodes);
    } else if cpus.is_none() && (gpus > 0 || nodes.is_some()) {
        remarks.push(ChangeKind::ProcessorsUnknown);
    }
    let cpus = cpus.filter(|cpus| *cpus > 0 || given.is_some()).unwrap_or(parts);
    if given.or(procs).is_some() && (cpus % parts > 0 || gpus % parts > 0) {
        remarks.push(ChangeKind::UnevenNodes);
    }
    let small = |amount: u64| u32::try_from(amount).unwrap_or(u32::MAX);
    let each = Resources {
        cpus: small(cpus.div_ceil(parts)),
        gpus: small(gpus.div_ceil(parts)),
        memory_mib: memory_mib.div_ceil(parts),
    };
    Ok(Some(match nodes {
        Some(_) => Shape::Nodes { nodes: small(parts), per_node: each },
        None => Shape::Tasks { tasks: small(parts), per_task: each },
    }))
}

/// Whether the row gives GPUs but no layout. A converted table has such a job's GPUs as tasks, and marks the job.
pub(super) fn wants_fewest_nodes(row: &TableRow<'_>, shape: &Shape) -> bool {
    matches!(shape, Shape::Tasks { per_task, .. } if per_task.gpus > 0)
        && (row.text(Meaning::Tasks).is_empty() || is_among(row.text(Meaning::FewestNodes), "true yes 1"))
}

/// `1.024` may as well be a thousand and twenty-four.
fn has_three_decimals(text: &str) -> bool {
    text.split_once('.').is_some_and(|(whole, decimals)| whole != "0" && decimals.len() == 3)
}
