//! `nvidia-smi`: the GPUs of a node and what runs on them, in the layouts of driver 550.

use std::fmt::Write as _;

use switchyard_actions::intent::Intent;
use switchyard_model::{GpuFault, Node};
use switchyard_sim::Command;
use switchyard_sim::operations::validator::Probe;
use switchyard_sim::operations::{Fault, FaultKind, GPU_MEMORY_MIB, GpuReading};

use super::Host;
use crate::context::Context;
use crate::options::Options;
use crate::{Printed, refuse};

pub(super) const OPTIONS: &str = "-d --display=SECTIONS, --format=csv[,noheader][,nounits], -i --id=GPU, -L --list-gpus, -q --query, \
    --query-gpu=FIELDS, -r --gpu-reset";
const SECTIONS: [&str; 8] =
    ["PERFORMANCE", "MEMORY", "UTILIZATION", "ECC", "ROW_REMAPPER", "TEMPERATURE", "POWER", "CLOCK"];
const FIELDS: &str = "index name pci.bus_id utilization.gpu memory.used memory.total power.draw temperature.gpu clocks.sm \
    ecc.errors.corrected.volatile.total ecc.errors.uncorrected.volatile.total clocks_event_reasons.hw_slowdown pcie.link.width.current";

type Gpus = [(u32, GpuReading)];

/// Where a GPU is on the bus.
fn address(slot: u32) -> String {
    format!("00000000:{:02X}:00.0", slot + 1)
}

fn model(node: &Node) -> &str {
    node.gpu_model.as_deref().unwrap_or("NVIDIA H100 80GB HBM3")
}

pub(super) fn nvidia_smi(context: &Context<'_>, host: Host<'_>, options: &Options<'_>) -> Printed {
    let node = host.node("nvidia-smi")?;
    if let Some(word) = options.operands.first() {
        return refuse!("ERROR: Option {word} is not recognized.\nSupported options: {OPTIONS}");
    }
    let only = options.value("-i").map(|slot| options.number(slot)).transpose()?;
    let (mut gpus, mut out) = (Vec::new(), String::new());
    for slot in (0..node.capacity.gpus).filter(|slot| only.is_none_or(|only| only == *slot as usize)) {
        match context.world.probe_gpu(node.id, slot) {
            Probe::Read(gpu) => gpus.push((slot, gpu)),
            Probe::Absent if only.is_some() => {}
            Probe::Absent => {
                _ = writeln!(
                    out,
                    "Unable to determine the device handle for GPU {}: Unknown Error",
                    address(slot)
                );
            }
            Probe::Unreadable => return context.hang(),
        }
    }
    if gpus.is_empty() {
        return refuse!("{out}No devices were found");
    }
    out += &match options.list("--query-gpu") {
        _ if options.has("-r") && only.is_none() => {
            return refuse!("Specify which GPU to reset: nvidia-smi --gpu-reset -i GPU");
        }
        _ if options.has("-r") => reset(context, node, gpus[0].0),
        _ if options.has("-L") => {
            gpus.iter().map(|(slot, _)| format!("GPU {slot}: {}\n", model(node))).collect()
        }
        Some(fields) => csv(node, &gpus, &fields, &options.list("--format").unwrap_or_default())?,
        None if options.has("-q") => {
            details(context, node, &gpus, &options.list("-d").unwrap_or(SECTIONS.to_vec()))?
        }
        None if options.has("-d") => return refuse!("Invalid combination of input arguments: -d needs -q."),
        None => table(node, &gpus),
    };
    Ok(out)
}

fn reset(context: &Context<'_>, node: &Node, gpu: u32) -> String {
    let world = context.world;
    let mut pending = Fault::new(FaultKind::GpuRemapPending);
    (pending.node, pending.gpu) = (Some(node.id), Some(gpu));
    // Resetting one that works changes nothing here.
    if world
        .agents()
        .get(node.id.index())
        .is_some_and(|agent| agent.gpus().of(gpu) == Some(GpuFault::MemoryError))
    {
        context.send(Intent::Do(Command::ResetGpu { node: node.id, gpu }));
    } else if world.operations().has(&pending) {
        context.send(Intent::Do(Command::Repair(pending)));
    }
    format!("GPU {} was successfully reset.\nAll done.\n", address(gpu))
}

const fn active(is: bool) -> &'static str {
    if is { "Active" } else { "Not Active" }
}

const fn yes(is: bool) -> &'static str {
    if is { "Yes" } else { "No" }
}

fn csv(node: &Node, gpus: &Gpus, fields: &[&str], format: &[&str]) -> Printed {
    if !format.contains(&"csv") {
        return refuse!("\"--format=\" switch is missing. Add --format=csv.");
    }
    let (mut head, mut out) = (Vec::new(), String::new());
    for (slot, gpu) in gpus {
        let mut row = Vec::new();
        head.clear();
        for field in fields {
            let (value, unit): (&dyn std::fmt::Display, _) = match *field {
                "index" => (slot, ""),
                "name" => (&model(node), ""),
                "pci.bus_id" => (&address(*slot), ""),
                "utilization.gpu" => (&gpu.utilisation, "%"),
                "memory.used" => (&gpu.memory_mib, "MiB"),
                "memory.total" => (&GPU_MEMORY_MIB, "MiB"),
                "power.draw" => (&format!("{}.00", gpu.watts), "W"),
                "temperature.gpu" => (&gpu.celsius, ""),
                "clocks.sm" | "clocks.current.sm" => (&gpu.clock_mhz, "MHz"),
                "ecc.errors.corrected.volatile.total" => (&gpu.corrected, ""),
                "ecc.errors.uncorrected.volatile.total" => {
                    (&(gpu.uncorrectable_sram + gpu.uncorrectable_dram), "")
                }
                "clocks_event_reasons.hw_slowdown" => (&active(gpu.hardware_slowdown), ""),
                "pcie.link.width.current" => (if gpu.narrow_link { &8 } else { &16 }, ""),
                _ => {
                    return refuse!(
                        "Field \"{field}\" is not a valid field to query.\nSupported fields: {FIELDS}"
                    );
                }
            };
            // The header spells out a field that was requested by its short name.
            let name = if *field == "clocks.sm" { "clocks.current.sm" } else { field };
            head.push(if unit.is_empty() { name.to_owned() } else { format!("{name} [{unit}]") });
            row.push(if unit.is_empty() || format.contains(&"nounits") {
                value.to_string()
            } else {
                format!("{value} {unit}")
            });
        }
        out += &(row.join(", ") + "\n");
    }
    Ok(if format.contains(&"noheader") { out } else { format!("{}\n{out}", head.join(", ")) })
}

/// Lines of `name:value`, each indented by as many levels as it has spaces.
fn section(name: &str, gpu: &GpuReading) -> Option<String> {
    let GpuReading { corrected, uncorrectable_sram: sram, uncorrectable_dram: dram, memory_mib, .. } = *gpu;
    Some(match &*name.to_ascii_uppercase() {
        "PERFORMANCE" => format!(
            " Performance State:P0\n Clocks Event Reasons\n  Idle:{}\n  HW Slowdown:{}\n  SW Thermal Slowdown:{}\n",
            active(gpu.process.is_none()),
            active(gpu.hardware_slowdown),
            active(gpu.software_slowdown)
        ),
        "MEMORY" => format!(
            " FB Memory Usage\n  Total:{GPU_MEMORY_MIB} MiB\n  Used:{memory_mib} MiB\n  Free:{} MiB\n",
            GPU_MEMORY_MIB - memory_mib
        ),
        "UTILIZATION" => format!(" Utilization\n  Gpu:{} %\n", gpu.utilisation),
        "ECC" => format!(
            " ECC Errors\n  Volatile\n   SRAM Correctable:0\n   SRAM Uncorrectable:{sram}\n   DRAM Correctable:{corrected}\n   DRAM Uncorrectable:{dram}\n"
        ),
        "ROW_REMAPPER" => format!(
            " Remapped Rows\n  Correctable Error:0\n  Uncorrectable Error:{}\n  Pending:{}\n  Remapping Failure Occurred:{}\n",
            gpu.remapped_rows,
            yes(gpu.remap_pending),
            yes(gpu.remap_failed)
        ),
        "TEMPERATURE" => format!(" Temperature\n  GPU Current Temp:{} C\n", gpu.celsius),
        "POWER" => {
            format!(" GPU Power Readings\n  Power Draw:{}.00 W\n  Current Power Limit:700.00 W\n", gpu.watts)
        }
        "CLOCK" => format!(" Clocks\n  SM:{} MHz\n", gpu.clock_mhz),
        _ => return None,
    })
}

fn details(context: &Context<'_>, node: &Node, gpus: &Gpus, sections: &[&str]) -> Printed {
    let (now, count) = (context.calendar.in_words(context.now), node.capacity.gpus);
    let mut out = format!(
        "\n==============NVSMI LOG==============\n\n{:42}: {now}\n{:42}: 550.90.07\n\n{:42}: {count}\n",
        "Timestamp", "Driver Version", "Attached GPUs"
    );
    for (slot, gpu) in gpus {
        let _ = writeln!(out, "GPU {}", address(*slot));
        for name in sections {
            let Some(lines) = section(name, gpu) else {
                return refuse!(
                    "Failed to parse --display/-d flags\nSupported sections: {}",
                    SECTIONS.join(",")
                );
            };
            for line in lines.lines() {
                let indented = "    ".repeat(line.len() - line.trim_start().len()) + line.trim_start();
                let _ = match indented.split_once(':') {
                    Some((name, value)) => writeln!(out, "{name:42}: {value}"),
                    None => writeln!(out, "{indented}"),
                };
            }
        }
        out.push('\n');
    }
    Ok(out)
}

fn table(node: &Node, gpus: &Gpus) -> String {
    let (rule, [left, middle, right]) = ("-".repeat(89), [41, 24, 22].map(|width| "-".repeat(width)));
    let columns = format!("{left}+{middle}+{right}");
    let mut out = format!(
        "+{rule}+\n| NVIDIA-SMI 550.90.07              Driver Version: 550.90.07      CUDA Version: 12.4     |\n|{columns}+\n\
         | GPU  Name                 Persistence-M | Bus-Id          Disp.A | Volatile Uncorr. ECC |\n\
         | Fan  Temp   Perf          Pwr:Usage/Cap |           Memory-Usage | GPU-Util  Compute M. |\n|{}|\n",
        columns.replace('-', "=")
    );
    let mut processes = String::new();
    for (slot, gpu) in gpus {
        let GpuReading { celsius, watts, memory_mib, utilisation, .. } = gpu;
        let _ = write!(
            out,
            "| {slot:>3}  {:<30.30} On  |   {} Off | {:>20} |\n\
             | N/A  {celsius:>3}C    P0 {watts:>14}W /  700W | {memory_mib:>7}MiB /  {GPU_MEMORY_MIB}MiB | {utilisation:>6}%      Default |\n+{columns}+\n",
            model(node),
            address(*slot),
            gpu.uncorrectable_sram + gpu.uncorrectable_dram
        );
        if let Some(job) = gpu.process {
            let (pid, name) = (20_000 + job.0 % 4_000 * 8 + u64::from(*slot), format!("/jobs/{job}/python"));
            let _ = writeln!(
                processes,
                "| {slot:>4}   N/A  N/A {pid:>9}      C   {name:<42} {memory_mib:>6}MiB |"
            );
        }
    }
    if processes.is_empty() {
        processes = format!("|  {:87}|\n", "No running processes found");
    }
    format!(
        "{out}\n+{rule}+\n| {:88}|\n|  GPU   GI   CI        PID   Type   Process name                              GPU Memory |\n|{}|\n{processes}+{rule}+\n",
        "Processes:",
        "=".repeat(89)
    )
}
