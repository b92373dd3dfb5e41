//! Measures how each policy scales, by running the same load for ten times as long. In `long_queue`, jobs arrive
//! faster than they finish, so the queue gets ten times as long too. That should take at most 15 times the time.
//!
//! `cargo bench -p scheduler-benchmarks --bench growth`
#![allow(missing_docs, clippy::unwrap_used)]

mod common;

use std::sync::Arc;

use criterion::{BenchmarkId, Criterion, Throughput, criterion_group, criterion_main};
use switchyard_model::{FleetSpec, Resources};
use switchyard_scheduler::{Family, Policy, ReplayOptions, replay};

/// The number of jobs in the shorter of the two runs.
const JOBS: u64 = 2_000;

fn growth(criterion: &mut Criterion) {
    let fleet = common::steady_fleet();
    let mut group = criterion.benchmark_group("growth");
    group.sample_size(10);
    for policy in Family::WholeJobs.names() {
        let named = Policy::named(policy).unwrap();
        for jobs in [JOBS, 10 * JOBS] {
            let workload = common::steady(jobs);
            group.throughput(Throughput::Elements(jobs));
            group.bench_with_input(BenchmarkId::new(policy, jobs), &workload, |bencher, workload| {
                bencher
                    .iter(|| replay(Arc::clone(&fleet), workload, &named, ReplayOptions::default()).unwrap());
            });
        }
    }
    group.finish();
}

fn long_queue(criterion: &mut Criterion) {
    let fleet = Arc::new(FleetSpec::uniform("one", 1, Resources::cpus(1)).build().unwrap());
    let mut group = criterion.benchmark_group("long_queue");
    group.sample_size(10);
    for policy in ["fcfs", "srtf", "rr", "priority"] {
        let named = Policy::named(policy).unwrap();
        for jobs in [JOBS, 10 * JOBS] {
            group.throughput(Throughput::Elements(jobs));
            group.bench_with_input(
                BenchmarkId::new(policy, jobs),
                &common::overload(jobs),
                |bencher, workload| {
                    bencher.iter(|| {
                        replay(Arc::clone(&fleet), workload, &named, ReplayOptions::default()).unwrap()
                    });
                },
            );
        }
    }
    group.finish();
}

criterion_group!(benches, growth, long_queue);
criterion_main!(benches);
