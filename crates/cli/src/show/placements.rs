//! Where each pod went, as a CSV table.
//!
//! Pods are listed in arrival order. GPUs are numbered from 0 and joined by `-`. The fragmented and used
//! amounts are cluster totals after the pod is placed. A pod with no node has a reason.

use std::io;

use switchyard_model::GpuSet;
use switchyard_scheduler::PodRun;
use switchyard_traces::csv_row;

use crate::commands::pods::Setting;

pub(crate) const HEADER: &str = "seq,pod,node,gpu_index,fragmented_gpu_milli,used_gpu_milli,reason";

pub(crate) fn write(out: &mut dyn io::Write, setting: &Setting, run: &PodRun) -> io::Result<()> {
    writeln!(out, "{HEADER}")?;
    let results = run.outcomes.iter().zip(&run.steps);
    for (seq, (pod, (outcome, step))) in setting.pods.iter().zip(results).enumerate() {
        let (node, gpus, reason) = match outcome {
            Ok(placement) => {
                let node = setting.nodes.get(placement.node as usize).map_or("", |node| &*node.name);
                (node, slots(placement.gpus), "")
            }
            Err(reason) => ("", String::new(), reason.code()),
        };
        let fragmented = format!("{:.2}", step.fragmented_gpu_milli);
        let used = step.used_gpu_milli.to_string();
        writeln!(
            out,
            "{}",
            csv_row([&*seq.to_string(), &pod.name, node, &gpus, &fragmented, &used, reason])
        )?;
    }
    Ok(())
}

fn slots(gpus: GpuSet) -> String {
    gpus.slots().map(|slot| slot.to_string()).collect::<Vec<_>>().join("-")
}
