//! Advance reservations: which jobs may use their nodes and when, and the pending reasons of the others.

use std::sync::Arc;

use crate::harness::{at, gpu_nodes, job, on, pass, plan, site_cluster, spec, started, told};
use switchyard_model::{
    AdvanceReservation, FleetSpec, Job, JobConstraints, JobId, LicenceAsk, NodeId, Outcome, Resources, Site,
};
use switchyard_scheduler::{Policy, ReplayOptions, replay};

/// A site with an advance reservation for `users` on nodes 0 and 1, from 100 s to 200 s.
fn site(users: &[&str]) -> Site {
    let kept = AdvanceReservation {
        name: "course".into(),
        start: at(100),
        end: at(200),
        nodes: vec![NodeId(0), NodeId(1)],
        users: users.iter().map(|&user| user.into()).collect(),
        accounts: vec![],
    };
    Site { reservations: vec![kept], ..Site::default() }
}

fn course() -> JobConstraints {
    JobConstraints { reservation: Some("course".into()), ..JobConstraints::default() }
}

#[test]
fn reserved_nodes_serve_others_only_as_long_as_those_end_in_time() {
    let mut cluster = site_cluster(4, site(&["ada"]));
    cluster.submit(spec(1, 0, 60, gpu_nodes(4, 8)), at(0)).unwrap();
    assert_eq!(started(&plan("easy", &cluster, 40)), [1]);
    let late = plan("easy", &cluster, 41);
    let sentence = "Needs 4 nodes; nodes are reserved for other users (\"course\").";
    let evidence = "The reservation runs from 00:01:40 to 00:03:20. Even with no other jobs running, there is room outside it for only 2 of the job's nodes or tasks.";
    assert_eq!(told(&late, 1), [sentence, evidence, "ReqNodeNotAvail, May be reserved for other job"]);
    // Backfilled jobs must avoid the reserved nodes, and must end before job 1 starts at 200 s.
    cluster.submit(spec(2, 0, 900, gpu_nodes(2, 8)), at(41)).unwrap();
    cluster.submit(spec(3, 0, 159, gpu_nodes(2, 8)), at(41)).unwrap();
    assert_eq!(started(&plan("fcfs", &cluster, 41)), [0; 0]);
    let easy = plan("easy", &cluster, 41);
    assert_eq!((started(&easy), easy.starts[0].placement.to_string()), (vec![3], "2-3".into()));
    assert_eq!(easy.reservations[0].at, at(200));
    assert_eq!(started(&plan("easy", &cluster, 200)), [1]);
}

#[test]
fn a_reservation_without_users_is_maintenance() {
    let mut cluster = site_cluster(4, site(&[]));
    cluster.submit(spec(1, 0, 101, gpu_nodes(3, 8)), at(0)).unwrap();
    let sentence = "Needs 3 nodes; nodes are reserved for maintenance (\"course\").";
    let plan = plan("easy", &cluster, 0);
    assert_eq!(told(&plan, 1)[0], sentence);
    insta::assert_snapshot!(told(&plan, 1)[2], @"ReqNodeNotAvail, Reserved for maintenance");
}

#[test]
fn a_job_in_a_reservation_uses_only_its_nodes_within_its_time() {
    let mut cluster = site_cluster(4, site(&["ada"]));
    cluster.submit(on(course(), spec(1, 0, 100, gpu_nodes(2, 8))), at(0)).unwrap();
    let early = plan("easy", &cluster, 99);
    let expected = [
        "Waiting for reservation \"course\" to begin.",
        "The reservation begins at 00:01:40.",
        "Reservation",
    ];
    assert_eq!(told(&early, 1), expected);
    assert_eq!(plan("easy", &cluster, 100).starts[0].placement.to_string(), "0-1");
    let expected = [
        "Can never run: reservation \"course\" ends too soon.",
        "The reservation ends in 1 min 39 s, but the job requests 1 min 40 s.",
        "Reservation",
    ];
    assert_eq!(told(&plan("easy", &cluster, 101), 1), expected);
    let expected = [
        "Can never run: reservation \"course\" has ended.",
        "The reservation ended at 00:03:20.",
        "ReservationDeleted",
    ];
    assert_eq!(told(&plan("easy", &cluster, 200), 1), expected);
}

#[test]
fn a_job_that_can_never_run_in_its_reservation_gets_a_reason() {
    let alone = |users: &[&str], terms: JobConstraints, limit, nodes| {
        let mut cluster = site_cluster(4, site(users));
        cluster.submit(on(terms, spec(1, 0, limit, gpu_nodes(nodes, 8))), at(0)).unwrap();
        told(&plan("easy", &cluster, 0), 1)
    };
    let denied = alone(&["bob"], course(), 10, 1);
    insta::assert_snapshot!(denied[0], @r#"Can never run: no access to reservation "course"."#);
    assert_eq!(
        (&*denied[1], &*denied[2]),
        ("Neither its user nor its account is allowed to use the reservation.", "Reservation")
    );
    let long = alone(&["ada"], course(), 101, 1);
    insta::assert_snapshot!(long[1], @"The reservation lasts 1 min 40 s, but the job requests 1 min 41 s.");
    let wide = alone(&["ada"], course(), 10, 3);
    insta::assert_snapshot!(wide[0], @r#"Can never run: needs 3 nodes in reservation "course"."#);
    let gone = JobConstraints { reservation: Some("exam".into()), ..JobConstraints::default() };
    let gone = alone(&["ada"], gone, 10, 1);
    insta::assert_snapshot!(gone[0], @r#"Can never run: reservation "exam" does not exist."#);
    assert_eq!(gone[2], "ReservationDeleted");
}

/// Nodes 0 and 1 are reserved for maintenance from 100 s to 200 s, and job 1 runs on nodes 2 and 3 until 150 s. Job 2 needs
/// three nodes, so it is planned for 200 s. Job 3 ends by 100 s, so it is backfilled on node 0.
#[test]
fn the_first_job_is_planned_around_reservations() {
    for policy in ["easy", "easy-machine"] {
        let mut cluster = site_cluster(4, site(&[]));
        cluster.submit(spec(1, 0, 150, gpu_nodes(2, 8)), at(0)).unwrap();
        cluster.submit(spec(2, 0, 90, gpu_nodes(3, 8)), at(0)).unwrap();
        let first = pass(policy, &mut cluster, 0);
        assert_eq!(first.starts[0].placement.to_string(), "2-3", "{policy}");
        assert_eq!(first.reservations[0].at, at(200), "{policy}: it fits before 110, but not from 150 on");
        cluster.submit(spec(3, 0, 100, gpu_nodes(1, 8)), at(0)).unwrap();
        let plan = plan(policy, &cluster, 0);
        assert_eq!(started(&plan), [3], "{policy}");
        assert_eq!(plan.starts[0].placement.to_string(), "0", "{policy}");
    }
}

/// Job 2 needs all three nodes for 600 s, so it can't start until the maintenance of nodes 0 and 1 (100 s to 500 s) ends. Job
/// 3 follows at 1100 s. Job 4 is backfilled before the maintenance. Jobs 5 and 6 each fit on node 2 at once, but only job 6
/// ends by 500 s and doesn't delay job 2.
#[test]
fn the_first_job_keeps_its_place_before_an_upcoming_reservation() {
    let maintenance =
        AdvanceReservation { start: at(100), end: at(500), ..site(&[]).reservations[0].clone() };
    let site = Site { reservations: vec![maintenance], ..Site::default() };
    let fleet =
        Arc::new(FleetSpec::uniform("n", 3, Resources { cpus: 8, gpus: 8, memory_mib: 0 }).build().unwrap());
    let jobs = [
        job(1, 0, 60, 60, gpu_nodes(2, 8)),
        job(2, 0, 600, 600, gpu_nodes(3, 8)),
        job(3, 0, 700, 700, gpu_nodes(3, 8)),
        job(4, 0, 40, 40, gpu_nodes(2, 8)),
        job(5, 0, 501, 501, gpu_nodes(1, 8)),
        job(6, 0, 500, 500, gpu_nodes(1, 8)),
    ];
    let starts = |policy: &str, by: u64| -> Vec<u64> {
        let options = ReplayOptions { site: Arc::new(site.clone()), ..ReplayOptions::default() };
        let policy = Policy::named(policy).unwrap();
        let jobs: Vec<Job> = jobs.iter().filter(|job| job.spec.id.0 <= by).cloned().collect();
        let mut spans = replay(Arc::clone(&fleet), &jobs, &policy, options).unwrap().spans;
        spans.sort_by_key(|span| span.job);
        spans.iter().map(|span| span.start.as_micros() / 1_000_000).collect()
    };
    assert_eq!(starts("fcfs", 6), [0, 500, 1100, 1800, 1800, 1840]);
    for policy in [
        "easy",
        "easy-machine",
        "easy-aggregate",
        "conservative",
        "conservative-replan",
        "conservative-machine",
    ] {
        assert_eq!(starts(policy, 6), [0, 500, 1100, 60, 1800, 0], "{policy}");
    }
    let mut cluster = site_cluster(3, site.clone());
    jobs.iter().for_each(|job| cluster.submit(Arc::clone(&job.spec), at(0)).unwrap());
    for policy in ["easy", "easy-machine", "conservative", "conservative-replan", "conservative-machine"] {
        let plan = plan(policy, &cluster, 0);
        assert_eq!(told(&plan, 2)[0], "Needs 3 nodes; nodes are reserved for maintenance (\"course\").");
        let expected: Vec<_> = plan.waiting.iter().map(|waiting| (waiting.job.0, waiting.expected)).collect();
        assert_eq!(
            expected,
            [(2, Some(at(500))), (3, Some(at(1100))), (4, Some(at(60))), (5, Some(at(1800)))],
            "{policy}"
        );
    }
}

/// An active reservation has its own queue, whose first job doesn't block jobs outside it.
#[test]
fn jobs_inside_and_outside_a_reservation_do_not_block_each_other() {
    let mut cluster = site_cluster(4, site(&["ada"]));
    for (id, terms, limit, nodes) in [
        (1, course(), 50, 1),
        (2, JobConstraints::default(), 500, 1),
        (3, course(), 40, 2),
        (4, JobConstraints::default(), 300, 2),
        (5, course(), 90, 1),
        (6, course(), 45, 1),
        (7, JobConstraints::default(), 301, 1),
        (8, JobConstraints::default(), 501, 1),
    ] {
        cluster.submit(on(terms, spec(id, 0, limit, gpu_nodes(nodes, 8))), at(0)).unwrap();
    }
    let inside = pass("easy", &mut cluster, 100);
    // Inside the reservation, job 3 waits for job 1 to end at 150 s. Job 5 would delay job 3, so job 6 is backfilled instead.
    // Outside it, job 4 waits for the reservation to end at 200 s, and job 7 takes the last free node before job 8.
    assert_eq!(started(&inside), [1, 2, 6, 7]);
    let promised: Vec<_> = inside.reservations.iter().map(|promise| (promise.job.0, promise.at)).collect();
    assert_eq!(promised, [(3, at(150)), (4, at(200))]);
    assert_eq!(told(&inside, 5)[2], "Resources", "6 has taken the room that it was not to have");
    assert_eq!(told(&inside, 8)[2], "Resources");
    cluster.finish(JobId(1), Outcome::Completed).unwrap();
    cluster.finish(JobId(6), Outcome::Completed).unwrap();
    assert_eq!(started(&plan("easy", &cluster, 150)), [3]);
}

#[test]
fn a_replay_waits_for_begin_times_and_reservations_and_ends() {
    let fleet =
        Arc::new(FleetSpec::uniform("n", 4, Resources { cpus: 8, gpus: 8, memory_mib: 0 }).build().unwrap());
    let with = |terms, row: Job| Job { spec: on(terms, row.spec), truth: row.truth };
    let never = |name: &str| JobConstraints {
        licences: vec![LicenceAsk { name: name.into(), count: 1 }],
        ..JobConstraints::default()
    };
    let jobs = [
        with(
            JobConstraints { begin: at(5_000_000), ..JobConstraints::default() },
            job(1, 0, 10, 10, gpu_nodes(1, 8)),
        ),
        with(course(), job(2, 0, 10, 10, gpu_nodes(1, 8))),
        job(3, 0, 150, 150, gpu_nodes(4, 8)),
        with(never("none"), job(4, 0, 10, 10, gpu_nodes(1, 8))),
        with(JobConstraints { begin: at(9_000_000), ..never("none") }, job(5, 0, 10, 10, gpu_nodes(1, 8))),
    ];
    for policy in ["fcfs", "easy", "easy-machine"] {
        let options = ReplayOptions { site: Arc::new(site(&["ada"])), ..ReplayOptions::default() };
        let run = replay(Arc::clone(&fleet), &jobs, &Policy::named(policy).unwrap(), options).unwrap();
        let spans: Vec<_> = run.spans.iter().map(|span| (span.job.0, span.start, span.eligible)).collect();
        let begun = (1, at(5_000_000), at(5_000_000));
        assert_eq!(spans, [(2, at(100), at(0)), (3, at(200), at(0)), begun], "{policy}");
        let never: Vec<_> =
            run.never_started.iter().map(|(job, reason)| (job.0, reason.slurm_code())).collect();
        assert_eq!(never, [(4, "Licenses"), (5, "Licenses")], "{policy}");
    }
}
