//! The replay of the KTH log by each discipline; of a generated workload of the same size if the log is missing.
//!
//! `cargo bench -p switchyard-scheduler --bench replay`. docs/validation.md says where to put the log.
#![allow(missing_docs, clippy::unwrap_used, clippy::print_stderr)]

mod common;

use std::sync::Arc;

use criterion::{Criterion, Throughput, criterion_group, criterion_main};
use switchyard_model::FleetSpec;
use switchyard_scheduler::{Policy, ReplayOptions, replay};
use switchyard_test_data::{trace_bytes, traces_folder};
use switchyard_workload::{ReadOptions, read};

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

criterion_group!(benches, replays);
criterion_main!(benches);
