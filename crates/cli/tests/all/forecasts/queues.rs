//! `switchyard now` on dumps and manifests of Kueue, Volcano and KAI.

use serde_json::{Value, json};
use switchyard_test_data::{recording, recordings_in};

use crate::common::{error_in, figures, sentences_with, switchyard};
use crate::forecasts::dumps::{dump, gpus, node, pending, running, saved, with};

/// Genomics has borrowed climate's 8 GPUs. Its newest job, `dock`, has run on 4 GPUs for 3 hours.
const KUEUE: &str = include_str!("../../../../../traces/snapshots/kueue.yaml");

fn answer(args: &[&str]) -> Value {
    figures(&[&["now", "--draws", "1", "--no-remedies"], args].concat())
}

fn headline(args: &[&str]) -> String {
    answer(args)["sentence"].as_str().unwrap().to_owned()
}

#[track_caller]
fn refusal(args: &[&str]) -> String {
    let said = switchyard(&[&["now"], args].concat());
    assert_ne!(said.code, 0);
    error_in(&said.err)
}

fn recorded(folder: &str, name: &str) -> String {
    saved(&recording(&format!("schedulers/{folder}/{name}")))
}

/// A Job for Kueue that hasn't been applied.
fn manifest(queue: &str, count: u32) -> Value {
    json!({
        "apiVersion": "batch/v1", "kind": "Job",
        "metadata": {"name": "new", "namespace": "climate", "labels": {"kueue.x-k8s.io/queue-name": queue}},
        "spec": {"parallelism": count, "template": {"spec": {"containers": [{"resources": {"limits": gpus(4)}}]}}},
    })
}

#[test]
fn the_headline_leads_with_the_reason_and_what_must_end() {
    let dump = saved(KUEUE);
    insta::assert_snapshot!(headline(&[&dump]), @"This Kueue cluster has 2 pending jobs: both are waiting for quota. Job climate/ocean can start as soon as genomics/align, genomics/fold or genomics/dock ends.");
    insta::assert_snapshot!(headline(&[&dump, "--job", "ocean"]), @"Job climate/ocean is waiting for quota. It needs 4 GPUs that climate has lent out. Reclaim is off, so climate can't take back what it lent. It can start as soon as genomics/align, genomics/fold or genomics/dock ends.");
    // The older job takes half of one node, so the other node has to become free as well.
    insta::assert_snapshot!(headline(&[&dump, "--job", "screen"]), @"Job genomics/screen is waiting for quota. It is 8 GPUs over the available quota. Jobs in genomics don't preempt one another. It can start once genomics/align, genomics/fold and genomics/dock have ended.");
    insta::assert_snapshot!(headline(&[&dump, "--job", "dock-0"]), @"Job genomics/dock has been running since 09:00 and has no deadline.");
    insta::assert_snapshot!(sentences_with(&switchyard(&["now", &dump, "--job", "ocean"]).out, "Kueue reports"), @r#"Kueue reports the same reason: "couldn't assign flavors to pod set main: insufficient unused quota for nvidia.com/gpu in flavor h100, 4 more needed"."#);
}

#[test]
fn reclaim_starts_the_lenders_job_and_costs_the_borrower_its_newest() {
    let old = KUEUE.replace("v1beta2", "v1beta1").replace("cohortName", "cohort");
    for text in [KUEUE, &old] {
        let answer = answer(&[&saved(text), "--reclaim", "on"]);
        let teams = &answer["what_ifs"][0]["teams"];
        let row =
            |team: &Value| json!(["team", "started", "preempted", "lost_gpu_hours"].map(|key| &team[key]));
        assert_eq!(answer["policy"], "kueue");
        assert_eq!(row(&teams[0]), json!(["climate", [0, 1], [0, 0], [0.0, 0.0]]));
        assert_eq!(row(&teams[1]), json!(["genomics", [0, 0], [0, 1], [0.0, 12.0]]));
        let eviction = &answer["what_ifs"][0]["evictions"][0];
        let victim = eviction["victims"][0].as_str().unwrap();
        assert!(victim.starts_with("genomics/") && eviction["for"] == "climate/ocean", "{eviction}");
        assert!(eviction["steps"].to_string().contains(&format!("Preempt {victim}.")), "{eviction}");
        assert!(answer["what_ifs"][0]["summary"].as_str().unwrap().contains(victim));
        // Climate only waits for the victim's grace period.
        assert!((30..=31).contains(&teams[0]["mean_wait_secs"][1].as_u64().unwrap()), "{teams}");
    }
    insta::assert_snapshot!(refusal(&["--example", "--reclaim", "on"]), @"error: --reclaim: only Kueue, Volcano and KAI reclaim quota; use a dump that has their queues, and one of their policies");
    insta::assert_snapshot!(refusal(&[&saved(KUEUE), "--reclaim", "maybe"]), @r#"error: --reclaim: expected on or off; found "maybe""#);
}

#[test]
fn errors_name_the_object_and_the_field() {
    let whole = saved(KUEUE);
    insta::assert_snapshot!(refusal(&[&whole, &dump(&[manifest("typo", 1)])]), @r#"error: Job "climate/new", metadata.labels.kueue.x-k8s.io/queue-name: there is no LocalQueue named "climate/typo""#);
    let local = json!({"apiVersion": "kueue.x-k8s.io/v1beta2", "kind": "LocalQueue", "metadata": {"name": "other"}, "spec": {"clusterQueue": "weather"}});
    insta::assert_snapshot!(refusal(&[&whole, &dump(&[local])]), @r#"error: LocalQueue "other", spec.clusterQueue: there is no ClusterQueue named "weather""#);
    let cohort = |name, parent| json!({"apiVersion": "kueue.x-k8s.io/v1beta2", "kind": "Cohort", "metadata": {"name": name}, "spec": {"parentName": parent}});
    insta::assert_snapshot!(refusal(&[&whole, &dump(&[cohort("lab", "all"), cohort("all", "lab")])]), @r#"error: Cohort "lab", spec.parentName: the parents form a cycle: lab is under all, which is under lab"#);
    insta::assert_snapshot!(refusal(&[&whole, &dump(&[manifest("main", u32::MAX)])]), @r#"error: Job "climate/new", spec: the jobs in these files have more than 200,000 pods in total"#);
    let without_nodes = refusal(&[&dump(&[manifest("main", 1)])]);
    insta::assert_snapshot!(without_nodes.rsplit_once(": ").unwrap().1, @"there are queues or jobs, but no nodes; add the output of kubectl get nodes -o yaml");
}

#[test]
fn a_job_whose_queue_the_cluster_lacks_is_a_finding_and_not_an_error() {
    let text = KUEUE.replace("{name: main, namespace: climate}", "{name: other, namespace: climate}");
    let text = text.replacen("couldn't assign flavors", "LocalQueue main doesn't exist", 1);
    insta::assert_snapshot!(headline(&[&saved(&text), "--job", "ocean"]), @"Job climate/ocean can't start. There is no LocalQueue named climate/main. Create it, or change the spec.queueName of Workload ocean.");
}

#[test]
fn a_manifest_joins_the_queue_as_its_newest_job() {
    let files = [saved(KUEUE), dump(&[manifest("main", 5)])];
    insta::assert_snapshot!(headline(&[&files[0], &files[1], "--job", "new"]), @"Job climate/new is waiting for quota. It can never be admitted. The most that climate can ever get is 16 GPUs. To admit 20 GPUs, raise the nominalQuota of flavor h100 in the ClusterQueue. It will not start unless something changes, even after the other jobs have ended.");
}

#[test]
fn a_message_that_the_model_does_not_explain_is_in_the_headline() {
    let roomy = KUEUE
        .replace("nominalQuota: 8", "nominalQuota: 16")
        .replace("nvidia.com/gpu: 8, pods", "nvidia.com/gpu: 16, pods");
    insta::assert_snapshot!(headline(&[&saved(&roomy), "--job", "ocean"]), @r#"Job climate/ocean has no reliable start time. Kueue reports "couldn't assign flavors to pod set main: insufficient unused quota for nvidia.com/gpu in flavor h100, 4 more needed". The simulation doesn't reproduce this problem, so it can't predict when the job will start. Add the output of `kubectl get configmap -n kueue-system kueue-manager-config -o yaml`."#);
}

fn volcano(configuration: &str, more: &[Value]) -> [String; 2] {
    let queue = json!({"apiVersion": "scheduling.volcano.sh/v1beta1", "kind": "Queue", "metadata": {"name": "default"}});
    [dump(&[&[node("n1", gpus(2)), queue], more].concat()), saved(configuration)]
}

#[test]
fn a_delayed_job_is_not_called_the_most_affected_when_another_gains_more() {
    // Reclaim starts climate/ocean 6 h 37 min earlier.
    let dump = concat!(env!("CARGO_MANIFEST_DIR"), "/../../traces/snapshots/kueue.yaml");
    let detail = &figures(&["now", dump, "--reclaim", "on", "--no-remedies"])["what_ifs"][0]["detail"];
    insta::assert_snapshot!(detail.as_str().unwrap(), @"1 job starts earlier and 1 starts later; the longest delay is 33 min, for job genomics/screen.");
}

#[test]
fn pods_that_no_queue_manages_take_room_until_they_end() {
    let next = with(pending("next", gpus(2)), json!({"spec": {"schedulerName": "volcano"}}));
    let configuration =
        "actions: enqueue, allocate\ntiers:\n- plugins:\n  - name: gang\n  - name: predicates\n";
    let [dump, bare] = volcano(configuration, &[running("notebook", "n1", 15, gpus(1)), next]);
    insta::assert_snapshot!(headline(&[&dump, &bare, "--job", "next"]), @"Job ml/next is waiting for room on the nodes. No node has room for ml/next. A pod needs 2 GPUs, but the nodes that it can use have 1 GPU free. It can start as soon as ml/notebook ends. It should start around 12:18 if no other job is submitted.");
    insta::assert_snapshot!(headline(&[&dump, "--job", "next"]), @"Job ml/next is waiting for room on the nodes. No node has room for ml/next. A pod needs 2 GPUs, but the nodes that it can use have 1 GPU free. It can start as soon as ml/notebook ends. It should start around 12:18 if no other job is submitted. The files don't include Volcano's configuration, which determines how queues share the cluster. Add the output of `kubectl get configmap -n volcano-system volcano-scheduler-configmap -o yaml`.");
    let unknown = saved(&format!("{configuration}  - name: numa-aware\n"));
    insta::assert_snapshot!(headline(&[&dump, &unknown]), @"This Volcano cluster has 1 pending job: it is waiting for room on the nodes. It should start around 12:18 if no other job is submitted. The forecast doesn't model Volcano's numa-aware plugin.");
}

#[test]
fn an_enqueued_job_that_fits_no_node_is_named() {
    let job = |name: &str, count: u32, phase: &str| {
        let group = json!({"apiVersion": "scheduling.volcano.sh/v1beta1", "kind": "PodGroup",
            "metadata": {"name": name, "namespace": "ml"}, "status": {"phase": phase},
            "spec": {"minMember": 1, "queue": "default", "minResources": {"nvidia.com/gpu": count}}});
        let member = json!({"metadata": {"annotations": {"scheduling.k8s.io/group-name": name}},
            "spec": {"schedulerName": "volcano"}});
        [group, with(pending(name, gpus(count)), member)]
    };
    let configuration = "actions: enqueue, allocate\ntiers:\n- plugins:\n  - name: gang\n  - name: overcommit\n  - name: predicates\n";
    let items =
        [&[node("n2", gpus(2))][..], &job("wide", 4, "Inqueue"), &job("small", 1, "Pending")].concat();
    let [dump, bare] = volcano(configuration, &items);
    insta::assert_snapshot!(headline(&[&dump, &bare, "--job", "small"]), @"Job ml/small is waiting for room on the nodes. It isn't enqueued: running and enqueued jobs already claim the cluster. It needs 1 GPU. With running and enqueued jobs counted, the overcommit plugin allows only another 0.8 GPUs. It will not start unless something changes, even after the other jobs have ended. It is held up by ml/wide, which holds resources without running. ml/wide is enqueued, but can't start. It requests 4 nvidia.com/gpu, but nodes n1 and n2 have at most 2 allocatable. Fix it or delete it.");
}

#[test]
fn volcano_jobs_that_were_never_applied_get_their_pods() {
    let folder = "volcano/dumps/volcano_jobs";
    let nodes: Vec<Value> = (0..2)
        .map(|index| node(&format!("n{index}"), json!({"cpu": 96, "memory": "1Ti", "nvidia.com/gpu": 8})))
        .collect();
    let queue = |name| json!({"apiVersion": "scheduling.volcano.sh/v1beta1", "kind": "Queue", "metadata": {"name": name}});
    let queues = dump(&["research", "trading", "infra"].map(queue));
    let answer = answer(&[
        &dump(&nodes),
        &queues,
        &recorded(folder, "submitted.yaml"),
        &recorded(folder, "configmap.yaml"),
    ]);
    let jobs = answer["jobs"].as_array().unwrap();
    assert_eq!(jobs.len(), 10);
    assert!(jobs.iter().any(|job| job["start"]["about"] == answer["at"]), "{answer}");
}

#[test]
fn every_recorded_dump_is_explained_and_works_under_every_scheduler() {
    for scheduler in ["kueue", "volcano", "kai"] {
        for folder in recordings_in(&format!("schedulers/{scheduler}/dumps")) {
            let files = recordings_in(&folder);
            let file = |name: &str| saved(&recording(files.iter().find(|file| file.contains(name)).unwrap()));
            let answer = answer(&[
                &file("/cluster."),
                &file("/configmap."),
                "--policy",
                "kueue,volcano,kai",
                "--reclaim",
                "on",
            ]);
            assert_eq!(answer["policy"], scheduler);
            let unknowns = answer["unknowns"].as_array().unwrap();
            assert!(
                unknowns.iter().all(|unknown| unknown["sentence"].as_str().unwrap().contains("is a guess")),
                "{folder}: {unknowns:?}"
            );
            assert!(
                answer["jobs"].as_array().unwrap().iter().all(|job| job["steps"][0].is_object()),
                "{folder}"
            );
            assert!(
                answer["what_ifs"].as_array().unwrap().iter().all(|what_if| what_if["teams"][0].is_object()),
                "{folder}"
            );
        }
    }
}
