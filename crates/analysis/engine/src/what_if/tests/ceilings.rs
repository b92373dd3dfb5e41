//! What-ifs on logs that were recorded under a limit that the replay isn't told about.

use rand::Rng as _;
use serde_json::{Value, json};
use switchyard_model::stream;
use switchyard_runs::recorded::{Capped, Fit, History, Scope};

use super::*;

const NODES: u32 = 16;
const POLICIES: [&str; 4] = ["easy-machine", "slurm", "fcfs", "multifactor-slurm"];

fn study_of(trace: Workload, cluster: Cluster) -> Study {
    let history = History::of(&trace, &cluster.build().unwrap(), &cluster.site, false);
    let recorded = history.map(|history| Arc::new(Recorded { history, calibration: None, unsliced: None }));
    Study { recorded, ..Study::new(cluster, Jobs::Trace(Arc::new(trace)), vec![0]) }
}

fn table(text: &str) -> Workload {
    read("jobs.csv", text.as_bytes(), &ReadOptions::default()).unwrap().0
}

/// Bob's job shows the size of the cluster. Then Ann submits 12 one-hour jobs, which run two at a time.
fn two_at_a_time() -> Workload {
    let ann = (0..12).map(|job| format!("60,{},3600,3600,1,1,1,ann\n", 3_600 * (job / 2)));
    table(&format!(
        "submit,wait,runtime,limit,nodes,cpus,gpus,user\n0,0,60,60,2,64,8,bob\n{}",
        String::from_iter(ann)
    ))
}

/// Ann's jobs wait for 2 x (0 + 1 + ... + 5) = 30 hours in all, on a cluster of any size.
#[test]
fn an_answer_comes_with_and_without_the_limit() {
    let study = study_of(two_at_a_time(), plain(2));
    let answer = ask(&study, "nodes=+2");
    insta::assert_snapshot!(answer.headline, @"With 2 more nodes (+100% GPUs), the mean wait stays at 2.3 h. That assumes a limit of 2 GPUs for user ann, which the trace suggests. Without it, there is no verdict.");
    assert_eq!(
        answer.with_inferred_limits.unwrap().bars[0].values.map(|mean| (13.0 * mean).round()),
        [30.0 * 3_600.0; 2]
    );
    assert!(ask(&study, "p95-wait=1h").with_inferred_limits.unwrap().change.is_none());
}

#[test]
fn a_limit_that_the_site_has_is_not_reported() {
    let site = json!({ "associations": [{ "account": two_at_a_time().jobs[1].spec.account, "limits": { "jobs_per_user": 2 } }] });
    let cluster = Cluster { site: serde_json::from_value(site).unwrap(), ..plain(2) };
    let check = ask(&study_of(two_at_a_time(), cluster), "nodes=+2").check.unwrap();
    assert_eq!((check.ceilings.len(), check.fit, check.verdict().answer), (0, Fit::Good, "Probably."));
}

/// Ann and Bob each run two jobs at a time in `short`, and all at once in `long`.
#[test]
fn a_limit_per_user_can_be_confined_to_a_partition() {
    let mut text = "submit,wait,runtime,limit,nodes,cpus,gpus,user,partition\n".to_owned();
    for user in 0..8 {
        text += &format!("0,0,60,60,1,8,1,u{user},short\n");
    }
    for (user, job) in ["ann", "bob"].into_iter().flat_map(|user| (0..12).map(move |job| (user, job))) {
        text += &format!("60,{},3600,3600,1,1,1,{user},short\n", 3_600 * (job / 2));
        text += &format!("90000,0,3600,3600,1,1,1,{user},long\n");
    }
    let answer = ask(&study_of(table(&text), plain(4)), "nodes=+2");
    assert!(answer.headline.contains("2 GPUs per user in partition short"), "{answer}");
    assert_eq!((56.0 * answer.with_inferred_limits.unwrap().bars[0].values[1]).round(), 60.0 * 3_600.0);
}

/// 400 jobs in bursts, at a load of 50% to 95%. A few of the 12 users submit most of them.
fn random_jobs(seed: u64) -> Workload {
    let mut random = stream(seed, "jobs");
    let mut below = |count: u64| random.next_u64() % count;
    let mut text = "submit,runtime,limit,nodes,cpus,gpus,user,account,qos\n".to_owned();
    let (longest_gap, mut submit, mut user) = (1_050 + below(950), 0, 0);
    for _ in 0..400 {
        if below(2) == 0 {
            (submit, user) = (submit + below(longest_gap), below(12).min(below(12)));
        }
        let (nodes, gpus) =
            [(1, 1), (1, 1), (1, 2), (1, 4), (1, 8), (1, 8), (2, 8), (4, 8)][below(8) as usize];
        let (runtime, qos) = (300 + below(6_600), if below(2) == 0 { "long" } else { "normal" });
        let (limit, cpus, account) = (runtime * (1 + below(3)), gpus * (1 + below(8)), user % 4);
        text += &format!("{submit},{runtime},{limit},{nodes},{cpus},{gpus},u{user},a{account},{qos}\n");
    }
    table(&text)
}

/// A site with one of seven kinds of limit, and that limit.
fn planted(seed: u64) -> (Value, (Scope, Capped, u64)) {
    let (gpus, jobs) = (32 + 8 * (seed % 5), 2 + seed % 5);
    let accounts = |count: u32, limits: Value| {
        let all = (0..count).map(|account| json!({ "account": format!("a{account}"), "limits": limits }));
        json!({ "associations": Vec::from_iter(all) })
    };
    let qos = |limits: Value| json!({ "qos": [{ "name": "long", "limits": limits }] });
    match seed % 7 {
        0 => (accounts(4, json!({ "running": { "gpus": gpus } })), (Scope::Account, Capped::Gpus, gpus)),
        1 => (accounts(1, json!({ "running": { "gpus": gpus } })), (Scope::Account, Capped::Gpus, gpus)),
        2 => (accounts(4, json!({ "jobs": jobs + 2 })), (Scope::Account, Capped::Jobs, jobs + 2)),
        3 => (accounts(4, json!({ "jobs_per_user": jobs })), (Scope::User, Capped::Jobs, jobs)),
        4 => {
            (accounts(4, json!({ "running_per_user": { "gpus": gpus } })), (Scope::User, Capped::Gpus, gpus))
        }
        5 => (qos(json!({ "running": { "gpus": gpus } })), (Scope::Qos, Capped::Gpus, gpus)),
        _ => (qos(json!({ "jobs_per_user": jobs - 1 })), (Scope::User, Capped::Jobs, jobs - 1)),
    }
}

fn under(policy: u64, site: Site) -> Cluster {
    Cluster {
        policy: Policy::named(POLICIES[policy as usize % POLICIES.len()]).unwrap(),
        site,
        ..plain(NODES)
    }
}

/// The jobs with the waits that they have on `cluster`.
fn log(mut jobs: Workload, cluster: &Cluster) -> Workload {
    let study = &Study::new(cluster.clone(), Jobs::Trace(Arc::new(jobs.clone())), vec![0]);
    let run = Arm::Cluster { study, cluster }.trial(0, Wanted { waits: true, ..Wanted::default() }).unwrap();
    for (job, recorded) in jobs.jobs.iter().zip(&mut jobs.history) {
        recorded.wait = run.waits.jobs.iter().find(|(id, _)| *id == job.spec.id).map(|(_, wait)| *wait);
    }
    jobs
}

#[test]
fn nine_in_ten_answers_name_a_planted_limit_or_are_within_their_margin() {
    let (mut named, mut within_margin, mut missed) = (0, 0, Vec::new());
    for seed in 0..70 {
        let (site, limit) = planted(seed);
        let real = under(seed, serde_json::from_value(site).unwrap());
        let truth = ask(&study_of(random_jobs(seed), real.clone()), "nodes=+8").bars[0].values[1];
        let answer = ask(&study_of(log(random_jobs(seed), &real), under(seed, Site::default())), "nodes=+8");
        let check = answer.check.unwrap();
        if check.ceilings.iter().any(|found| (found.per, found.resource, found.max) == limit) {
            named += 1;
            let limited = answer.with_inferred_limits.unwrap().bars[0].values[1];
            assert!((limited / truth - 1.0).abs() < 0.1, "seed {seed}: {limited} instead of {truth}");
        } else if check.margin_secs() >= Some((answer.bars[0].values[1] - truth).abs()) {
            within_margin += 1;
        } else {
            missed.push(seed);
        }
    }
    assert!(
        named + within_margin >= 63,
        "{named} named, {within_margin} within the margin, missed {missed:?}"
    );
}

/// Each log is replayed under another policy than its own, because an exact replay would dismiss every ceiling.
#[test]
fn at_most_one_in_ten_clean_logs_has_a_ceiling() {
    let has_ceilings = |seed: &u64| {
        let log = log(random_jobs(*seed), &under(*seed, Site::default()));
        let study = study_of(log, under(seed + 1 + seed % 3, Site::default()));
        !ask(&study, "nodes=+8").check.unwrap().ceilings.is_empty()
    };
    let alarms: Vec<u64> = (0..70).filter(has_ceilings).collect();
    assert!(alarms.len() <= 7, "{alarms:?}");
}

/// These limits are so high that they only bind while the sample's cluster is almost full.
#[test]
fn a_replay_reveals_limits_that_the_record_hides() {
    let sample = include_bytes!("../../../../../../traces/sample/jobs.txt");
    let jobs = read("jobs.txt", sample, &ReadOptions::default()).unwrap().0;
    let limits = [("climate", 64), ("language", 72), ("robotics", 80), ("vision", 96)];
    let accounts =
        limits.map(|(name, gpus)| json!({ "account": name, "limits": { "running": { "gpus": gpus } } }));
    let real = under(1, serde_json::from_value(json!({ "associations": accounts })).unwrap());
    let truth = ask(&study_of(jobs.clone(), real.clone()), "nodes=+8").bars[0].values[1];
    let answer = ask(&study_of(log(jobs, &real), under(1, Site::default())), "nodes=+8");
    assert!(answer.headline.contains("72 GPUs for account language"), "{answer}");
    assert!(answer.bars[0].values[1] < truth / 3.0);
    let limited = answer.with_inferred_limits.unwrap().bars[0].values[1];
    assert!((limited / truth - 1.0).abs() < 0.1, "{limited} instead of {truth}");
}
