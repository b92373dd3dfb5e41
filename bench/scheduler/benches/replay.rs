//! The replay of the KTH log by each discipline; of a generated workload of the same size if the log is missing. Also a
//! replay on modeled hardware.
//!
//! `cargo bench -p scheduler-benchmarks --bench replay`. docs/evidence/validation.md says where to put the log.
#![allow(missing_docs, clippy::unwrap_used, clippy::print_stderr)]

mod common;

use std::sync::Arc;

use criterion::{Criterion, Throughput, criterion_group, criterion_main};
use switchyard_fabric::{Hardware, Profiles};
use switchyard_model::{FleetSpec, SimTime};
use switchyard_scheduler::{Conditions, Policy, ReplayOptions, StepwiseReplay, replay};
use switchyard_test_data::{trace_bytes, traces_folder};
use switchyard_traces::{ReadOptions, read};
use switchyard_workload::generate::yard;

const KTH: &str = "KTH-SP2-1996-2.1-cln.swf";

fn replays(criterion: &mut Criterion) {
    let (name, fleet, jobs) = if traces_folder().join(KTH).exists() {
        let (log, _) = read(KTH, &trace_bytes(KTH), &ReadOptions::default()).unwrap();
        ("replay/kth", Arc::new(FleetSpec::processors(100).build().unwrap()), log.jobs)
    } else {
        eprintln!("Skipped replay/kth: it needs {KTH} in {}.", traces_folder().display());
        ("replay/generated", common::steady_fleet(), common::steady(28_476))
    };
    let mut group = criterion.benchmark_group(name);
    group.sample_size(10).throughput(Throughput::Elements(jobs.len() as u64));
    for policy in ["fcfs", "easy", "easy-machine"] {
        let named = Policy::named(policy).unwrap();
        group.bench_function(policy, |bencher| {
            bencher.iter(|| replay(Arc::clone(&fleet), &jobs, &named, ReplayOptions::default()).unwrap());
        });
    }
    group.finish();
}

/// 28,000 jobs on 1,024 GPUs: without hardware, with profiles, and with profiles on uplinks that jobs have to share.
fn replays_on_hardware(criterion: &mut Criterion) {
    let hardware = Hardware::preset("dgx-h100").unwrap();
    let fleet = Arc::new(hardware.fleet(128).unwrap().build().unwrap());
    let mut jobs = yard(28_000, 1);
    // The generator is tuned for a quarter of these GPUs.
    for spec in jobs.iter_mut().map(|job| Arc::make_mut(&mut job.spec)) {
        spec.submit = SimTime::from_micros(spec.submit.as_micros() / 4);
    }
    let policy = Policy::named("easy-machine").unwrap();
    let oversubscribed = hardware.with_oversubscription(8.0).unwrap();
    let mut group = criterion.benchmark_group("replay/hardware");
    group.sample_size(10).throughput(Throughput::Elements(jobs.len() as u64));
    for (name, hardware) in
        [("none", None), ("profiles", Some(hardware)), ("oversubscribed", Some(oversubscribed))]
    {
        let mut conditions = Conditions::default();
        (conditions.hardware, conditions.profiles) = (hardware, Profiles::mixed());
        group.bench_function(name, |bencher| {
            bencher.iter(|| {
                let (fleet, options) = (Arc::clone(&fleet), ReplayOptions::default());
                let mut replay = StepwiseReplay::under(fleet, &jobs, &policy, options, &conditions).unwrap();
                while replay.advance(SimTime::MAX).unwrap() {}
                replay.finish()
            });
        });
    }
    group.finish();
}

criterion_group!(benches, replays, replays_on_hardware);
criterion_main!(benches);
