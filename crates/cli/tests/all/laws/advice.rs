//! Advice about failures and cluster sizes, when followed, does what it promised.

use switchyard_settings::Setting;

use super::case::Case;
use super::{check, number};

/// Failures that are frequent enough to keep a month's run on 16 nodes from finishing, in one way or another.
fn draw_hopeless_failures(case: &mut Case) {
    let options: [(_, &[_]); 5] = [
        ("failure-rate", &["300", "900"]),
        ("repair", &["0", "1h", "typical"]),
        ("checkpoint", &["off", "10d"]),
        ("checkpoint-write", &["0", "5min", "12h"]),
        ("restart", &["0", "10min"]),
    ];
    for (key, values) in options {
        let value = case.one_of(values);
        case.set(key, value);
    }
    case.set("nodes", 16).set("policy", "easy-machine").draw_hardware();
}

/// Applies each `KEY=VALUE` of the last sentence in `text` that starts with "With", as a reader would.
#[track_caller]
fn follow(case: &mut Case, text: &str) {
    let (_, advice) = text.rsplit_once("With ").unwrap_or_else(|| panic!("no advice in: {text}"));
    for (key, value) in
        advice.split(',').next().unwrap().split_whitespace().filter_map(|word| word.split_once('='))
    {
        case.set(Setting::named(key.trim_start_matches('-')).unwrap().key, value);
    }
}

#[test]
fn a_stopped_replay_finishes_with_the_advised_settings() {
    check("replay-remedy", 4, |case| {
        draw_hopeless_failures(case);
        case.write("jobs.csv", "submit,runtime,nodes,gpus_per_node\n0,2592000,16,4\n");
        let stopped = case.run(&["replay", "jobs.csv"]).filter(|said| said.code == 5)?;
        follow(case, &stopped.err);
        assert_eq!(case.replay().unwrap()["usage"]["outcomes"]["completed"], 1);
        Some(())
    });
}

#[test]
fn a_stopped_what_if_finishes_with_the_advised_settings() {
    check("what-if-remedy", 4, |case| {
        draw_hopeless_failures(case);
        case.set("mix", "training").set("load", "75%gpu");
        let (question, side) = case.one_of(&[("failure-rate=0", 0), ("spares=2", 1), ("nodes=+2", 1)]);
        let command = ["compare", "--seeds=0..1", "--what-if", question];
        let answer = case.json(&command).filter(|answer| answer["stopped_runs"][side] != 0)?;
        follow(case, answer["detail"].as_str()?);
        assert_eq!(case.json(&command).unwrap()["stopped_runs"][side], 0);
        Some(())
    });
}

#[test]
fn the_advised_number_of_nodes_meets_the_target() {
    check("nodes", 6, |case| {
        case.draw_run(25);
        case.draw_pair(|setting| !["load", "seed", "failure-seed"].contains(&setting.key));
        let answer =
            case.ask("p95-wait=20min").filter(|answer| !answer["notes"].to_string().contains("--segment"))?;
        follow(case, &format!("With {}", answer["change"].as_str()?));
        assert!(number(&case.replay().unwrap()["p95_wait_s"]) <= 1_200.0);
        Some(())
    });
}

#[test]
fn scaling_lets_the_jobs_fit_that_were_too_large() {
    check("scale", 6, |case| {
        case.draw_run(25);
        let nodes = case.between(1..=5);
        case.set("nodes", nodes)
            .run(&["replay", "jobs.csv"])
            .filter(|said| said.err.contains("Use --scale"))?;
        assert_eq!(case.json(&["replay", "jobs.csv", "--scale"]).unwrap()["never_started"], 0);
        Some(())
    });
}

#[test]
fn a_service_serves_more_with_the_advised_evictions() {
    check("evictions", 4, |case| {
        let (gpus, nodes) = (case.draw_hardware().node.gpus, case.between(4..=12));
        let rows = format!("0,90000,1,{gpus},a\n").repeat(nodes as usize);
        case.write("jobs.csv", &format!("submit,runtime,nodes,gpus_per_node,account\n{rows}"));
        let policy = case.one_of(&["easy", "slurm", "kueue", "volcano", "kubernetes"]);
        case.set("nodes", nodes)
            .set("policy", policy)
            .set("service", format!("chat:gpus={gpus},min=1,max=3"));
        let (before, notes) = (case.replay().unwrap(), case.run(&["replay", "jobs.csv"]).unwrap().err);
        if notes.contains("--team") {
            case.set("team", format!("chat={},a={}", 3 * gpus, (nodes - 3) * gpus)).set("reclaim", "on");
        } else if notes.contains("try kai") && case.one_of(&[true, false]) {
            case.set("policy", "kai");
        } else {
            assert!(notes.contains("--preempt=qos"), "{notes}");
            case.set("policy", "slurm").set("preempt", "qos");
        }
        assert!(number(&case.replay().unwrap()["served_share"]) > number(&before["served_share"]));
        Some(())
    });
}
