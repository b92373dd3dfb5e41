//! Scripts that preempt: the examples against schedules worked out by hand and against theory, and what preemption costs.

use std::sync::Arc;

use rand::RngExt as _;
use switchyard_model::{
    ArrayTask, FleetSpec, Job, JobId, Outcome, Resources, SimDuration, SimTime, Site, Truth, stream,
};
use switchyard_queues::Queues;
use switchyard_scheduler::{
    Conditions, Policy, ReplayError, ReplayOptions, Run, Script, StepwiseReplay, replay,
};
use switchyard_workload::generate::yard;

use crate::harness::{gpu_nodes, job};

const SHORTEST_REMAINING: &str = include_str!("../../scripts/shortest-remaining.rhai");
const TIRESIAS: &str = include_str!("../../scripts/tiresias.rhai");

fn round_robin(quantum_minutes: f64) -> String {
    include_str!("../../scripts/round-robin.rhai").replace("30.0", &format!("{quantum_minutes:?}"))
}

/// Jobs from their arrivals and runtimes in minutes, and their GPUs. They are numbered from 1.
fn jobs(rows: &[(u64, u64, u32)]) -> Vec<Job> {
    let one =
        |(id, &(submit, runtime, gpus))| job(id, 60 * submit, 60 * runtime, 60 * runtime, gpu_nodes(1, gpus));
    (1..).zip(rows).map(one).collect()
}

fn nodes(count: u32, gpus: u32) -> FleetSpec {
    FleetSpec::uniform("test", count, Resources { cpus: 64, gpus, memory_mib: 0 })
}

fn begin(
    fleet: &FleetSpec,
    jobs: &[Job],
    script: &str,
    conditions: Option<&Conditions>,
) -> Result<StepwiseReplay<'static>, ReplayError> {
    let policy = Policy::named("fcfs").unwrap().with_script(Script::compile(script).unwrap());
    let (fleet, options) = (Arc::new(fleet.build().unwrap()), ReplayOptions::default());
    let mut replay = match conditions {
        Some(conditions) => StepwiseReplay::under(fleet, jobs, &policy, options, conditions)?,
        None => StepwiseReplay::new(fleet, jobs, &policy, options)?,
    };
    while replay.advance(SimTime::MAX)? {}
    Ok(replay)
}

fn run(fleet: &FleetSpec, jobs: &[Job], script: &str) -> Run {
    begin(fleet, jobs, script, None).unwrap().finish()
}

/// Each attempt as `job:start-end`, in minutes.
fn chart(run: &Run) -> String {
    let minutes = |at: SimTime| at.as_secs_f64() / 60.0;
    let turns: Vec<_> = run
        .spans
        .iter()
        .map(|span| format!("{}:{}-{}", span.job, minutes(span.start), minutes(span.end)))
        .collect();
    turns.join(" ")
}

/// The first case is the example of Silberschatz, Galvin and Gagne, Operating System Concepts, 10th edition, section 5.3.3.
#[test]
fn round_robin_gives_the_textbook_schedule() {
    let chart = |quantum, rows| chart(&run(&nodes(1, 1), &jobs(rows), &round_robin(quantum)));
    assert_eq!(chart(4.0, &[(0, 24, 1), (0, 3, 1), (0, 3, 1)]), "1:0-4 2:4-7 3:7-10 1:10-30");
    // Job 3 arrives just as job 1's turn ends, and goes before it.
    assert_eq!(chart(2.0, &[(0, 5, 1), (1, 3, 1), (2, 1, 1)]), "1:0-2 2:2-4 3:4-5 1:5-7 2:7-8 1:8-9");
    // A job that is alone begins another turn, which job 2 has to wait for.
    assert_eq!(chart(2.0, &[(0, 7, 1), (3, 1, 1)]), "1:0-4 2:4-5 1:5-8");
}

#[test]
fn round_robin_gives_a_large_job_its_turn() {
    let jobs = jobs(&[(0, 6, 1), (1, 6, 1), (2, 1, 2)]);
    assert_eq!(chart(&run(&nodes(1, 2), &jobs, &round_robin(4.0))), "1:0-4 2:1-5 3:5-6 1:6-8 2:6-8");
}

/// The example in section 5.3.2 of Silberschatz, Galvin and Gagne, Operating System Concepts, 10th edition.
#[test]
fn shortest_remaining_time_gives_the_textbook_schedule() {
    let jobs = jobs(&[(0, 8, 1), (1, 4, 1), (2, 9, 1), (3, 5, 1)]);
    assert_eq!(chart(&run(&nodes(1, 1), &jobs, SHORTEST_REMAINING)), "1:0-1 2:1-5 4:5-10 1:10-17 3:17-26");
}

/// Job 1 is demoted after 240 GPU-minutes, at minute 60. When job 2 is demoted too, at minute 180, job 1 is ahead of it again.
#[test]
fn tiresias_demotes_jobs_by_their_attained_service() {
    let jobs = jobs(&[(0, 100, 4), (10, 200, 2), (20, 30, 2)]);
    assert_eq!(chart(&run(&nodes(1, 4), &jobs, TIRESIAS)), "1:0-60 2:60-180 3:60-90 1:180-220 2:220-300");
}

/// The completion times of jobs that share one processor equally, from their arrivals and sizes.
fn processor_sharing(jobs: &[(f64, f64)]) -> Vec<f64> {
    let (mut times, mut active) = (vec![0.0; jobs.len()], Vec::<(usize, f64)>::new());
    let (mut now, mut next) = (0.0, 0);
    while next < jobs.len() || !active.is_empty() {
        let count = active.len() as f64;
        let least = active.iter().map(|(_, left)| left * count).fold(f64::INFINITY, f64::min);
        let arrival = jobs.get(next).map_or(f64::INFINITY, |(arrival, _)| arrival - now);
        let step = least.min(arrival);
        now += step;
        active.retain_mut(|(job, left)| {
            *left -= step / count;
            times[*job] = now - jobs[*job].0;
            *left > 1e-9
        });
        if arrival <= least {
            active.push((next, jobs[next].1));
            next += 1;
        }
    }
    times
}

/// Under processor sharing with Poisson arrivals, a job of size x takes x / (1 - load) on average, whatever the distribution of
/// sizes (Kleinrock, "Time-shared systems: a theoretical treatment", 1967).
#[test]
fn round_robin_approaches_processor_sharing() {
    // Nine jobs in ten take 4 minutes, and the others 44. The mean is 8, so the load is a half.
    let (mut random, mut arrival) = (stream(1, "processor sharing"), 0.0);
    let draw = |_| {
        arrival += -16.0 * (1.0 - random.random::<f64>()).ln();
        ((arrival * 60.0).round() / 60.0, if random.random_bool(0.9) { 4.0 } else { 44.0 })
    };
    let rows: Vec<(f64, f64)> = (0..100_000).map(draw).collect();
    let mean = processor_sharing(&rows).iter().sum::<f64>() / rows.len() as f64;
    assert!((mean / (8.0 / (1.0 - 0.5)) - 1.0).abs() < 0.03, "{mean}");

    // The mean needs many jobs to converge, so round robin is compared with processor sharing job by job on a shorter trace.
    let rows = &rows[..400];
    let one = |(id, &(arrival, size)): (u64, &(f64, f64))| {
        let job = job(id, (arrival * 60.0).round() as u64, 86_400, 0, gpu_nodes(1, 1));
        Job { truth: Truth::new(SimDuration::from_secs(size as u64 * 60)), ..job }
    };
    let (jobs, shared): (Vec<Job>, _) = ((0..).zip(rows).map(one).collect(), processor_sharing(rows));
    let total: f64 = shared.iter().sum();
    let errors = [44.0, 4.0, 1.0, 0.25].map(|quantum| {
        let mut times = vec![0.0; jobs.len()];
        for span in run(&nodes(1, 1), &jobs, &round_robin(quantum)).spans {
            times[span.job.0 as usize] = span.end.since(span.submit).as_secs_f64() / 60.0;
        }
        times.iter().zip(&shared).map(|(own, shared)| (own - shared).abs()).sum::<f64>() / total
    });
    assert!(errors.is_sorted_by(|coarse, fine| *coarse > 2.0 * fine) && errors[3] < 0.02, "{errors:?}");
}

#[test]
fn every_example_finishes_all_jobs_without_losing_work() {
    let (fleet, jobs) = (FleetSpec::yard(), yard(150, 3));
    let plain = begin(&fleet, &jobs, Script::EXAMPLES[0].text, None).unwrap().ledger();
    for example in Script::PREEMPTIVE_EXAMPLES {
        let ledger = begin(&fleet, &jobs, example.text, None).unwrap().ledger();
        assert!(ledger.jobs.requeued > 0, "{}", example.name);
        assert_eq!(
            (ledger.allocated(), ledger.interrupted),
            (plain.allocated(), ledger.saved),
            "{}",
            example.name
        );
    }
}

#[test]
fn preempt_follows_the_rules_for_checkpoints_restarts_and_grace_periods() {
    let jobs = jobs(&[(0, 60, 1), (25, 10, 1)]);
    let chart = |verb, checkpoint: Option<u64>, restart: u64, grace: u32| {
        let (mut conditions, mut queues) = (Conditions::default(), Queues::default());
        conditions.reliability.checkpoint = checkpoint.map(|minutes| SimDuration::from_secs(60 * minutes));
        conditions.reliability.restart = SimDuration::from_secs(60 * restart);
        queues.grace_secs = Some(60 * grace);
        conditions.queues = Arc::new(queues);
        let script = SHORTEST_REMAINING.replace("cluster.suspend", verb);
        chart(&begin(&nodes(1, 1), &jobs, &script, Some(&conditions)).unwrap().finish())
    };
    assert_eq!(chart("cluster.preempt", None, 0, 0), "1:0-25 2:25-35 1:35-95");
    assert_eq!(chart("cluster.preempt", Some(10), 0, 0), "1:0-25 2:25-35 1:35-75");
    assert_eq!(chart("cluster.preempt", Some(10), 3, 0), "1:0-25 2:25-35 1:35-78");
    // Job 2 waits for the grace period, in which job 1 saves its first 25 minutes.
    assert_eq!(chart("cluster.preempt", Some(10), 3, 2), "1:0-27 2:27-37 1:37-75");
    assert_eq!(chart("cluster.suspend", Some(10), 3, 2), "1:0-25 2:25-35 1:35-70");
}

#[test]
fn a_job_that_must_not_be_requeued_can_only_be_suspended() {
    let mut jobs = jobs(&[(0, 60, 1), (25, 10, 1)]);
    Arc::make_mut(&mut jobs[0].spec).terms.no_requeue = true;
    assert_eq!(chart(&run(&nodes(1, 1), &jobs, SHORTEST_REMAINING)), "1:0-25 2:25-35 1:35-70");
    let preempted =
        run(&nodes(1, 1), &jobs, &SHORTEST_REMAINING.replace("cluster.suspend", "cluster.preempt"));
    assert_eq!(
        (chart(&preempted), preempted.spans[0].outcome),
        ("1:0-25 2:25-35".to_owned(), Outcome::Preempted)
    );
}

#[test]
fn a_job_that_must_not_be_requeued_keeps_running_if_it_is_started_again() {
    let mut jobs = jobs(&[(0, 60, 1), (25, 10, 1)]);
    Arc::make_mut(&mut jobs[0].spec).terms.no_requeue = true;
    let script = SHORTEST_REMAINING.replace("cluster.suspend", "cluster.preempt");
    assert_eq!(chart(&run(&nodes(2, 1), &jobs, &script)), "1:0-60 2:25-35");
}

fn at_site(site: Site, fleet: &FleetSpec, jobs: &[Job], script: &str) -> String {
    let policy = Policy::named("fcfs").unwrap().with_script(Script::compile(script).unwrap());
    let options = ReplayOptions { site: Arc::new(site), ..ReplayOptions::default() };
    chart(&replay(Arc::new(fleet.build().unwrap()), jobs, &policy, options).unwrap())
}

#[test]
fn a_suspended_job_only_needs_the_rest_of_its_limit_before_a_reservation() {
    let site = || {
        serde_json::from_str(
            r#"{"reservations": [{"name": "m", "start": 4200000000, "end": 60000000000, "nodes": [0]}]}"#,
        )
        .unwrap()
    };
    let chart = |rows| at_site(site(), &nodes(1, 1), &jobs(rows), &round_robin(30.0));
    assert_eq!(chart(&[(0, 60, 1)]), "1:0-60");
    assert_eq!(chart(&[(0, 60, 1), (1, 10, 1)]), "1:0-30 2:30-40 1:40-70");
}

/// Only one of jobs 3 and 4 may run at a time. When the site refuses job 4, job 1 gets its GPU back.
#[test]
fn the_scheduler_is_called_again_if_the_site_refuses_a_deferred_start() {
    let mut jobs = jobs(&[(0, 50, 1), (0, 50, 1), (5, 10, 1), (5, 10, 1)]);
    for (index, job) in (0..).zip(&mut jobs[2..]) {
        Arc::make_mut(&mut job.spec).terms.array = Some(ArrayTask { array: JobId(3), index, throttle: 1 });
    }
    let chart = at_site(Site::default(), &nodes(2, 1), &jobs, &round_robin(30.0));
    assert_eq!(chart, "1:0-30 2:0-30 3:30-40 1:30-50 4:40-50 2:50-70");
}

#[test]
fn a_priority_can_become_an_array_while_a_job_is_pending() {
    let script = "fn priority(job) { if job.pending_minutes < 0.5 { 0 } else { [1, job.id] } }";
    assert_eq!(
        chart(&run(&nodes(1, 1), &jobs(&[(0, 5, 1), (1, 1, 1), (1, 1, 1)]), script)),
        "1:0-5 3:5-6 2:6-7"
    );
}

#[test]
fn a_scheduler_that_preempts_forever_gets_an_error() {
    let script = round_robin(2.0).replace("cluster.suspend", "cluster.preempt");
    let error = begin(&nodes(1, 1), &jobs(&[(0, 5, 1), (1, 3, 1)]), &script, None).unwrap_err();
    insta::assert_snapshot!(error, @"your scheduler failed: schedule seems to preempt forever, because job 1 was preempted 20 times in a row without saving any work; use cluster.suspend(job) to keep a job's work, or checkpoint more often than you preempt");
}

#[test]
fn a_script_cannot_stop_and_start_a_job_without_end() {
    let script = "fn schedule(c) { let job = c.pending[0]; loop { c.start(job); c.suspend(job); } }";
    let error = begin(&nodes(1, 1), &jobs(&[(0, 5, 1)]), script, None).unwrap_err();
    insta::assert_snapshot!(error, @"your scheduler failed: line 1: schedule keeps stopping and starting the same jobs; a stopped job is pending again, so look for an endless loop");
}

#[test]
fn a_scheduler_that_only_wakes_up_never_starts_its_jobs() {
    let run = run(&nodes(1, 1), &jobs(&[(0, 5, 1)]), "fn schedule(cluster) { cluster.wake_in(1) }");
    assert_eq!(run.never_started.iter().map(|(job, _)| *job).collect::<Vec<_>>(), [JobId(1)]);
}

#[test]
fn a_wake_up_can_start_a_job_on_an_idle_cluster() {
    let script = "fn schedule(cluster) {
        for job in cluster.pending {
            if cluster.now_minutes >= job.submit_minutes + 5 { cluster.start(job) } else { cluster.wake_in(2) }
        }
    }";
    assert_eq!(chart(&run(&nodes(1, 1), &jobs(&[(1, 3, 1)]), script)), "1:7-10");
}

#[test]
fn a_job_starts_on_chosen_nodes_and_can_move() {
    let script = "fn schedule(cluster) {
        for job in cluster.running {
            if cluster.nodes_of(job)[0].id == 2 { cluster.suspend(job); cluster.start(job, 1); return; }
        }
        for job in cluster.pending { cluster.start(job, [cluster.nodes[2], cluster.nodes[0]]); }
        cluster.wake_in(4);
    }";
    let run = run(&nodes(3, 1), &jobs(&[(0, 10, 1)]), script);
    let places: Vec<_> = run.spans.iter().map(|span| span.placement.to_string()).collect();
    assert_eq!((chart(&run), places.join(" ")), ("1:0-4 1:4-10".to_owned(), "2 1".to_owned()));
}

#[test]
fn a_job_shows_its_qos_and_partition() {
    let mut jobs = jobs(&[(0, 1, 1), (0, 1, 1), (0, 1, 1)]);
    Arc::make_mut(&mut jobs[1].spec).terms.partition = Some("debug".into());
    Arc::make_mut(&mut jobs[2].spec).terms.qos = Some("high".into());
    let script = r#"fn priority(job) { [job.qos == "high", job.partition == "debug"] }"#;
    assert_eq!(chart(&run(&nodes(1, 1), &jobs, script)), "3:0-1 2:1-2 1:2-3");
}
