//! Resource requests as PBS Pro and Torque write them.

use crate::sacct::values::Tres;
use switchyard_text::sheet::number;

/// Whether the text is a PBS resource request, rather than a number or one of Slurm's lists.
pub(super) fn is_request(text: &str) -> bool {
    ["ncpus=", "ngpus=", "ppn=", "select=", "nodes=", ":gpus=", ":mem="]
        .iter()
        .any(|part| text.contains(part))
}

/// The totals of `2:ncpus=64:ngpus=4+1:ncpus=8`, `nodes=2:ppn=8` or `ncpus=8,mem=16gb`. Each chunk counts as a node.
pub(super) fn resources(text: &str) -> Option<Tres> {
    let (mut of_chunks, mut of_job) = (Tres::default(), Tres::default());
    for item in text.split(',').map(str::trim) {
        let (name, value) = item.split_once('=').unwrap_or(("select", item));
        match name {
            "select" | "nodes" | "neednodes" => of_chunks = chunks(value)?,
            "walltime" | "cput" | "place" => {}
            _ if item.contains(':') => of_chunks = chunks(item)?,
            _ => set(&mut of_job, name, value)?,
        }
    }
    Some(Tres {
        cpus: of_job.cpus.or(of_chunks.cpus),
        gpus: of_job.gpus.or(of_chunks.gpus),
        memory_mib: of_job.memory_mib.or(of_chunks.memory_mib),
        ..of_chunks
    })
}

fn chunks(text: &str) -> Option<Tres> {
    let mut total = Tres::default();
    for chunk in text.split('+') {
        // Torque may name a host instead of a count.
        let count: u64 = chunk.split(':').next()?.parse().unwrap_or(1);
        let mut each = Tres::default();
        for (name, value) in chunk.split(':').filter_map(|part| part.split_once('=')) {
            set(&mut each, name, value)?;
        }
        for (sum, amount) in [
            (&mut total.nodes, Some(1)),
            (&mut total.cpus, each.cpus),
            (&mut total.gpus, each.gpus),
            (&mut total.memory_mib, each.memory_mib),
        ] {
            if let Some(amount) = amount {
                *sum = Some(sum.unwrap_or(0).saturating_add(amount.saturating_mul(count)));
            }
        }
    }
    Some(total)
}

fn set(tres: &mut Tres, name: &str, value: &str) -> Option<()> {
    match name {
        "ncpus" | "ppn" | "procs" => tres.cpus = Some(value.parse().ok()?),
        "ngpus" | "gpus" => tres.gpus = Some(value.parse().ok()?),
        "mem" => {
            let (amount, mib) =
                number::memory(value).or_else(|| Some((value, number::mebibytes_in("b")?)))?;
            tres.memory_mib = Some(libm::ceil(amount.parse::<f64>().ok()? * mib) as u64);
        }
        _ => {}
    }
    Some(())
}
