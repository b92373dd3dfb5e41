//! Silent faults and daemons in a running world: each changes what the real one changes, and no more.

use std::assert_matches;

use switchyard_model::{JobId, NodeId, Outcome, SimTime};
use switchyard_sim::faults::Scope;
use switchyard_sim::operations::{Daemon, Fault, FaultKind, Finding, Mode};
use switchyard_sim::{Command, CommandError, Event, History, Intervention, JobState, Scenario, World};

/// Four nodes. A job is its submission, its nodes and its runtime in seconds; each has a limit of 8 hours.
fn world(jobs: &[(u64, u32, u64)]) -> World {
    let jobs: Vec<_> = jobs
        .iter()
        .map(|(at, nodes, runs)| {
            format!(r#"{{"at": "{at} s", "nodes": {nodes}, "runs": "{runs} s", "limit": "8 h"}}"#)
        })
        .collect();
    let fleet = r#"{"name": "n", "classes": [{"name": "n", "count": 4, "node": {"cpus": 8, "gpus": 8, "memory_mib": 0}, "nodes_per_rack": 4}]}"#;
    let text = format!(
        r#"{{"version": 1, "name": "test", "fleet": {fleet}, "workload": {{"jobs": [{}]}}}}"#,
        jobs.join(",")
    );
    let mut world = World::from_scenario(&Scenario::from_json(&text).unwrap(), None).unwrap().0;
    run_to(&mut world, 30);
    world
}

fn run_to(world: &mut World, secs: u64) {
    world.run_until(SimTime::from_secs(secs), u64::MAX);
    assert_eq!(world.violations(), []);
}

/// A fault that targets the first node, its first GPU, or job 1.
fn fault(world: &World, kind: FaultKind) -> Fault {
    Fault::on(kind, NodeId(0), 0, JobId(1), &world.jobs()[0].spec.account)
}

fn inject(world: &mut World, kind: FaultKind) {
    world.apply(Command::Inject(fault(world, kind))).unwrap();
}

fn switch(world: &mut World, daemon: Daemon, mode: Mode) {
    world.apply(Command::SetDaemon { daemon, mode }).unwrap();
}

/// A job's state, and its start and end in seconds.
fn course(world: &World, job: u64) -> (JobState, u64, u64) {
    let record = world.cluster_state().job(JobId(job)).unwrap();
    (record.state, record.started_at.as_micros() / 1_000_000, record.ended_at.as_micros() / 1_000_000)
}

fn findings(world: &World) -> Vec<Finding> {
    world
        .events()
        .iter()
        .filter_map(
            |record| if let Event::Found(finding) = &record.event { Some(finding.clone()) } else { None },
        )
        .collect()
}

fn drained(world: &World) -> usize {
    world.cluster_state().nodes().iter().filter(|node| node.drained).count()
}

const COMPLETED: JobState = JobState::Finished(Outcome::Completed);

#[test]
fn a_stall_reaches_slurmdbd_after_its_delay_and_jobs_run_on_but_start_late() {
    for (kind, delay) in
        [(FaultKind::DatabaseStall, 5), (FaultKind::DatabaseLock, 30), (FaultKind::StorageStall, 60)]
    {
        let mut world = world(&[(10, 1, 100), (125, 1, 10)]);
        inject(&mut world, kind);
        let stalled = [29 + delay, 30 + delay]
            .map(|secs| world.operations().accounting_is_stalled(SimTime::from_secs(secs)));
        assert_eq!(stalled, [false, true]);
        run_to(&mut world, 200);
        assert_eq!(
            (course(&world, 1), course(&world, 2), world.accounting_queue()),
            ((COMPLETED, 10, 110), (COMPLETED, 150, 160), 3)
        );
        world.apply(Command::Repair(fault(&world, kind))).unwrap();
        run_to(&mut world, 211);
        assert_eq!(world.accounting_queue(), 0);
    }
}

#[test]
fn a_bad_port_slows_only_jobs_across_nodes() {
    for (nodes, end) in [(1, 330..=330), (2, 1_370..=1_440)] {
        let mut world = world(&[(10, nodes, 320)]);
        inject(&mut world, FaultKind::PortErrors);
        run_to(&mut world, 2_000);
        // 300 s of work at 0.214 of the speed take 1,402 s; the loss is counted every 15 s, so the last stretch may be cut short.
        assert!(
            course(&world, 1).0 == COMPLETED && end.contains(&course(&world, 1).2),
            "{:?}",
            course(&world, 1)
        );
        assert_eq!([0, 1].map(|node| world.port_counters(NodeId(node)).sequence_errors), [161 * 1_970, 0]);
    }
}

#[test]
fn a_limit_holds_back_jobs_until_it_is_lifted() {
    let mut world = world(&[(10, 1, 900), (40, 1, 10)]);
    inject(&mut world, FaultKind::JobLimit);
    run_to(&mut world, 100);
    assert_eq!(world.plan().unwrap().waiting[0].reason.slurm_code(), "AssocGrpJobsLimit");
    world.apply(Command::Repair(fault(&world, FaultKind::JobLimit))).unwrap();
    run_to(&mut world, 200);
    assert_eq!((course(&world, 2), world.site().is_plain()), ((COMPLETED, 100, 110), true));
}

#[test]
fn a_bad_gpu_kills_job_after_job_unless_the_validator_enforces() {
    for (mode, failed, drains) in [(Mode::Observe, 3, 0), (Mode::Enforce, 1, 1)] {
        let mut world = world(&[(10, 2, 900), (100, 1, 900), (200, 1, 900)]);
        switch(&mut world, Daemon::Validator, mode);
        inject(&mut world, FaultKind::GpuEcc);
        run_to(&mut world, 300);
        let failures = (1..=3).filter(|job| course(&world, *job).0 == JobState::Finished(Outcome::Failed));
        assert_eq!((failures.count(), findings(&world).len(), drained(&world)), (failed, failed, drains));
    }
}

#[test]
fn faults_that_do_no_harm_drain_nothing() {
    for kind in [
        FaultKind::GpuHot,
        FaultKind::GpuNarrowLink,
        FaultKind::GpuRemapPending,
        FaultKind::TelemetryUnreadable,
    ] {
        let mut world = world(&[(10, 1, 100)]);
        switch(&mut world, Daemon::Validator, Mode::Enforce);
        inject(&mut world, kind);
        run_to(&mut world, 200);
        assert_eq!((course(&world, 1), drained(&world)), ((COMPLETED, 10, 110), 0), "{kind:?}");
    }
}

#[test]
fn a_hung_driver_fails_the_health_check_until_its_node_restarts() {
    let mut world = world(&[(10, 1, 100)]);
    inject(&mut world, FaultKind::DriverHang);
    run_to(&mut world, 300);
    assert_eq!(
        (course(&world, 1).0, findings(&world)),
        (JobState::Running, vec![Finding::HealthCheckFailed { node: NodeId(0) }])
    );
    world.apply(Command::CrashNode(NodeId(0))).unwrap();
    assert_eq!(world.all_faults().active(), []);
}

/// The world five hours into a seven-hour job on two nodes.
fn reaped(mode: Mode, kind: FaultKind, acts_on_absent_evidence: bool) -> World {
    let mut world = world(&[(10, 2, 25_200)]);
    switch(&mut world, Daemon::Reaper, mode);
    drop(world.apply(Command::ActOnAbsentEvidence(acts_on_absent_evidence)));
    let fault = if kind.scope() == Scope::AnyNodes { Fault::new(kind) } else { fault(&world, kind) };
    world.apply(Command::Inject(fault)).unwrap();
    run_to(&mut world, 18_030);
    world
}

#[test]
fn the_reaper_escalates_as_far_as_signature_and_mode_allow() {
    let outcome = |world: &World| (findings(world).len(), drained(world), course(world, 1).0);
    let (observed, enforced) =
        (reaped(Mode::Observe, FaultKind::JobIdle, false), reaped(Mode::Enforce, FaultKind::JobIdle, false));
    assert_eq!(
        [outcome(&observed), outcome(&enforced)],
        [(2, 0, JobState::Running), (3, 2, JobState::Finished(Outcome::Cancelled))]
    );
    // 16 GPUs for five hours, and for the 256 minutes until the cancellation.
    assert_eq!([&observed, &enforced].map(|world| world.operations().tally().wasted / 3_600), [80, 68]);
    assert_eq!(
        (
            enforced.operations().tally().drained / 3_600,
            enforced.operations().tally().healthy_jobs_hurt.len()
        ),
        (11, 0)
    );
    assert_eq!(outcome(&reaped(Mode::Enforce, FaultKind::JobHung, false)), (2, 2, JobState::Running));
    assert_eq!(outcome(&reaped(Mode::Enforce, FaultKind::JobStarved, false)), (1, 0, JobState::Running));
}

#[test]
fn a_gap_in_the_telemetry_kills_a_healthy_job_only_without_the_rule() {
    for kind in [FaultKind::TelemetryMissing, FaultKind::TelemetryLate, FaultKind::TelemetryUnreadable] {
        let [kept, broken] = [false, true].map(|acts| reaped(Mode::Enforce, kind, acts));
        assert!(findings(&kept).is_empty() && kept.operations().tally().blind_checks > 100, "{kind:?}");
        assert_eq!(
            (course(&broken, 1).0, broken.operations().tally().healthy_jobs_hurt.len()),
            (JobState::Finished(Outcome::Cancelled), 1)
        );
    }
}

#[test]
fn wrong_telemetry_is_evidence_and_misleads_the_reaper_up_to_a_drain() {
    let world = reaped(Mode::Enforce, FaultKind::TelemetryWrong, false);
    assert_eq!(
        (course(&world, 1).0, drained(&world), world.operations().tally().healthy_jobs_hurt.len()),
        (JobState::Running, 2, 1)
    );
}

#[test]
fn the_exporter_alerts_from_a_hundred_errors_a_second_over_five_minutes() {
    let mut world = world(&[(10, 2, 900)]);
    switch(&mut world, Daemon::Ports, Mode::Enforce);
    inject(&mut world, FaultKind::PortErrors);
    run_to(&mut world, 224);
    assert_eq!(findings(&world), []);
    run_to(&mut world, 300);
    assert_eq!(
        findings(&world),
        [Finding::PortErrors { node: NodeId(0), job: Some(JobId(1)), per_second: 104, enforced: true }]
    );
    // Counted from its first sample, at 45 s.
    assert_eq!((drained(&world), world.port_errors_of_job(NodeId(0))), (1, Some((JobId(1), 161 * 255))));
}

#[test]
fn a_hidden_fault_is_in_no_record_and_survives_going_back() {
    let mut world = world(&[(10, 1, 900)]);
    world.hide(&[Intervention {
        at: SimTime::from_secs(100),
        command: Command::Inject(fault(&world, FaultKind::StaleKeys)),
    }]);
    let mut history = History::new("", world.clone(), switchyard_model::SimDuration::from_secs(60), 100);
    history.run_until(SimTime::from_secs(400), u64::MAX);
    run_to(&mut world, 150);
    assert!(world.agents().iter().all(switchyard_sim::Agent::is_fenced) && world.interventions().is_empty());
    assert!(!world.events().iter().any(|record| matches!(record.event, Event::Intervened(_))));
    assert_eq!(history.at(SimTime::from_secs(150)).digest(), world.digest());
}

#[test]
fn a_fault_needs_just_its_targets() {
    let mut world = world(&[(10, 1, 900)]);
    let mut apply = |text: &str| world.apply(serde_json::from_str(text).unwrap());
    assert_eq!(
        apply(r#"{"inject": {"fault": "gpu_hot", "node": "n1"}}"#),
        Err(CommandError::FaultTarget(FaultKind::GpuHot))
    );
    assert_matches!(
        apply(r#"{"inject": {"fault": "gpu_hot", "node": "n1", "gpu": 8}}"#),
        Err(CommandError::NoSuchGpu { .. })
    );
    assert_matches!(
        apply(r#"{"inject": {"fault": "logs_lost", "node": "n4"}}"#),
        Err(CommandError::NoSuchNode { .. })
    );
    assert_eq!(apply(r#"{"repair": {"fault": "rpc_flood"}}"#), Err(CommandError::NoSuchFault));
    assert_eq!(
        [0, 1].map(|_| apply(r#"{"inject": {"fault": "rpc_flood"}}"#)),
        [Ok(()), Err(CommandError::FaultStands)]
    );
}

#[test]
fn a_node_fault_affects_a_job_that_runs_between_monitor_rounds() {
    for (kind, state) in
        [(FaultKind::GpuEcc, JobState::Finished(Outcome::Failed)), (FaultKind::DriverHang, JobState::Running)]
    {
        let mut world = world(&[(32, 4, 5)]);
        inject(&mut world, kind);
        run_to(&mut world, 100);
        assert_eq!(course(&world, 1).0, state);
    }
}

#[test]
fn a_limit_that_comes_amid_commits_does_not_stop_the_clock() {
    let jobs = r#"[{"at": "30 s", "nodes": 1, "runs": "9 s", "limit": "1 min"}, {"at": "30 s", "nodes": 1, "runs": "9 s", "limit": "1 min"}]"#;
    let text = format!(
        r#"{{"version": 1, "name": "test", "timing": {{"pass_delay_micros": 0}}, "workload": {{"jobs": {jobs}}}}}"#
    );
    for millis in [30_010, 30_020] {
        let mut world = World::from_scenario(&Scenario::from_json(&text).unwrap(), None).unwrap().0;
        world.run_until(SimTime::from_micros(millis * 1_000), u64::MAX);
        inject(&mut world, FaultKind::JobLimit);
        world.run_until(SimTime::from_secs(60), 100_000);
        assert_eq!(world.counts().finished, 2);
    }
}
