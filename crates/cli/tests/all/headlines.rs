//! What `replay`, `compare` and What if say first, and their one-screen summaries.
#![allow(clippy::unwrap_used)]

use serde_json::Value;

use crate::common::{figures, file, switchyard};

fn args<'a>(words: &'a str, more: &[&'a str]) -> Vec<&'a str> {
    words.split(' ').chain(more.iter().copied()).collect()
}

fn printed(words: &str, more: &[&str]) -> String {
    let said = switchyard(&args(words, more));
    assert_eq!(said.code, 0, "{}", said.err);
    said.out
}

fn headline(words: &str, more: &[&str]) -> String {
    printed(words, more).lines().next().unwrap().to_owned()
}

/// A four-hour job on both nodes arrives just ahead of two one-hour jobs. They wait 0, 4 and 4 hours in that order, or 1, 0
/// and 0 if the shortest go first.
fn three_jobs(name: &str) -> String {
    file(name, "submit,runtime,limit,nodes,cpus,gpus\n0,4h,4h,2,8,8\n0,1h,1h,1,1,1\n0,1h,1h,1,1,1\n")
}

#[test]
fn a_headline_says_who_loses() {
    let jobs = three_jobs("who-loses.csv");
    insta::assert_snapshot!(headline("replay --nodes 2 --cpus 8 --gpus 8 --policy fcfs", &[&jobs]), @"Under fcfs, a job waits 2.7 h on average, and 4 h at most. Jobs with 1 GPU wait longest: 4 h on average.");
    insta::assert_snapshot!(headline("compare --nodes 2 --cpus 8 --gpus 8 --policies fcfs,fcfs+order=shortest", &[&jobs]), @"Waits are shortest under fcfs+order=shortest: 20 min on average, compared with 2.7 h under fcfs. But under fcfs+order=shortest, jobs with over 8 GPUs wait 1 h instead of 0 s.");
}

/// Job 2 evicts job 1 at 100 s and runs from 180 s to 480 s, and job 1 ends at 1,080 s. Without that, they end at 600 s and 900 s.
#[test]
fn completion_times_lead_when_a_policy_preempts() {
    let jobs =
        file("evicted.csv", "submit,runtime,nodes,cpus,gpus,qos_factor\n0,600,1,8,4,0\n100,300,1,8,4,1\n");
    let replay = figures(&args("replay --nodes 1 --cpus 8 --gpus 4 --policy first-fit-preempt", &[&jobs]));
    assert_eq!(replay["mean_completion_s"], 730.0);
    assert_eq!(replay["p99_completion_s"], 1_080.0);
    let said = headline("compare --nodes 1 --cpus 8 --gpus 4 --policies first-fit-preempt,fcfs", &[&jobs]);
    insta::assert_snapshot!(said, @"A job finishes 12 min after its submission on average under both fcfs and first-fit-preempt. Waits are shortest under first-fit-preempt: 3.8 min on average, compared with 4.2 min under fcfs. No size of job waits much longer than under fcfs.");
}

/// The processes wait 0, 7, 10 and 18 s on one CPU, and 0, 0, 3 and 5 s on two.
#[test]
fn a_textbook_gets_its_own_answer() {
    let table = file("textbook-answer.csv", "Process,Arrival,Burst\nP1,0,8\nP2,1,4\nP3,2,9\nP4,3,5\n");
    insta::assert_snapshot!(headline("replay --policy fcfs", &[&table]), @"Under fcfs, a job waits 8.75 s on average, and 18 s at most.");
    let answer = figures(&args("compare --policy fcfs --what-if nodes=+1", &[&table]));
    assert_eq!(answer["bars"][0]["values"], serde_json::json!([8.75, 2.0]));
}

#[test]
fn only_nodes_can_be_added_with_a_plus_sign() {
    let said = switchyard(&args("compare --generate yard:10:1 --policy easy --what-if gpus=+2", &[]));
    insta::assert_snapshot!(said.error(2), @r#"error: invalid value "+2" for --what-if gpus: only nodes can be added with +; give gpus its new value, or use load=1.2 for 20% more jobs"#);
}

#[test]
fn a_summary_fits_one_screen() {
    for command in [
        "replay --policy kai",
        "compare --policies slurm,kueue,volcano,kai",
        "compare --policy easy --seeds 0 --what-if nodes=+2",
    ] {
        let text = printed(command, &["--generate", "k8s-lab:80:0", "--price", "2", "--brief"]);
        assert!(text.lines().count() < 24 && text.lines().all(|line| line.chars().count() <= 80), "{text}");
        assert!(text.contains("--full") && !text.contains("tilisation"), "{text}");
    }
}

#[test]
fn no_two_labels_differ_only_in_spelling() {
    let number = |text: &str, label: &str| -> f64 {
        let rest = text.split_once(&format!("\n{label}")).unwrap().1;
        rest.split_whitespace().find_map(|word| word.parse().ok()).unwrap()
    };
    for command in ["replay --policy kai", "compare --policies kai,easy"] {
        let text = printed(command, &["--generate", "k8s-lab:120:0"]);
        assert!(number(&text, "effective GPU utilization") < number(&text, "GPU utilization"), "{text}");
        assert!(!text.contains("GPU utilisation"), "{text}");
    }
}

#[test]
fn a_scheduler_that_drops_jobs_never_wins() {
    let script = file(
        "small-only.rhai",
        "fn schedule(c) { for j in c.pending { if j.gpus <= 8 && c.fits(j) { c.start(j); } } }",
    );
    let run = "compare --generate yard:60:1 --fleet yard --seeds 0..4 --policies easy";
    let json = figures(&args(run, &["--script", &script]));
    insta::assert_snapshot!(json["headline"].as_str().unwrap(), @"The results of easy+script=e549384d can't be compared with those of easy, because 55 jobs in 5 runs started under easy but not under easy+script=e549384d.");
    let own = &json["figures"][0]["policies"][1];
    assert_eq!((&own["is_comparable"], &own["difference"]["better"]), (&Value::Bool(false), &Value::Null));

    let answer = figures(&args(run, &["--what-if", &format!("script={script}")]));
    insta::assert_snapshot!(answer["headline"].as_str().unwrap(), @"With small-only.rhai, 11 jobs can never start.");
    assert!(answer["bars"].as_array().unwrap().iter().all(|bar| bar["is_clear"] == false));
    assert_eq!(answer["labels"][1], "small-only.rhai");
}

#[test]
fn a_difference_within_the_noise_has_no_winner() {
    let text = headline("compare --generate yard:100:0 --seeds 0..5 --policies easy,conservative", &[]);
    insta::assert_snapshot!(text, @"There is no clear difference in waits: 8.2 min on average under conservative, and 9.5 min under easy. It was lower under conservative in 5 of 6 runs, which could be due to chance.");
}

#[test]
fn a_tie_for_first_place_still_names_a_policy_that_is_far_behind() {
    let text = headline("compare --generate yard:100:0 --seeds 0..5 --policies easy,conservative,fcfs", &[]);
    insta::assert_snapshot!(text, @"There is no clear difference in waits: 8.2 min on average under conservative, and 9.5 min under easy. It was lower under conservative in 5 of 6 runs, which could be due to chance. Waits are longest under fcfs: 16 min on average.");
}

#[test]
fn a_headline_says_why_winning_every_run_is_not_enough() {
    let text = headline("compare --generate yard:50:0 --seeds 0..6 --policies fcfs,easy", &[]);
    insta::assert_snapshot!(text, @"There is no clear difference in waits: 6.1 min on average under easy, and 8.7 min under fcfs. It was lower under easy in 7 of 7 runs, but by very uneven amounts.");
}

#[test]
fn a_parameter_is_named_as_it_was_typed() {
    let text =
        headline("compare --generate yard:10:1 --seeds 0 --policy slurm --what-if bf_window=2880", &[]);
    assert!(text.starts_with("With bf_window=2880, "), "{text}");
}

/// The jobs use 66 GPU-hours, and half as many at twice the speed.
#[test]
fn each_kind_of_hardware_can_have_its_own_price() {
    let jobs = three_jobs("priced.csv");
    let ask = |price| {
        headline(
            "compare --hardware dgx-h100 --nodes 2 --policy fcfs --seeds 0 --speedup dgx-b200:2 --what-if hardware=dgx-b200",
            &[&jobs, "--price", price],
        )
    };
    insta::assert_snapshot!(ask("dgx-h100:2,dgx-b200:5"), @"On NVIDIA DGX B200, the mean wait drops from 2.7 h to 1.3 h. The GPU-hours that the jobs use cost $165 instead of $132.");
    insta::assert_snapshot!(ask("2"), @"On NVIDIA DGX B200, the mean wait drops from 2.7 h to 1.3 h. To compare costs, give each kind of hardware its own price, as in dgx-h100:2.50,dgx-b200:4.");
}

/// A node that fails once in 100 days and takes 10 to repair is down for one day in 11.
#[test]
fn failures_are_priced_in_the_long_run() {
    let run = "compare --nodes 4 --cpus 8 --gpus 8 --policy fcfs --seeds 0 --failure-rate 10 --repair 10d";
    let text = headline(run, &[&three_jobs("long-run.csv"), "--what-if", "failure-rate=0"]);
    insta::assert_snapshot!(text, @"In the long run, failures cost about 9.1% of the cluster's capacity.");
}

/// The job holds 6 of 8 CPUs, and then of 16.
#[test]
fn cpu_jobs_get_their_cpu_utilization() {
    let jobs = file("cpu-only.csv", "submit,runtime,nodes,cpus\n0,1h,1,6\n");
    let answer =
        figures(&args("compare --nodes 1 --cpus 8 --gpus 2 --policy fcfs --what-if nodes=+1", &[&jobs]));
    assert_eq!(answer["bars"][3]["values"], serde_json::json!([0.75, 0.375]));
}
