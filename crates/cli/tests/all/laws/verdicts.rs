//! A winner needs equal terms, and the verdict on two policies depends only on those two.

use serde_json::{Value, json};
use switchyard_scheduler::NamedPolicy;
use switchyard_settings::Group;

use super::case::Case;
use super::check;

const HEADER: &str = "id,submit,runtime,limit,nodes,gpus_per_node,cpus_per_node,account,qos\n";

fn compare(case: &Case, policies: &[&str]) -> Option<Value> {
    case.json(&["compare", "jobs.csv", "--policies", &policies.join(",")])
}

fn waits(comparison: &Value, policy: usize) -> &Value {
    &comparison["figures"][0]["policies"][policy]
}

fn what_if(case: &Case, [first, second]: [&str; 2]) -> Option<Value> {
    case.json(&[
        "compare",
        "jobs.csv",
        "--seeds=0",
        "--policy",
        first,
        "--what-if",
        &format!("policy={second}"),
    ])
}

/// Checks that neither a comparison nor What if names a winner, and returns their headlines.
#[track_caller]
fn refusals(case: &Case, pair: [&str; 2], mismatch: &str) -> String {
    let (comparison, answer) = (compare(case, &pair).unwrap(), what_if(case, pair).unwrap());
    assert_eq!([&waits(&comparison, 1)["mismatch"], &answer["mismatch"]], [mismatch; 2], "{pair:?}");
    assert!(waits(&comparison, 1)["difference"]["better"].is_null());
    [comparison, answer].map(|json| json["headline"].as_str().unwrap().to_owned()).join("\n")
}

/// Four one-hour jobs of one team arrive a minute apart, and each needs one of the four nodes.
fn one_team(name: &str) -> Case {
    let mut case = Case::new(name, 0);
    let jobs: String = (1..=4).map(|job| format!("{job},{},3600,3600,1,8,8,a,\n", 60 * job)).collect();
    case.set("nodes", 4).set("cpus", 8).set("gpus", 8).write("jobs.csv", &(HEADER.to_owned() + &jobs));
    case
}

/// A ten-minute job may preempt a one-hour job that has run for 40 minutes on the only node.
fn urgent_job(name: &str) -> Case {
    let mut case = Case::new(name, 0);
    case.write("jobs.csv", &format!("{HEADER}1,0,3600,3600,1,8,8,a,low\n2,2400,600,600,1,8,8,a,high\n"));
    case.write(
        "site.json",
        r#"{"qos": [{"name": "low"}, {"name": "high", "priority": 10, "preempt": ["low"]}]}"#,
    );
    case.set("nodes", 1).set("cpus", 8).set("gpus", 8).set("site", "site.json");
    case
}

#[test]
fn a_lighter_load_does_not_win() {
    let case = one_team("lighter-load");
    insta::assert_snapshot!(refusals(&case, ["easy", "fcfs+load=0.5"], "arrivals"), @"
    The results of fcfs+load=0.5 can't be compared with those of easy, because jobs arrive at different times.
    With fcfs+load=0.5, there is no verdict. The two sides can't be compared, because jobs arrive at different times.
    ");
    refusals(&case, ["easy", "easy+load=0.5"], "arrivals");
    let both = compare(&case, &["easy", "easy+shake=30"]).unwrap();
    assert_eq!([&waits(&both, 1)["policy"], &waits(&both, 1)["mismatch"]], ["easy+shake=30", "arrivals"]);
    let fair = compare(&case, &["easy+load=0.5", "fcfs+load=0.5"]).unwrap();
    assert!(waits(&fair, 1)["is_comparable"] == true && waits(&fair, 1)["policy"] == "fcfs");
}

#[test]
fn the_report_colors_a_difference_only_on_equal_terms() {
    let colored_dots = |policies| {
        let case = Case::new("colored-report", 0);
        let workloads = ["compare", "--generate=yard:200:0", "--seeds=0..9", "--html=report.html"];
        case.json(&[&workloads[..], &["--policies", policies]].concat()).unwrap();
        let report = case.read("report.html");
        ["good", "bad"]
            .map(|color| report.matches(&format!("r=\"4\" fill=\"var(--{color})\"/></svg>")).count())
    };
    assert_eq!(colored_dots("easy,fcfs+load=0.5"), [0, 0]);
    assert_ne!(colored_dots("easy,fcfs"), [0, 0]);
}

#[test]
fn policies_with_equal_terms_are_still_ranked_against_each_other() {
    let comparison =
        compare(one_team("two-groups").set("team", "a=8+0"), &["easy", "kueue", "fcfs", "kai"]).unwrap();
    insta::assert_snapshot!(comparison["headline"].as_str().unwrap(), @"The results of kueue and kai can't be compared with those of easy and fcfs, because nothing enforces the teams' quotas under easy and fcfs. A job waits 0 s on average under both easy and fcfs. A job waits 1.5 h on average under both kai and kueue.");
}

/// The replay stops between the arrivals of the second job and the third.
#[test]
fn jobs_that_arrive_after_the_stop_time_count_as_not_started() {
    let answer = one_team("late-jobs").set("policy", "fcfs").ask("stop-after=90s").unwrap();
    insta::assert_snapshot!(answer["headline"].as_str().unwrap(), @"With stop-after=90s, there is no verdict. The two sides can't be compared, because 2 jobs started in the baseline but not with the change. Runs were stopped after 1.5 min, before all jobs had finished. After the change, no job finished.");
}

/// Writing checkpoints stretches each job from 60 to 71 minutes, so the baseline finishes none before it stops.
#[test]
fn no_checkpoint_interval_wins_if_other_jobs_finish() {
    let mut case = one_team("checkpoint-search");
    case.set("checkpoint", "5min").set("checkpoint-write", "1min").set("stop-after", "68min");
    let answer = case.set("policy", "easy").ask("checkpoint=best").unwrap();
    assert!(answer["curve"].is_object() && answer["curve"]["chosen"].is_null());
    assert_eq!(answer["mismatch"], "finished_jobs");
    insta::assert_snapshot!(answer["headline"].as_str().unwrap(), @"No interval can be recommended, because different jobs finished. Runs were stopped after 1.1 h, before all jobs had finished. Before the change, no job finished.");
}

#[test]
fn canceling_a_job_does_not_win() {
    let pair = ["slurm", "slurm+preempt=qos+PreemptMode=CANCEL"];
    let headlines = refusals(&urgent_job("canceled"), pair, "finished_jobs");
    insta::assert_snapshot!(headlines, @"
    The results of slurm+PreemptType=preempt/qos+PreemptMode=CANCEL can't be compared with those of slurm, because 1 job finished under slurm but not under slurm+PreemptType=preempt/qos+PreemptMode=CANCEL.
    With slurm+preempt=qos+PreemptMode=CANCEL, there is no verdict. The two sides can't be compared, because 1 job finished in the baseline but not with the change. Before and after the change, the cluster is overloaded (175% load), so waits keep growing the longer it runs.
    ");
}

/// Each limit lets the team run one job at a time, so a policy that finishes all four in under four hours has ignored it.
#[test]
fn a_policy_that_exceeds_a_limit_does_not_win() {
    let site = json!({"associations": [{"account": "a", "limits": {"jobs": 1}}]});
    let queue = json!({"apiVersion": "scheduling.volcano.sh/v1beta1", "kind": "Queue", "metadata": {"name": "a"}, "spec": {"capability": {"cpu": 8}}});
    for (baseline, key, value) in
        [("kueue", "team", "a=8+0"), ("slurm", "site", "site.json"), ("volcano", "queues", "queue.json")]
    {
        let mut case = one_team(&format!("limited-by-{key}"));
        case.write("site.json", &site.to_string());
        case.set(key, value).write("queue.json", &queue.to_string());
        for policy in
            NamedPolicy::all().map(|policy| policy.name).filter(|name| ![baseline, "priority"].contains(name))
        {
            let comparison = compare(&case, &[baseline, policy]).unwrap();
            let obeys =
                [0, 1].map(|run| comparison["runs"][run]["makespan_s"].as_f64() >= Some(4.0 * 3_600.0));
            assert_eq!(obeys, [true, waits(&comparison, 1)["is_comparable"] == true], "{key} under {policy}");
            if !obeys[1] {
                refusals(&case, [baseline, policy], "limits");
            }
        }
    }
}

/// The jobs wait 0 and 20 minutes without preemption. With it, they are pending for 10 and 0 minutes.
#[test]
fn round_robin_does_not_redefine_the_waits_of_other_policies() {
    let all = compare(&urgent_job("third-policy"), &["slurm", "slurm+preempt=qos", "rr"]).unwrap();
    assert_eq!([&waits(&all, 0)["mean"], &waits(&all, 1)["mean"]], [600.0, 300.0]);
    assert_eq!(waits(&all, 1)["difference"]["better"], 1);
}

/// Draws a run with two settings, and three policies. The last one interrupts jobs.
fn draw(case: &mut Case) -> [&'static str; 3] {
    case.draw_run(20);
    // What if takes its seeds from `--seeds`.
    case.draw_pair(|setting| {
        setting.group != Group::Policy && !["seed", "failure-seed"].contains(&setting.key)
    });
    case.unset("policy");
    let all: Vec<_> = NamedPolicy::all().map(|policy| policy.name).collect();
    [case.one_of(&all), case.one_of(&all), case.one_of(&["srtf", "kai", "first-fit-preempt"])]
}

#[test]
fn a_third_policy_changes_nothing_about_the_other_two() {
    check("third-policies", 150, |case| {
        let policies = draw(case);
        let (two, three) = (compare(case, &policies[..2])?, compare(case, &policies)?);
        for figure in two["figures"].as_array()? {
            let same =
                three["figures"].as_array()?.iter().find(|other| other["key"] == figure["key"]).unwrap();
            assert_eq!(
                figure["policies"].as_array()?[..],
                same["policies"].as_array()?[..2],
                "{}",
                figure["key"]
            );
        }
        Some(())
    });
}

#[test]
fn the_order_of_two_policies_and_the_command_do_not_change_their_terms() {
    check("equal-terms", 150, |case| {
        let [one, other, _] = draw(case);
        // Without a repair time, What if assumes one that a comparison doesn't.
        case.set("repair", "1h");
        let (forward, backward) = (compare(case, &[one, other])?, compare(case, &[other, one])?);
        let (there, back) = (waits(&forward, 1), waits(&backward, 1));
        assert_eq!(there["mismatch"], back["mismatch"]);
        assert_eq!(there["difference"]["better"], back["difference"]["worse"]);
        assert_eq!(what_if(case, [one, other])?["mismatch"], there["mismatch"]);
        if there["is_comparable"] == true {
            assert_eq!(forward["runs"][0]["jobs"], forward["runs"][1]["jobs"]);
        }
        Some(())
    });
}
