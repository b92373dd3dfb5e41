//! A job whose rate changes while it runs ends at the same instant in a replay and in the world.

use std::sync::Arc;

use crate::harness::job;
use rand::RngExt as _;
use switchyard_model::{
    Job, JobId, NodeId, Outcome, Partition, PerMille, PreemptMode, Rate, SimDuration, SimTime, Site, stream,
};
use switchyard_scheduler::{Overrun, Policy, Preempt, PreemptBy, ReplayOptions, StepwiseReplay};
use switchyard_sim::operations::{Fault, FaultKind};
use switchyard_sim::{Command, Environment, JobState, Scenario, World};

/// At this second, this job changes to this percentage of the nominal rate.
type Change = (u64, u64, u32);
/// Job, start, end and outcome.
type Attempt = (u64, SimTime, SimTime, Outcome);

const fn at(secs: u64) -> SimTime {
    SimTime::from_secs(secs)
}

const fn percent(rate: u32) -> Rate {
    Rate::from_millionths(rate * 10_000)
}

/// A job in the partition that preempts the other one.
fn urgent(mut job: Job) -> Job {
    Arc::make_mut(&mut job.spec).terms.partition = Some("high".into());
    job
}

/// A preempted job gets 40 s of grace time, keeps half of its work, and is requeued.
fn policy() -> Policy {
    let preempt = Preempt {
        by: PreemptBy::PartitionPriority,
        mode: PreemptMode::Requeue,
        grace: SimDuration::from_secs(40),
        checkpoint: PerMille(500),
        ..Preempt::default()
    };
    Policy { name: "own".into(), preempt: Some(preempt), ..Policy::named("slurm").unwrap() }
}

fn environment() -> Environment {
    let partitions = vec![Partition::new("low", None), Partition { tier: 2, ..Partition::new("high", None) }];
    Environment {
        site: Arc::new(Site { partitions, ..Site::default() }),
        instant: true,
        ..Environment::default()
    }
}

/// Two nodes, without latency.
fn world(jobs: &[Job]) -> World {
    let scenario =
        Scenario { policy: "own".into(), policies: vec![policy()], ..crate::harness::scenario(1, 3, 2) };
    World::new(
        &Scenario { environment: environment(), ..scenario },
        crate::harness::fleet(2).build().unwrap(),
        jobs.to_vec(),
    )
    .unwrap()
}

fn replay(jobs: &[Job], overrun: Overrun) -> StepwiseReplay<'static> {
    let options = ReplayOptions { overrun, ..environment().replay_options() };
    StepwiseReplay::new(Arc::new(crate::harness::fleet(2).build().unwrap()), jobs, &policy(), options)
        .unwrap()
}

fn replay_attempts(mut replay: StepwiseReplay<'_>) -> Vec<Attempt> {
    while replay.advance(SimTime::MAX).unwrap() {}
    replay.spans().iter().map(|span| (span.job.0, span.start, span.end, span.outcome)).collect()
}

fn world_attempts(mut world: World) -> Vec<Attempt> {
    while !world.is_done() {
        assert!(world.now() < at(86_400), "the jobs never end");
        world.step();
    }
    assert_eq!(world.violations(), []);
    let attempts = (0..).map_while(|place| world.attempts().get(place));
    attempts
        .map(|attempt| {
            let outcome = match world.cluster_state().job(attempt.job).unwrap().state {
                JobState::Finished(outcome) if attempt.lost.is_none() => outcome,
                _ => Outcome::Preempted,
            };
            (attempt.job.0, attempt.from, attempt.until.unwrap(), outcome)
        })
        .collect()
}

/// The attempts, after checking that both drivers agree on them.
fn run(jobs: &[Job], changes: &[Change]) -> Vec<Attempt> {
    let (mut replay, mut world) = (replay(jobs, Overrun::Kill), world(jobs));
    for &(secs, job, rate) in changes {
        world.run_until(at(secs), u64::MAX);
        let is_running = replay.set_rate(JobId(job), percent(rate), at(secs)).unwrap();
        assert_eq!(world.set_rate(JobId(job), percent(rate)), is_running, "job {job} at {secs} s");
    }
    let attempts = replay_attempts(replay);
    assert_eq!(world_attempts(world), attempts, "{changes:?}");
    attempts
}

#[test]
fn a_job_slows_down_stalls_and_speeds_up() {
    // 20 s of work by 20, 30 s by 60, none until 200, and the last 70 s at three times the speed take 23.333334 s.
    let attempts = run(&[job(1, 0, 100, 400, 2)], &[(20, 1, 25), (60, 1, 0), (200, 1, 300)]);
    assert_eq!(attempts, [(1, at(0), SimTime::from_micros(223_333_334), Outcome::Completed)]);
}

#[test]
fn the_rate_decides_whether_a_job_times_out() {
    let ending = |runtime, rate| run(&[job(1, 0, runtime, 100, 2)], &[(50, 1, rate)]);
    assert_eq!(ending(75, 50), [(1, at(0), at(100), Outcome::Completed)], "just in time");
    assert_eq!(ending(76, 50), [(1, at(0), at(100), Outcome::TimeLimit)]);
    assert_eq!(ending(60, 0), [(1, at(0), at(100), Outcome::TimeLimit)]);
    assert_eq!(ending(130, 200), [(1, at(0), at(90), Outcome::Completed)]);
}

#[test]
fn a_replay_that_extends_limits_lets_a_slow_job_finish() {
    let mut replay = replay(&[job(1, 0, 80, 100, 2)], Overrun::Extend);
    assert!(replay.set_rate(JobId(1), percent(50), at(0)).unwrap());
    assert_eq!(replay_attempts(replay), [(1, at(0), at(160), Outcome::Completed)]);
}

#[test]
fn a_job_that_is_not_running_has_no_rate() {
    let (jobs, changes) = ([job(1, 10, 20, 100, 1)], [(5, 1, 0), (15, 9, 0), (30, 1, 0)]);
    assert_eq!(run(&jobs, &changes), [(1, at(10), at(30), Outcome::Completed)]);
    assert!(!world(&jobs).set_rate(JobId(1), Rate::ZERO));
}

#[test]
fn a_checkpoint_saves_work_and_the_limit_counts_time() {
    // Job 1 has done 60 s of work when it is preempted at 100, whatever its rate in the grace time, and keeps 30 s of it.
    // It restarts after the requeue delay, and half of its 100 s count toward its limit.
    let attempts = |limit| {
        run(&[job(1, 0, 300, limit, 2), urgent(job(2, 100, 20, 20, 1))], &[(20, 1, 50), (110, 1, 200)])
    };
    let before = [(1, at(0), at(140), Outcome::Preempted), (2, at(140), at(160), Outcome::Completed)];
    assert_eq!(attempts(400), [before[0], before[1], (1, at(261), at(261 + 270), Outcome::Completed)]);
    assert_eq!(attempts(310), [before[0], before[1], (1, at(261), at(261 + 260), Outcome::TimeLimit)]);
}

#[test]
fn a_silent_fault_slows_a_job_down_from_its_current_rate() {
    // The fault halves the doubled rate in the four rounds from 15 to 60 s, which costs 60 s of work, or 30 s.
    let mut world = world(&[job(1, 0, 300, 400, 2)]);
    let fault = Fault::on(FaultKind::GpuSlowdown, NodeId(0), 0, JobId(1), &world.jobs()[0].spec.account);
    world.apply(Command::Inject(fault.clone())).unwrap();
    assert!(world.set_rate(JobId(1), percent(200)));
    world.run_until(at(60), u64::MAX);
    world.apply(Command::Repair(fault)).unwrap();
    assert_eq!(world_attempts(world), [(1, at(0), at(150 + 30), Outcome::Completed)]);
}

#[test]
fn replay_and_world_agree_on_random_rates_and_preemptions() {
    let mut outcomes = Vec::new();
    for seed in 0..20 {
        let mut random = stream(seed, "rates");
        let mut jobs = Vec::new();
        for id in 1..=8 {
            let runtime = random.random_range(20..200);
            let job = job(id, (id - 1) * 50, runtime, runtime * 3 / 2, random.random_range(1..=2));
            jobs.push(if id % 3 == 0 { urgent(job) } else { job });
        }
        let changes: Vec<Change> = (0..300)
            .map(|step| (step * 3, random.random_range(1..=8), random.random_range(0..6) * 37))
            .collect();
        outcomes.extend(run(&jobs, &changes).into_iter().map(|attempt| attempt.3));
    }
    for outcome in [Outcome::Completed, Outcome::TimeLimit, Outcome::Preempted] {
        assert!(outcomes.contains(&outcome), "no attempt ends as {outcome:?}");
    }
}
