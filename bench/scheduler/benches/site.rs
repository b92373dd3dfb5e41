//! Slurm's schedulers on the 407 nodes of `slurm.conf`, and conservative backfill with a queue that keeps growing.
//!
//! `cargo bench -p scheduler-benchmarks --bench site`
#![allow(missing_docs, clippy::unwrap_used)]

use std::sync::Arc;

use criterion::{Criterion, criterion_group, criterion_main};
use switchyard_model::{FleetSpec, Resources};
use switchyard_scheduler::{Policy, ReplayOptions, SlurmSettings, replay};
use switchyard_site::slurm_conf::SlurmConf;
use switchyard_workload::generate::Poisson;

fn slurm_conf(criterion: &mut Criterion) {
    let conf = SlurmConf::read("slurm.conf", include_str!("slurm.conf"), &mut |_| unreachable!()).unwrap();
    let fleet = Arc::new(conf.fleet().unwrap().build().unwrap());
    let site = Arc::new(conf.site(&fleet).0);
    let mut settings = SlurmSettings::default();
    for setting in &conf.settings {
        settings.set(setting.key, &setting.value).unwrap();
    }
    let mut policy = settings.policy().unwrap();
    let procs = fleet.nodes().iter().map(|node| node.capacity.cpus).sum();
    let jobs = Poisson { load: 0.85, ..Poisson::on(procs) }.jobs(20_000, 0);
    for plan_on in ["will_run", "first_free"] {
        policy.set("plan_on", plan_on).unwrap();
        let options = || ReplayOptions { site: Arc::clone(&site), ..ReplayOptions::default() };
        criterion.bench_function(plan_on, |bencher| {
            bencher.iter(|| replay(Arc::clone(&fleet), &jobs, &policy, options()).unwrap());
        });
    }
}

fn long_queue(criterion: &mut Criterion) {
    let fleet = Arc::new(FleetSpec::uniform("overloaded", 1, Resources::cpus(256)).build().unwrap());
    let jobs = Poisson { load: 1.2, ..Poisson::on(256) }.jobs(30_000, 0);
    let policy = Policy::named("conservative").unwrap();
    criterion.bench_function("conservative", |bencher| {
        bencher.iter(|| replay(Arc::clone(&fleet), &jobs, &policy, ReplayOptions::default()).unwrap());
    });
}

criterion_group!(name = benches; config = Criterion::default().sample_size(10); targets = slurm_conf, long_queue);
criterion_main!(benches);
