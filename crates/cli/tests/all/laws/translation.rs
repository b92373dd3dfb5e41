//! Turning jobs into pods, or one scheduler's queues into another's, neither drops a rule silently nor invents one.

use serde_json::{Value, json};
use switchyard_scheduler::NamedPolicy;

use super::{Case, check, number};
use crate::forecasts::dumps;

const COLUMNS: &str = "id,submit,runtime,limit,nodes,gpus_per_node,cpus_per_node,account";
const GPU: &str = "nvidia.com/gpu";
const QUEUE_POLICIES: [&str; 4] = ["kueue", "volcano", "volcano-binpack", "kai"];

/// Nodes with 8 CPUs, 8 GPUs and 7 NICs each.
fn set_nodes(case: &mut Case, count: u32) {
    let node = json!({"cpus": 8, "gpus": 8});
    let class =
        json!({"name": "n", "count": count, "nodes_per_rack": count, "node": node, "resources": {"nic": 7}});
    case.write("fleet.json", &json!({"name": "small", "classes": [class]}).to_string());
    case.set("fleet", "fleet.json");
}

/// Replays `jobs.csv`, and returns the result and its table of starts.
fn replay(case: &mut Case, policy: &str) -> (Value, String) {
    let result = case.set("policy", policy).json(&["replay", "jobs.csv", "--starts=starts.csv"]).unwrap();
    (result, case.read("starts.csv"))
}

/// The job ID, start and end of each attempt.
fn spans(starts: &str) -> Vec<(usize, f64, f64)> {
    let rows = starts.lines().skip(1).map(|row| row.split(',').collect::<Vec<_>>());
    rows.map(|row| (row[0].parse().unwrap(), row[2].parse().unwrap(), row[3].parse().unwrap())).collect()
}

#[test]
fn no_policy_hands_out_more_device_time_than_exists() {
    check("devices", 20, |case| {
        set_nodes(case, 3);
        let (mut jobs, mut pod_secs) = (Vec::new(), 0);
        for id in 1..=8 {
            // No node has enough devices for two pods.
            let (pods, runtime, devices) = (case.between(1..=3), case.between(60..=900), case.between(4..=7));
            jobs.push(json!({
                "id": id, "submit_s": 0, "runtime_s": runtime, "nodes": pods, "each": {"cpus": 1, "gpus": 1},
                "resources": {"nic": devices},
            }));
            pod_secs += pods * runtime;
        }
        case.write("jobs.json", &json!({"format": "switchyard-jobs", "jobs": jobs}).to_string());
        for policy in NamedPolicy::all() {
            let result = case.set("policy", policy.name).json(&["replay", "jobs.json"]).unwrap();
            assert_eq!(result["never_started"], 0, "{}", policy.name);
            assert!(3.0 * number(&result["makespan_s"]) >= f64::from(pod_secs), "{}", policy.name);
        }
        Some(())
    });
}

fn object(api: &str, kind: &str, name: &str, spec: &Value) -> Value {
    json!({"apiVersion": api, "kind": kind, "metadata": {"name": name}, "spec": spec})
}

fn kai_queue(name: &str, parent: Option<&str>, quota: i32, [gpus, cpus]: [u32; 2]) -> Value {
    let bounds = |quota: i32, limit: i64| json!({"quota": quota, "limit": limit, "overQuotaWeight": 1});
    let (gpu, cpu) = (bounds(quota, gpus.into()), bounds(-1, (1000 * cpus).into()));
    let spec =
        json!({"parentQueue": parent, "resources": {"gpu": gpu, "cpu": cpu, "memory": bounds(-1, -1)}});
    object("scheduling.run.ai/v2", "Queue", name, &spec)
}

fn volcano_queue(name: &str, [gpus, cpus]: [u32; 2]) -> Value {
    object("scheduling.volcano.sh/v1beta1", "Queue", name, &json!({"capability": {GPU: gpus, "cpu": cpus}}))
}

fn kueue_object(kind: &str, name: &str, spec: &Value) -> Value {
    object("kueue.x-k8s.io/v1beta2", kind, name, spec)
}

/// A ClusterQueue in the cohort `dept`.
fn kueue_queue(name: &str, quota: u32, [gpus, cpus]: [u32; 2]) -> Value {
    let resources = json!([
        {"name": GPU, "nominalQuota": quota, "borrowingLimit": gpus - quota},
        {"name": "cpu", "nominalQuota": cpus, "borrowingLimit": 0},
    ]);
    let group =
        json!({"coveredResources": [GPU, "cpu"], "flavors": [{"name": "any", "resources": resources}]});
    let spec = json!({"cohortName": "dept", "namespaceSelector": {}, "resourceGroups": [group]});
    kueue_object("ClusterQueue", name, &spec)
}

fn set_queues(case: &mut Case, objects: &[Value]) {
    case.write("queues.json", &json!({"apiVersion": "v1", "kind": "List", "items": objects}).to_string());
    case.set("queues", "queues.json");
}

#[test]
fn a_limit_is_enforced_or_named() {
    check("limits", 20, |case| {
        set_nodes(case, 4);
        let [a, b] = [(); 2].map(|()| [case.one_of(&[8, 12, 32]), case.one_of(&[8, 32])]);
        let (combined, quota) = (case.one_of(&[8, 16]), case.one_of(&[-1, 4, 16]));
        let (mut table, mut jobs) = (format!("{COLUMNS}\n"), Vec::new());
        for id in 1..=24 {
            let (team, [gpus, cpus]) = (case.one_of(&["a", "b"]), [(); 2].map(|()| case.between(1..=4)));
            table += &format!("{id},{id},{},900,1,{gpus},{cpus},{team}\n", case.between(60..=900));
            jobs.push((team, [gpus, cpus]));
        }
        case.write("jobs.csv", &table);
        let kai = [
            kai_queue("dept", None, 8, [combined, 32]),
            kai_queue("a", Some("dept"), quota, a),
            kai_queue("b", Some("dept"), quota, b),
        ];
        let flavor = kueue_object("ResourceFlavor", "any", &json!({}));
        let kueue = [flavor, kueue_queue("a", combined / 2, a), kueue_queue("b", combined / 2, b)];
        let volcano = [volcano_queue("a", a), volcano_queue("b", b)];
        for (objects, combined) in [(&kai[..], combined), (&kueue, combined), (&volcano, 32)] {
            set_queues(case, objects);
            for policy in QUEUE_POLICIES {
                let (result, starts) = replay(case, policy);
                let spans = spans(&starts);
                assert_eq!(result["never_started"], 0);
                let peak = |teams: &[&str], resource: usize| {
                    let used = |at: f64| -> u32 {
                        let running = spans.iter().filter(|(_, start, end)| (*start..*end).contains(&at));
                        let running = running.map(|(id, ..)| jobs[id - 1]);
                        running.filter(|(team, _)| teams.contains(team)).map(|(_, size)| size[resource]).sum()
                    };
                    spans.iter().map(|&(_, start, _)| used(start)).max().unwrap()
                };
                let is_named = |limit: &str, queue: &str| {
                    let mut named =
                        result["unmodeled_settings"].as_array().unwrap().iter().filter_map(Value::as_str);
                    named.any(|text| text.contains(limit) && text.contains(&format!("\"{queue}\"")))
                };
                for (team, [gpus, cpus]) in [("a", a), ("b", b)] {
                    assert!(peak(&[team], 0) <= gpus.min(combined));
                    assert!(peak(&[team], 1) <= cpus || is_named("cpu limit", team));
                }
                assert!(peak(&["a", "b"], 0) <= combined || is_named("combined GPU limit", "dept"));
            }
        }
        for policy in NamedPolicy::all().filter(|policy| !QUEUE_POLICIES.contains(&policy.name)) {
            assert!(
                case.set("policy", policy.name).run(&["replay", "jobs.csv"]).is_none(),
                "it must be refused"
            );
        }
        Some(())
    });
}

#[test]
fn only_the_limits_that_teams_cannot_express_are_dropped() {
    let mut case = Case::new("dropped", 0);
    set_nodes(&mut case, 4);
    case.write("jobs.csv", &format!("{COLUMNS}\n1,0,60,60,1,1,1,a\n"));
    let mut dropped = |policy: &str, objects: &[Value]| {
        set_queues(&mut case, objects);
        let (result, _) = replay(&mut case, policy);
        serde_json::from_value::<Vec<String>>(result["unmodeled_settings"].clone()).unwrap().join("; ")
    };
    let only_child = [kai_queue("dept", None, 8, [8, 32]), kai_queue("a", Some("dept"), -1, [32, 32])];
    assert_eq!(dropped("kueue", &only_child), "");

    let mut volcano = ["a", "b"].map(|name| volcano_queue(name, [8, 32]));
    volcano[0]["spec"]["capability"]["nic"] = json!(2);
    volcano[0]["spec"]["guarantee"] = json!({"resource": {"cpu": 4}});
    volcano[1]["status"] = json!({"state": "Closed"});
    assert_eq!(dropped("volcano-binpack", &volcano), "");
    insta::assert_snapshot!(dropped("kai", &volcano), @r#"the cpu guarantee of "a" (dropped under KAI); the nic limit of "a" (dropped under KAI); the closed state of "b" (dropped under KAI)"#);

    let mut kueue = Vec::from(["a", "b", "c"].map(|name| kueue_queue(name, 12, [32, 32])));
    kueue.extend(["any", "spot"].map(|name| kueue_object("ResourceFlavor", name, &json!({}))));
    assert_eq!(dropped("kai", &kueue), "");
    let flavors = kueue[0]["spec"]["resourceGroups"][0]["flavors"].as_array_mut().unwrap();
    flavors[0]["resources"][0]["lendingLimit"] = json!(2);
    flavors.push(json!({"name": "spot", "resources": flavors[0]["resources"]}));
    insta::assert_snapshot!(dropped("kai", &kueue), @r#"the per-flavor quota of "a" (dropped under KAI); the lending limit of "a" (dropped under KAI)"#);
}

/// Draws 30 jobs that compete for CPUs, some without GPUs. Their accounts are `{0}`, `{1}` and `{2}`.
fn draw_jobs(case: &mut Case) -> String {
    let (mut table, mut submit) = (format!("{COLUMNS}\n"), 0);
    for id in 1..=30 {
        let (runtime, gpus, cpus) = (case.between(60..=3_000), case.between(0..=1), case.between(4..=8));
        table += &format!("{id},{submit},{runtime},3000,1,{gpus},{cpus},{{{}}}\n", case.between(0..=2));
        submit += case.between(0..=400);
    }
    table
}

fn name_accounts(case: &Case, table: &str, [first, second, third]: [&str; 3]) {
    case.write("jobs.csv", &table.replace("{0}", first).replace("{1}", second).replace("{2}", third));
}

#[test]
fn nothing_is_reclaimed_unless_a_team_borrows() {
    check("reclaim", 20, |case| {
        set_nodes(case, 2);
        let table = draw_jobs(case);
        name_accounts(case, &table, ["a", "b", "c"]);
        // At most four jobs fit, so no team can exceed its quota.
        case.set("team", "a=5,b=5,c=5");
        for policy in QUEUE_POLICIES {
            let [on, off] = ["on", "off"].map(|reclaim| replay(case.set("reclaim", reclaim), policy).0);
            assert_eq!(on["preemptions"], off["preemptions"], "{policy}");
        }
        Some(())
    });
}

#[test]
fn renaming_accounts_moves_no_job() {
    check("accounts", 20, |case| {
        set_nodes(case, 2);
        let table = draw_jobs(case);
        for policy in NamedPolicy::all() {
            let [own, demo] = [["a", "b", "c"], ["research", "trading", "vision"]].map(|names| {
                name_accounts(case, &table, names);
                replay(case, policy.name).1
            });
            assert_eq!(own, demo, "{}", policy.name);
        }
        Some(())
    });
}

#[test]
fn the_lower_of_two_accounts_gets_half_of_the_fair_share_weight() {
    let mut case = Case::new("fair share", 0);
    set_nodes(&mut case, 1);
    case.write(
        "jobs.csv",
        &format!("{COLUMNS}\n1,0,3600,3600,1,8,8,a\n2,10,600,600,1,8,8,a\n3,20,600,600,1,8,8,b\n"),
    );
    let said = case.run(&["explain", "2", "jobs.csv", "--policy=multifactor-slurm", "--at=3000"]).unwrap();
    assert!(said.out.contains("fair share     5000"), "{}", said.out);
}

#[test]
fn a_victim_that_exits_within_its_grace_period_runs_again() {
    check("grace", 20, |case| {
        // Both jobs run for an hour, and the second arrives just before the first one ends.
        let second = case.between(35..=48);
        let assert_reruns = |result: &Value| {
            assert_eq!(result["preemptions"], 1);
            assert!(number(&result["makespan_s"]) >= 3.0 * 3_600.0);
        };
        let mut urgent = dumps::ended("urgent", dumps::gpus(8));
        urgent["spec"]["priority"] = json!(50);
        urgent["metadata"]["creationTimestamp"] = json!(format!("2026-03-10T10:59:{second}Z"));
        urgent["status"]["startTime"] = json!("2026-03-10T11:00:00Z");
        urgent["status"]["containerStatuses"][0]["state"]["terminated"]["finishedAt"] =
            json!("2026-03-10T12:00:00Z");
        let dump =
            dumps::dump(&[dumps::node("n1", dumps::gpus(8)), dumps::ended("victim", dumps::gpus(8)), urgent]);
        for policy in ["kube-scheduler", "kube-scheduler-pack", "first-fit-preempt"] {
            assert_reruns(&case.set("policy", policy).json(&["replay", &dump]).unwrap());
        }

        set_nodes(case, 1);
        let arrival = 59 * 60 + second;
        case.write("jobs.csv", &format!("{COLUMNS}\n1,0,3600,7200,1,8,1,a\n2,{arrival},3600,7200,1,8,1,b\n"));
        case.set("team", "a=0,b=8").set("reclaim", "on").set("grace", "30s");
        for policy in QUEUE_POLICIES {
            assert_reruns(&replay(case, policy).0);
        }
        Some(())
    });
}
