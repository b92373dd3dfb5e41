//! Default preemption: a case by hand, and the recorded cases of the real scheduler.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::Value;
use switchyard_kube::{
    Decision, DisruptionBudget, KubeScheduler, Labels, PodId, PodSpec, Profile, Requirement, Selector,
};
use switchyard_model::{SimDuration, SimTime};

use crate::{at, attempts_until, node, pod, spec};

/// Cases start at this time, so that their pods can have earlier start times.
const BEGIN: f64 = 1000.0;
/// From a victim's end to the binding, the real scheduler and its driver took up to 0.14 s.
const LATENCY: f64 = 0.15;

#[test]
fn older_pods_are_reprieved_first_and_room_is_reserved_for_the_preemptor() {
    let mut scheduler = KubeScheduler::new(Profile::default(), vec![node("n0", 8)]);
    let running = [(4, 0.0), (2, 1.0), (1, 2.0), (1, 3.0)]
        .map(|(gpus, since)| scheduler.add_bound_pod(pod(gpus, 0), 0, at(since), at(9.0)));
    let urgent = scheduler.add_pod(Arc::new(PodSpec { preempts: true, ..spec(3, 500) }), at(10.0));
    let victims = vec![running[1], running[3]];
    assert_eq!(attempts_until(&mut scheduler, 11.0)[0].decision, Decision::Preempts { node: 0, victims });
    scheduler.add_pod(pod(1, 0), at(11.0));
    scheduler.remove_pod(running[1], at(11.0));
    assert!(
        attempts_until(&mut scheduler, 15.0)
            .iter()
            .all(|attempt| attempt.decision == Decision::Unschedulable)
    );
    scheduler.remove_pod(running[3], at(15.0));
    let first = attempts_until(&mut scheduler, 16.0).remove(0);
    assert_eq!((first.pod, first.decision), (urgent, Decision::Bound { node: 0 }));
}

fn spec_of(pod: &Value) -> PodSpec {
    let labels = pod["labels"].as_object().into_iter().flatten();
    PodSpec {
        preempts: pod["class"] != "high-never",
        labels: Labels(
            labels.map(|(key, value)| (key.as_str().into(), value.as_str().unwrap().into())).collect(),
        ),
        ..spec(pod["gpus"].as_u64().unwrap(), pod["priority"].as_i64().unwrap() as i32)
    }
}

#[derive(Debug, Default)]
struct Played {
    victims: Vec<String>,
    bound: BTreeMap<String, (f64, String)>,
    nominated: BTreeMap<String, (f64, String)>,
    messages: BTreeMap<String, String>,
}

fn play(case: &Value, seed: u64) -> Played {
    let all = |name: &str| case[name].as_array().unwrap().iter();
    let names: Vec<&str> = all("nodes").map(|node| node["name"].as_str().unwrap()).collect();
    let mut scheduler = KubeScheduler::new(
        Profile { seed, ..Profile::default() },
        names.iter().map(|name| node(name, 8)).collect(),
    );
    if case["disruption_budget"].is_object() {
        scheduler.add_budget(DisruptionBudget {
            selector: Selector(vec![Requirement::equal("keep", "yes")]),
            allowed: 0,
        });
    }
    let mut pods: BTreeMap<PodId, &Value> = BTreeMap::new();
    for running in all("running") {
        let (place, age) = (
            names.iter().position(|name| running["node"] == *name).unwrap(),
            running["age_seconds"].as_f64().unwrap(),
        );
        pods.insert(
            scheduler.add_bound_pod(Arc::new(spec_of(running)), place as u32, at(BEGIN - age), at(BEGIN)),
            running,
        );
    }
    let name = |pod: &Value| pod["pod"].as_str().unwrap().to_owned();
    let mut events: Vec<(SimTime, &Value)> =
        all("incoming").map(|pod| (at(BEGIN + pod["at"].as_f64().unwrap()), pod)).collect();
    let (mut played, grace) = (
        Played::default(),
        SimDuration::from_secs_f64(case["kill_after_seconds"].as_f64().unwrap()).unwrap(),
    );
    loop {
        events.sort_by_key(|(at, _)| *at);
        if let Some(attempt) =
            scheduler.attempt_before(events.first().map_or(at(BEGIN + 10.0), |(at, _)| *at))
        {
            let when = |node: u32| (attempt.at.as_secs_f64() - BEGIN, names[node as usize].to_owned());
            match attempt.decision {
                Decision::Bound { node } => drop(played.bound.insert(name(pods[&attempt.pod]), when(node))),
                Decision::Preempts { node, victims } => {
                    played.nominated.insert(name(pods[&attempt.pod]), when(node));
                    played.victims.extend(victims.iter().map(|victim| name(pods[victim])));
                    events.extend(victims.iter().map(|victim| (attempt.at + grace, pods[victim])));
                }
                Decision::Unschedulable => {}
            }
        } else if events.is_empty() {
            break;
        } else {
            let (now, pod) = events.remove(0);
            match pods.iter().find(|(_, known)| name(known) == name(pod)).map(|(id, _)| *id) {
                Some(id) => scheduler.remove_pod(pods.remove_entry(&id).unwrap().0, now),
                None => drop(pods.insert(scheduler.add_pod(Arc::new(spec_of(pod)), now), pod)),
            }
        }
    }
    for pod in all("incoming").filter(|pod| pod["action"].is_null() && !played.bound.contains_key(&name(pod)))
    {
        played.messages.insert(name(pod), scheduler.why_not(&spec_of(pod)).unwrap());
    }
    played.victims.sort();
    played
}

#[test]
fn recorded_victims_nominations_bindings_and_messages() {
    let text = switchyard_test_data::recording("kubernetes/preemption.json");
    let recorded: Value = serde_json::from_str(&text).unwrap();
    let cases: Vec<&Value> =
        recorded["results"].as_array().unwrap().iter().filter(|case| case["nodes"].is_array()).collect();
    assert_eq!(cases.len(), 19);
    for case in cases {
        let name = case["case"].as_str().unwrap();
        if name.starts_with("nodes_all_equal") {
            let victims: std::collections::BTreeSet<_> =
                (0..40).map(|seed| play(case, seed).victims).collect();
            assert_eq!(victims.len(), 3);
            continue;
        }
        let played = play(case, 0);
        let mut victims: Vec<&str> =
            case["victims"].as_array().unwrap().iter().map(|victim| victim.as_str().unwrap()).collect();
        victims.sort_unstable();
        assert_eq!(played.victims, victims, "{name}");
        assert_eq!(serde_json::json!(played.messages), case["still_pending_message"], "{name}");
        for (pod, real) in case["preemptors"].as_object().unwrap() {
            for (own, real) in
                [(played.bound.get(pod), &real["bound"]), (played.nominated.get(pod), &real["nominated"][0])]
            {
                assert_eq!(own.map(|(_, node)| node.as_str()), real[1].as_str(), "{name}: {pod}");
                assert!(
                    own.is_none_or(|(secs, _)| (secs - real[0].as_f64().unwrap()).abs() < LATENCY),
                    "{name}: {own:?}, {real}"
                );
            }
        }
    }
}
