//! `sbatch` and `srun`: a test job, and a test of the way from the controller to a node.

use switchyard_actions::intent::Intent;
use switchyard_model::{SimDuration, slurm_time};
use switchyard_sim::Command;
use switchyard_sim::operations::FaultKind;

use super::context::Context;
use super::node::NodeRow;
use super::options::Options;
use super::remote::Host;
use super::{Complaint, Printed, refuse};

pub(super) const SBATCH_OPTIONS: &str = "-N --nodes=COUNT, -t --time=TIME, --wrap=COMMAND";
pub(super) const SRUN_OPTIONS: &str = "-N --nodes=1, -w --nodelist=NODES";

/// A job of whole nodes. It runs for a second, or as long as its `sleep`.
pub(super) fn sbatch(context: &Context<'_>, options: &Options<'_>) -> Printed {
    let Some(command) = options.value("--wrap") else {
        return refuse!(
            "sbatch: this terminal has no job scripts. Use sbatch --wrap hostname or sbatch --wrap 'sleep 600'."
        );
    };
    let (world, failed) = (context.world, "sbatch: error: Batch job submission failed");
    let nodes = options.number(options.value("-N").unwrap_or("1"))?;
    let secs = options.number(command.strip_prefix("sleep ").unwrap_or("1"))?;
    let runs = SimDuration::from_secs(secs.clamp(1, 30 * 86_400) as u64);
    let limit = match options.value("-t") {
        Some(text) => slurm_time(text).ok_or_else(|| options.invalid("time", text))?,
        None => runs + SimDuration::from_secs(60),
    };
    context.controller(failed)?;
    if !(1..=world.agents().len()).contains(&nodes) {
        return refuse!("{failed}: Node count specification invalid");
    }
    if !(SimDuration::from_secs(1)..=SimDuration::from_secs(365 * 86_400)).contains(&limit) {
        return refuse!("{failed}: Requested time limit is invalid (missing or exceeds some limit)");
    }
    if world.storage_is_read_only() {
        return refuse!("{failed}: I/O error writing script/environment to file");
    }
    context.send(Intent::Do(Command::Submit { nodes: nodes as u32, runs, limit }));
    if world.jobs().last().is_some_and(|job| job.spec.submit > world.now()) {
        context.warn("(Lower job IDs are reserved for the simulated workload.)");
    }
    Ok(format!("Submitted batch job {}\n", world.next_job_id()))
}

/// It takes no time and leaves no job.
pub(super) fn srun(context: &Context<'_>, options: &Options<'_>) -> Printed {
    if options.operands != ["hostname"] || options.value("-N").is_some_and(|count| count != "1") {
        return refuse!("srun: this terminal only supports: srun [-w NODE] hostname");
    }
    let failed = "srun: error: Unable to allocate resources";
    context.controller(failed)?;
    let wanted = options.value("-w").map(|list| context.nodes(list)).transpose();
    let wanted = wanted.map_err(|_| Complaint(format!("{failed}: Invalid node name specified")))?;
    let mut rows = NodeRow::all(context.world);
    rows.retain(|row| {
        !row.is_out() && !row.silent && wanted.as_ref().is_none_or(|nodes| nodes.contains(&row.node.id))
    });
    let Some(row) = rows.first() else {
        return refuse!("srun: Required node not available (down, drained or reserved)");
    };
    let (name, failed) = (&row.node.name, "srun: error: Application launch failed");
    if !Host::Node(row.node).is_reachable(context) {
        return refuse!(
            "srun: error: Task launch failed on node {name}: Communication connection failure\n{failed}"
        );
    }
    if context.lasted(FaultKind::StaleKeys, None).is_some() {
        return refuse!(
            "srun: error: Task launch failed on node {name}: Protocol authentication error\n{failed}"
        );
    }
    Ok(format!("{name}\n"))
}
