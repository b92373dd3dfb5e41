//! What if with several changes or other files, in the command and the library, and its report.

use std::fs;

use serde_json::{Value, json};
use switchyard::Simulation;
use switchyard_engine::what_if::Answer;
use switchyard_report::report::{Source, what_if_page};

use crate::common::{Said, error_in, lines_with, scratch, switchyard};

/// Six one-hour jobs arrive together, and each fills a node. On two nodes, they wait 0, 0, 1, 1, 2 and 2 hours.
fn files() -> [(&'static str, String); 4] {
    let conf = |nodes| {
        format!(
            "GresTypes=gpu\nNodeName=n[1-{nodes}] CPUs=8 Gres=gpu:8\nPartitionName=all Nodes=ALL Default=YES\n"
        )
    };
    [
        ("jobs.csv", "submit,runtime,limit,nodes,cpus,gpus\n".to_owned() + &"0,3600,3600,1,8,8\n".repeat(6)),
        ("two.conf", conf(2)),
        ("four.conf", conf(4)),
        ("one.json", r#"{"partitions": [{"name": "all", "default": true, "nodes": [0]}]}"#.to_owned()),
    ]
}

/// An `@` in a change stands for the test's folder.
fn ask(test: &str, changes: &[&str]) -> Said {
    let folder = scratch(&format!("what-if-{test}"));
    fs::create_dir_all(&folder).unwrap();
    files().iter().for_each(|(name, text)| fs::write(folder.join(name), text).unwrap());
    let baseline = "compare @jobs.csv --slurm-conf @two.conf --policy easy --seeds 0 --json".split(' ');
    let words = baseline.chain(changes.iter().flat_map(|change| ["--what-if", change]));
    let words: Vec<_> = words.map(|word| word.replace('@', &format!("{}/", folder.display()))).collect();
    switchyard(&words.iter().map(String::as_str).collect::<Vec<_>>())
}

#[test]
fn changes_and_files_give_the_waits_worked_out_by_hand() {
    let library = files()
        .into_iter()
        .fold(Simulation::new(), |library, (name, text)| library.file(name, text.into_bytes()));
    let library =
        library.set("trace", "jobs.csv").set("slurm_conf", "two.conf").set("policy", "easy").set("seeds", 0);
    for (changes, minutes) in [
        (&["nodes=+2", "speedup=2"][..], 10.0),
        (&["speedup=2 and nodes=+2"], 10.0),
        (&["slurm-conf=@four.conf"], 20.0),
        (&["nodes=-1", "slurm_conf=@four.conf"], 30.0),
        (&["site=@one.json"], 150.0),
        (&["site=@one.json", "slurm-conf=@four.conf", "speedup=2"], 75.0),
    ] {
        let (said, expected) = (ask("waits", changes), json!([3_600.0, minutes * 60.0]));
        let answer: Value = serde_json::from_str(&said.out).unwrap_or_else(|_| panic!("{}", said.err));
        assert_eq!(answer["bars"][0]["values"], expected, "{changes:?}");
        let summary = json!(library.what_if(changes.join(" and ").replace('@', "")).unwrap().summary);
        assert_eq!(json!([summary["baseline"][0], summary["changed"][0]]), expected, "{changes:?}");
    }
}

#[test]
fn changes_that_do_not_go_together_are_refused() {
    let refused = |changes: [&str; 2]| {
        let said = ask("refused", &changes);
        assert_ne!(said.code, 0);
        error_in(&said.err)
    };
    insta::assert_snapshot!(refused(["nodes=+2", "nodes=3"]), @"error: nodes=+2 and nodes=3 change the same thing; remove one of them");
    insta::assert_snapshot!(refused(["nodes=+2", "queues=@one.json"]), @"error: only Kueue, Volcano and KAI have queues; choose one of them as the policy");
    insta::assert_snapshot!(refused(["nodes=+2", "checkpoint=best"]), @"error: checkpoint=best is a search, so it can't be combined with other changes");
    assert!(refused(["nodes=+2", "site=@missing.json"]).contains("missing.json"));
}

#[test]
fn another_cluster_file_keeps_the_jobs_of_the_baseline() {
    let library = files()
        .into_iter()
        .fold(Simulation::new(), |library, (name, text)| library.file(name, text.into_bytes()));
    let library = library
        .set("generate", "poisson:200:1")
        .set("load", "95%")
        .set("slurm_conf", "two.conf")
        .set("policy", "easy");
    let [by_file, by_count] =
        ["slurm_conf=four.conf", "nodes=4"].map(|change| json!(library.what_if(change).unwrap().summary));
    assert_eq!(by_file, by_count);
}

#[test]
fn the_report_escapes_the_users_text() {
    let mut answer: Answer = serde_json::from_str(&ask("escapes", &["nodes=+2"]).out).unwrap();
    let hostile = || "<script>&".to_owned();
    (answer.labels, answer.headline) = ([hostile(), hostile()], format!("{0} {0}", hostile()));
    (answer.detail, answer.method, answer.bottleneck) = (hostile(), hostile(), Some(hostile()));
    (answer.notes, answer.caveats, answer.causes) = (vec![hostile()], vec![hostile()], answer.bars.clone());
    let answer = switchyard_engine::what_if::Anonymized { answer, anonymizer: Default::default() };
    let page = what_if_page(&answer, None, &Source { command: hostile(), paths: Vec::new() });
    assert!(page.contains("<h1>&lt;script&gt;&amp;</h1>") && !page.contains("<script"), "{page}");
}

#[test]
fn the_report_shows_the_recorded_waits() {
    let (trace, report) = (
        concat!(env!("CARGO_MANIFEST_DIR"), "/../../traces/sample/jobs.txt"),
        scratch("what-if-recorded.html"),
    );
    switchyard(&[
        "compare",
        trace,
        "--policy=easy",
        "--seeds=0",
        "--what-if=nodes=+1",
        "--html",
        report.to_str().unwrap(),
    ]);
    let page = fs::read_to_string(report).unwrap();
    let headings: Vec<&str> = page.split("<h2>").skip(1).filter_map(|rest| rest.split('<').next()).collect();
    insta::assert_snapshot!(lines_with(&headings.join("\n"), "waits"), @"Recorded and replayed waits");
}
