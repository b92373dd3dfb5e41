//! Recorded waits next to replayed ones, and `--calibrate`.

use serde_json::Value;
use switchyard_test_data::trace_path;

use crate::common::{figures, file, scratch, switchyard};

/// Two one-hour jobs arrive together on each of ten days, and take turns on one node, so they wait 30 minutes on average. On the
/// fifth day the node was down for 20 hours, which adds two hours to that.
fn log_with_outage(name: &str) -> String {
    let row = |job: u64| {
        let wait = 3_600 * (job % 2 + if job / 2 == 4 { 20 } else { 0 });
        format!("{} {} {wait} 3600 64 -1 -1 64 3600 -1 1 1 1 -1 -1 -1 -1 -1\n", job + 1, job / 2 * 86_400)
    };
    file(name, &("; MaxProcs: 64\n".to_owned() + &(0..20).map(row).collect::<String>()))
}

fn number(value: &Value) -> f64 {
    value.as_f64().unwrap()
}

#[test]
fn a_poor_fit_comes_first_and_names_the_missing_input() {
    let log = log_with_outage("recorded-poor.swf");
    for command in [&["replay", "--policy", "easy"][..], &["compare", "--policies", "easy,fcfs"]] {
        let args = [command, &[&log]].concat();
        let recorded = &figures(&args)["recorded"];
        assert_eq!(recorded["mean_wait_s"], 9_000.0);
        assert_eq!(recorded["replayed_mean_wait_s"], 1_800.0);
        assert_eq!([&recorded["fit"], &recorded["missing_input"]], ["poor", "outages"]);
        assert_eq!(recorded["by_week"].as_array().unwrap().len(), 2);
        let out = switchyard(&args).out;
        insta::allow_duplicates! {
            insta::assert_snapshot!(out.split_once(". ").unwrap().0, @"The replay fits the trace poorly");
        }
    }
}

#[test]
fn every_policy_gets_the_same_outage_or_none_does() {
    let log = log_with_outage("recorded-sides.swf");
    let compare = |policies| {
        let args = ["compare", &log, "--nodes", "1", "--cpus", "64", "--calibrate", "--policies", policies];
        let compared = figures(&args);
        let runs = compared["runs"].as_array().unwrap();
        let minutes: Vec<f64> = runs.iter().map(|run| (number(&run["mean_wait_s"]) / 60.0).round()).collect();
        (minutes, compared["recorded"]["calibration"]["used"] == true)
    };
    assert_eq!(compare("easy,fcfs,conservative"), (vec![150.0; 3], true));
    for policies in ["easy,kubernetes", "easy,kueue", "easy,volcano", "easy,kai", "easy,kube-scheduler"] {
        assert_eq!(compare(policies), (vec![30.0; 2], false), "{policies}");
    }
    let args = ["compare", &log, "--policies", "easy", "--calibrate", "--what-if", "policy=kubernetes"];
    assert_eq!(figures(&args)["recorded"]["calibration"]["reason"], "unsupported_policy");
}

#[test]
fn slices_are_judged_by_the_whole_trace() {
    let log = log_with_outage("recorded-slices.swf");
    // Each slice has one job, which starts at once on its empty cluster.
    for question in [&["easy,fcfs"][..], &["easy", "--what-if", "nodes=+1"]] {
        let args = [&["compare", &log, "--nodes", "1", "--cpus", "64", "--policies"], question].concat();
        let sliced = figures(&[&args[..], &["--slices", "20"]].concat());
        assert_eq!(sliced["recorded"]["replayed_mean_wait_s"], 1_800.0, "{question:?}");
        assert_eq!(sliced["recorded"], figures(&args)["recorded"], "{question:?}");
        let explains = |more: &[&str]| {
            let said = switchyard(&[&args[..], more].concat());
            (said.out + &said.err).replace('\n', " ").contains("averages over slices")
        };
        assert!(explains(&["--slices", "20"]) && !explains(&[]), "{question:?}");
    }
}

#[test]
fn generated_jobs_have_no_record() {
    assert!(figures(&["replay", "--generate", "k8s-lab:20:1", "--policy", "easy"])["recorded"].is_null());
}

/// The first thousand jobs of KTH, with the waits that our own EASY gives them.
#[test]
#[ignore = "needs KTH-SP2-1996-head1000.swf"]
fn calibration_leaves_a_log_of_our_own_alone() {
    let (trace, starts) = (trace_path("KTH-SP2-1996-head1000.swf"), scratch("recorded-own.csv"));
    let replay = ["replay", "--policy", "easy"];
    switchyard(&[&replay[..], &[&trace, "--starts", starts.to_str().unwrap()]].concat());
    let starts = std::fs::read_to_string(starts).unwrap();
    let rewrite = |line: &str| {
        let mut fields: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
        if let Some(row) = starts.lines().find(|row| row.split(',').next() == fields.first().map(|id| &**id))
        {
            let times: Vec<u64> = row.split(',').skip(1).take(2).map(|time| time.parse().unwrap()).collect();
            fields[2] = (times[1] - times[0]).to_string();
        }
        fields.join(" ") + "\n"
    };
    let own: String = std::fs::read_to_string(trace).unwrap().lines().map(rewrite).collect();
    let calibrated = figures(&[&replay[..], &[&file("recorded-own.swf", &own), "--calibrate"]].concat());
    assert_eq!(calibrated["mean_wait_s"], calibrated["recorded"]["mean_wait_s"]);
    assert_eq!(calibrated["recorded"]["fit"], "good");
}

/// docs/evidence/predictions.md reports these ratios.
#[test]
#[ignore = "needs KTH-SP2-1996-2.1-cln.swf, theta_2022.swf, CEA-Curie-sample.swf"]
fn calibration_brings_real_logs_within_30_percent() {
    for name in ["KTH-SP2-1996-2.1-cln.swf", "theta_2022.swf", "CEA-Curie-sample.swf"] {
        let replayed = figures(&["replay", &trace_path(name), "--policy", "easy", "--calibrate"]);
        let ratio = number(&replayed["mean_wait_s"]) / number(&replayed["recorded"]["mean_wait_s"]);
        assert!((0.7..=1.3).contains(&ratio), "{name}: {ratio}");
    }
}

#[test]
fn a_sample_is_never_rated_as_if_its_waits_were_real() {
    let path = |name| format!("{}/../../{name}", env!("CARGO_MANIFEST_DIR"));
    let (sample, conf) = (path("traces/sample/jobs.txt"), path("traces/sample/slurm.conf"));
    let text = std::fs::read_to_string(&sample).unwrap();
    let resaved = file("recorded-resaved.txt", &text.lines().take(300).collect::<Vec<_>>().join("\r\n"));
    let (converted, report) = (scratch("recorded-converted.swf"), scratch("recorded-sample.html"));
    let (converted, report) = (converted.to_str().unwrap(), report.to_str().unwrap());
    switchyard(&["convert", &sample, "-o", converted]);
    for args in [
        &["replay", &sample, "--slurm-conf", &conf][..],
        &["compare", &resaved, "--policies=fcfs,easy"],
        &["replay", converted],
        &["compare", &sample, "--policy=easy", "--seeds=0", "--what-if=nodes=+1"],
    ] {
        assert_eq!(figures(args)["recorded"]["is_sample"], true, "{args:?}");
        let mut texts = vec![switchyard(args).out.replace('\n', " ")];
        if args[0] == "compare" {
            switchyard(&[args, &["--html", report]].concat());
            texts.push(std::fs::read_to_string(report).unwrap());
        }
        for text in texts {
            assert!(text.contains("Switchyard generated"), "{args:?}: {text}");
            for claim in ["what happened", "really waited", "good fit", "partial fit", "poor", "Allow for"] {
                assert!(!text.contains(claim), "{args:?} says {claim}");
            }
        }
    }
    assert_eq!(figures(&["replay", &log_with_outage("recorded-real.swf")])["recorded"]["is_sample"], false);
}

#[test]
fn days_follow_the_calendar() {
    let out =
        switchyard(&["replay", concat!(env!("CARGO_MANIFEST_DIR"), "/../../traces/sample/jobs.txt")]).out;
    let jobs = |day| out.lines().find_map(|line| line.trim().strip_prefix(day)?.split_whitespace().next());
    assert_eq!([jobs("Jan 5, 2026"), jobs("Jan 12, 2026")], [Some("88"), Some("1")], "{out}");
}
