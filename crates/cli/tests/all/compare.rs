//! `switchyard compare`: published means, paired differences, small-sample warnings and errors.

use crate::common::{figures, scratch, switchyard};
use serde_json::Value;
use switchyard_test_data::trace_path;

const LAB: [&str; 3] = ["compare", "--generate", "seed-lab:300:0"];

fn with(more: &[&str]) -> Vec<&'static str> {
    more.iter().map(|argument| &*(*argument).to_owned().leak()).collect()
}

fn of<'a>(page: &'a Value, figure: &str, policy: &str) -> &'a Value {
    let named = |list: &'a Value, key: &str, name: &str| {
        list.as_array().unwrap().iter().find(|entry| entry[key] == name).unwrap()
    };
    named(&named(&page["figures"], "key", figure)["policies"], "policy", policy)
}

/// On seeds 0 to 9, slurm-scheduler-lab reports 84.8% and 395.0 min for EASY with padded limits. Backfill
/// helps on every seed.
#[test]
fn the_published_means_of_ten_seeds() {
    let page =
        figures(&[&LAB[..], &["--seeds", "0..9", "--policies", "seed-lab-off,seed-lab-easy"]].concat());
    let wait = of(&page, "mean_wait_s", "seed-lab-easy");
    assert_eq!(format!("{:.1}", wait["mean"].as_f64().unwrap() / 60.0), "395.0");
    let used = of(&page, "utilisation", "seed-lab-easy");
    assert_eq!(format!("{:.1}", used["mean"].as_f64().unwrap() * 100.0), "84.8");
    let difference = &wait["difference"];
    assert_eq!([&difference["better"], &difference["worse"], &difference["equal"]], [10, 0, 0]);
    assert!((difference["sign_test_p"].as_f64().unwrap() - 2.0 / 1024.0).abs() < 1e-12);
    let [low, high] = [0, 1].map(|end| difference["interval_95"][end].as_f64().unwrap());
    let mean = difference["mean"].as_f64().unwrap();
    assert!(low < mean && mean < high && high < 0.0);
    assert_eq!(of(&page, "mean_wait_s", "seed-lab-off")["difference"], Value::Null);
    assert_eq!((&page["caution"], page["runs"].as_array().unwrap().len()), (&Value::Null, 20));
}

/// Each run's metrics match those from `replay`, and differences are computed within pairs.
#[test]
fn pairs_are_runs_of_the_same_jobs() {
    let policies = "seed-lab-easy,seed-lab-easy+order=fifo";
    let page = figures(&[&LAB[..], &["--seeds", "3,7", "--policies", policies]].concat());
    let runs = page["runs"].as_array().unwrap();
    let mut differences = Vec::new();
    for seed in [3, 7] {
        let recipe = format!("seed-lab:300:{seed}");
        let replay = ["replay", "--generate", &recipe, "--policy", "seed-lab-easy"];
        let pair = [figures(&replay), figures(&[&replay[..], &["--order", "fifo"]].concat())];
        for alone in &pair {
            let name = &alone["policy"];
            let run = runs.iter().find(|run| run["policy"] == *name && run["seed"] == seed).unwrap();
            for figure in
                ["mean_wait_s", "p95_wait_s", "mean_bounded_slowdown", "utilisation", "gpu_utilisation"]
            {
                assert_eq!(run[figure], alone[figure], "{name} {seed} {figure}");
            }
        }
        let wait = |alone: &Value| alone["mean_wait_s"].as_f64().unwrap();
        differences.push(wait(&pair[1]) - wait(&pair[0]));
    }
    let said = &of(&page, "mean_wait_s", "seed-lab-easy+order=fifo")["difference"];
    let mean = (differences[0] + differences[1]) / 2.0;
    assert!((said["mean"].as_f64().unwrap() - mean).abs() < 1e-6);
    let better = differences.iter().filter(|difference| **difference < 0.0).count();
    assert_eq!((&said["better"], &said["worse"]), (&better.into(), &(2 - better).into()));
}

#[test]
fn too_few_seeds_get_a_warning() {
    let said = |more: &[&str]| {
        let said = switchyard(&[&LAB[..], &["--policies", "seed-lab-off,seed-lab-easy"], more].concat());
        assert_eq!(said.code, 0, "{}", said.err);
        // The sentences are wrapped to the terminal's width.
        said.out.replace('\n', " ")
    };
    assert!(said(&[]).contains("This is only one seed, "), "{}", said(&[]));
    assert!(said(&[]).contains("--seeds 0..9 for ten workloads"));
    assert!(said(&["--seeds", "0..2"]).contains("With 3 workloads, the intervals are rough"));
    let many = said(&["--seeds", "0..4"]);
    assert!(!many.contains("only one seed") && !many.contains("rough estimates"), "{many}");
    assert!(many.contains("b/w/e counts") && many.contains("5/0/0"));
}

#[test]
#[ignore = "needs KTH-SP2-1996-head1000.swf"]
fn a_trace_is_cut_into_parts_of_its_own_jobs() {
    let trace = trace_path("KTH-SP2-1996-head1000.swf");
    let args = ["compare", &trace, "--procs", "100", "--policies", "easy,conservative", "--slices", "3"];
    let page = figures(&args);
    let jobs: Vec<u64> =
        page["runs"].as_array().unwrap().iter().map(|run| run["jobs"].as_u64().unwrap()).collect();
    assert_eq!(jobs, [333, 333, 334, 333, 333, 334]);
    assert_eq!(page["runs"][1]["slice"], 2);
    let whole = switchyard(&["compare", &trace, "--procs", "100", "--policies", "easy,fcfs"]);
    assert!(whole.out.contains("This is only one trace, "), "{}", whole.out);
    assert!(whole.out.contains("--slices 10"));
    let seeds = switchyard(&["compare", &trace, "--policies", "easy,fcfs", "--seeds", "0..9"]);
    assert_eq!(seeds.code, 2);
    assert!(seeds.err.contains("to split a trace into several workloads, use --slices"), "{}", seeds.err);
    let many = switchyard(&["compare", &trace, "--policies", "easy,fcfs", "--slices", "1001"]);
    assert_eq!(many.code, 2);
    insta::assert_snapshot!(many.err.lines().last().unwrap(), @"error: can't split 1000 jobs into 1001 slices; --slices must be at most 1000");
}

/// `wait_mean` equals the default mean wait metric. The number of backfilled jobs has no preferred direction.
#[test]
fn all_metrics_are_compared_on_request() {
    let args =
        [&LAB[..], &["--seeds", "0..4", "--policies", "seed-lab-off,seed-lab-easy", "--metrics"]].concat();
    let page = figures(&args);
    let [usual, metric] =
        ["mean_wait_s", "wait_mean"].map(|figure| &of(&page, figure, "seed-lab-easy")["difference"]);
    assert_eq!((&usual["mean"], &usual["better"]), (&metric["mean"], &metric["better"]));
    let backfilled = of(&page, "backfilled", "seed-lab-easy");
    assert!(backfilled["mean"].as_f64().unwrap() > 100.0);
    assert_eq!(
        (&backfilled["difference"]["better"], &backfilled["difference"]["equal"]),
        (&Value::Null, &0.into())
    );
    let text = switchyard(&args).out;
    let line = text.lines().find(|line| line.starts_with("wait_mean, min")).unwrap();
    assert!(line.ends_with('*'), "{line}");
    assert!(text.lines().skip(1).all(|line| line.chars().count() <= 80), "{text}");
    assert!(!text.contains("locked_cpus"), "it is 0 everywhere: {text}");
}

#[test]
fn threads_change_nothing() {
    let args =
        [&LAB[..], &["--seeds", "0..5", "--policies", "seed-lab-off,seed-lab-easy,easy", "--json"]].concat();
    let one = switchyard(&[&args[..], &["-j", "1"]].concat()).out;
    assert_eq!(one, switchyard(&[&args[..], &["-j", "5"]].concat()).out);
}

#[test]
fn mistakes_get_an_error_message() {
    let said = |more: &[&str]| {
        let said = switchyard(&[&LAB[..], more].concat());
        assert_eq!((said.code, &*said.out), (2, ""), "{}", said.err);
        said.err
    };
    let last = |text: String| text.lines().last().unwrap_or_default().to_owned();
    insta::assert_snapshot!(last(said(&["--policies", "easy"])), @"error: a comparison needs at least two policies, but only easy was given");
    insta::assert_snapshot!(last(said(&["--policies", "easy,easy+order=fifo"])), @"error: the policy easy is listed twice");
    assert!(said(&["--policies", "easy,eazy"]).contains("unknown policy \"eazy\"; choose one of fcfs,"));
    for option in ["--policies", "--policy"] {
        assert!(said(&[option, "backfill"]).contains("use easy for backfill and fcfs for none"), "{option}");
    }
    assert!(
        said(&["--policies", "easy,fcfs+sjf"])
            .contains("invalid modifier \"sjf\" in the policy \"fcfs+sjf\"; expected NAME+KEY=VALUE")
    );
    assert!(said(&["--policies", "easy,slurm-conf"]).contains("the slurm-conf policy requires a slurm.conf"));
    assert!(
        said(&["--policies", "slurm,easy", "--param", "bf_window=60"])
            .contains("which policy easy does not use")
    );
    assert!(said(&["--policies", "slurm,easy", "--seeds", "9..0"]).contains("a range must be ascending"));
}

#[test]
fn a_report_that_cannot_be_written_is_an_error_of_its_own() {
    let nowhere = scratch("no such folder").join("report.html");
    let args = [&LAB[..], &["--policies", "easy,fcfs", "--html", nowhere.to_str().unwrap()]].concat();
    let said = switchyard(&with(&args));
    assert_eq!(said.code, 4);
    assert!(said.err.contains("can't write "), "{}", said.err);
}

/// As docs/reference/metrics.md lists them: a field may be added there and here, none may go.
#[test]
fn the_json_has_the_documented_fields() {
    let page = figures(&[&LAB[..], &["--policies", "seed-lab-off,seed-lab-easy"]].concat());
    let docs =
        std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/reference/metrics.md"))
            .unwrap();
    let (_, docs) = docs.split_once("## `compare`").unwrap();
    let keys = |value: &Value| value.as_object().unwrap().keys().cloned().collect::<Vec<_>>();
    let figure = &page["figures"][0];
    let of = &figure["policies"][1];
    for key in [keys(&page), keys(figure), keys(of), keys(&of["difference"])].concat() {
        assert!(docs.contains(&format!("`{key}`")), "{key}");
    }
    let count = [keys(&page).len(), keys(figure).len(), keys(of).len(), keys(&of["difference"]).len()];
    assert_eq!(count, [22, 6, 7, 7]);
    assert_eq!((&of["sd"], &of["difference"]["interval_95"]), (&Value::Null, &Value::Null));
}

#[test]
fn pods_that_request_no_cpus_need_no_cpu_quota() {
    let dump = concat!(env!("CARGO_MANIFEST_DIR"), "/../../traces/snapshots/kueue.yaml");
    let compared = figures(&["compare", dump, "--policies", "kueue,volcano,kai,slurm,kube-scheduler"]);
    let started: Vec<_> = compared["runs"].as_array().unwrap().iter().map(|run| &run["jobs"]).collect();
    assert_eq!(started, [5; 5]);
}
