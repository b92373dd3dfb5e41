//! An answer agrees with itself and with its dump, whatever the scheduler and the evidence.

use serde_json::{Value, json};

use super::{Job, NOW, SCHEDULERS, Scheduler, about, ask, conditions, node, object};
use crate::Start;

/// Adds evidence with this text to a job, or to the dump's other objects.
type Evidence = fn(&mut Job, &mut Vec<Value>, &str);

pub(super) fn event(reason: &str, message: &str) -> Value {
    let subject = json!({"kind": "Pod", "name": "train-0", "namespace": "ml"});
    json!({"kind": "Event", "type": "Warning", "involvedObject": subject, "reason": reason, "message": message})
}

pub(super) fn refuse(job: &mut Job, message: &str) {
    job.pod["status"]["conditions"] = conditions("PodScheduled", "False", "Unschedulable", message);
}

#[test]
fn a_reported_cause_is_quoted_and_never_called_unknown() {
    let kinds: [Evidence; 6] = [
        |job, _, text| refuse(job, text),
        |job, _, text| {
            job.pod["status"]["conditions"] = conditions("PodBound", "False", "BindingError", text);
        },
        |_, others, text| others.push(event("FailedScheduling", text)),
        |_, others, text| others.push(event("Unschedulable", text)),
        |_, others, text| others.push(event("SomethingNew", text)),
        |_, others, text| others.push(event("NotTriggerScaleUp", text)),
    ];
    let causes = [
        "no enough gpu cards",
        "Insufficient memory",
        "node(s) had volume node affinity conflict",
        "cannot allocate all claims",
    ];
    let listed = [("PersistentVolumeClaim", "pvc"), ("DeviceClass", "deviceclasses"), ("Event", "events")];
    for scheduler in SCHEDULERS {
        for case in 0..8 * kinds.len() {
            let cause = causes[(case / 2 + case / 8) % causes.len()];
            let [is_busy, is_new, has_group_message] = [1, 2, 4].map(|bit| case & bit > 0);
            let (mut job, mut others) = (scheduler.job("train", 2), vec![node("g1")]);
            others.extend(listed.map(|(kind, _)| object("v1", kind, "other", json!({}))));
            kinds[case / 8](&mut job, &mut others, &format!("0/1 nodes are available: 1 {cause}."));
            if is_new {
                job.pod["metadata"]["creationTimestamp"] = NOW.into();
                job.group["metadata"]["creationTimestamp"] = NOW.into();
            }
            if has_group_message && scheduler != Scheduler::Kueue {
                job.group["status"]["conditions"] =
                    conditions("Unschedulable", "True", "NotEnoughResources", "pod group is not ready");
            }
            let mut running = scheduler.job("old", if is_busy { 4 } else { 1 }).on("g1");
            running.pod["metadata"]["namespace"] = "other".into();
            running.group["metadata"]["namespace"] = "other".into();
            let live = scheduler.read(&[running, job], &others);
            for name in ["train", ""] {
                let answer = ask(&live, &about(name));
                let text = format!(
                    "{scheduler:?} {case}: {} {} {}",
                    answer.headline, answer.why, answer.rows[0].why
                );
                assert!(text.contains(cause) || is_busy && name.is_empty(), "{text}");
                assert!(
                    is_busy || answer.headline.contains(cause) && answer.rows[0].why.contains(cause),
                    "{text}"
                );
                assert!(
                    !["unknown reason", "no message", "immediately"].iter().any(|words| text.contains(words)),
                    "{text}"
                );
                for word in answer
                    .unknowns
                    .iter()
                    .flat_map(|one| &one.command)
                    .flat_map(|command| command.split([' ', ',']))
                {
                    assert!(
                        !["nodes", "pods"].contains(&word) && listed.iter().all(|(_, given)| word != *given),
                        "{text}"
                    );
                }
            }
        }
    }
}

#[test]
fn a_busy_cluster_does_not_hide_an_unfamiliar_obstacle() {
    for scheduler in SCHEDULERS {
        let mut job = scheduler.job("train", 1);
        refuse(&mut job, "0/1 nodes are available: 1 CardTypeMismatch.");
        let answer =
            ask(&scheduler.read(&[scheduler.job("old", 4).on("g1"), job], &[node("g1")]), &about("train"));
        assert!(
            answer.headline.contains("CardTypeMismatch") && answer.rows[0].start.about.at().is_none(),
            "{}",
            answer.headline
        );
    }
}

#[test]
fn a_cause_is_unknown_if_nothing_reports_one() {
    let live = Scheduler::Kai.read(&[Scheduler::Kai.job("train", 1)], &[node("g1")]);
    assert!(ask(&live, &about("train")).headline.contains("unknown reason"));
}

#[test]
fn an_anti_affinity_names_the_pod_and_the_label() {
    let term = json!({"labelSelector": {"matchLabels": {"stack": "speech"}}, "topologyKey": "kubernetes.io/hostname"});
    for (scheduler, owner) in SCHEDULERS.into_iter().flat_map(|scheduler| [(scheduler, 0), (scheduler, 1)]) {
        let mut jobs = [scheduler.job("old", 1).on("g1"), scheduler.job("train", 1)];
        jobs[owner].set(
            "affinity",
            json!({"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}),
        );
        jobs[1 - owner].pod["metadata"]["labels"]["stack"] = "speech".into();
        refuse(&mut jobs[1], "0/1 nodes are available: 1 node(s) didn't match pod anti-affinity rules.");
        let headline = ask(&scheduler.read(&jobs, &[node("g1")]), &about("train")).headline;
        assert!(
            headline.contains("ml/old-0") && headline.contains("the label stack=speech"),
            "{scheduler:?}: {headline}"
        );
    }
}

#[test]
fn a_claim_that_cannot_be_allocated_is_explained() {
    let selectors = json!({"selectors": [{"cel": {"expression": "device.driver == 'gpu.nvidia.com'"}}]});
    for (claim, class, cause) in [
        ("one", "gpu.nvidia.com", "No ResourceSlice"),
        ("one", "typo", "DeviceClass typo"),
        ("typo", "gpu.nvidia.com", "ResourceClaim typo"),
    ] {
        let requests =
            json!({"devices": {"requests": [{"name": "gpu", "exactly": {"deviceClassName": class}}]}});
        let others = [
            node("g1"),
            object("resource.k8s.io/v1", "DeviceClass", "gpu.nvidia.com", selectors.clone()),
            object("resource.k8s.io/v1", "ResourceClaim", "one", requests),
        ];
        for scheduler in SCHEDULERS {
            let mut job = scheduler.job("train", 0);
            job.set("resourceClaims", json!([{"name": "gpu", "resourceClaimName": claim}]));
            refuse(&mut job, "0/1 nodes are available: 1 cannot allocate all claims.");
            let answer = ask(&scheduler.read(&[job], &others), &about("train"));
            assert!(
                answer.headline.contains(cause) && answer.rows[0].start.about.at().is_none(),
                "{scheduler:?}: {}",
                answer.headline
            );
        }
    }
}

#[test]
fn the_vgpus_of_a_container_need_different_cards() {
    let mut shared = node("g1");
    shared["metadata"]["annotations"]["volcano.sh/node-vgpu-register"] =
        "a,10,16000,L4,true:b,10,16000,L4,true:".into();
    shared["status"]["allocatable"]["volcano.sh/vgpu-number"] = 20.into();
    for (counts, is_blocked) in [([3, 0], true), ([2, 2], false)] {
        let mut job = Scheduler::Volcano.job("train", 0);
        job.set(
            "containers",
            counts.map(|count| json!({"resources": {"limits": {"volcano.sh/vgpu-number": count}}})).into(),
        );
        let answer = ask(&Scheduler::Volcano.read(&[job], std::slice::from_ref(&shared)), &about("train"));
        assert_eq!(answer.rows[0].start.about == Start::Never, is_blocked, "{}", answer.headline);
    }
}

#[test]
fn every_pod_is_found_by_each_of_its_names() {
    for scheduler in SCHEDULERS {
        for (phase, ended) in [
            ("Pending", None),
            ("Running", None),
            ("Unknown", None),
            ("Succeeded", Some("completed")),
            ("Failed", Some("failed")),
        ] {
            let mut job = scheduler.job("train", 1);
            if phase != "Pending" {
                job = job.on("g1");
            }
            job.pod["status"]["phase"] = phase.into();
            if ended.is_some() {
                job.group["status"] = json!({"conditions": conditions("Finished", "True", phase, "")});
            }
            let mut owner = object("batch/v1", "Job", "train", json!({}));
            owner["metadata"]["ownerReferences"] = json!([{"kind": "CronJob", "name": "nightly"}]);
            let live = scheduler.read(&[job, scheduler.job("train-01", 1)], &[node("g1"), owner]);
            let names = [
                "train",
                "ml/train",
                "job.batch/train",
                "nightly",
                "train-0",
                "ml/train-0",
                "pod/train-0",
                "uid-train-0",
            ];
            for name in names.into_iter().chain((scheduler != Scheduler::Kube).then_some("group-train")) {
                let headline = ask(&live, &about(name)).headline;
                let context = format!("{scheduler:?} {phase} {name}: {headline}");
                assert_eq!(live.ended_job(name).map(|job| job.state).as_deref(), ended, "{context}");
                assert_eq!(live.find(name).len(), usize::from(ended.is_none()), "{context}");
                assert!(
                    !headline.contains("train-01") && headline.contains(ended.unwrap_or("ml/train")),
                    "{context}"
                );
            }
            assert!(live.find("other/train").is_empty() && live.ended_job("other/train").is_none());
        }
    }
}
