//! Kueue, Volcano and KAI in the world: the log holds their admissions and evictions, and the schedule is that of a replay.

use std::assert_matches;
use std::collections::BTreeSet;
use std::sync::Arc;

use switchyard_model::{JobId, SimDuration, SimTime};
use switchyard_queues::{Action, Cause, StepKind};
use switchyard_scheduler::{Family, Policy, Reason, ReplayOptions, StepwiseReplay};
use switchyard_sim::faults::{Fault, FaultKind};
use switchyard_sim::{Command, Event, Invariant, JobState, Sabotage, Scenario, World};

/// Two nodes of 8 GPUs, and two teams that own 8 GPUs each.
fn scenario(policy: &str, queues: &str, jobs: &str) -> Scenario {
    scenario_on(2, policy, queues, jobs)
}

fn scenario_on(nodes: u32, policy: &str, queues: &str, jobs: &str) -> Scenario {
    Scenario::from_json(&format!(
        r#"{{"version": 1, "name": "teams", "seed": 3, "policy": "{policy}", "replicas": 3, "queues": {queues},
            "fleet": {{"name": "two", "classes": [{{"name": "n", "count": {nodes}, "nodes_per_rack": 2, "node": {{"cpus": 8, "gpus": 8}}}}]}},
            "workload": {{"jobs": [{jobs}]}}}}"#
    ))
    .unwrap()
}

const TEAMS: &str =
    r#"{"teams": [{"name": "climate", "quota": 8}, {"name": "genomics", "quota": 8}], "reclaim": false}"#;
/// Genomics borrows all of climate's quota before climate needs it.
const BORROWING: &str = r#"
    {"at": "10 s", "account": "genomics", "nodes": 1, "runs": "1 h", "limit": "2 h"},
    {"at": "20 s", "account": "genomics", "nodes": 1, "runs": "1 h", "limit": "2 h"},
    {"at": "30 s", "account": "climate", "nodes": 1, "runs": "1 min", "limit": "2 h"}"#;

fn world_of(scenario: &Scenario) -> World {
    World::from_scenario(scenario, None).unwrap().0
}

fn run_to(world: &mut World, secs: u64) {
    world.run_until(SimTime::from_secs(secs), u64::MAX);
    assert_eq!(world.violations(), []);
}

fn running(world: &World) -> Vec<u64> {
    let jobs = world.cluster_state().jobs().iter();
    jobs.filter(|(_, record)| record.state == JobState::Running).map(|(job, _)| job.0).collect()
}

fn replace_leader(world: &mut World) {
    let leader = world.leader().unwrap().0.id();
    world.apply(Command::CrashReplica(leader)).unwrap();
}

#[test]
fn reasons_are_the_same_whenever_they_are_first_read() {
    for policy in Family::Queues.names() {
        let mut unread = world_of(&scenario(policy, TEAMS, BORROWING));
        run_to(&mut unread, 60);
        let plan = Arc::clone(unread.clone().plan().unwrap());
        let reason = &plan.waiting[0].reason;
        assert_matches!(
            reason,
            Reason::Queued { kind: StepKind::NoQuota | StepKind::NoRoom, .. },
            "{policy}"
        );

        // The leader replaces its scheduler a moment before the next pass.
        unread.apply(Command::SetPolicy("easy".into())).unwrap();
        while unread.queue_scheduler().is_some() {
            unread.step();
        }
        assert_eq!(unread.plan(), Some(&plan), "{policy}");
    }
}

#[test]
fn turning_reclaim_on_evicts_a_borrower_and_says_why() {
    for policy in Family::Queues.names() {
        let mut world = world_of(&scenario(policy, TEAMS, BORROWING));
        run_to(&mut world, 60);
        assert_eq!(running(&world), [1, 2], "{policy}");
        let last = world.pending_steps()[&JobId(3)].last().unwrap().kind;
        assert_matches!(last, StepKind::NoQuota | StepKind::NoRoom, "{policy}: {last:?}");

        world.apply(Command::SetReclaim(true)).unwrap();
        run_to(&mut world, 80);
        let victim = if running(&world) == [1, 3] { JobId(2) } else { JobId(1) };
        assert_eq!(running(&world), [3 - victim.0, 3], "{policy}");
        assert_eq!(world.cluster_state().preemption(victim, 1).unwrap().by, Some(JobId(3)));
        assert_eq!(world.eviction_cause(victim, 1), Some(Cause::Reclaim), "{policy}");

        replace_leader(&mut world);
        run_to(&mut world, 200);
        assert_eq!(running(&world), [1, 2], "{policy}");
        assert_eq!(world.queues().reclaim, Some(true));
        let mut decisions = world.queue_decisions().iter().map(|(_, decision)| decision);
        assert!(decisions.any(|one| matches!(one.action, Action::Evict(..)) && !one.steps.is_empty()));
    }
}

#[test]
fn a_new_leader_keeps_an_admission_that_it_would_not_grant_itself() {
    // Job 3 has quota but no node, because jobs 1 and 2 are spread out. A leader that forgot this would prefer job 4.
    let jobs = r#"
        {"at": "10 s", "account": "climate", "nodes": 1, "gpus": 4, "runs": "1 h", "limit": "2 h"},
        {"at": "20 s", "account": "climate", "nodes": 1, "gpus": 4, "runs": "1 h", "limit": "2 h"},
        {"at": "30 s", "account": "genomics", "nodes": 1, "runs": "1 h", "limit": "2 h"},
        {"at": "40 s", "account": "genomics", "nodes": 1, "gpus": 4, "priority": 100, "runs": "1 h", "limit": "2 h"}"#;
    for snapshot_entries in [1, 1_000] {
        let mut scenario = scenario("kueue", TEAMS, jobs);
        scenario.timing.snapshot_entries = snapshot_entries;
        let mut world = world_of(&scenario);
        run_to(&mut world, 60);
        let admission = world.cluster_state().admission(JobId(3)).cloned();
        assert!(admission.is_some() && running(&world) == [1, 2]);
        for replica in world.replicas().iter().map(switchyard_sim::Replica::id).collect::<Vec<_>>() {
            world.apply(Command::CrashReplica(replica)).unwrap();
            world.apply(Command::RestartReplica(replica)).unwrap();
        }
        run_to(&mut world, 120);
        assert_eq!(running(&world), [1, 2]);
        assert_eq!(world.queue_scheduler().unwrap().job(JobId(3)).unwrap().admission, admission);
        let admitted = world.events().iter().filter(|record| matches!(record.event, Event::JobAdmitted(_)));
        assert_eq!(admitted.count(), 3);
    }
}

#[test]
fn replay_and_the_world_agree() {
    let teams = r#"{"teams": [{"name": "t0", "quota": 8}, {"name": "t1", "quota": 4, "borrow": 8}, {"name": "t2", "quota": 4}],
                    "reclaim": true}"#;
    let job = |index: u64| {
        let mix = (index + 1).wrapping_mul(0x9E37_79B9_7F4A_7C15) >> 40;
        let (team, nodes, gpus) = (mix % 3, 1 + mix / 3 % 2, 1 << (mix / 6 % 3));
        let (at, runs, priority) = (1 + 5 * index, 10 + mix / 18 % 50, mix / 900 % 2 * 50);
        format!(
            r#"{{"at": "{at} s", "account": "t{team}", "nodes": {nodes}, "gpus": {gpus}, "priority": {priority},
                 "runs": "{runs} s", "limit": "1 h"}}"#
        )
    };
    let jobs: Vec<String> = (0..40).map(job).collect();
    for name in Family::Queues.names() {
        let scenario = scenario(name, teams, &jobs.join(","));
        let environment = switchyard_sim::Environment { instant: true, ..scenario.environment.clone() };
        let scenario = Scenario { environment, ..scenario };
        let mut world = world_of(&scenario);
        let (fleet, policy) = (Arc::new(world.fleet().clone()), Policy::named(name).unwrap());
        let mut replay = StepwiseReplay::new(fleet, world.jobs(), &policy, ReplayOptions::default()).unwrap();
        replay.set_queues(Arc::clone(world.queues()), scenario.seed).unwrap();
        while replay.advance(SimTime::MAX).unwrap() {}
        let mut expected: Vec<_> = replay.spans().iter().map(|span| (span.start, span.job)).collect();
        assert!(expected.len() > jobs.len(), "{name} evicts nothing");

        let end = replay.spans().iter().map(|span| span.end).max().unwrap();
        world.run_until(end + SimDuration::from_secs(1), u64::MAX);
        let is_start = |record: &&switchyard_sim::Record| matches!(record.event, Event::JobPlaced { .. });
        let job_of = |event: &Event| if let Event::JobPlaced { job, .. } = event { *job } else { JobId(0) };
        let mut starts: Vec<_> =
            world.events().iter().filter(is_start).map(|record| (record.at, job_of(&record.event))).collect();
        expected.sort();
        starts.sort();
        assert_eq!(starts, expected, "{name}");
        assert!(world.is_done() && world.violations().is_empty(), "{name}");
    }
}

#[test]
fn kai_evicts_no_more_jobs_until_the_last_victims_have_left() {
    let job = |index: u64| {
        let mix = (index + 2_001).wrapping_mul(0x9E37_79B9_7F4A_7C15) >> 40;
        let (nodes, gpus) = [(1, 1), (1, 1), (1, 2), (1, 4), (1, 8), (2, 8), (4, 8)][mix as usize / 3 % 7];
        let (at, team, runs) = (1 + 10 * index, mix % 3, 100 + mix / 21 % 900);
        format!(
            r#"{{"at": "{at} s", "account": "t{team}", "nodes": {nodes}, "gpus": {gpus}, "cpus": 1,
                 "runs": "{runs} s", "limit": "1 h"}}"#
        )
    };
    let jobs: Vec<String> = (0..150).map(job).collect();
    let teams = r#"{"teams": [{"name": "t0", "quota": 48}, {"name": "t1", "quota": 48}, {"name": "t2", "quota": 32}]}"#;
    let mut world = world_of(&scenario_on(16, "kai", teams, &jobs.join(",")));
    run_to(&mut world, 1_500);

    let (mut leaving, mut has_one_left, mut evictions) = (BTreeSet::new(), false, 0);
    for record in world.events() {
        match record.event {
            Event::JobPreempted { job, .. } => {
                assert!(!has_one_left, "at {}, job {job} is evicted before {leaving:?} have left", record.at);
                leaving.insert(job);
                evictions += 1;
            }
            Event::JobRequeued { job, .. } => has_one_left = leaving.remove(&job) && !leaving.is_empty(),
            _ => {}
        }
    }
    assert!(evictions > 20, "only {evictions} evictions");
}

const LIMITED: &str =
    r#"{"teams": [{"name": "climate", "quota": 8}, {"name": "genomics", "quota": 8, "borrow": 0}]}"#;

#[test]
fn a_queue_above_its_limit_violates_an_invariant() {
    for policy in Family::Queues.names() {
        let mut world = world_of(&scenario(policy, LIMITED, BORROWING));
        run_to(&mut world, 25);
        assert_eq!(running(&world), [1], "{policy}");
        world.apply(Command::BreakRule(Sabotage::BorrowingLimitsHold)).unwrap();
        world.run_until(SimTime::from_secs(120), u64::MAX);
        let violation = &world.violations()[0];
        assert_eq!(violation.invariant, Invariant::QuotaLimits);
        assert_eq!(violation.seen, "job 2 brings queue genomics to 16 GPUs; its limit is 8", "{policy}");
    }
}

#[test]
fn a_run_ends_when_only_a_job_above_its_limit_is_left() {
    let job = r#"{"at": "10 s", "account": "genomics", "nodes": 2, "runs": "1 h", "limit": "2 h"}"#;
    for policy in Family::Queues.names() {
        let mut world = world_of(&scenario(policy, LIMITED, job));
        run_to(&mut world, 60);
        assert!(world.is_done() && world.never_starting().len() == 1, "{policy}");
    }
}

#[test]
fn invalid_queues_and_accounts_without_one_are_refused() {
    let error =
        |queues, jobs| World::from_scenario(&scenario("kai", queues, jobs), None).unwrap_err().to_string();
    insta::assert_snapshot!(error(TEAMS, r#"{"account": "vision", "nodes": 1, "runs": "1 h", "limit": "1 h"}"#), @r#"scenario: queues: job 1 has the account "vision", but no queue has that name; the queues are climate, genomics"#);
    let orphan = r#"{"objects": [{"apiVersion": "scheduling.run.ai/v2", "kind": "Queue", "metadata": {"name": "a"},
                                  "spec": {"parentQueue": "b"}}]}"#;
    assert!(error(orphan, "").starts_with("scenario: queues: Queue \"a\", spec.parentQueue: "));

    let mut world = world_of(&scenario("kueue", TEAMS, BORROWING));
    let mut apply =
        |json: &str| world.apply(serde_json::from_str(json).unwrap()).map_err(|error| error.to_string());
    let submit = r#"{"submit_job": {"account": "vision", "nodes": 1, "runs": "1 h", "limit": "1 h"}}"#;
    assert!(apply(submit).unwrap_err().starts_with("The job has the account \"vision\""));
    assert!(apply(r#"{"set_queues": {"teams": [{"name": "climate", "quota": 8}]}}"#).is_err());
    assert_eq!(apply(r#"{"submit": {"nodes": 1, "runs": "1 h", "limit": "1 h"}}"#), Ok(()));
    assert_eq!(&*world.job(JobId(4)).unwrap().spec.account, "climate");
}

#[test]
fn queues_survive_being_written_and_read() {
    let scenario = scenario("volcano", LIMITED, BORROWING);
    assert_eq!(scenario.queues.as_ref().unwrap().teams[1].borrow, Some(0));
    assert_eq!(Scenario::from_json(&scenario.to_json()).unwrap(), scenario);
}

#[test]
fn a_job_that_survives_a_failed_nvswitch_still_counts_toward_its_quota() {
    // A job on one GPU doesn't use NVLink, so job 1 keeps running, and job 2 keeps waiting for its quota.
    let job = r#"{"at": "10 s", "account": "climate", "nodes": 1, "gpus": 1, "runs": "1 h", "limit": "2 h"}"#;
    let scenario = Scenario::from_json(&format!(
        r#"{{"version": 1, "name": "teams", "policy": "kueue", "hardware": "dgx-h100", "nodes": 2,
            "workload": {{"jobs": [{job}, {job}]}},
            "queues": {{"teams": [{{"name": "climate", "quota": 1, "borrow": 0}}]}}}}"#
    ));
    let mut world = world_of(&scenario.unwrap());
    run_to(&mut world, 60);
    let node = world.cluster_state().job(JobId(1)).unwrap().placement.nodes().next().unwrap();
    world.apply(Command::Inject(Fault::on(FaultKind::NvSwitchFailed, node, 0, JobId(1), ""))).unwrap();
    run_to(&mut world, 120);
    assert_eq!(running(&world), [1]);
}
