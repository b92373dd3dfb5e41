//! The services around the control plane: what their faults stop, and what they don't.

use crate::harness::{assert_sound, job, pass, scenario, world};
use switchyard_model::{Job, JobId, NodeId, Outcome, SimTime};
use switchyard_sim::{Change, Command, CommandError, Event, JobState, World};

fn told(world: &World, wanted: impl Fn(&Event) -> bool) -> usize {
    world.events().iter().filter(|record| wanted(&record.event)).count()
}

/// The expected accounting records, derived from the events.
fn story(world: &World) -> Vec<(JobId, Change)> {
    let change = |event: &Event| match event {
        Event::JobPlaced { job, .. } => Some((*job, Change::Started)),
        Event::JobFinished { job, outcome } => Some((*job, Change::Ended(*outcome))),
        Event::JobRequeued { job, .. } => Some((*job, Change::Requeued)),
        _ => None,
    };
    world.events().iter().filter_map(|record| change(&record.event)).collect()
}

fn database(world: &World) -> Vec<(JobId, Change)> {
    world.accounting().records().iter().map(|record| (record.job, record.change)).collect()
}

#[test]
fn while_the_database_is_frozen_jobs_start_and_end_and_their_records_wait() {
    let jobs = (1..=3).map(|id| job(id, 10 + id, 10, 60, 1)).collect();
    let mut world = world(1, 3, 3, jobs);
    pass(&mut world, 9);
    world.apply(Command::FreezeDatabase).unwrap();
    pass(&mut world, 30);
    assert_eq!(world.counts().finished, 3, "scheduling goes on");
    assert_eq!((world.accounting_queue(), world.accounting().records().len()), (6, 0));
    assert_eq!(told(&world, |event| *event == Event::AccountingSilent), 1);
    world.apply(Command::ThawDatabase).unwrap();
    // The next try comes within 10 s, at a tick of the leader.
    pass(&mut world, 11);
    assert_eq!((world.accounting_queue(), world.accounting().records().len()), (0, 6));
    assert_eq!(told(&world, |event| *event == Event::AccountingCaughtUp { records: 6 }), 1);
    let first = world.accounting().records()[0];
    assert_eq!((first.job, first.attempt, first.cpus), (JobId(1), 1, 8));
    assert_sound(&world);
}

#[test]
fn a_job_that_is_canceled_before_it_starts_is_accounted_for_once() {
    let mut world = world(1, 3, 1, vec![job(1, 5, 30, 60, 1), job(2, 6, 30, 60, 1)]);
    pass(&mut world, 20);
    world.apply(Command::Order(switchyard_sim::Order::Cancel(JobId(2)))).unwrap();
    pass(&mut world, 40);
    let expected = [
        (JobId(1), Change::Started),
        (JobId(2), Change::Ended(Outcome::Cancelled)),
        (JobId(1), Change::Ended(Outcome::Completed)),
    ];
    assert_eq!(database(&world), expected);
}

#[test]
fn an_idle_world_sends_nothing_to_accounting() {
    let steps = |freeze: bool| {
        let mut world = world(1, 3, 3, Vec::new());
        pass(&mut world, 10);
        if freeze {
            world.apply(Command::FreezeDatabase).unwrap();
        }
        pass(&mut world, 600);
        assert_eq!(told(&world, |event| *event == Event::AccountingSilent), 0);
        world.steps()
    };
    assert_eq!(steps(true), steps(false));
}

#[test]
fn no_record_is_lost_or_doubled_over_freezes_crashes_and_new_leaders() {
    for seed in 1..=12 {
        let jobs: Vec<Job> =
            (1..=16).map(|id| job(id, 6 + 5 * id, 15 + id, 60, 1 + (id % 2) as u32)).collect();
        let mut scenario = scenario(seed, 3, 3);
        // Writes take long, so that the daemon dies in the middle of some; and the records go through snapshots.
        scenario.timing.accounting_micros = 1_500_000;
        scenario.timing.snapshot_entries = 16;
        let fleet = scenario.fleet.clone().unwrap().build().unwrap();
        let mut world = World::new(&scenario, fleet, jobs).unwrap();
        pass(&mut world, 20 + seed);
        world.apply(Command::FreezeDatabase).unwrap();
        pass(&mut world, 15);
        let leader = world.leader().unwrap().0.id();
        world.apply(Command::CrashReplica(leader)).unwrap();
        world.apply(Command::CrashNode(NodeId(0))).unwrap();
        pass(&mut world, 30);
        world.apply(Command::RestartReplica(leader)).unwrap();
        world.apply(Command::RestartNode(NodeId(0))).unwrap();
        assert!(world.accounting_queue() > 0, "seed {seed}");
        world.apply(Command::ThawDatabase).unwrap();
        for _ in 0..6 {
            pass(&mut world, 3);
            world.apply(Command::CrashAccounting).unwrap();
            pass(&mut world, 1);
            world.apply(Command::RestartAccounting).unwrap();
            assert!(story(&world).starts_with(&database(&world)), "seed {seed}");
        }
        let second = world.leader().unwrap().0.id();
        world.apply(Command::CrashReplica(second)).unwrap();
        pass(&mut world, 300);
        assert!(world.is_done() && world.counts().requeued > 0, "seed {seed}");
        assert_eq!(database(&world), story(&world), "seed {seed}");
        assert_sound(&world);
    }
}

#[test]
fn without_storage_new_jobs_are_refused_and_running_jobs_continue() {
    let jobs = vec![job(1, 10, 60, 90, 1), job(2, 30, 10, 60, 1), job(3, 50, 10, 60, 1)];
    let mut world = world(1, 3, 2, jobs);
    pass(&mut world, 20);
    world.apply(Command::MakeStorageReadOnly).unwrap();
    pass(&mut world, 20);
    assert_eq!((world.login().refused(), world.login().unanswered()), (1, 0));
    assert_eq!(told(&world, |event| *event == Event::SubmissionRefused(JobId(2))), 1);
    assert!(world.cluster_state().job(JobId(2)).is_none(), "it has no number");
    assert_eq!(world.cluster_state().job(JobId(1)).unwrap().state, JobState::Running);
    world.apply(Command::MakeStorageWritable).unwrap();
    pass(&mut world, 60);
    let done = JobState::Finished(Outcome::Completed);
    assert_eq!([1, 3].map(|id| world.cluster_state().job(JobId(id)).unwrap().state), [done; 2]);
    assert!(world.is_done());
    assert_sound(&world);
}

#[test]
fn a_retried_request_stays_refused_after_storage_recovers() {
    let mut scenario = scenario(1, 3, 2);
    scenario.timing.duplicate_ppm = 1_000_000;
    let fleet = scenario.fleet.clone().unwrap().build().unwrap();
    let mut world = World::new(&scenario, fleet, vec![job(1, 30, 10, 60, 1)]).unwrap();
    pass(&mut world, 20);
    world.apply(Command::MakeStorageReadOnly).unwrap();
    while world.login().refused() == 0 {
        world.step();
    }
    assert!(world.now() < SimTime::from_secs(31));
    world.apply(Command::MakeStorageWritable).unwrap();
    pass(&mut world, 20);
    assert!(world.cluster_state().jobs().is_empty());
    assert_sound(&world);
}

#[test]
fn redundant_commands_are_rejected_with_a_message() {
    let mut world = world(1, 1, 1, Vec::new());
    let cases = [
        (
            Command::ThawDatabase,
            Command::FreezeDatabase,
            CommandError::DatabaseRuns,
            CommandError::DatabaseIsFrozen,
        ),
        (
            Command::RestartAccounting,
            Command::CrashAccounting,
            CommandError::AccountingIsUp,
            CommandError::AccountingIsDown,
        ),
        (
            Command::MakeStorageWritable,
            Command::MakeStorageReadOnly,
            CommandError::StorageIsWritable,
            CommandError::StorageIsReadOnly,
        ),
    ];
    for (mend, spoil, sound, broken) in cases {
        assert_eq!(world.apply(mend.clone()), Err(sound));
        world.apply(spoil.clone()).unwrap();
        assert_eq!(world.apply(spoil), Err(broken));
        world.apply(mend).unwrap();
    }
}
