//! Answers on small clusters, checked by hand or against theory.
#![allow(clippy::unwrap_used, clippy::float_cmp)]

use switchyard_fabric::{Hardware, Profiles};
use switchyard_inputs::site_files::SiteFiles;
use switchyard_model::{FleetSpec, NodeId, Oracle, Repair, Resources, Site};
use switchyard_scheduler::{Conditions, Policy};
use switchyard_settings::mix::{Mix, MixKind};
use switchyard_traces::{ReadOptions, read};
use switchyard_workload::LoadScale;

use super::*;
use crate::runner::{Arm, Wanted};
use crate::trial::Trial;

mod ceilings;
mod recorded;
mod services;
mod traps;

const fn minutes(minutes: u64) -> SimDuration {
    SimDuration::from_secs(60 * minutes)
}

fn plain(nodes: u32) -> Cluster {
    let fleet = FleetSpec::uniform("test", nodes, Resources { cpus: 64, gpus: 8, memory_mib: 1 << 20 });
    Cluster::new(fleet, Site::default(), Policy::named("easy-machine").unwrap(), Conditions::default())
}

fn on(preset: &str, nodes: u32) -> Cluster {
    let (hardware, mut cluster) = (Hardware::preset(preset).unwrap(), plain(nodes));
    cluster.fleet = hardware.fleet(nodes).unwrap();
    (cluster.conditions.hardware, cluster.conditions.profiles) = (Some(hardware), Profiles::mixed());
    cluster
}

/// `jobs` jobs that arrive together and each take `nodes` whole nodes for an hour, in five equal runs.
fn batch(cluster: Cluster, jobs: usize, nodes: u32) -> Study {
    let text = "submit,runtime,limit,nodes,cpus,gpus\n".to_owned()
        + &format!("0,3600,3600,{nodes},1,8\n").repeat(jobs);
    let workload = Arc::new(read("jobs.csv", text.as_bytes(), &ReadOptions::default()).unwrap().0);
    Study::new(cluster, Jobs::PerSeed(vec![workload; 5]), (0..5).collect())
}

/// A 30-day run on 64 nodes that fails every 7.5 hours on average, with nothing else on the cluster.
fn training() -> Study {
    let mut cluster = plain(64);
    let reliability = &mut cluster.conditions.reliability;
    (reliability.failure_rate, reliability.repair) = (50.0, Repair::Fixed(SimDuration::ZERO));
    (reliability.checkpoint, reliability.checkpoint_write, reliability.restart) =
        (Some(minutes(240)), minutes(4), minutes(10));
    let mix = Mix { load: 100, run_nodes: Some(64), ..Mix::new(MixKind::Training) };
    Study::new(cluster, Jobs::Mix(mix), (0..10).collect())
}

fn try_to_ask(study: &Study, question: &str) -> Result<Answer, String> {
    study
        .answer(&question.parse()?, &mut |count, task| (0..count).map(task).collect())
        .map_err(|error| error.to_string())
}

fn ask(study: &Study, question: &str) -> Answer {
    try_to_ask(study, question).unwrap()
}

/// On two nodes, six jobs wait 0, 0, 1, 1, 2 and 2 hours. On four, they wait 0, 0, 0, 0, 1 and 1.
#[test]
fn more_nodes_shorten_the_wait_and_leave_gpus_idle() {
    let answer = ask(&batch(plain(2), 6, 1), "nodes=+2");
    insta::assert_snapshot!(answer.headline, @"With 2 more nodes (+100% GPUs), the mean wait drops from 1 h to 20 min.");
    insta::assert_snapshot!(answer.detail, @"The trade-off: utilization drops from 100% to 75%.");
    assert_eq!(answer.labels, ["2 nodes", "4 nodes"]);
}

#[test]
fn jobs_that_no_longer_fit_take_the_headline() {
    insta::assert_snapshot!(ask(&batch(plain(4), 3, 4), "nodes=3").headline, @"With 1 fewer node (-25% GPUs), 3 jobs can never start.");
}

#[test]
fn a_difference_that_changes_sign_between_runs_is_called_noise() {
    let study = batch(plain(2), 6, 1);
    let runs = study.measure(&study.cluster, &mut |count, task| (0..count).map(task).collect()).unwrap();
    let headline = |shifts: [f64; 5]| {
        let shifted = runs.iter().zip(shifts).map(|(run, shift)| {
            let mut run = run.clone();
            run.summary.mean_wait_secs += shift;
            run
        });
        let shifted: Vec<Trial> = shifted.collect();
        conclusion::of_change(&study, &Change::Backfill(false), &study.cluster, [&runs, &shifted]).headline
    };
    insta::assert_snapshot!(headline([3e3, -2e3, 2e3, -3e3, 3e3]), @"Without backfill, the change in the mean wait is within the noise.");
    insta::assert_snapshot!(headline([3e3, 2e3, 2e3, 1e3, 1e3]), @"Without backfill, the mean wait rises from 1 h to 1.5 h.");
}

/// Of 20 jobs, the 19th waits no more than an hour if 10 run at once.
#[test]
fn the_search_finds_the_same_size_from_above_and_from_below() {
    for now in [2, 9, 10, 40] {
        let answer = ask(&batch(plain(now), 20, 1), "p95-wait=1h");
        assert_eq!(answer.headline, "It takes 10 nodes to keep the 95th percentile wait under 1 h.");
        assert!(answer.curve.unwrap().points.iter().any(|point| point.label == "9" && point.value > 3_600.0));
    }
    assert!(ask(&batch(plain(1), 20, 1), "p95-wait=1h").headline.starts_with("Even 8 nodes can't"));
    assert!(ask(&batch(plain(9), 1, 4), "p95-wait=1h").headline.starts_with("It takes 4 nodes"));
}

/// Young's formula gives sqrt(2 × 4 min × 450 min) = 60 min.
#[test]
fn the_best_interval_and_its_ettr_are_those_of_theory() {
    let mut study = training();
    let answer = ask(&study, "checkpoint=best");
    assert!(answer.headline.starts_with("Checkpoint every 1 h "), "{answer}");
    assert!(answer.detail.ends_with("Young's formula gives 1 h."), "{answer}");
    study.cluster.conditions.reliability.checkpoint = Some(minutes(60));
    let expected = study.cluster.conditions.reliability.expected_ettr(64).unwrap();
    assert!((answer.bars[1].values[1] - expected).abs() < 0.01, "{answer} and {expected}");
}

#[test]
fn failures_cost_the_same_whichever_side_has_them() {
    let with = training();
    let without = Study { cluster: with.cluster.changed(&Change::FailureRate(0.0)).unwrap(), ..with.clone() };
    let headline = ask(&with, "failure-rate=0").headline;
    assert!(headline.starts_with("Failures add "), "{headline}");
    assert_eq!(ask(&without, "failure-rate=50").headline, headline);
    let assumed = ask(&without, "checkpoint=best");
    assert!(assumed.notes[0].contains("assumes 6.5 per 1,000 node-days"), "{assumed}");
    let unprotected = ask(&with, "checkpoint=off");
    insta::assert_snapshot!(unprotected.headline, @"Without checkpoints, the training run may never finish. After the change, every run was stopped early, so those results are incomplete.");
    assert!(unprotected.notes[0].contains("before it finished in 10 of 10 runs"), "{unprotected}");
}

#[test]
fn other_hardware_keeps_each_jobs_gpus_and_changes_its_speed() {
    let mut study = batch(on("dgx-h100", 4), 4, 2);
    study.cluster.speedup = "dgx-a100:0.5,gb200-nvl72:2".parse().unwrap();
    let wait = |preset: &str| ask(&study, &format!("hardware={preset}")).bars[0].values;
    assert!(wait("dgx-a100")[1] > 1.5 * wait("dgx-a100")[0]);
    let nvl72 = study.cluster.changed(&Change::Hardware(Hardware::preset("gb200-nvl72").unwrap())).unwrap();
    let (_, workload) = study.inputs(&nvl72, 0).unwrap();
    let job = &workload.jobs[0];
    assert_eq!((nvl72.nodes(), job.spec.shape.parts().0, job.spec.shape.total().gpus), (8, 4, 16));
    assert_eq!(Oracle::new().runtime(&job.truth), minutes(30));
}

#[test]
fn a_slurm_conf_keeps_its_partitions_when_nodes_come_and_go() {
    let conf = "NodeName=gpu[1-4] CPUs=64 Gres=gpu:8\nNodeName=cpu[1-6] CPUs=32\n\
                PartitionName=cpu Nodes=cpu[1-6] Default=YES\nPartitionName=gpu Nodes=gpu[1-4]\n";
    let topology = "SwitchName=a Nodes=gpu[1-2],cpu[1-3]\nSwitchName=b Nodes=gpu[3-4],cpu[4-6]\nSwitchName=top Switches=a,b\n";
    let conf = format!("TopologyPlugin=topology/tree\n{conf}");
    let files = SiteFiles::read(&[("slurm.conf", &conf), ("topology.conf", topology)]).unwrap();
    let fleet = files.fleet.clone().unwrap();
    let cluster = Cluster {
        site: files.site(&fleet.build().unwrap(), false).unwrap().0,
        fleet,
        policy: files.policy.unwrap(),
        ..plain(1)
    };
    let members = |nodes: u32, partition: usize| {
        let resized = cluster.resized(nodes).unwrap();
        let (fleet, ids) =
            (resized.build().unwrap(), resized.site.partitions[partition].nodes.clone().unwrap());
        ids.iter().map(|id: &NodeId| fleet.node(*id).unwrap().name.to_string()).collect::<Vec<_>>().join(" ")
    };
    assert_eq!([members(12, 1), members(8, 1)], ["gpu1 gpu2 gpu3 gpu4 new1 new2", "gpu1 gpu2"]);
    assert_eq!([members(12, 0), members(8, 0)], ["cpu1 cpu2 cpu3 cpu4 cpu5 cpu6"; 2]);
    assert!(cluster.resized(6).unwrap_err().to_string().contains("at least 7 nodes"));
    assert_eq!(cluster.pool().unwrap().partition.as_deref(), Some("gpu"));
    let jobs = Jobs::Mix(Mix { run_days: 1, ..Mix::new(MixKind::Training) });
    let answer = ask(&Study::new(cluster, jobs, vec![1]), "nodes=+4");
    assert!(answer.notes.iter().all(|note| !note.contains("never started")), "{answer}");
    assert!(answer.bars[1].values[1] < answer.bars[1].values[0], "the new nodes count: {answer}");
}

#[test]
fn every_mix_offers_its_load_and_fits_its_cluster() {
    for (cluster, kind) in [plain(1), plain(64), on("gb200-nvl72", 36)]
        .iter()
        .flat_map(|cluster| MixKind::ALL.map(|kind| (cluster, kind)))
    {
        let (pool, mix) = (cluster.pool().unwrap(), Mix { load: 100, ..Mix::new(kind) });
        let workload = mix.generate(&pool, 3).unwrap();
        let fits = |job: &switchyard_model::Job| {
            job.spec.shape.parts().0 <= pool.nodes && pool.node.times(job.spec.shape.parts().1) > 0
        };
        assert!(workload.jobs.iter().all(fits));
        assert!(workload.jobs.is_sorted_by_key(|job| job.spec.submit));
        if workload.jobs.len() > 1 {
            // The first jobs fill the empty cluster on top of the steady load.
            let load = LoadScale::gpu_load(&workload, pool.units).unwrap();
            assert!((0.98..1.15).contains(&load), "{kind} on {} nodes: {load}", pool.nodes);
        }
    }
}

#[test]
fn questions_read_back_from_links_and_command_lines() {
    let questions = "nodes=+8 nodes=-4 nodes=72 hardware=pcie policy=fcfs backfill=off checkpoint=90min checkpoint=off \
                     checkpoint=best failure-rate=3.79 spares=2 p95-wait=1h quota:a=8 borrow:a=any load=1.3 \
                     policy=easy+order=shortest param=bf_window=60 repair=median:4h";
    for text in questions.split_whitespace() {
        let question: Question = text.parse().unwrap();
        assert_eq!((question.to_string(), question.for_link().parse()), (text.to_owned(), Ok(question)));
    }
    for text in [
        "",
        "nodes",
        "nodes=+0",
        "nodes=é",
        "checkpoint=soon",
        "mix=small",
        "hardware=tpu",
        "failure-rate=inf",
    ] {
        assert!(text.parse::<Question>().is_err(), "{text}");
    }
}

/// Six one-hour jobs on two nodes wait an hour on average. If they run twice as fast, they wait half as long.
#[test]
fn other_gpus_run_at_the_measured_speedup() {
    let mut study = batch(on("dgx-h100", 2), 6, 1);
    study.cluster.conditions.profiles = Profiles::off();
    assert_eq!(ask(&study, "speedup=2").bars[0].values, [3_600.0, 1_800.0]);
    study.cluster.speedup = "dgx-b200:1.25".parse().unwrap();
    assert_eq!(ask(&study, "hardware=dgx-b200").bars[0].values, [3_600.0, 2_880.0]);
}

/// One-hour jobs that arrive every hour never wait. At twice the rate, they wait 0, 30 and 60 minutes.
#[test]
fn more_load_makes_the_same_jobs_arrive_sooner() {
    let text = "submit,runtime,limit,nodes,cpus,gpus\n0,3600,3600,1,1,8\n3600,3600,3600,1,1,8\n7200,3600,3600,1,1,8\n";
    let workload = Arc::new(read("jobs.csv", text.as_bytes(), &ReadOptions::default()).unwrap().0);
    let study = Study::new(plain(1), Jobs::PerSeed(vec![workload]), vec![0]);
    assert_eq!(ask(&study, "load=2").bars[0].values, [0.0, 1_800.0]);
}

#[test]
fn a_training_run_is_stopped_when_the_user_says_so() {
    let mut study = training();
    let stop = SimTime::from_secs(2 * 86_400);
    study.cluster.conditions.until = Some(stop);
    assert_eq!(study.inputs(&study.cluster, 0).unwrap().0.conditions.until, Some(stop));
    assert!(ask(&study, "nodes=+8").bars.iter().all(|bar| bar.metric != Metric::TrainingTime));
}
