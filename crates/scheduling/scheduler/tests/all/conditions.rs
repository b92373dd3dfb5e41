//! Replays with failures, checkpoints, spares and a fabric: small cases worked out by hand, and properties of every policy.

use std::assert_matches;
use std::sync::Arc;

use switchyard_fabric::{Hardware, Health, Part, Profile, Profiles};
use switchyard_model::{
    FailureCause, FailureSource, Fleet, Job, JobId, JobSpec, NodeEvent, NodeId, Outcome, Partition,
    RecordedFault, Repair, Resources, Shape, SimDuration, SimTime, Site, Truth,
};
use switchyard_scheduler::metrics::{Goodput, ResourceTime, UsageLedger};
use switchyard_scheduler::{
    Conditions, PartFault, Policy, ReplayOptions, Run, StepwiseReplay, Stopped, replay,
};
use switchyard_workload::Recipe;

const fn at(secs: u64) -> SimTime {
    SimTime::from_secs(secs)
}

const fn secs(secs: u64) -> SimDuration {
    SimDuration::from_secs(secs)
}

fn h100() -> Hardware {
    Hardware::preset("dgx-h100").unwrap()
}

fn fleet(nodes: u32) -> Arc<Fleet> {
    Arc::new(h100().fleet(nodes).unwrap().build().unwrap())
}

/// A job on whole nodes, submitted at 0, whose limit is exactly its runtime.
fn job(id: u64, nodes: u32, runtime: u64) -> Job {
    let shape = Shape::Nodes { nodes, per_node: Resources { cpus: 1, gpus: 8, memory_mib: 0 } };
    let spec = JobSpec::new(JobId(id), SimTime::ZERO, secs(runtime), shape);
    Job { spec: Arc::new(spec), truth: Truth::new(secs(runtime)) }
}

/// Checkpoints every 60 s that take 5 s, a restart of 10 s, and these outages as (node, start, end).
fn with_faults(faults: &[(u32, u64, u64)]) -> Conditions {
    let mut conditions = Conditions::default();
    let reliability = &mut conditions.reliability;
    (reliability.checkpoint, reliability.checkpoint_write, reliability.restart) =
        (Some(secs(60)), secs(5), secs(10));
    let fault = |&(node, start, end)| RecordedFault::new(NodeId(node), at(start), at(end), FailureCause::Hbm);
    reliability.fault_trace = faults.iter().map(fault).collect();
    conditions
}

struct Played {
    run: Run,
    ledger: UsageLedger,
    goodput: Goodput,
    stopped: Option<Stopped>,
}

impl Played {
    /// Each attempt's start and end in seconds, and its outcome.
    fn attempts(&self) -> Vec<(u64, u64, Outcome)> {
        let whole = |time: SimTime| time.as_secs_f64().round() as u64;
        self.run.spans.iter().map(|span| (whole(span.start), whole(span.end), span.outcome)).collect()
    }
}

fn play_at(site: Site, policy: &Policy, nodes: u32, jobs: &[Job], conditions: &Conditions) -> Played {
    let options = ReplayOptions { site: Arc::new(site), ..ReplayOptions::default() };
    let mut replay = StepwiseReplay::under(fleet(nodes), jobs, policy, options, conditions).unwrap();
    while replay.advance(SimTime::MAX).unwrap() {}
    let (ledger, goodput, stopped) = (replay.ledger(), replay.goodput().unwrap(), replay.stopped());
    assert_eq!(goodput.time().total(), ledger.allocated(), "{}", policy.name);
    assert_eq!(ledger.parts().into_iter().map(|(_, time)| time).sum::<ResourceTime>(), ledger.capacity);
    Played { run: replay.finish(), ledger, goodput, stopped }
}

fn policy(name: &str) -> Policy {
    Policy::named(name).unwrap()
}

fn play(nodes: u32, jobs: &[Job], conditions: &Conditions) -> Played {
    play_at(Site::default(), &policy("easy-machine"), nodes, jobs, conditions)
}

#[test]
fn a_job_waits_for_the_repair_and_resumes_from_its_last_checkpoint() {
    // When the node fails at 152 s, the job has checkpointed 120 s of work and loses 22 s. After the repair, it needs 10 s to
    // restart, 80 s of work and 5 s for one more checkpoint.
    let played = play(2, &[job(1, 2, 200)], &with_faults(&[(1, 152, 300)]));
    assert_eq!(played.attempts(), [(0, 152, Outcome::NodeFail), (300, 395, Outcome::Completed)]);
    let parts = played.goodput.time().parts().map(|(_, time)| time);
    assert_eq!(parts, [200, 0, 15, 10, 22].map(|time| ResourceTime::of(16, secs(time))));
    assert_eq!(played.goodput.ettr, Some(200.0 / 247.0), "the wait for the repair doesn't count");
    assert_eq!(played.ledger.down, ResourceTime::of(8, secs(148)));
    assert_eq!(played.ledger.saved, ResourceTime::of(16, secs(120)));
    assert_eq!(played.goodput.tally.causes[&FailureCause::Hbm], 1);
    assert_eq!(played.goodput.tally.by_size[&16].mean_time_to_failure(), Some(secs(247)));
}

#[test]
fn a_failure_during_a_write_or_a_restart_saves_nothing() {
    let played = play(1, &[job(1, 1, 100)], &with_faults(&[(0, 64, 64), (0, 70, 70)]));
    assert_eq!(played.attempts()[2], (70, 185, Outcome::Completed));
}

#[test]
fn a_job_that_ends_at_the_moment_of_a_failure_completes() {
    assert_eq!(
        play(1, &[job(1, 1, 50)], &with_faults(&[(0, 50, 90)])).attempts(),
        [(0, 50, Outcome::Completed)]
    );
}

#[test]
fn a_spare_takes_no_jobs_until_it_replaces_a_failed_node() {
    let mut conditions = with_faults(&[(0, 30, 1_000)]);
    conditions.reliability.spares = 1;
    let played = play(3, &[job(1, 2, 50), job(2, 1, 10)], &conditions);
    let expected = [(0, 30, Outcome::NodeFail), (30, 90, Outcome::Completed), (90, 100, Outcome::Completed)];
    assert_eq!(played.attempts(), expected);
    assert_eq!(played.run.spans[1].placement.nodes().collect::<Vec<_>>(), [NodeId(1), NodeId(2)]);
}

#[test]
fn a_job_that_must_not_be_requeued_fails() {
    let mut once = job(1, 1, 100);
    Arc::make_mut(&mut once.spec).terms.no_requeue = true;
    let played = play(2, &[once], &with_faults(&[(0, 30, 40)]));
    assert_eq!(played.attempts(), [(0, 30, Outcome::NodeFail)]);
    assert_eq!((played.goodput.tally.all.failed_jobs, played.ledger.jobs.failed), (1, 1));
}

#[test]
fn time_limits_count_work_even_at_the_partitions_maximum() {
    let mut long = job(2, 1, 500);
    Arc::make_mut(&mut long.spec).limit = secs(130);
    let partitions = vec![Partition { max_time: Some(secs(130)), ..Partition::new("all", None) }];
    let site = Site { partitions, ..Site::default() };
    let played = play_at(site, &policy("easy-machine"), 2, &[job(1, 1, 130), long], &with_faults(&[]));
    assert_eq!(played.attempts(), [(0, 140, Outcome::Completed), (0, 140, Outcome::TimeLimit)]);
}

#[test]
fn a_preempted_job_resumes_from_its_last_checkpoint() {
    let partitions = vec![Partition::new("low", None), Partition { tier: 2, ..Partition::new("high", None) }];
    let mut urgent = job(2, 1, 20);
    let spec = Arc::make_mut(&mut urgent.spec);
    (spec.submit, spec.terms.partition) = (at(100), Some("high".into()));
    let mut preempting = policy("slurm");
    preempting.set("PreemptType", "preempt/partition_prio").unwrap();
    preempting.set("PreemptMode", "REQUEUE").unwrap();
    let site = Site { partitions, ..Site::default() };
    let played = play_at(site, &preempting, 1, &[job(1, 1, 110), urgent], &with_faults(&[]));
    let [(0, 100, Outcome::Preempted), _, (start, end, Outcome::Completed)] = played.attempts()[..] else {
        unreachable!("{:?}", played.attempts())
    };
    assert_eq!(end - start, 10 + 50);
    assert_eq!(played.goodput.time().lost, ResourceTime::of(8, secs(35)));
}

fn on_h100(faults: &[(u64, Part, Health)]) -> Conditions {
    Conditions {
        hardware: Some(h100()),
        part_faults: faults
            .iter()
            .map(|&(time, part, health)| PartFault::new(at(time), part, health))
            .collect(),
        ..Conditions::default()
    }
}

fn data_parallel(mut job: Job) -> Job {
    job.truth = job.truth.with_profile(Some(Profile::DATA_PARALLEL));
    job
}

/// With 0.5 s of compute and a 16 GB all-reduce, a step takes 0.507 s on 4 nodes of 8 GPUs, and 0.828 s on 32 nodes of one.
#[test]
fn a_scattered_job_runs_longer_and_is_not_cut_off_by_its_limit() {
    let mut scattered = data_parallel(job(1, 32, 1_000));
    Arc::make_mut(&mut scattered.spec).shape =
        Shape::Nodes { nodes: 32, per_node: Resources { cpus: 1, gpus: 1, memory_mib: 0 } };
    let played = play(32, &[scattered], &on_h100(&[]));
    let [(0, end, Outcome::Completed)] = played.attempts()[..] else {
        unreachable!("{:?}", played.attempts())
    };
    assert!(end.abs_diff(1_633) < 10, "{end}");
    assert_eq!(played.goodput.time().useful, ResourceTime::of(32, secs(1_000)));
    assert_eq!(played.goodput.ettr, Some(1.0));
}

/// One GPU at 70% makes the step 42% longer, so 142 s of the fault get 100 s of work done.
#[test]
fn a_job_slows_down_from_a_fault_until_its_repair() {
    let gpu = Part::Gpu(NodeId(2), 5);
    let conditions = on_h100(&[(242, gpu, Health::Healthy), (100, gpu, Health::Degraded(70))]);
    assert_eq!(
        play(4, &[data_parallel(job(1, 4, 300))], &conditions).attempts(),
        [(0, 342, Outcome::Completed)]
    );
}

#[test]
fn a_failed_nvswitch_aborts_the_job_and_blocks_its_node() {
    let switch = Part::NvSwitch(NodeId(0), 2);
    let repaired =
        play(2, &[job(1, 2, 100)], &on_h100(&[(30, switch, Health::Failed), (80, switch, Health::Healthy)]));
    assert_eq!(repaired.attempts(), [(0, 30, Outcome::NodeFail), (80, 180, Outcome::Completed)]);
    assert_eq!(repaired.goodput.tally.causes[&FailureCause::NvLink], 1);
    assert_eq!(repaired.ledger.down, ResourceTime::of(8, secs(50)));
    let broken = play(2, &[job(1, 2, 100)], &on_h100(&[(30, switch, Health::Failed)]));
    assert_eq!(broken.stopped, Some(Stopped::FailedPart { job: JobId(1) }));
}

#[test]
fn a_fully_loaded_dgx_h100_uses_10_2_kwh_in_an_hour() {
    let energy = play(1, &[job(1, 1, 3_600)], &on_h100(&[])).goodput.energy_kwh.unwrap();
    assert!((energy - 10.2).abs() < 1e-9, "{energy}");
}

#[test]
fn a_stop_time_cuts_the_running_attempts_short() {
    let mut conditions = with_faults(&[]);
    conditions.until = Some(at(100));
    let played = play(1, &[job(1, 1, 500)], &conditions);
    assert_eq!(
        (played.attempts(), played.stopped),
        (vec![(0, 100, Outcome::Cancelled)], Some(Stopped::Until))
    );
    assert_eq!(played.goodput.ettr, Some(0.95));
}

#[test]
fn runs_that_can_never_finish_stop_and_say_why() {
    let mut conditions = Conditions::default();
    conditions.reliability.failure_rate = 500.0;
    let waiting = play(32, &[job(1, 32, 10_000_000)], &conditions).stopped;
    assert_matches!(waiting, Some(Stopped::TooFewNodes { job: JobId(1), .. }));
    let too_large = play(32, &[job(1, 33, 100), job(2, 1, 100_000)], &conditions);
    assert_eq!((too_large.stopped, too_large.run.never_started.len()), (None, 1));
    conditions.reliability.repair = Repair::Fixed(SimDuration::ZERO);
    let failing = play(32, &[job(1, 32, 10_000_000)], &conditions).stopped;
    assert_matches!(failing, Some(Stopped::NoProgress { interruptions: 1_000, .. }));
}

fn whole_job_policies() -> impl Iterator<Item = Policy> {
    Policy::all_names().map(policy).filter(|policy| !policy.discipline.is_per_pod())
}

fn yard(seed: u64) -> Vec<Job> {
    format!("yard:40:{seed}").parse::<Recipe>().unwrap().generate(None).unwrap().jobs
}

#[test]
fn conditions_that_are_off_leave_every_policys_schedule_alone() {
    let jobs = yard(1);
    for policy in whole_job_policies() {
        let plain = replay(fleet(16), &jobs, &policy, ReplayOptions::default()).unwrap();
        assert_eq!(play_at(Site::default(), &policy, 16, &jobs, &Conditions::default()).run, plain);
    }
}

#[test]
fn every_policy_does_the_same_work_under_failures_and_never_uses_a_failed_node() {
    for (policy, seed) in whole_job_policies().zip(0..) {
        let (jobs, mut conditions) = (yard(seed), with_faults(&[]));
        let plain = play_at(Site::default(), &policy, 17, &jobs, &Conditions::default());
        (conditions.hardware, conditions.profiles, conditions.seed) = (Some(h100()), Profiles::mixed(), seed);
        let reliability = &mut conditions.reliability;
        (reliability.failure_rate, reliability.repair, reliability.spares) =
            (4_000.0, Repair::Fixed(secs(900)), 1);
        let played = play_at(Site::default(), &policy, 18, &jobs, &conditions);
        assert_eq!(
            (played.stopped, played.ledger.jobs.ended()),
            (None, plain.ledger.jobs.ended()),
            "{}",
            policy.name
        );
        // KAI's consolidation discards work even without failures.
        let kept = plain.ledger.allocated() - plain.ledger.interrupted;
        assert_eq!(played.goodput.time().useful, kept, "{}", policy.name);
        assert!(played.goodput.interruptions() > 0, "{}", policy.name);
        let mut failures = FailureSource::new(&conditions.reliability, seed, 18);
        let end = played.run.spans.iter().map(|span| span.end).max().unwrap();
        while let Some(from) = failures.next_at().filter(|from| *from <= end) {
            if let Some(NodeEvent::Failed { node, until, .. }) = failures.pop(from) {
                let mut there =
                    played.run.spans.iter().filter(|span| span.placement.share_of(node).is_some());
                assert!(there.all(|span| span.end <= from || span.start >= until), "{}", policy.name);
            }
        }
    }
}
