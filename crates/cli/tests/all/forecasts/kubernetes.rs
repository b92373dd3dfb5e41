//! `switchyard now` on dumps: when the pod `next` starts if all others run to their deadlines, and what the headline admits.

use serde_json::{Value, json};

use crate::common::{figures, switchyard};
use crate::forecasts::dumps::{
    claiming, devices, dump, gpus, node, pending, running, saved, service, unschedulable, with,
};

fn answer(files: &[&str]) -> Value {
    figures(&[&["now", "--job", "next", "--draws", "1", "--no-remedies"], files].concat())
}

/// The forecast start as `HH:MM` or `never`. The forecast must have no caveats.
#[track_caller]
fn start_in(files: &[&str]) -> String {
    let answer = answer(files);
    assert_eq!(answer["unknowns"], json!([]), "{}", answer["sentence"]);
    let start = &answer["jobs"][0]["start"];
    assert_eq!(start["never"], start["by_limits"].is_null());
    start["by_limits"].as_str().map_or("never", |time| &time[11..16]).to_owned()
}

#[track_caller]
fn start(items: &[Value]) -> String {
    start_in(&[&dump(items)])
}

/// The headline, after checking that the whole answer has none of Slurm's terms.
#[track_caller]
fn headline(items: &[Value]) -> String {
    let said = switchyard(&["now", &dump(items), "--job", "next", "--draws", "1"]);
    assert!(
        said.code == 0
            && ["scontrol", "squeue", "sacct", "Slurm"].iter().all(|word| !said.out.contains(word)),
        "{}{}",
        said.out,
        said.err
    );
    answer(&[&dump(items)])["sentence"].as_str().unwrap().to_owned()
}

fn spec(pod: Value, more: Value) -> Value {
    with(pod, Value::from_iter([("spec", more)]))
}

fn labeled(pod: Value, app: &str) -> Value {
    with(pod, json!({"metadata": {"labels": {"app": app}}}))
}

#[test]
fn every_resource_is_counted_exactly_and_by_its_own_name() {
    for name in ["nvidia.com/a100", "amd.com/gpu", "rdma/shared_ib", "hugepages-1Gi", "ephemeral-storage"] {
        let others =
            json!({"nvidia.com/gpu": 1, "nvidia.com/mig-1g.10gb": 7, "koordinator.sh/gpu": 100, name: 1});
        let next = unschedulable(
            pending("next", json!({name: 1})),
            &format!("0/1 nodes are available: 1 Insufficient {name}."),
        );
        assert_eq!(
            start(&[node("n1", others), running("a", "n1", 18, json!({name: 1})), next]),
            "18:00",
            "{name}"
        );
    }
    assert_eq!(start(&[node("n1", json!({"cpu": "7910m"})), pending("next", json!({"cpu": 8}))]), "never");
    let cache = service("cache", "n1", json!({"cpu": "250m", "memory": "48Gi"}));
    assert_eq!(
        start(&[node("n1", json!({"memory": "64Gi"})), cache, pending("next", json!({"memory": "32Gi"}))]),
        "never"
    );
    assert_eq!(
        start(&[
            node("n1", json!({"pods": "1"})),
            running("a", "n1", 15, json!({})),
            pending("next", json!({}))
        ]),
        "15:00"
    );
}

#[test]
fn time_sliced_gpus_are_not_limited_to_64_per_node() {
    let items = [node("n1", gpus(80)), running("a", "n1", 15, gpus(70)), pending("next", gpus(10))];
    assert_eq!(start(&items), "12:00");
}

#[test]
fn a_pod_that_is_being_shrunk_still_holds_its_old_size() {
    let status = json!({"status": {"containerStatuses": [{"allocatedResources": {"cpu": "32"}}]}});
    let shrinking = with(running("a", "n1", 15, json!({"cpu": 1})), status);
    assert_eq!(start(&[node("n1", json!({})), shrinking, pending("next", json!({"cpu": 1}))]), "15:00");
}

#[test]
fn a_host_port_is_taken_until_its_pod_ends() {
    let listening = |pod| spec(pod, json!({"containers": [{"ports": [{"hostPort": 8080}]}]}));
    let message = "0/1 nodes are available: 1 node(s) didn't have free ports for the requested pod ports.";
    let next = unschedulable(listening(pending("next", json!({}))), message);
    assert_eq!(start(&[node("n1", json!({})), listening(running("a", "n1", 14, json!({}))), next]), "14:00");
}

#[test]
fn pod_affinity_and_anti_affinity_apply() {
    let terms = json!({"requiredDuringSchedulingIgnoredDuringExecution": [
        {"labelSelector": {"matchLabels": {"app": "home"}}, "topologyKey": "kubernetes.io/hostname"},
    ]});
    let next = |kind: &str| spec(pending("next", gpus(1)), json!({"affinity": {kind: terms}}));
    let nodes = [node("n1", json!({})), node("n2", gpus(1))];
    let home = labeled(service("home", "n1", json!({"cpu": "100m"})), "home");
    assert_eq!(start(&[&nodes[..], &[home, next("podAffinity")]].concat()), "never");
    let home = labeled(running("home", "n2", 16, json!({})), "home");
    assert_eq!(start(&[&nodes[..], &[home, next("podAntiAffinity")]].concat()), "16:00");
}

#[test]
fn topology_spread_follows_its_policies() {
    let tainted = with(
        node("n0", json!({})),
        json!({"spec": {"taints": [{"key": "control", "effect": "NoSchedule"}]}}),
    );
    let spread = |policies: Value, selector: Value| {
        let rule = json!({"maxSkew": 1, "topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "s"}}});
        let more = json!({"topologySpreadConstraints": [with(rule, policies)], "nodeSelector": selector});
        let next = labeled(spec(pending("next", json!({})), more), "s");
        start(&[
            tainted.clone(),
            node("n1", json!({})),
            labeled(running("a", "n1", 14, json!({})), "s"),
            next,
        ])
    };
    let only_n1 = || json!({"kubernetes.io/hostname": "n1"});
    assert_eq!(spread(json!({}), json!({})), "14:00");
    assert_eq!(spread(json!({"nodeTaintsPolicy": "Honor"}), json!({})), "12:00");
    assert_eq!(spread(json!({"nodeTaintsPolicy": "Honor", "minDomains": 2}), json!({})), "14:00");
    assert_eq!(spread(json!({}), only_n1()), "12:00");
    assert_eq!(spread(json!({"nodeAffinityPolicy": "Ignore"}), only_n1()), "14:00");
}

#[test]
fn a_preemptor_waits_for_the_grace_period_of_its_victim() {
    let victim = spec(running("a", "n1", 18, gpus(1)), json!({"terminationGracePeriodSeconds": 600}));
    let next =
        |policy: &str| spec(pending("next", gpus(1)), json!({"priority": 10, "preemptionPolicy": policy}));
    assert_eq!(start(&[node("n1", gpus(1)), victim.clone(), next("PreemptLowerPriority")]), "12:10");
    assert_eq!(start(&[node("n1", gpus(1)), victim.clone(), next("Never")]), "18:00");

    let configuration = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\nprofiles:\n\
        - plugins: {postFilter: {disabled: [{name: DefaultPreemption}]}}\n";
    assert_eq!(start_in(&[&dump(&[node("n1", gpus(1)), victim, next("")]), &saved(configuration)]), "18:00");
}

#[test]
fn a_terminating_pod_holds_its_resources() {
    let items = |deleted: &str| {
        let leaving =
            with(running("a", "n1", 18, gpus(1)), json!({"metadata": {"deletionTimestamp": deleted}}));
        [node("n1", gpus(1)), leaving, pending("next", gpus(1))]
    };
    assert_eq!(start(&items("2026-03-10T12:20:00Z")), "12:20");
    insta::assert_snapshot!(headline(&items("2026-03-10T11:00:00Z")), @"Your job ml/next will not start unless something changes, but this is uncertain. 0/1 nodes are available: 1 Insufficient nvidia.com/gpu. The pod ml/a is stuck terminating, and holds its resources until it is gone.");
}

#[test]
fn a_deadline_can_come_from_the_job_and_is_admitted_to_be_a_guess_otherwise() {
    let more = json!({"metadata": {"ownerReferences": [{"kind": "Job", "name": "j"}]}, "spec": {"activeDeadlineSeconds": null}});
    let items = [node("n1", gpus(1)), with(running("a", "n1", 13, gpus(1)), more), pending("next", gpus(1))];
    insta::assert_snapshot!(headline(&items), @"Your job ml/next should start around 18:58 if no other job is submitted, but this is uncertain. The pod is waiting for pods that have no deadline, such as ml/a, so its start time is a guess and could be later.");
    let job = json!({
        "kind": "Job", "metadata": {"name": "j", "namespace": "ml"},
        "spec": {"activeDeadlineSeconds": 6 * 3600}, "status": {"startTime": "2026-03-10T09:00:00Z"},
    });
    assert_eq!(start(&[&items[..], &[job]].concat()), "15:00");
}

#[test]
fn resource_claims_are_counted_if_the_dump_describes_them() {
    let items = [
        node("n1", json!({})),
        claiming(running("a", "n1", 17, json!({}))),
        claiming(pending("next", json!({}))),
    ];
    insta::assert_snapshot!(headline(&items), @"Your job ml/next should start immediately, but this is uncertain. The pod uses resource claims that the dump doesn't describe. Add the output of `kubectl get resourceslices,deviceclasses,resourceclaims,resourceclaimtemplates -A -o json`.");
    assert_eq!(start(&[&items[..], &devices("n1", 1)].concat()), "17:00");
    assert_eq!(start(&[&items[..], &devices("n1", 2)].concat()), "12:00");
}

#[test]
fn a_local_volume_ties_a_pod_to_its_node() {
    let next = spec(
        pending("next", gpus(1)),
        json!({"volumes": [{"persistentVolumeClaim": {"claimName": "data"}}]}),
    );
    let items = [node("n1", gpus(1)), node("n2", gpus(1)), running("a", "n1", 15, gpus(1)), next];
    insta::assert_snapshot!(headline(&items), @"Your job ml/next should start immediately, but this is uncertain. The pod uses persistent volumes that the dump doesn't describe. Add the output of `kubectl get pvc,pv -A -o json`.");
    let term =
        json!({"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["n1"]}]});
    let volume = [
        json!({"kind": "PersistentVolumeClaim", "metadata": {"name": "data", "namespace": "ml"}, "spec": {"volumeName": "v"}}),
        json!({"kind": "PersistentVolume", "metadata": {"name": "v"}, "spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [term]}}}}),
    ];
    assert_eq!(start(&[&items[..], &volume].concat()), "15:00");
}

#[test]
fn the_headline_says_where_the_scheduler_and_the_model_disagree() {
    let (n1, next) = (|| node("n1", gpus(1)), || pending("next", gpus(1)));
    let full = "0/1 nodes are available: 1 Insufficient nvidia.com/gpu.";
    insta::assert_snapshot!(headline(&[n1(), unschedulable(next(), full)]), @r#"Your job ml/next has no reliable start time. The scheduler reports "Insufficient nvidia.com/gpu". The simulation doesn't reproduce this problem, so it can't predict when the job will start. The dump only has the pods of one namespace. Add the output of `kubectl get pods --all-namespaces -o json`."#);
    let event = json!({"kind": "Event", "reason": "FailedScheduling", "message": full, "involvedObject": {"name": "next", "namespace": "ml"}});
    insta::assert_snapshot!(headline(&[n1(), next(), event]), @r#"Your job ml/next has no reliable start time. The scheduler reports "Insufficient nvidia.com/gpu". The simulation doesn't reproduce this problem, so it can't predict when the job will start. The dump only has the pods of one namespace. Add the output of `kubectl get pods --all-namespaces -o json`."#);
    insta::assert_snapshot!(headline(&[n1(), unschedulable(next(), "")]), @"Your job ml/next has no reliable start time. Kubernetes reports Unschedulable, but the pod fits on a node in this dump. Add the output of `kubectl get events -A -o json`.");
    let unbound = "0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. preemption: 0/1 nodes are available.";
    insta::assert_snapshot!(headline(&[n1(), running("a", "n1", 15, gpus(1)), unschedulable(next(), unbound)]), @r#"Your job ml/next has no reliable start time. The scheduler reports "pod has unbound immediate PersistentVolumeClaims". The simulation doesn't reproduce this problem, so it can't predict when the job will start. Add the output of `kubectl get pvc,pv,storageclasses -A -o json`. It is not expected to start before 12:57."#);
    insta::assert_snapshot!(headline(&[running("a", "n1", 15, gpus(1)), next()]), @"Your job ml/next has no reliable start time. The dump has no nodes, so the forecast can't tell where the pod would fit. Add the output of `kubectl get nodes -o json`.");
    insta::assert_snapshot!(headline(&[n1(), running("a", "n1", 15, gpus(2)), next()]), @"Your job ml/next should start around 12:57 if no other job is submitted, but this is uncertain. The pods on node n1 request more than the node's allocatable resources.");
}

#[test]
fn the_headline_names_what_is_not_modeled() {
    for (more, words) in [
        (json!({"spec": {"schedulerName": "volcano"}}), "Volcano"),
        (json!({"spec": {"schedulerName": "kai-scheduler"}}), "KAI"),
        (json!({"spec": {"schedulerName": "yunikorn"}}), "yunikorn"),
        (json!({"spec": {"schedulingGates": [{"name": "kueue.x-k8s.io/admission"}]}}), "Kueue"),
        (json!({"metadata": {"labels": {"pod-group.scheduling.sigs.k8s.io": "g"}}}), "gang scheduling"),
        (
            json!({"spec": {"containers": [{"resources": {"limits": {"nvidia.com/gpumem": 3000}}}]}}),
            "nvidia.com/gpumem",
        ),
    ] {
        let headline = headline(&[node("n1", gpus(1)), with(pending("next", gpus(1)), more)]);
        assert!(headline.contains(words), "{headline}");
    }
}

#[test]
fn yaml_gives_the_same_answer_as_json_however_it_is_laid_out() {
    let mut items = vec![node("n1", gpus(1)), running("a", "n1", 15, gpus(1)), pending("next", gpus(1))];
    // Make the dump long enough to be parsed one item at a time.
    items.extend(
        (0..3).map(|index| with(node(&format!("x{index}"), json!({})), json!({"note": "x".repeat(30_000)}))),
    );
    let block = |item: &Value, indent: &str| {
        let members = item.as_object().unwrap().iter().map(|(name, value)| format!("{name}: {value}"));
        members.collect::<Vec<_>>().join(&format!("\n{indent}"))
    };
    let listed: String = items.iter().map(|item| format!("- {}\n", block(item, "  "))).collect();
    let list = format!("apiVersion: v1\nitems:\n{listed}kind: List\n");
    let documents: String = items.iter().map(|item| format!("{}\n---\n", block(item, ""))).collect();
    for text in [list.replace('\n', "\r\n"), format!("\u{feff}{list}"), documents] {
        assert_eq!(start_in(&[&saved(&text)]), "15:00");
    }
    let said = switchyard(&["now", &saved(&list.replace("\"32\"", "\"many\""))]);
    insta::assert_snapshot!(said.error(3).split_once(", ").unwrap().1, @r#"line 3: expected a quantity like 500m or 16Gi, found "cpu: many""#);
}

#[test]
fn what_ifs_change_the_pods_and_nodes() {
    let cordoned = with(node("n2", gpus(1)), json!({"spec": {"unschedulable": true}}));
    let path = dump(&[
        node("n1", gpus(1)),
        cordoned,
        running("a", "n1", 15, gpus(1)),
        pending("first", gpus(1)),
        pending("next", gpus(1)),
    ]);
    assert_eq!(start_in(&[&path]), "16:00");
    for (option, value, expected) in [
        ("--top", "ml/next", "15:00"),
        ("--hold", "ml/first", "15:00"),
        ("--cancel", "ml/a", "13:00"),
        ("--resume", "n2", "13:00"),
    ] {
        let start = &answer(&[&path, option, value])["jobs"][0]["what_ifs"][0]["start"]["by_limits"];
        assert_eq!(&start.as_str().unwrap()[11..16], expected, "{option}");
    }
}
