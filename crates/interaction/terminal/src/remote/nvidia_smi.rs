//! `nvidia-smi`: the GPUs of a node and what runs on them, in the layouts of driver 550.

use std::fmt::Write as _;

use switchyard_controls::intent::Intent;
use switchyard_model::{GpuFault, Node};
use switchyard_sim::Command;
use switchyard_sim::operations::validator::Probe;
use switchyard_sim::operations::{Fault, FaultKind, GPU_MEMORY_MIB, GpuReading, Target};

use super::Host;
use super::gpu_wiring::Wiring;
use crate::context::Context;
use crate::options::Options;
use crate::{Printed, refuse};

pub(super) const OPTIONS: &str = "-d --display=SECTIONS, --format=csv[,noheader][,nounits], -i --id=GPU, -L --list-gpus, -q --query, \
    --query-gpu=FIELDS, -r --gpu-reset";
const SECTIONS: [&str; 8] =
    ["PERFORMANCE", "MEMORY", "UTILIZATION", "ECC", "ROW_REMAPPER", "TEMPERATURE", "POWER", "CLOCK"];
const FIELDS: &str = "index name pci.bus_id utilization.gpu memory.used memory.total power.draw temperature.gpu clocks.sm \
    ecc.errors.corrected.volatile.total ecc.errors.uncorrected.volatile.total clocks_event_reasons.hw_slowdown pcie.link.width.current \
    driver_version mig.mode.current";

type Gpus = [(u32, GpuReading)];
type MigMode<'a> = &'a dyn Fn(u32) -> &'static str;

/// A GPU's PCI bus address.
fn address(slot: u32) -> String {
    format!("00000000:{:02X}:00.0", slot + 1)
}

/// The GPUs that a node has.
#[derive(Clone, Copy)]
struct Model<'a> {
    name: &'a str,
    count: u32,
    memory_mib: u32,
    watts: u32,
    /// The versions of the driver and of CUDA.
    driver: [&'static str; 2],
    has_mig: bool,
}

impl<'a> Model<'a> {
    /// The GPU model that the simulation's raw readings are based on.
    const H100: Model<'static> = Model {
        name: "NVIDIA H100 80GB HBM3",
        count: 0,
        memory_mib: GPU_MEMORY_MIB,
        watts: 700,
        driver: ["550.90.07", "12.4"],
        has_mig: true,
    };

    fn of(context: &Context<'a>, node: &'a Node) -> Self {
        let Some(hardware) = context.world.fabric().map(switchyard_fabric::Fabric::hardware) else {
            let name = node.gpu_model.as_deref().unwrap_or(Self::H100.name);
            return Model { name, count: node.capacity.gpus, ..Self::H100 };
        };
        Model {
            name: &hardware.gpu.product,
            count: hardware.node.gpus.min(node.capacity.gpus),
            // The driver reports a little less than the nominal size.
            memory_mib: (u64::from(GPU_MEMORY_MIB) * u64::from(hardware.gpu.memory_gb) / 80) as u32,
            watts: hardware.gpu.watts as u32,
            driver: if hardware.gpu.is_blackwell() { ["580.95.05", "13.0"] } else { Self::H100.driver },
            has_mig: hardware.gpu.mig,
        }
    }

    fn mig_mode(self, context: &Context<'_>, node: &Node, gpu: u32) -> &'static str {
        let devices = context.world.fabric().map_or(&[][..], |fabric| fabric.devices(node.id));
        match devices.iter().any(|device| device.gpu == gpu && device.mig.is_some()) {
            true => "Enabled",
            false if self.has_mig => "Disabled",
            false => "N/A",
        }
    }

    /// A reading with its memory and power in proportion to this model's.
    fn scale(self, mut gpu: GpuReading) -> GpuReading {
        let scale =
            |value: u32, own: u32, usual: u32| (u64::from(value) * u64::from(own) / u64::from(usual)) as u32;
        gpu.memory_mib = scale(gpu.memory_mib, self.memory_mib, Self::H100.memory_mib);
        gpu.watts = scale(gpu.watts, self.watts, Self::H100.watts);
        gpu
    }
}

/// Reads a physical GPU. One that is divided by MIG is read through its first busy instance.
fn probe(context: &Context<'_>, node: &Node, gpu: u32) -> Probe {
    let world = context.world;
    let Some(fabric) = world.fabric() else { return world.probe_gpu(node.id, gpu) };
    let probes = fabric.units_of(node.id, gpu).slots().map(|unit| world.probe_gpu(node.id, unit));
    probes
        .min_by_key(|probe| !matches!(probe, Probe::Read(GpuReading { process: Some(_), .. })))
        .unwrap_or(Probe::Absent)
}

pub(super) fn nvidia_smi(context: &Context<'_>, host: Host<'_>, options: &Options<'_>) -> Printed {
    let node = host.node("nvidia-smi")?;
    if let Some(word) = options.operands.first() {
        return refuse!("ERROR: Option {word} is not recognized.\nSupported options: {OPTIONS}");
    }
    let only = options.number_of("-i")?;
    let (mut gpus, mut out) = (Vec::new(), String::new());
    let model = Model::of(context, node);
    for slot in (0..model.count).filter(|slot| only.is_none_or(|only| only == *slot as usize)) {
        match probe(context, node, slot) {
            Probe::Read(gpu) => gpus.push((slot, model.scale(gpu))),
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
    let mig_mode = |gpu| model.mig_mode(context, node, gpu);
    out += &match options.list("--query-gpu") {
        _ if options.has("-r") && only.is_none() => {
            return refuse!("Specify which GPU to reset: nvidia-smi --gpu-reset -i GPU");
        }
        _ if options.has("-r") => reset(context, node, gpus[0].0),
        _ if options.has("-L") => {
            let line = |slot| match context.world.fabric() {
                Some(fabric) => Wiring { fabric, node }.listing(slot),
                None => format!("GPU {slot}: {}\n", model.name),
            };
            gpus.iter().map(|(slot, _)| line(*slot)).collect()
        }
        Some(fields) => csv(model, &gpus, &mig_mode, &fields, &options.list("--format").unwrap_or_default())?,
        None if options.has("-q") => {
            details(context, model, &gpus, &options.list("-d").unwrap_or(SECTIONS.to_vec()))?
        }
        None if options.has("-d") => return refuse!("Invalid combination of input arguments: -d needs -q."),
        None => table(model, &gpus, &mig_mode),
    };
    Ok(out)
}

fn reset(context: &Context<'_>, node: &Node, gpu: u32) -> String {
    let world = context.world;
    let unit = world.fabric().and_then(|fabric| fabric.units_of(node.id, gpu).slots().next()).unwrap_or(gpu);
    let pending = Fault { kind: FaultKind::GpuRemapPending, target: Target::Gpu(node.id, unit) };
    // Resetting a healthy GPU has no effect in the simulation.
    if world
        .agents()
        .get(node.id.index())
        .is_some_and(|agent| agent.gpus().of(unit) == Some(GpuFault::MemoryError))
    {
        context.send(Intent::Do(Command::ResetGpu { node: node.id, gpu: unit }));
    } else if world.all_faults().has(&pending) {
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

fn csv(model: Model<'_>, gpus: &Gpus, mig_mode: MigMode<'_>, fields: &[&str], format: &[&str]) -> Printed {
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
                "name" => (&model.name, ""),
                "pci.bus_id" => (&address(*slot), ""),
                "driver_version" => (&model.driver[0], ""),
                "mig.mode.current" => (&mig_mode(*slot).replace("N/A", "[N/A]"), ""),
                "utilization.gpu" => (&gpu.utilisation, "%"),
                "memory.used" => (&gpu.memory_mib, "MiB"),
                "memory.total" => (&model.memory_mib, "MiB"),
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

/// One section of `nvidia-smi -q` as `name:value` lines. Each leading space is one level of indentation.
fn section(name: &str, model: Model<'_>, gpu: &GpuReading) -> Option<String> {
    let GpuReading { corrected, uncorrectable_sram: sram, uncorrectable_dram: dram, memory_mib, .. } = *gpu;
    Some(match &*name.to_ascii_uppercase() {
        "PERFORMANCE" => format!(
            " Performance State:P0\n Clocks Event Reasons\n  Idle:{}\n  HW Slowdown:{}\n  SW Thermal Slowdown:{}\n",
            active(gpu.process.is_none()),
            active(gpu.hardware_slowdown),
            active(gpu.software_slowdown)
        ),
        "MEMORY" => format!(
            " FB Memory Usage\n  Total:{} MiB\n  Used:{memory_mib} MiB\n  Free:{} MiB\n",
            model.memory_mib,
            model.memory_mib - memory_mib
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
            format!(
                " GPU Power Readings\n  Power Draw:{}.00 W\n  Current Power Limit:{}.00 W\n",
                gpu.watts, model.watts
            )
        }
        "CLOCK" => format!(" Clocks\n  SM:{} MHz\n", gpu.clock_mhz),
        _ => return None,
    })
}

fn details(context: &Context<'_>, model: Model<'_>, gpus: &Gpus, sections: &[&str]) -> Printed {
    let (now, count) = (context.calendar.in_words(context.now), model.count);
    let [driver, _] = model.driver;
    let mut out = format!(
        "\n==============NVSMI LOG==============\n\n{:42}: {now}\n{:42}: {driver}\n\n{:42}: {count}\n",
        "Timestamp", "Driver Version", "Attached GPUs"
    );
    for (slot, gpu) in gpus {
        let _ = writeln!(out, "GPU {}", address(*slot));
        for name in sections {
            let Some(lines) = section(name, model, gpu) else {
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

fn table(model: Model<'_>, gpus: &Gpus, mig_mode: MigMode<'_>) -> String {
    let [driver, cuda] = model.driver;
    let (rule, [left, middle, right]) = ("-".repeat(89), [41, 24, 22].map(|width| "-".repeat(width)));
    let columns = format!("{left}+{middle}+{right}");
    let mut out = format!(
        "+{rule}+\n| NVIDIA-SMI {driver}              Driver Version: {driver}      CUDA Version: {cuda}     |\n|{columns}+\n\
         | GPU  Name                 Persistence-M | Bus-Id          Disp.A | Volatile Uncorr. ECC |\n\
         | Fan  Temp   Perf          Pwr:Usage/Cap |           Memory-Usage | GPU-Util  Compute M. |\n\
         |{:41}|{:24}|               MIG M. |\n|{}|\n",
        "",
        "",
        columns.replace('-', "=")
    );
    let (cap, total, mut processes) = (model.watts, model.memory_mib, String::new());
    for (slot, gpu) in gpus {
        let GpuReading { celsius, watts, memory_mib, utilisation, .. } = gpu;
        let (mode, blank) = (mig_mode(*slot), "");
        // The driver doesn't measure the utilization of a divided GPU.
        let load = if mode == "Enabled" { "N/A".to_owned() } else { format!("{utilisation}%") };
        let _ = write!(
            out,
            "| {slot:>3}  {:<30.30} On  |   {} Off | {:>20} |\n\
             | N/A  {celsius:>3}C    P0 {watts:>14}W / {cap:>4}W | {memory_mib:>7}MiB / {total:>6}MiB | {load:>7}      Default |\n\
             |{blank:41}|{blank:24}| {mode:>20} |\n+{columns}+\n",
            model.name,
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
