//! A sketch of a planned cluster: its racks, with the first jobs on them.

use switchyard_actions::accounts::Accounts;
use switchyard_engine::what_if::words::{amount, rounded};
use switchyard_format::count;
use switchyard_model::{Fleet, Job};
use switchyard_runs::cluster::Cluster;
use switchyard_settings::mix::Mix;

/// The jobs that are submitted within this time are drawn.
const FIRST_SECS: f64 = 180.0;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Preview {
    /// Each rack's nodes from the bottom up, and for each GPU the color of its job's account if it is busy.
    pub racks: Vec<Vec<Vec<Option<u8>>>>,
    /// A few totals, each with what it is.
    pub facts: Vec<(String, &'static str)>,
}

impl Preview {
    pub(super) fn of(cluster: &Cluster, fleet: &Fleet, mix: Option<&Mix>, seed: u64) -> Preview {
        // A node without GPUs is drawn as one cell.
        let mut nodes: Vec<Vec<Option<u8>>> =
            fleet.nodes().iter().map(|node| vec![None; node.capacity.gpus.max(1) as usize]).collect();
        let jobs = mix
            .and_then(|mix| mix.generate(&cluster.pool().ok()?, seed).ok())
            .map_or_else(Vec::new, |workload| workload.jobs);
        let in_service = nodes.len().saturating_sub(cluster.conditions.reliability.spares as usize);
        place(&jobs, &mut nodes[..in_service]);
        let racks = fleet
            .racks()
            .iter()
            .map(|rack| rack.nodes.iter().map(|node| std::mem::take(&mut nodes[node.index()])).collect());
        Preview { racks: racks.collect(), facts: facts(cluster, fleet) }
    }
}

/// Places the jobs by first fit, which is close enough for a sketch.
fn place(jobs: &[Job], nodes: &mut [Vec<Option<u8>>]) {
    let accounts = Accounts::of(jobs);
    let mut free: Vec<usize> = nodes.iter().map(Vec::len).collect();
    for job in jobs.iter().take_while(|job| job.spec.submit.as_secs_f64() <= FIRST_SECS) {
        let (parts, each) = job.spec.shape.parts();
        let gpus = each.gpus.max(1) as usize;
        let chosen: Vec<usize> =
            (0..nodes.len()).filter(|node| free[*node] >= gpus).take(parts as usize).collect();
        for node in chosen.iter().filter(|_| chosen.len() == parts as usize) {
            let first = nodes[*node].len() - free[*node];
            nodes[*node][first..first + gpus].fill(Some(accounts.number(&job.spec.account)));
            free[*node] -= gpus;
        }
    }
}

fn facts(cluster: &Cluster, fleet: &Fleet) -> Vec<(String, &'static str)> {
    let (all, nodes) = (fleet.capacity(), cluster.nodes());
    let mut facts =
        vec![(if all.gpus > 0 { count(all.gpus, "GPU") } else { count(all.cpus, "CPU") }, "in total")];
    if let Some(hardware) = &cluster.conditions.hardware {
        let gpus = f64::from(all.gpus);
        facts.push((format!("{} PFLOP/s", amount(gpus * hardware.gpu.tflops / 1e3)), "peak BF16"));
        let watts = f64::from(nodes) * hardware.node_watts(hardware.node.gpus.into());
        facts.push((format!("{} kW", amount(watts / 1e3)), "peak power, estimated"));
    }
    let reliability = &cluster.conditions.reliability;
    facts.extend(
        reliability.mean_time_to_failure(nodes).map(|time| (rounded(time.as_secs_f64()), "between failures")),
    );
    facts
}
