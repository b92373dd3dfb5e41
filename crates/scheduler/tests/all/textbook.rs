//! The textbook policies against worked examples. "The book" is Silberschatz, Galvin and Gagne, Operating System Concepts,
//! 10th edition.

use std::sync::Arc;

use switchyard_model::{FleetSpec, Outcome, PerMille, Resources};
use switchyard_scheduler::{Policy, ReplayOptions, SettingError, replay};

use crate::harness::{gpu_nodes, job};

fn policy(text: &str) -> Result<Policy, SettingError> {
    let mut parts = text.split('+');
    let mut policy = Policy::named(parts.next().unwrap()).unwrap();
    for (key, value) in parts.map(|part| part.split_once('=').unwrap()) {
        policy.set(key, value)?;
    }
    Ok(policy)
}

/// Each turn as `job:start-end`. A row has a job's arrival, runtime, nodes and priority.
fn chart(name: &str, nodes: u32, rows: &[(u64, u64, u32, u16)]) -> String {
    let one = |(id, &(arrival, runtime, nodes, priority))| {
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
fn shortest_remaining_time_matches_section_5_3_2_of_the_book() {
    let rows = [(0, 8, 1, 0), (1, 4, 1, 0), (2, 9, 1, 0), (3, 5, 1, 0)];
    assert_eq!(chart("srtf", 1, &rows), "1:0-1 2:1-5 4:5-10 1:10-17 3:17-26");
}

#[test]
fn round_robin_matches_section_5_3_3_of_the_book() {
    let rows = [(0, 24, 1, 0), (0, 3, 1, 0), (0, 3, 1, 0)];
    assert_eq!(chart("rr+quantum=4s", 1, &rows), "1:0-4 2:4-7 3:7-10 1:10-30");
}

#[test]
fn priority_matches_section_5_3_4_of_the_book() {
    let rows = [(0, 10, 1, 3), (0, 1, 1, 1), (0, 2, 1, 4), (0, 1, 1, 5), (0, 5, 1, 2)];
    assert_eq!(chart("priority", 1, &rows), "2:0-1 5:1-6 1:6-16 3:16-18 4:18-19");
    assert_eq!(chart("priority+first=highest", 1, &rows), "4:0-1 3:1-3 1:3-13 5:13-18 2:18-19");
}

#[test]
fn priority_only_preempts_on_request() {
    let rows = [(0, 5, 1, 2), (1, 2, 1, 2), (2, 1, 1, 1)];
    assert_eq!(chart("priority", 1, &rows), "1:0-5 3:5-6 2:6-8");
    // Job 1 wins both of its ties with job 2: while it runs, and after it is suspended.
    assert_eq!(chart("priority+preemptive=yes", 1, &rows), "1:0-2 3:2-3 1:3-6 2:6-8");
}

#[test]
fn round_robin_queues_arrivals_first_and_keeps_the_order_of_turns() {
    let rows = [(0, 5, 1, 0), (1, 3, 1, 0), (2, 1, 1, 0)];
    assert_eq!(chart("rr+quantum=2", 1, &rows), "1:0-2 2:2-4 3:4-5 1:5-7 2:7-8 1:8-9");
    // If turns that end together were queued by ID, job 1 would never have to wait.
    let three = chart("rr+quantum=1", 2, &[(0, 4, 1, 0); 3]);
    assert!(three.contains("3:1-") && three.contains("2:2-") && three.contains("1:3-"), "{three}");
    assert!(three.ends_with("-6"), "{three}");
}

#[test]
fn a_job_is_only_suspended_if_that_makes_enough_room() {
    let rows = [(0, 3, 1, 0), (0, 20, 1, 0), (1, 5, 2, 0)];
    assert_eq!(chart("srtf", 2, &rows), "1:0-3 2:0-3 3:3-8 2:8-25");
}

#[test]
fn parameters_are_checked_and_stored() {
    for name in ["srtf", "rr", "rr+quantum=0.5", "priority", "priority+first=highest+preemptive=yes"] {
        let policy = policy(name).unwrap();
        assert_eq!(serde_json::from_str::<Policy>(&serde_json::to_string(&policy).unwrap()).unwrap(), policy);
    }
    for name in ["rr+quantum=0", "rr+quantum=soon", "priority+first=1", "priority+preemptive=maybe"] {
        assert!(matches!(policy(name), Err(SettingError::Value { .. })), "{name}");
    }
    for name in ["fcfs+quantum=2", "rr+first=lowest"] {
        assert!(matches!(policy(name), Err(SettingError::NoPart { .. })), "{name}");
    }
}
