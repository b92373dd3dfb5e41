//! The replay of pods against the published rows of k8s-gpu-scheduler-lab, and against recordings of kube-scheduler 1.34.3.
#![allow(clippy::unwrap_used, clippy::panic, clippy::print_stderr)]

mod by_hand;
mod failures;
mod published;
mod recorded_scores;
mod recorded_traces;
mod world;

use switchyard_engine::metric::Metric;
use switchyard_engine::runner::Wanted;
use switchyard_engine::trial::Trial;
use switchyard_kube::Profile;
use switchyard_model::FleetSpec;
use switchyard_runs::replay::{jobs_of, replay};
use switchyard_runs::replicate::reseeded;
use switchyard_scheduler::metrics::{MetricsOptions, Sample};
use switchyard_scheduler::{Discipline, Policy, ReplayOptions};
use switchyard_traces::kubernetes::PodTrace;
use switchyard_workload::Workload;
use switchyard_workload::generate::k8s_lab;

/// The lab's profile `default` or `light`, with seed 0.
fn trace(profile: &str, fleet: &FleetSpec) -> PodTrace {
    let jobs = if profile == "light" { k8s_lab(300, 0, 45.0) } else { k8s_lab(800, 0, 12.0) };
    PodTrace::of_jobs(&Workload::new(profile, jobs), fleet.build().unwrap()).unwrap()
}

/// A policy as `compare --policies` spells it. `own` replaces the profile of kube-scheduler.
fn policy(spelling: &str, own: Option<Profile>) -> Policy {
    let mut parts = spelling.split('+');
    let mut policy = Policy::named(parts.next().unwrap()).unwrap();
    policy.discipline = own.map_or(policy.discipline, Discipline::KubeScheduler);
    for (key, value) in parts.map(|part| part.split_once('=').unwrap()) {
        policy.set(key, value).unwrap();
    }
    policy
}

/// Runs `repeats` times as `compare` does, and returns a function that looks up each sample by its published key.
fn measure(
    trace: &PodTrace,
    name: &str,
    own: Option<Profile>,
    repeats: u32,
) -> impl Fn(&str) -> Sample + use<> {
    let workload = jobs_of(trace);
    let trial = |repeat| {
        let policy = reseeded(&policy(name, own), 0, repeat);
        let replayed =
            replay(&trace.fleet, &workload, Some(trace), &policy, ReplayOptions::default()).unwrap();
        let wanted = Wanted { packing: true, ..Wanted::default() };
        wanted.trial(&replayed, &trace.fleet, &workload.jobs, MetricsOptions::default())
    };
    let trials: Vec<Trial> = (0..repeats).map(trial).collect();
    // The published makespan and utilization count from time 0, and ours from the first submission.
    let lead_secs = workload.jobs[0].spec.submit.as_secs_f64();
    move |key| {
        let value = |trial: &Trial| {
            let makespan = Metric::Makespan.of(trial)?;
            match key {
                "makespan_h" => Some((makespan + lead_secs) / 3600.0),
                "utilisation" => {
                    Some(Metric::EffectiveGpuUtilization.of(trial)? * makespan / (makespan + lead_secs))
                }
                _ => Metric::ALL.iter().find(|metric| metric.key() == key).unwrap().of(trial),
            }
        };
        Sample::of(&trials.iter().filter_map(value).collect::<Vec<_>>())
    }
}
