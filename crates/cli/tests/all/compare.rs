//! `switchyard compare`: published means, paired differences, small-sample warnings and errors.

use crate::common::{error_in, figures, scratch, switchyard};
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
    let used = of(&page, "cpu_utilization", "seed-lab-easy");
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
                ["mean_wait_s", "p95_wait_s", "mean_bounded_slowdown", "cpu_utilization", "gpu_utilization"]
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
    let (one, three) = (said(&[]), said(&["--seeds", "0..2"]));
    let caution = |seeds| {
        let policies = ["--policies", "seed-lab-off,seed-lab-easy", "--seeds", seeds];
        figures(&[&LAB[..], &policies].concat())["caution"].take()
    };
    let cautions = [caution("0"), caution("0..2")];
    let cautions = cautions.each_ref().map(|caution| caution.as_str().unwrap());
    insta::assert_snapshot!(cautions[0], @"This is only one seed, and another seed could change the outcome. Add --seeds 0..9 for ten workloads of the same kind.");
    insta::assert_snapshot!(cautions[1], @"With 3 workloads, the intervals are rough estimates, and a policy could win all 3 by chance. Use 5 or more, for example --seeds 0..9 for ten workloads of the same kind.");
    assert!(one.contains(cautions[0]) && three.contains(cautions[1]), "{one}\n{three}");
    assert_eq!(caution("0..4"), Value::Null);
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
    let caution = &figures(&["compare", &trace, "--procs", "100", "--policies", "easy,fcfs"])["caution"];
    insta::assert_snapshot!(caution.as_str().unwrap(), @"This is only one trace, and jobs from a different week could change the outcome. Add --slices 10 to compare on ten slices of the trace.");
    assert!(whole.out.replace('\n', " ").contains(caution.as_str().unwrap()), "{}", whole.out);
    assert!(whole.out.contains("--slices 10"));
    let seeds = switchyard(&["compare", &trace, "--policies", "easy,fcfs", "--seeds", "0..9"]);
    insta::assert_snapshot!(seeds.error(2), @"error: --seeds requires --generate or --mix; to split a trace into several workloads, use --slices, as in --slices 10");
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
        error_in(&said.err)
    };
    insta::assert_snapshot!(said(&["--policies", "easy"]), @"error: a comparison needs at least two policies, but only easy was given");
    insta::assert_snapshot!(said(&["--policies", "easy,easy+order=fifo"]), @"error: the policy easy is listed twice");
    insta::assert_snapshot!(said(&["--policies", "easy,eazy"]), @r#"error: invalid value 'eazy' for '--policies <NAME,...>': unknown policy "eazy"; choose one of fcfs, easy, slurm, kueue, volcano, kai. Less common policies: sjf, easy-machine, easy-aggregate, conservative, conservative-replan, conservative-machine, multifactor-v01-strict, multifactor-v01-easy, multifactor-strict, multifactor-easy, multifactor-slurm, kubernetes, kubernetes-pack, kube-scheduler, kube-scheduler-pack, first-fit-fifo, first-fit-random, first-fit-largest, first-fit-preempt, slurm-block, slurm-tree, volcano-binpack, srtf, rr, priority"#);
    insta::assert_snapshot!(said(&["--policies", "backfill"]), @r#"error: invalid value 'backfill' for '--policies <NAME,...>': unknown policy "backfill"; use easy for backfill and fcfs for none, or choose one of fcfs, easy, slurm, kueue, volcano, kai. Less common policies: sjf, easy-machine, easy-aggregate, conservative, conservative-replan, conservative-machine, multifactor-v01-strict, multifactor-v01-easy, multifactor-strict, multifactor-easy, multifactor-slurm, kubernetes, kubernetes-pack, kube-scheduler, kube-scheduler-pack, first-fit-fifo, first-fit-random, first-fit-largest, first-fit-preempt, slurm-block, slurm-tree, volcano-binpack, srtf, rr, priority"#);
    insta::assert_snapshot!(said(&["--policy", "backfill"]), @r#"error: invalid value "backfill" for --policy: unknown policy "backfill"; use easy for backfill and fcfs for none, or choose one of fcfs, easy, slurm, kueue, volcano, kai. Less common policies: sjf, easy-machine, easy-aggregate, conservative, conservative-replan, conservative-machine, multifactor-v01-strict, multifactor-v01-easy, multifactor-strict, multifactor-easy, multifactor-slurm, kubernetes, kubernetes-pack, kube-scheduler, kube-scheduler-pack, first-fit-fifo, first-fit-random, first-fit-largest, first-fit-preempt, slurm-block, slurm-tree, volcano-binpack, srtf, rr, priority"#);
    insta::assert_snapshot!(said(&["--policies", "easy,fcfs+sjf"]), @r#"error: invalid value 'fcfs+sjf' for '--policies <NAME,...>': invalid modifier "sjf" in the policy "fcfs+sjf"; expected NAME+KEY=VALUE, such as easy+order=shortest"#);
    insta::assert_snapshot!(said(&["--policies", "easy,slurm-conf"]), @"error: the slurm-conf policy requires a slurm.conf (--slurm-conf FILE)");
    insta::assert_snapshot!(said(&["--policies", "slurm,easy", "--param", "bf_window=60"]), @"error: bf_window is a parameter of Slurm's schedulers, which policy easy does not use; choose the slurm discipline");
    insta::assert_snapshot!(said(&["--policies", "slurm,easy", "--seeds", "9..0"]), @r#"error: invalid value '9..0' for '--seeds <SEEDS>': a range must be ascending with a positive step, such as 60..600:60, found "9..0""#);
}

#[test]
fn a_report_that_cannot_be_written_is_an_error_of_its_own() {
    let nowhere = scratch("no such folder").join("report.html");
    let args = [&LAB[..], &["--policies", "easy,fcfs", "--html", nowhere.to_str().unwrap()]].concat();
    let said = switchyard(&with(&args));
    assert_eq!(said.code, 4);
    assert!(said.err.contains("can't write "), "{}", said.err);
}

/// A field may be added, but none may go. `documented.rs` checks that each is described.
#[test]
fn the_json_keeps_its_number_of_keys_and_one_run_has_no_spread() {
    let page = figures(&[&LAB[..], &["--policies", "seed-lab-off,seed-lab-easy"]].concat());
    let keys = |value: &Value| value.as_object().unwrap().keys().cloned().collect::<Vec<_>>();
    let figure = &page["figures"][0];
    let of = &figure["policies"][1];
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
