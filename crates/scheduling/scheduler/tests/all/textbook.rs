//! The textbook policies against worked examples. "The book" is Silberschatz, Galvin and Gagne, Operating System Concepts,
//! 10th edition.

use std::assert_matches;
use std::sync::Arc;

use proptest::prelude::*;
use switchyard_model::{FleetSpec, Outcome, PerMille, Resources, SimDuration, SimTime};
use switchyard_scheduler::{Conditions, Policy, ReplayOptions, SettingError, StepwiseReplay, replay};

use crate::harness::{gpu_cluster, gpu_nodes, job, tasks};
use crate::random_sites::cases;

pub(crate) fn policy(text: &str) -> Result<Policy, SettingError> {
    let mut parts = text.split('+');
    let mut policy = Policy::named(parts.next().unwrap()).unwrap();
    for (key, value) in parts.map(|part| part.split_once('=').unwrap()) {
        policy.set(key, value)?;
    }
    Ok(policy)
}

/// A job, as a row of the book's tables.
#[derive(Clone, Copy)]
struct Row {
    arrival: u64,
    runtime: u64,
    nodes: u32,
    priority: u16,
}

const fn row(arrival: u64, runtime: u64) -> Row {
    Row { arrival, runtime, nodes: 1, priority: 0 }
}

impl Row {
    const fn nodes(self, nodes: u32) -> Row {
        Row { nodes, ..self }
    }

    const fn priority(self, priority: u16) -> Row {
        Row { priority, ..self }
    }
}

/// Each turn as `job:start-end`.
fn chart(name: &str, nodes: u32, rows: &[Row]) -> String {
    let one = |(id, &Row { arrival, runtime, nodes, priority })| {
        let mut job = job(id, arrival, runtime, runtime, gpu_nodes(nodes, 1));
        Arc::make_mut(&mut job.spec).qos = PerMille(priority);
        job
    };
    let jobs: Vec<_> = (1..).zip(rows).map(one).collect();
    let fleet = FleetSpec::uniform("test", nodes, Resources { cpus: 64, gpus: 1, memory_mib: 0 });
    let mut spans =
        replay(Arc::new(fleet.build().unwrap()), &jobs, &policy(name).unwrap(), ReplayOptions::default())
            .unwrap()
            .spans;
    assert_eq!(spans.iter().filter(|span| span.outcome == Outcome::Completed).count(), rows.len());
    spans.sort_by_key(|span| (span.start, span.job));
    let turns = spans
        .iter()
        .map(|span| format!("{}:{}-{}", span.job, span.start.as_secs_f64(), span.end.as_secs_f64()));
    turns.collect::<Vec<_>>().join(" ")
}

#[test]
fn easy_backfills_only_the_job_that_ends_by_the_shadow_time() {
    // Job 2 needs all four nodes, so its shadow time is 10. Job 3 would run past that, but job 4 wouldn't.
    let rows = [row(0, 10).nodes(3), row(1, 5).nodes(4), row(2, 9), row(3, 7)];
    assert_eq!(chart("fcfs", 4, &rows), "1:0-10 2:10-15 3:15-24 4:15-22");
    assert_eq!(chart("easy", 4, &rows), "1:0-10 4:3-10 2:10-15 3:15-24");
}

#[test]
fn shortest_remaining_time_matches_section_5_3_2_of_the_book() {
    let rows = [row(0, 8), row(1, 4), row(2, 9), row(3, 5)];
    assert_eq!(chart("srtf", 1, &rows), "1:0-1 2:1-5 4:5-10 1:10-17 3:17-26");
}

#[test]
fn round_robin_matches_section_5_3_3_of_the_book() {
    let rows = [row(0, 24), row(0, 3), row(0, 3)];
    assert_eq!(chart("rr+quantum=4s", 1, &rows), "1:0-4 2:4-7 3:7-10 1:10-30");
}

#[test]
fn priority_matches_section_5_3_4_of_the_book() {
    let rows = [
        row(0, 10).priority(3),
        row(0, 1).priority(1),
        row(0, 2).priority(4),
        row(0, 1).priority(5),
        row(0, 5).priority(2),
    ];
    assert_eq!(chart("priority", 1, &rows), "2:0-1 5:1-6 1:6-16 3:16-18 4:18-19");
    assert_eq!(chart("priority+first=highest", 1, &rows), "4:0-1 3:1-3 1:3-13 5:13-18 2:18-19");
}

#[test]
fn priority_only_preempts_on_request() {
    let rows = [row(0, 5).priority(2), row(1, 2).priority(2), row(2, 1).priority(1)];
    assert_eq!(chart("priority", 1, &rows), "1:0-5 3:5-6 2:6-8");
    // Job 1 wins both of its ties with job 2: while it runs, and after it is suspended.
    assert_eq!(chart("priority+preemptive=yes", 1, &rows), "1:0-2 3:2-3 1:3-6 2:6-8");
}

#[test]
fn round_robin_queues_arrivals_first_and_keeps_the_order_of_turns() {
    let rows = [row(0, 5), row(1, 3), row(2, 1)];
    assert_eq!(chart("rr+quantum=2", 1, &rows), "1:0-2 2:2-4 3:4-5 1:5-7 2:7-8 1:8-9");
    // If turns that end together were queued by ID, job 1 would never have to wait.
    let three = chart("rr+quantum=1", 2, &[row(0, 4); 3]);
    assert!(three.contains("3:1-") && three.contains("2:2-") && three.contains("1:3-"), "{three}");
    assert!(three.ends_with("-6"), "{three}");
}

#[test]
fn a_job_is_only_suspended_if_that_makes_enough_room() {
    let rows = [row(0, 3), row(0, 20), row(1, 5).nodes(2)];
    assert_eq!(chart("srtf", 2, &rows), "1:0-3 2:0-3 3:3-8 2:8-25");
}

#[test]
fn parameters_are_checked_and_stored() {
    for name in ["srtf", "rr", "rr+quantum=0.5", "priority", "priority+first=highest+preemptive=yes"] {
        let policy = policy(name).unwrap();
        assert_eq!(serde_json::from_str::<Policy>(&serde_json::to_string(&policy).unwrap()).unwrap(), policy);
    }
    for name in ["rr+quantum=0", "rr+quantum=soon", "priority+first=1", "priority+preemptive=maybe"] {
        assert_matches!(policy(name), Err(SettingError::Value { .. }), "{name}");
    }
    for name in ["fcfs+quantum=2", "rr+first=lowest"] {
        assert_matches!(policy(name), Err(SettingError::NoPart { .. }), "{name}");
    }
}

/// Job 1 asks for one CPU, but gets a whole node, whose eight GPUs exceed its limit.
#[test]
fn a_job_that_a_limit_always_blocks_holds_up_no_other() {
    let site = r#"{"qos": [{"name": "small", "limits": {"running": {"gpus": 4}}}]}"#;
    let mut jobs = [job(1, 0, 5, 5, tasks(1)), job(2, 0, 9, 9, tasks(1))];
    let terms = &mut Arc::make_mut(&mut jobs[0].spec).terms;
    (terms.qos, terms.exclusive) = (Some("small".into()), true);
    for name in ["srtf", "rr"] {
        let options =
            ReplayOptions { site: Arc::new(serde_json::from_str(site).unwrap()), ..ReplayOptions::default() };
        let run = replay(Arc::clone(gpu_cluster(1).fleet()), &jobs, &policy(name).unwrap(), options).unwrap();
        assert_eq!(
            Vec::from_iter(run.spans.iter().map(|span| (span.job.0, span.start))),
            [(2, SimTime::ZERO)]
        );
    }
}

proptest! {
    /// As a custom scheduler, the same rule sees the whole queue in every call.
    #[test]
    fn the_front_of_the_queue_is_enough(
        mut case in cases(),
        name in prop::sample::select(&["srtf", "priority", "priority+preemptive=yes"][..]),
    ) {
        for job in &mut case.jobs {
            Arc::make_mut(&mut job.spec).qos = PerMille(job.spec.id.0 as u16 % 3);
        }
// Unlike a custom scheduler, a built-in policy skips a job whose placement alone exceeds a limit.
let site = Arc::make_mut(&mut case.site);
for limits in site.qos.iter_mut().map(|qos| &mut qos.limits).chain(site.associations.iter_mut().map(|one| &mut one.limits)) {
    (limits.running, limits.running_per_user, limits.per_job) = (None, None, None);
}
site.partitions.iter_mut().for_each(|partition| partition.max_nodes = None);
let built_in = policy(name).unwrap();
        let custom = built_in.clone().with_custom(Arc::new(built_in.textbook().unwrap()));
        let [own, expected] = [built_in, custom].map(|policy| {
            let options = ReplayOptions { site: Arc::clone(&case.site), ..ReplayOptions::default() };
            replay(Arc::clone(&case.fleet), &case.jobs, &policy, options).unwrap().spans
        });
        prop_assert_eq!(own, expected);
    }

    /// A turn may be shorter than a write, or end in the middle of one.
    #[test]
    fn suspended_jobs_write_as_many_checkpoints_as_others(
        runtimes in prop::collection::vec(1u64..100, 2..4),
        (quantum, interval, write) in (1u64..40, 10u64..60, 1u64..40),
    ) {
        let jobs: Vec<_> = (0..).zip(runtimes).map(|(id, secs)| job(id, 7 * id, secs, secs, gpu_nodes(1, 8))).collect();
        let mut conditions = Conditions::default();
        conditions.reliability.checkpoint = Some(SimDuration::from_secs(interval));
        conditions.reliability.checkpoint_write = SimDuration::from_secs(write);
        let [fcfs, srtf, rr] = ["fcfs", "srtf", &format!("rr+quantum={quantum}")].map(|name| {
            let (fleet, policy) = (Arc::clone(gpu_cluster(1).fleet()), policy(name).unwrap());
            let mut replay = StepwiseReplay::under(fleet, &jobs, &policy, ReplayOptions::default(), &conditions).unwrap();
            while replay.advance(SimTime::MAX).unwrap() {}
            (*replay.goodput().unwrap().time(), replay.spans().last().unwrap().end)
        });
        prop_assert_eq!([srtf, rr], [fcfs; 2]);
    }
}
