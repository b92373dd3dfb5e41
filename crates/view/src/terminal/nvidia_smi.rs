//! `ssh NODE nvidia-smi`: the GPUs of a node and what runs on them, as its driver knows.

use std::fmt::Write as _;

use switchyard_model::{GpuFault, JobId, Node};
use switchyard_sim::{Agent, Command, Endpoint};

use super::context::Context;
use super::options::Options;
use super::{Complaint, Printed};
use crate::intent::Intent;

/// Where a GPU is on the bus.
fn address(slot: u32) -> String {
    format!("{:08X}:{:02X}:00.0", 0, slot + 1)
}

pub(super) fn ssh(context: &Context<'_>, options: &Options<'_>) -> Printed {
    let usage = || Complaint("usage: ssh NAME nvidia-smi [--gpu-reset -i GPU]\n".to_owned());
    let world = context.world;
    let (name, reset) = match (&*options.operands, options.has("-r"), options.value("-i")) {
        ([name, "nvidia-smi"], false, None) => (name, None),
        ([name, "nvidia-smi"], true, Some(gpu)) => (name, Some(gpu.parse::<u32>().map_err(|_| usage())?)),
        _ => return Err(usage()),
    };
    let node = world.fleet().nodes().iter().find(|node| *node.name == **name).ok_or_else(|| {
        Complaint(format!("ssh: Could not resolve hostname {name}: Name or service not known\n"))
    })?;
    let agent = world.agents().get(node.id.index()).filter(|agent| agent.is_up());
    let cut = world.network().is_cut(Endpoint::Login, Endpoint::Node(node.id));
    let Some(agent) = agent.filter(|_| !cut) else {
        return Err(Complaint(format!("ssh: connect to host {name} port 22: No route to host\n")));
    };
    match reset {
        Some(gpu) => reset_gpu(context, node, agent, gpu),
        None => Ok(table(node, agent)),
    }
}

fn reset_gpu(context: &Context<'_>, node: &Node, agent: &Agent, gpu: u32) -> Printed {
    if gpu >= node.capacity.gpus || agent.gpus().of(gpu) == Some(GpuFault::OffBus) {
        return Err(Complaint("No devices were found\n".to_owned()));
    }
    let text = format!("GPU {} was successfully reset.\nAll done.\n", address(gpu));
    let command = Command::ResetGpu { node: node.id, gpu };
    // Resetting one that works changes nothing here.
    if agent.gpus().of(gpu).is_some() {
        context.send(Intent::Do(command));
    }
    Ok(text)
}

fn table(node: &Node, agent: &Agent) -> String {
    let faults = agent.gpus();
    let there: Vec<u32> =
        (0..node.capacity.gpus).filter(|slot| faults.of(*slot) != Some(GpuFault::OffBus)).collect();
    let mut out = String::new();
    for slot in faults.with(GpuFault::OffBus).slots() {
        // Writing to a string never fails.
        let at = address(slot);
        let _ = writeln!(out, "Unable to determine the device handle for GPU {at}: Unknown Error");
    }
    if there.is_empty() {
        return out + "No devices were found\n";
    }
    let job_on = |slot: u32| -> Option<JobId> {
        let part = agent.running().find(|part| part.share.gpus.slots().any(|used| used == slot))?;
        Some(part.job)
    };
    let model = node.gpu_model.as_deref().unwrap_or("GPU");
    let (rule, thick) = ("-".repeat(41), "=".repeat(41));
    // The last column is the volatile count of uncorrectable ECC errors.
    let _ = write!(
        out,
        "+{rule}+\n| {:>3}  {:<16} {:>8} {:>8} |\n|{thick}|\n",
        "GPU", "Name", "GPU-Util", "Unc. ECC"
    );
    for &slot in &there {
        let (load, errors) = match (faults.of(slot), job_on(slot)) {
            (Some(_), _) => ("ERR!", 1),
            (None, Some(_)) => ("100%", 0),
            (None, None) => ("0%", 0),
        };
        let _ = writeln!(out, "| {slot:>3}  {model:<16.16} {load:>8} {errors:>8} |");
    }
    let _ = write!(
        out,
        "+{rule}+\n\n+{rule}+\n| Processes:{:30}|\n| {:>3}  {:<34} |\n|{thick}|\n",
        "", "GPU", "Job"
    );
    let busy: Vec<_> = there.iter().filter_map(|slot| Some((slot, job_on(*slot)?))).collect();
    for (slot, job) in &busy {
        let _ = writeln!(out, "| {slot:>3}  {:<34} |", job.0);
    }
    if busy.is_empty() {
        let _ = writeln!(out, "|  {:<39}|", "No running processes found");
    }
    let _ = writeln!(out, "+{rule}+");
    out
}
