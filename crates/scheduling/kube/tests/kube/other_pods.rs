//! Affinity and spreading, worked out by hand from the rules of the plugins.

use std::sync::Arc;

use switchyard_kube::{
    AffinityTerm, HOSTNAME, KubeScheduler, Labels, Plugin, PodSpec, Profile, Requirement, Selector,
    SpreadConstraint, ZONE,
};
use switchyard_model::SimTime;

use crate::{node, spec};

fn group() -> Selector {
    Selector(vec![Requirement::equal("job", "g1")])
}

fn member() -> PodSpec {
    PodSpec { labels: Labels(vec![("job".into(), "g1".into())]), ..spec(1, 0) }
}

fn with_term(key: &str, anti: bool, weight: Option<u32>) -> PodSpec {
    PodSpec {
        affinity: vec![AffinityTerm { selector: group(), topology_key: key.into(), anti, weight }],
        ..member()
    }
}

/// Nodes 0 and 1 are in one zone, 2 in another, 3 in none. Such a pod runs on each node of `on`.
fn cluster(pod: &PodSpec, on: &[u32]) -> KubeScheduler {
    let nodes = ["a", "a", "b", ""].iter().enumerate().map(|(place, zone)| {
        let mut node = node(&format!("n{place}"), 8);
        node.labels.0.extend((!zone.is_empty()).then(|| (ZONE.into(), (*zone).into())));
        node
    });
    let mut scheduler = KubeScheduler::new(Profile::default(), nodes.collect());
    on.iter().for_each(|node| {
        scheduler.add_bound_pod(Arc::new(pod.clone()), *node, SimTime::ZERO, SimTime::ZERO);
    });
    scheduler
}

fn scores(pod: &PodSpec, on: &[u32], plugin: Plugin) -> Option<Vec<u64>> {
    cluster(pod, on)
        .scores(pod)
        .by_plugin
        .into_iter()
        .find(|(own, _)| *own == plugin)
        .map(|(_, scores)| scores)
}

#[test]
fn required_terms_filter_both_ways() {
    let feasible = |running: &PodSpec, on: &[u32], pod: &PodSpec| cluster(running, on).scores(pod).nodes;
    let (together, apart) = (with_term(ZONE, false, None), with_term(ZONE, true, None));
    assert_eq!(feasible(&member(), &[], &together), [0, 1, 2]);
    assert_eq!(feasible(&member(), &[0], &together), [0, 1]);
    assert_eq!(feasible(&member(), &[0], &apart), [2, 3]);
    assert_eq!(feasible(&apart, &[2], &member()), [0, 1, 3]);
    let spread = vec![SpreadConstraint {
        selector: group(),
        topology_key: ZONE.into(),
        max_skew: 1,
        required: true,
        policies: Default::default(),
    }];
    let spread = PodSpec { spread, ..member() };
    assert_eq!(feasible(&member(), &[0], &spread), [2]);
    assert_eq!(feasible(&member(), &[0, 2], &spread), [0, 1, 2]);
    let message = cluster(&member(), &[0, 1, 2, 3]).why_not(&with_term(HOSTNAME, true, None)).unwrap();
    assert!(
        message.starts_with("0/4 nodes are available: 4 node(s) didn't match pod anti-affinity rules."),
        "{message}"
    );
}

#[test]
fn preferences_score_between_the_worst_and_the_best_node() {
    let apart = with_term(HOSTNAME, true, Some(100));
    assert_eq!(scores(&apart, &[], Plugin::InterPodAffinity), None);
    assert_eq!(scores(&apart, &[0, 0, 1], Plugin::InterPodAffinity), Some(vec![0, 100, 200, 200]));
    assert_eq!(
        scores(&with_term(ZONE, false, Some(10)), &[0], Plugin::InterPodAffinity),
        Some(vec![200, 200, 0, 0])
    );
}
