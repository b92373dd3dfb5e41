//! Random workloads under both topology plugins, with every discipline.

use std::collections::BTreeMap;
use std::sync::Arc;

use rand::RngExt;
use switchyard_model::{FleetSpec, JobSpec, Resources, Shape, SimDuration, SimTime, Site, Topology, stream};
use switchyard_scheduler::{Cluster, Family, PlacementRule, Policy, Scheduler};

use super::by_hand::policies;
use super::{NODE, racks, run, spec};

const BLOCK: u32 = 4;
const SEEDS: u64 = 12;

fn fleet(seed: u64) -> FleetSpec {
    let (mut fleet, mut topology) =
        (FleetSpec { racks_per_switch: 2, ..racks(4, BLOCK) }, Topology::default());
    topology.block_sizes = [vec![4], vec![4, 8, 16], vec![4, 16]][seed as usize % 3].clone();
    topology.weights = (0..16).map(|node| node * seed as u32 % 3).collect();
    fleet.topology = topology;
    fleet
}

/// Jobs that all fit on the idle cluster.
fn jobs(seed: u64, with_waits: bool) -> Vec<JobSpec> {
    let chance = &mut stream(seed, "jobs");
    let job = |id| {
        let segment = [0, 0, 1, 2, 4][chance.random_range(0..5)];
        let nodes =
            if segment == 0 { chance.random_range(1..=10) } else { segment * chance.random_range(1..=4) };
        let mut job = spec(id, nodes, 60 * chance.random_range(1..20));
        job.submit = SimTime::from_secs(60 * chance.random_range(0..40));
        if chance.random_bool(0.3) {
            job.shape = Shape::Nodes { nodes, per_node: Resources { cpus: 2, gpus: 2, ..NODE } };
        }
        job.terms.options.segment = Some(segment);
        job.terms.options.spread_segments = chance.random_bool(0.3);
        job.terms.options.switches = (with_waits && chance.random_bool(0.3)).then_some(1);
        job.terms.options.exclusive_topology = with_waits && chance.random_bool(0.1);
        job
    };
    (1..=25).map(job).collect()
}

#[test]
fn every_job_starts_and_keeps_to_its_blocks_or_switches() {
    for (seed, rule) in
        (0..SEEDS).flat_map(|seed| [(seed, PlacementRule::Block), (seed, PlacementRule::Tree)])
    {
        let jobs = jobs(seed, seed % 2 == 0);
        for policy in policies(rule) {
            let run = run(fleet(seed).build().unwrap(), Site::default(), &jobs, &policy);
            assert_eq!(run.spans.len(), jobs.len(), "seed {seed}, {}, {rule:?}", policy.name);
            for span in &run.spans {
                let job = &jobs[span.job.0 as usize - 1];
                let mut in_block = BTreeMap::new();
                span.placement
                    .unpack()
                    .nodes()
                    .for_each(|node| *in_block.entry(node.0 / BLOCK).or_insert(0) += 1);
                let (nodes, segment) = (job.shape.parts().0, job.terms.options.segment.unwrap());
                let is_kept = match rule {
                    PlacementRule::Tree if job.terms.options.switches.is_none() => true,
                    PlacementRule::Tree => {
                        in_block.len() == 1 || span.start >= job.submit + SimDuration::from_secs(300)
                    }
                    _ if segment > 0 && job.terms.options.spread_segments => {
                        in_block.values().all(|count| *count == segment)
                    }
                    _ if segment > 0 => in_block.values().all(|count| count % segment == 0),
                    _ if seed % 3 == 1 && nodes > 2 * BLOCK => true,
                    _ => in_block.len() as u32 == nodes.div_ceil(BLOCK),
                };
                assert!(is_kept, "seed {seed}, {}, {rule:?}: {job:?} got {in_block:?}", policy.name);
            }
        }
    }
}

/// A scheduler that gives no reasons skips passes and cycles, which must not change what starts.
#[test]
fn reasons_change_no_start() {
    for (seed, name) in
        (0..SEEDS).flat_map(|seed| Family::Topology.names().into_iter().map(move |name| (seed, name)))
    {
        let (policy, jobs) = (Policy::named(name).unwrap(), jobs(seed, seed % 2 == 0));
        let quick = run(fleet(seed).build().unwrap(), Site::default(), &jobs, &policy);
        let mut cluster = Cluster::new(Arc::new(fleet(seed).build().unwrap()));
        let (mut scheduler, mut starts) = (Scheduler::without_forecasts(policy), Vec::new());
        let mut next = jobs.iter().map(|job| job.submit).min();
        while let Some(now) = next {
            let ended: Vec<_> =
                cluster.running().filter(|job| job.expected_end == now).map(|job| job.spec.id).collect();
            for job in ended {
                cluster.finish(job, switchyard_model::Outcome::Completed).unwrap();
            }
            for job in jobs.iter().filter(|job| job.submit == now) {
                cluster.submit(Arc::new(job.clone()), now).unwrap();
            }
            for start in scheduler.plan(&cluster, now).starts {
                starts.push((start.job, now, start.placement.clone()));
                cluster.start(start.job, start.placement, now).unwrap();
            }
            let events =
                jobs.iter().map(|job| job.submit).chain(cluster.running().map(|job| job.expected_end));
            next = events.filter(|at| *at > now).chain(scheduler.wake_at(&cluster, now)).min();
        }
        let skipping: Vec<_> =
            quick.spans.iter().map(|span| (span.job, span.start, span.placement.unpack())).collect();
        assert_eq!(skipping, starts, "seed {seed}, {name}");
    }
}
