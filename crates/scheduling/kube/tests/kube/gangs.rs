//! Jobs whose pods wait for each other.

use std::assert_matches;

use proptest::prelude::*;
use switchyard_kube::{GangEvent, Gangs, KubeScheduler, Profile};
use switchyard_model::{JobId, SimDuration, SimTime};

use crate::{at, node, pod};

fn gangs(nodes: usize, pops_from_backoff: bool) -> Gangs {
    Gangs::new(KubeScheduler::new(
        Profile { pops_from_backoff, ..Profile::default() },
        vec![node("n", 8); nodes],
    ))
}

#[test]
fn a_deadlock_ends_when_one_job_starts_over() {
    let mut gangs = gangs(2, true);
    for (job, patience) in [(0, 60), (1, 600)] {
        let pods = vec![(pod(8, 0), Some((job, SimTime::ZERO))), (pod(8, 0), None)];
        gangs.add(JobId(job.into()), pods, SimDuration::from_secs(patience), SimTime::ZERO);
    }
    assert_eq!(gangs.next_at(), Some(at(60.0)));
    let events: Vec<_> = std::iter::from_fn(|| gangs.next_before(SimTime::MAX)).collect();
    let complete = GangEvent::Bound { job: JobId(1), pod: 1, node: 0, is_complete: true };
    assert_eq!(events, [(at(60.0), GangEvent::Restarted { job: JobId(0) }), (at(60.0), complete)]);
}

#[test]
fn a_job_that_is_restarted_three_times_waits_until_it_fits() {
    let mut gangs = gangs(2, true);
    gangs.add(JobId(0), vec![(pod(8, 0), Some((0, SimTime::ZERO)))], SimDuration::MAX, SimTime::ZERO);
    gangs.add(JobId(1), vec![(pod(8, 0), None); 2], SimDuration::from_secs(60), SimTime::ZERO);
    let events = std::iter::from_fn(|| gangs.next_before(at(1000.0)));
    assert_eq!(events.filter(|(_, event)| matches!(event, GangEvent::Restarted { .. })).count(), 3);
    assert!(gangs.is_suspended(JobId(1)));
    gangs.remove(JobId(0), at(1000.0));
    let last = std::iter::from_fn(|| gangs.next_before(SimTime::MAX)).last();
    assert_matches!(last, Some((_, GangEvent::Bound { is_complete: true, .. })));
}

proptest! {
    /// Sleeping until `next_at` misses no event, and no node is overcommitted.
    #[test]
    fn the_next_event_is_foreseen(
        pops in any::<bool>(),
        steps in prop::collection::vec((0u64..3_000_000, 0u64..8, 0usize..4, 1u64..=8, 0i32..2), 1..60),
    ) {
        let (mut gangs, mut now) = (gangs(3, pops), SimTime::ZERO);
        let (mut held, mut sizes) = (Vec::<(JobId, u32)>::new(), [0; 8]);
        for (gap, job, pods, gpus, priority) in steps {
            now += SimDuration::from_micros(gap * gap / 1_000_000);
            loop {
                let foreseen = gangs.next_at().filter(|at| *at < now);
                let event = gangs.next_before(now);
                prop_assert_eq!(event.map(|(at, _)| at), foreseen);
                match event {
                    Some((_, GangEvent::Bound { job, node, .. })) => {
                        held.push((job, node));
                        let taken = held.iter().filter(|(_, other)| *other == node).map(|(job, _)| sizes[job.0 as usize]);
                        prop_assert!(taken.sum::<u64>() <= 8);
                    }
                    Some((_, GangEvent::Restarted { job })) => held.retain(|(other, _)| *other != job),
                    None => break,
                }
            }
            held.retain(|(other, _)| other.0 != job);
            sizes[job as usize] = gpus;
            gangs.add(JobId(job), vec![(pod(gpus, priority), None); pods], SimDuration::from_secs(20), now);
        }
    }
}

#[test]
fn tasks_go_into_pods_that_fit_the_cluster() {
    use switchyard_model::{Resources, Shape};
    let nodes = [(Resources::cpus(64), 1), (Resources::cpus(96), 2)];
    let sizes = |tasks| -> Vec<u32> {
        switchyard_kube::pod_sizes(Shape::Tasks { tasks, per_task: Resources::cpus(1) }, &nodes)
            .map(|pod| pod.cpus)
            .collect()
    };
    assert_eq!(sizes(150), [64, 64, 22]);
    assert_eq!(sizes(256), [32; 8]);
}
