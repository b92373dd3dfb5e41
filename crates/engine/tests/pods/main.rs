//! The replay of pods against the published rows of k8s-gpu-scheduler-lab, and against recordings of kube-scheduler 1.34.3.
#![allow(clippy::unwrap_used, clippy::panic, clippy::print_stderr)]

mod by_hand;
mod failures;
mod published;
mod recorded_scores;
mod recorded_traces;
mod world;

use switchyard_kube::Profile;
use switchyard_model::FleetSpec;
use switchyard_report::legacy::configuration::Configuration;
use switchyard_report::legacy::figures;
use switchyard_scheduler::metrics::Sample;
use switchyard_workload::Workload;
use switchyard_workload::generate::k8s_lab;
use switchyard_workload::kubernetes::PodTrace;

/// The lab's profile `default` or `light`, with seed 0.
fn trace(profile: &str, fleet: &FleetSpec) -> PodTrace {
    let jobs = if profile == "light" { k8s_lab(300, 0, 45.0) } else { k8s_lab(800, 0, 12.0) };
    PodTrace::of_jobs(&Workload::new(profile, jobs), fleet.build().unwrap()).unwrap()
}

/// Runs `repeats` times, and returns a function that looks up each metric's sample by key.
fn measure(
    trace: &PodTrace,
    name: &str,
    own: Option<Profile>,
    repeats: u32,
) -> impl Fn(&str) -> Sample + use<> {
    let configuration = Configuration::parse(name, own).unwrap();
    let runs: Vec<_> = (0..repeats)
        .map(|repeat| figures::values(trace, &configuration.run(trace, 0, repeat).unwrap()))
        .collect();
    move |key| {
        let place = figures::figures().position(|figure| figure.key == key).unwrap();
        Sample::of(&runs.iter().filter_map(|values| values[place]).collect::<Vec<_>>())
    }
}
