//! Answers that would mislead without their period, their costs, their bottleneck or a caveat.

use switchyard_model::{FailureCause, Limits, Qos, RecordedFault};
use switchyard_runs::replay::replay_under;
use switchyard_scheduler::{ReplayOptions, Span};
use switchyard_settings::mix::MixKind;

use super::*;

const HOUR: f64 = 3_600.0;

/// The same jobs in each of `runs` runs.
fn study_of(cluster: Cluster, csv: &str, runs: u64) -> Study {
    let workload = Arc::new(read("jobs.csv", csv.as_bytes(), &ReadOptions::default()).unwrap().0);
    Study::new(cluster, Jobs::PerSeed(vec![workload; runs as usize]), (0..runs).collect())
}

/// One-hour jobs of one node, submitted `gap` seconds apart.
fn stream(cluster: Cluster, jobs: u32, gap: u32) -> Study {
    let rows: String = (0..jobs).map(|job| format!("{},3600,3600,1,1,8\n", job * gap)).collect();
    study_of(cluster, &format!("submit,runtime,limit,nodes,cpus,gpus\n{rows}"), 5)
}

fn part(answer: &Answer, metric: Metric) -> [f64; 2] {
    answer.causes.iter().find(|bar| bar.metric == metric).map_or([0.0; 2], |bar| bar.values)
}

/// Eleven hours of work arrive within five hours: a load of 110% on two nodes, and 55% on four.
#[test]
fn an_overloaded_side_is_named_in_the_headline() {
    let answer = ask(&stream(plain(2), 11, 1_800), "nodes=+2");
    assert_eq!(answer.load.map(|load| load.map(|share| (share * 100.0).round())), Some([110.0, 55.0]));
    assert_eq!(answer.period_s, [6.0 * HOUR; 2]);
    insta::assert_snapshot!(answer.caveats.concat(), @"Before the change, the cluster is overloaded (110% load), so waits keep growing the longer it runs.");
    assert_eq!(answer.headline, format!("{} {}", answer.finding(), answer.caveats[0]));
    assert!(answer.method.contains("Each covers 6 h."), "{answer}");
    assert!(ask(&stream(plain(3), 11, 1_800), "nodes=+1").caveats.is_empty());
    assert!(ask(&stream(plain(2), 11, 1_800), "p95-wait=1h").headline.contains("overloaded"));
}

#[test]
fn the_load_of_a_mix_follows_the_change() {
    let jobs = Jobs::Mix(Mix { load: 80, ..Mix::new(MixKind::Small) });
    let study = Study::new(plain(4), jobs, vec![1]);
    for (question, expected) in [("load=1.3", 1.04), ("nodes=+4", 0.4), ("speedup=2", 0.4), ("spares=2", 1.6)]
    {
        let load = ask(&study, question).load.unwrap()[1];
        assert!((load - expected).abs() < 1e-6, "{question}: {load}");
    }
}

#[test]
fn a_stop_time_is_named_in_the_headline() {
    let mut study = batch(plain(2), 6, 1);
    study.cluster.conditions.until = Some(SimTime::from_secs(5_400));
    insta::assert_snapshot!(ask(&study, "nodes=+2").caveats.join(" "), @"The two sides can't be compared, because 10 jobs in 5 runs started with the change but not in the baseline. Runs were stopped after 1.5 h, before all jobs had finished.");
}

#[test]
fn a_job_on_every_node_gets_immediate_replacements_unless_the_user_chose_a_repair_time() {
    let immediate = ask(&training(), "failure-rate=0");
    let mut study = training();
    study.cluster.conditions.reliability.repair = Repair::Typical;
    let waiting = ask(&study, "failure-rate=0");
    assert_eq!(waiting.stopped_runs, [10, 0]);
    insta::assert_snapshot!(waiting.headline, @"Failures keep the training run from finishing. Before the change, every run was stopped early, so those results are incomplete.");
    assert!(waiting.detail.contains("With repair=0") && waiting.causes.is_empty(), "{waiting}");
    assert!(try_to_ask(&study, "checkpoint=best").unwrap_err().contains("under repair"));

    study.cluster.has_default_repair = true;
    let assumed = ask(&study, "failure-rate=0");
    assert_eq!((&assumed.headline, &assumed.bars), (&immediate.headline, &immediate.bars));
    assert!(assumed.notes[0].contains("replaced immediately"), "{assumed}");
}

/// One of four nodes is down from hour 1 to hour 3, and its job starts over on an idle node. That costs 16 GPU-hours of down time
/// and 8 of lost work, out of 5 h × 32 GPUs.
#[test]
fn the_cost_of_failures_includes_nodes_under_repair() {
    let mut cluster = plain(4);
    let [start, end] = [3_600, 10_800].map(SimTime::from_secs);
    cluster.conditions.reliability.fault_trace =
        vec![RecordedFault::new(NodeId(0), start, end, FailureCause::Gpu)];
    let answer = ask(
        &study_of(cluster, "submit,runtime,limit,nodes,cpus,gpus\n0,14400,14400,1,1,8\n", 5),
        "failure-rate=0",
    );
    insta::assert_snapshot!(answer.headline, @"Failures cost 15% of the cluster's capacity over 5 h.");
    insta::assert_snapshot!(answer.detail, @"That is 16 GPU-hours on nodes under repair and 8 GPU-hours in lost work and restarts, with 1 interruption on average.");
    assert_eq!((answer.down_share, part(&answer, Metric::DownTime)), ([0.1, 0.0], [16.0, 0.0]));
    assert!(answer.method.contains("the same job on both sides"), "{answer}");
}

/// The training run is the only job, so its causes must match the replay's own count of GPU-hours.
#[test]
fn the_causes_add_up_to_the_training_time() {
    let mut study = training();
    study.cluster.conditions.reliability.failure_rate = 6.5;
    study.cluster.conditions.reliability.repair = Repair::Fixed(minutes(30));
    let runs = study.measure(&study.cluster, &mut |count, task| (0..count).map(task).collect()).unwrap();
    for run in &runs {
        for (own, tally) in [
            (Metric::TrainingLost, Metric::LostWork),
            (Metric::TrainingRestarts, Metric::Restarts),
            (Metric::TrainingWrites, Metric::CheckpointWrites),
        ] {
            assert!((run.value(own) * 512.0 / HOUR - run.value(tally)).abs() < 0.01, "{own:?}");
        }
    }
    let answer = ask(&study, "failure-rate=0");
    assert!(
        part(&answer, Metric::TrainingPending)[0] > 0.0
            && part(&answer, Metric::TrainingSlowdown) == [0.0; 2]
    );
    for side in 0..2 {
        let sum: f64 = answer.causes.iter().map(|bar| bar.values[side]).sum();
        assert!((sum - answer.bars[0].values[side]).abs() < 2.0, "{answer}");
    }
}

/// Eight GPUs of a group take two NVL72 nodes, so every rack must have an even number of the job's nodes.
#[test]
fn tensor_parallel_groups_stay_in_one_rack_after_a_restart() {
    let mut cluster = on("gb200-nvl72", 54);
    (cluster.conditions.reliability.failure_rate, cluster.conditions.reliability.checkpoint) =
        (20.0, Some(minutes(60)));
    let mix = Mix { load: 45, run_nodes: Some(24), run_days: 10, ..Mix::new(MixKind::Training) };
    let study = Study::new(cluster, Jobs::Mix(mix), vec![1]);
    let split_attempts = |study: &Study| {
        let (cluster, mut workload) = study.inputs(&study.cluster, 0).unwrap();
        workload.jobs.truncate(1);
        let fleet = Arc::new(cluster.build().unwrap());
        let replayed = replay_under(
            &fleet,
            &workload,
            None,
            &cluster.policy,
            ReplayOptions::default(),
            &cluster.conditions,
        );
        let spans = replayed.unwrap().run.spans;
        assert!(spans.len() > 2);
        let is_split = |span: &&Span| {
            (0..3).any(|rack| span.placement.nodes().filter(|node| node.0 / 18 == rack).count() % 2 == 1)
        };
        spans.iter().filter(is_split).count()
    };
    assert!(split_attempts(&study) > 0);
    assert_eq!(split_attempts(&study.assuming(&"nodes=+18".parse().unwrap()).unwrap().0), 0);
    assert!(!study.assuming(&"placement=best-fit".parse().unwrap()).unwrap().0.cluster.keeps_groups);
}

#[test]
fn smaller_nodes_are_said_to_fail_more_often_per_gpu() {
    let mut study = batch(on("dgx-h100", 4), 4, 2);
    study.cluster.speedup = "gb200-nvl72:1".parse().unwrap();
    let says_so = |study: &Study| {
        ask(study, "hardware=gb200-nvl72").notes.iter().any(|note| note.contains("twice as many"))
    };
    assert!(!says_so(&study));
    study.cluster.conditions.reliability.failure_rate = 6.5;
    assert!(says_so(&study));
}

#[test]
fn an_interval_that_is_longer_than_every_job_means_no_checkpoints() {
    let mut study = batch(plain(2), 6, 1);
    study.cluster.conditions.reliability.checkpoint_write = minutes(5);
    let answer = ask(&study, "checkpoint=best");
    assert_eq!(
        (&*answer.headline, answer.change.as_deref()),
        ("Don't checkpoint these jobs.", Some("checkpoint=off"))
    );
    assert!(ask(&study, "checkpoint=2h").bottleneck.unwrap().starts_with("No job runs for 2 h"));
    assert_eq!(ask(&study, "checkpoint=20min").bottleneck, None);
}

/// Two of the nodes stay idle, so the 95th percentile wait rises from 0 to an hour, although the bars don't show it.
#[test]
fn what_got_worse_is_listed_even_if_it_has_no_bar() {
    let mut study = batch(plain(4), 4, 1);
    study.cluster.conditions.reliability.checkpoint = Some(minutes(600));
    let answer = ask(&study, "spares=2");
    let worse = answer.worse_sentence().unwrap();
    assert!(
        worse.contains("95th percentile wait (0 s to 1 h)") && worse.contains("out of service (0% to 50%)"),
        "{worse}"
    );
    assert!(answer.to_string().contains(&worse));
}

/// Slower GPUs keep the same jobs running for longer, which is no gain. Fewer nodes do the same work, which is one.
#[test]
fn only_a_real_gain_is_offered_in_return() {
    let mut study = stream(on("dgx-h100", 4), 40, 1_200);
    study.cluster.speedup = "dgx-a100:0.4,dgx-b200:2".parse().unwrap();
    let slower = ask(&study, "hardware=dgx-a100");
    assert!(
        slower.bars[1].matters() && slower.bars[1].is_better() && !slower.detail.contains("In return"),
        "{slower}"
    );
    assert!(ask(&study, "hardware=dgx-b200").worse.is_empty());
    assert!(ask(&study, "nodes=-2").detail.starts_with("In return, utilization rises"));
}

/// Six one-hour jobs that run two at a time wait an hour on average, however many nodes there are.
#[test]
fn quotas_and_limits_are_named_as_the_bottleneck() {
    let csv = "submit,runtime,limit,nodes,cpus,gpus,account,qos\n".to_owned()
        + &"0,3600,3600,1,1,8,a,normal\n".repeat(6);
    let mut limited = plain(2);
    let limits = Limits { jobs: Some(2), ..Limits::default() };
    limited.site.qos = vec![Qos { name: "normal".into(), limits, ..Qos::default() }];
    let study = study_of(limited, &csv, 1);
    insta::assert_snapshot!(ask(&study, "nodes=+4").bottleneck.unwrap(), @"QOS and account limits are the bottleneck: jobs never use more than 16 of the 48 GPUs. Without them, the mean wait would be 0 s instead of 1 h.");
    let search = ask(&study, "p95-wait=1min");
    insta::assert_snapshot!(format!("{} {}", search.headline, search.detail), @"No cluster size keeps the 95th percentile wait under 1 min. It stays near 2 h from 2 nodes up.");

    let queued = Cluster { policy: Policy::named("kueue").unwrap(), ..plain(2) };
    let Ok(Question::Change(teams)) = "team=a=16+0".parse() else { unreachable!() };
    let study = study_of(queued.changed(&teams).unwrap(), &csv, 1);
    assert!(ask(&study, "nodes=+4").bottleneck.unwrap().starts_with("The teams' quotas are the bottleneck"));
    assert_eq!(ask(&study_of(plain(2), &csv, 1), "nodes=+4").bottleneck, None);
}

#[test]
fn more_nodes_do_not_shorten_a_job() {
    assert!(ask(&training(), "nodes=+8").bottleneck.unwrap().contains("own runtimes are the bottleneck"));
}

/// Young's formula gives an hour, so 55 minutes is as good as any interval that the search tries.
#[test]
fn a_checkpoint_interval_within_the_noise_is_not_recommended() {
    let mut study = training();
    study.cluster.conditions.reliability.checkpoint = Some(minutes(55));
    assert_eq!(
        ask(&study, "checkpoint=best").finding(),
        "No interval is clearly better than the current 55 min."
    );
}
