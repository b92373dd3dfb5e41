//! Inference services next to jobs: their clock, their length, their load and their evictions.

use serde_json::Value;

use crate::common::{file, sentences_with, switchyard};

/// The JSON and the notes of a replay on two DGX H100 nodes.
fn replay(jobs: &str, options: &str) -> (Value, String) {
    let words = format!("--hardware dgx-h100 --nodes 2 --json {options}");
    let said = switchyard(&["replay", jobs].into_iter().chain(words.split(' ')).collect::<Vec<_>>());
    assert_eq!(said.code, 0, "{}", said.err);
    (serde_json::from_str(&said.out).unwrap(), said.err.split_whitespace().collect::<Vec<_>>().join(" "))
}

fn number(value: &Value) -> f64 {
    value.as_f64().unwrap()
}

#[test]
fn jobs_and_demand_share_a_clock() {
    // The job runs from 20:00 to 06:00, and the service only needs its nodes from 08:00 to 18:00.
    let jobs = file("services-night.csv", "submit,runtime,nodes,gpus\n2026-01-06 20:00,10h,2,8\n");
    let demand = file(
        "services-days.csv",
        "time,replicas\n2026-01-05 21:00,2\n2026-01-06 18:00,0\n2026-01-07 08:00,1\n",
    );
    let note = |demand: &str| {
        let options = format!("--policy kai --service chat:gpus=8,min=0,max=2,demand={demand}");
        let (result, notes) = replay(&jobs, &options);
        assert_eq!(
            (&result["service_evictions"], &result["mean_wait_s"]),
            (&0.0.into(), &0.0.into()),
            "{demand}"
        );
        sentences_with(&notes, "2026, 20:00")
    };
    insta::assert_snapshot!(note("0h:0/8h:2/18h:0"), @"The first job is submitted on Tue 6 Jan 2026, 20:00 (UTC), so the run starts at 20:00 of the demand of chat.");
    insta::assert_snapshot!(note(&demand), @"The first job is submitted on Tue 6 Jan 2026, 20:00 (UTC), so the run starts at 20:00 on day 2 of the demand of chat.");
    let (result, _) =
        replay(&jobs, "--policy kai --service chat:gpus=8,min=0,start=0,demand=0h:0/8h:2/18h:0");
    assert_eq!(result["service_evictions"], 1.0);
}

#[test]
fn a_service_lasts_until_the_last_job_ends() {
    // The service keeps one node, so the jobs take turns on the other. The last one never fits.
    let jobs = file("services-backlog.csv", "submit,runtime,nodes,gpus\n0,30h,1,8\n0,30h,1,8\n0,1h,3,8\n");
    let (result, _) = replay(&jobs, "--policy kai --service chat:gpus=8,max=1");
    assert_eq!(result["inference"]["period_s"], 60.0 * 3_600.0);
    assert_eq!(result["mean_wait_s"], 15.0 * 3_600.0);
    // A job that needs the service's node starts after a day in which nothing else ran.
    let jobs = file("services-whole.csv", "submit,runtime,nodes,gpus\n0,1h,2,8\n");
    assert_eq!(replay(&jobs, "--policy kai --service chat:gpus=8,max=1").0["mean_wait_s"], 48.0 * 3_600.0);
}

#[test]
fn headroom_absorbs_a_rise_in_demand() {
    let jobs = file("services-small.csv", "submit,runtime,nodes,gpus\n0,1h,1,1\n");
    let short = |target: &str| {
        let options = format!("--policy kai --service chat:gpus=1,load=25min,demand=0h:7/6h:10{target}");
        replay(&jobs, &options).0["short_min"].take()
    };
    assert_eq!([short(""), short(",target=70%"), short(",target=0.7")], [25.0, 0.0, 0.0]);
}

#[test]
fn a_mix_leaves_room_for_a_service_or_warns() {
    let notes = |more: &str| {
        let options = format!("--policy fcfs --stop-after 1h --service chat:gpus=4,demand=0h:1{more}");
        let words = format!("replay --mix small --hardware dgx-h100 --nodes 2 {options}");
        switchyard(&words.split(' ').collect::<Vec<_>>()).err.split_whitespace().collect::<Vec<_>>().join(" ")
    };
    let (default, chosen) = (notes(""), notes(" --load 90%gpu"));
    assert!(!default.contains("overloaded"), "{default}");
    insta::assert_snapshot!(sentences_with(&default, "65%"), @"Inference needs 25% of the GPUs on average, so the mix's load is set to 65%.");
    assert!(chosen.contains("overloaded (115% load"), "{chosen}");
}

#[test]
fn replicas_outlive_the_time_limit_of_their_partition() {
    let jobs = file("services-limited.csv", "submit,runtime,nodes,gpus\n0,1h,1,8\n");
    let conf = file("services-slurm.conf", "PartitionName=gpu Nodes=ALL Default=YES MaxTime=12:00:00\n");
    let (result, notes) = replay(&jobs, &format!("--slurm-conf {conf} --service chat:gpus=8,max=1"));
    assert!(number(&result["served_share"]) > 0.999, "{notes}");
    insta::assert_snapshot!(sentences_with(&notes, "exempt"), @"The replicas of chat are assumed to be exempt from the time limit of partition gpu.");
}

#[test]
fn grace_periods_overlap_under_kueue() {
    let jobs = file(
        "services-borrowers.csv",
        &format!("submit,runtime,nodes,gpus,account\n{}", "0,9h,1,4,training\n".repeat(4)),
    );
    let options = "--policy kueue --team chat=16,training=0 --reclaim on --grace 20min \
                   --service chat:gpus=4,min=0,max=4,load=25min,demand=0h:0/1h:4,until=3h";
    // 20 minutes of grace and 25 to load. One after the other, the four would take 105.
    let short = number(&replay(&jobs, options).0["short_min"]);
    assert!((45.0..45.5).contains(&short), "{short}");
}
