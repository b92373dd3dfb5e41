//! An all-reduce among the GPUs of one node, on the cluster's hardware and optionally on another preset.

use switchyard_fabric::{Collective, Hardware};
use switchyard_model::JobId;
use switchyard_sim::World;

use super::placements::StepBar;

/// The size of the all-reduce that is timed, in GiB.
const GIB: u64 = 8;

#[derive(Clone, Debug, PartialEq)]
pub struct Interconnect {
    pub title: &'static str,
    pub gpus: u32,
    /// The number of NVSwitches, which is zero for PCIe.
    pub switches: u32,
    /// Whether the switches add up the data. Otherwise, the GPUs pass it around a ring.
    pub sums_in_switches: bool,
    pub method: &'static str,
    /// How long one all-reduce takes.
    pub secs: f64,
    pub timing: String,
    /// The job's training step, while it is running.
    pub step: Option<StepBar>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct AllReduceView {
    pub sides: Vec<Interconnect>,
}

impl AllReduceView {
    pub(super) fn of(job: JobId, versus: Option<&str>, world: &World) -> Self {
        let traffic = world.fabric().and_then(|fabric| fabric.traffic(job));
        let side = |hardware: Hardware| {
            let gpus = hardware.node.gpus;
            let secs = hardware.collective(Collective::AllReduce, GIB << 30, 1, gpus).time_us / 1e6;
            let sums_in_switches = hardware.interconnect.nvls_gb_per_s.is_some() && gpus > 4;
            Interconnect {
                title: if hardware.has_nvlink() { "With NVSwitches" } else { "Over PCIe" },
                gpus,
                switches: hardware.nvswitches(),
                sums_in_switches,
                method: if sums_in_switches {
                    "The switches add up the data and send back the sum."
                } else {
                    "The GPUs pass partial sums around a ring."
                },
                secs,
                timing: format!("All-reduce of {GIB} GiB: {:.0} ms", secs * 1e3),
                step: traffic
                    .as_ref()
                    .map(|traffic| StepBar::of(&hardware.best_step(&traffic.profile, traffic.gpus))),
            }
        };
        let own = world.fabric().map(|fabric| fabric.hardware().clone());
        AllReduceView { sides: own.into_iter().chain(versus.and_then(Hardware::preset)).map(side).collect() }
    }

    /// A text description for screen readers.
    pub fn description(&self) -> String {
        let sides = self.sides.iter().map(|side| {
            let step = side.step.as_ref().map(|step| format!(" A training step takes {}.", step.text));
            format!(" {}: {} {}.{}", side.title, side.method, side.timing, step.unwrap_or_default())
        });
        "The GPUs of one node exchanging data.".to_owned() + &sides.collect::<String>()
    }
}
