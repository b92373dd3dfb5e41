//! Recorded node events, reservations and eligible times, from the files to the results of each command and of the page.

use std::path::PathBuf;

use serde_json::{Value, json};
use switchyard_controls::intent::FleetChoice;
use switchyard_engine::what_if::Study;
use switchyard_inputs::input_file::InputFile;
use switchyard_model::SimTime;
use switchyard_runs::import::Import;
use switchyard_view::cluster_builder::ClusterBuilder;

use crate::common::{figures, file, scratch, sentences_with, switchyard};

/// On one node, job 2 waits an hour for the event to end, and job 3 two hours for the reservation.
const JOBS: &str = "JobID|Submit|Start|Elapsed|Timelimit|NNodes|NCPUS|State
1|2026-03-01T10:00:00|2026-03-01T10:00:00|00:10:00|00:10:00|1|4|COMPLETED
2|2026-03-01T12:00:00|2026-03-01T13:00:00|00:10:00|00:10:00|1|4|COMPLETED
3|2026-03-01T15:00:00|2026-03-01T17:00:00|00:10:00|02:00:00|1|4|COMPLETED
";
const EVENTS: &str = "NodeName|TimeStart|TimeEnd|State\ngpu7|2026-03-01T11:00:00|2026-03-01T13:00:00|DOWN\n";
const RESERVATIONS: &str =
    "Name|TimeStart|TimeEnd|NodeName\nmaint|2026-03-01T16:00:00|2026-03-01T17:00:00|gpu7\n";
const FILES: [(&str, &str); 4] = [
    ("jobs.txt", JOBS),
    ("events.txt", EVENTS),
    ("reservations.txt", RESERVATIONS),
    ("slurm.conf", "ClusterName=hill\nNodeName=gpu7 CPUs=4\nPartitionName=all Nodes=ALL Default=YES\n"),
];

fn paths(test: &str) -> [String; 4] {
    std::fs::create_dir_all(scratch(test)).unwrap();
    FILES.map(|(name, text)| file(PathBuf::from(test).join(name).to_str().unwrap(), text))
}

#[test]
fn a_replay_finds_the_files_in_three_ways() {
    let [jobs, events, reservations, conf] = &paths("downtime-replay");
    let wait =
        |args: &[&str]| figures(&[&["replay", "--policy", "easy"], args].concat())["mean_wait_s"].clone();
    assert_eq!(wait(&[jobs]), 0.0);
    assert_eq!(wait(&[jobs, "--events", events]), 1200.0);
    assert_eq!(wait(&[jobs, "--events", events, "--reservations", reservations]), 3600.0);
    assert_eq!(wait(&[reservations, jobs, events]), 3600.0);
    assert_eq!(wait(&[jobs, "--slurm-conf", conf]), 3600.0);
    assert_eq!(switchyard(&["replay", events]).code, 2);
    assert_eq!(figures(&["inspect", events])["periods"][0]["nodes"], json!(["gpu7"]));
}

#[test]
fn a_policy_that_ignores_reservations_says_so() {
    let [jobs, events, reservations, _] = &paths("downtime-kubernetes");
    for command in [["replay", "--policy", "kueue"], ["compare", "--policies", "easy,kueue"]] {
        let notes = |file: &str| {
            let said = switchyard(&[&command[..], &[jobs, file]].concat());
            said.out + &said.err
        };
        let warning = sentences_with(&notes(reservations), "kueue policy");
        insta::allow_duplicates! {
            insta::assert_snapshot!(warning, @"The kueue policy ignores the site's reservations, so its jobs may start too early.");
        }
        assert!(!notes(events).replace('\n', " ").contains(&warning), "{command:?}");
    }
}

#[test]
fn each_slice_gets_its_own_downtime_in_every_command() {
    let [jobs, events, reservations, _] = &paths("downtime-slices");
    let input = [&**jobs, events, reservations, "--slices", "3"];
    let compared = figures(&[&["compare", "--policies", "easy,conservative"], &input[..]].concat());
    let waits: Vec<&Value> =
        compared["runs"].as_array().unwrap().iter().map(|run| &run["mean_wait_s"]).collect();
    assert_eq!(waits[..3], [0.0, 3600.0, 7200.0]);
    let answer = figures(&[&["compare", "--policies", "easy", "--what-if", "nodes=+1"], &input[..]].concat());
    assert_eq!(answer["bars"][0]["values"], json!([3600.0, 0.0]));
    let table = switchyard(&[&["sweep", "--policy", "easy", "--vary", "restart=0s,1s"], &input[..]].concat());
    assert_eq!(
        table.out.lines().filter(|row| row.contains(",7200")).count(),
        2,
        "{}{}",
        table.out,
        table.err
    );
}

#[test]
fn the_page_uses_them_with_and_without_a_slurm_conf() {
    for count in [3, 4] {
        let mut import = Import::default();
        let files =
            FILES[..count].iter().map(|(name, text)| InputFile::unexamined(name, text.as_bytes().into()));
        import.add(files.collect());
        import.read_at_once().unwrap();
        let source = import.source(FleetChoice::Described, 0).unwrap();
        let mut world = source.world().unwrap();
        world.run_until(SimTime::from_secs(8 * 3600), u64::MAX);
        let hours = |index| world.attempts().get(index).unwrap().from.as_micros() / 3_600_000_000;
        assert_eq!([0, 1, 2].map(hours), [0, 3, 7]);
        let study = Study::of_source(&ClusterBuilder::new(&source, 1, &import).source().unwrap()).unwrap();
        assert_eq!(study.cluster.site.reservations.len(), 2);
    }
}

/// Job 2 becomes eligible an hour after its submission. The others have no eligible time.
#[test]
fn a_job_does_not_start_before_it_is_eligible() {
    let row = |(id, eligible): (u64, &str)| {
        format!("{id}|2026-03-01T1{id}:00:00|{eligible}|2026-03-01T15:00:00|00:00:01|1|4|COMPLETED\n")
    };
    let rows = (1..).zip(["Unknown", "2026-03-01T13:00:00", "None", ""]).map(row).collect::<String>();
    let text = format!("JobID|Submit|Eligible|Start|Elapsed|NNodes|NCPUS|State\n{rows}");
    let job = |(id, eligible): (u64, u64)| {
        let time = json!({"submission": 1_772_359_200 + id * 3600, "eligible": eligible, "start": 1_772_377_200, "elapsed": 1});
        let tres = json!({"allocated": [{"type": "cpu", "count": 4}]});
        json!({"job_id": id, "allocation_nodes": 1, "time": time, "tres": tres, "state": {"current": ["COMPLETED"]}})
    };
    let jobs: Vec<Value> = (1..).zip([0, 1_772_370_000, 0, 0]).map(job).collect();
    for path in [file("eligible.txt", &text), file("eligible.json", &json!({"jobs": jobs}).to_string())] {
        for load in ["1", "2"] {
            let results = figures(&["replay", &path, "--policy", "easy", "--load", load]);
            assert_eq!(
                (&results["mean_wait_s"], &results["max_wait_s"]),
                (&json!(900.0), &json!(3600.0)),
                "{path}"
            );
        }
    }
}
