//! When a waiting pod is tried again. The expected values were measured on the real scheduler, with and without
//! `SchedulerPopFromBackoffQ`; they had up to 0.03 s of noise.

use std::sync::Arc;

use switchyard_kube::{
    AffinityTerm, Decision, Effect, HOSTNAME, KubeScheduler, Labels, Node, PodId, PodSpec, Profile,
    Requirement, Selector, Taint, Toleration,
};
use switchyard_model::SimTime;

use crate::{at, attempts_until, node, pod, spec};

fn profile(pops_from_backoff: bool) -> Profile {
    Profile { pops_from_backoff, ..Profile::default() }
}

/// One node of 8 GPUs, and the pod that holds `taken` of them.
fn one_node(pops: bool, taken: u64) -> (KubeScheduler, PodId) {
    let mut scheduler = KubeScheduler::new(profile(pops), vec![node("n0", 8)]);
    let holder = scheduler.add_bound_pod(pod(taken, 0), 0, SimTime::ZERO, SimTime::ZERO);
    (scheduler, holder)
}

fn assert_intervals(times: &[f64], measured: &[f64], tolerance: f64) {
    let intervals: Vec<f64> = times.windows(2).map(|pair| pair[1] - pair[0]).collect();
    assert!(intervals.len() >= measured.len(), "{intervals:?}");
    assert!(
        intervals.iter().zip(measured).all(|(own, real)| (own - real).abs() <= tolerance),
        "{intervals:?}"
    );
}

#[test]
fn backoff_doubles_up_to_ten_seconds_and_an_idle_scheduler_ignores_it() {
    let times = |pops| {
        let (mut scheduler, _) = one_node(pops, 4);
        scheduler.add_pod(pod(8, 0), at(0.5));
        let mut times = Vec::new();
        for now in (1..240).map(|step| 0.5 + f64::from(step) * 0.25) {
            times.extend(attempts_until(&mut scheduler, now).iter().map(|attempt| attempt.at.as_secs_f64()));
            let other = scheduler.add_bound_pod(pod(1, 0), 0, at(now), at(now));
            scheduler.remove_pod(other, at(now));
        }
        times
    };
    // The real sixth interval was 10.0: that timer fired 6 ms late.
    assert_intervals(&times(false), &[1.5, 3.0, 5.0, 9.0, 11.0, 11.0], 0.03);
    assert_intervals(&times(true), &[0.26; 200], 0.03);
}

#[test]
fn without_events_a_pod_is_tried_every_five_minutes_and_a_flush() {
    let (mut scheduler, _) = one_node(true, 8);
    scheduler.add_pod(pod(4, 0), at(1.5));
    let times: Vec<f64> =
        attempts_until(&mut scheduler, 1e9).iter().map(|attempt| attempt.at.as_secs_f64()).collect();
    // The real intervals were 328.5 and 300.0. The second is within a millisecond of a flush, so it can go
    // either way.
    assert_intervals(&times, &[328.5], 0.03);
    assert!(
        times.windows(2).all(|pair| (300.0..=330.1).contains(&(pair[1] - pair[0]))) && times.len() < 20,
        "{times:?}"
    );
}

type Event = Box<dyn Fn(&mut KubeScheduler, [PodId; 3], SimTime)>;

/// The first node, the waiting pod, the event, whether the pod is tried again, and whether it is bound. A second node has no GPUs. With
/// `is_full`, pods hold the first node's GPUs and one of the second's CPUs.
#[allow(clippy::type_complexity, reason = "a table")]
fn events() -> Vec<(&'static str, Node, bool, PodSpec, Event, (bool, bool))> {
    let labelled =
        |value: &str| Node { labels: Labels(vec![("pool".into(), value.into())]), ..node("n0", 8) };
    let tainted = || Node {
        taints: vec![Taint { key: "x".into(), value: "".into(), effect: Effect::NoSchedule }],
        ..node("n0", 8)
    };
    let selects = || PodSpec { node_selector: Selector(vec![Requirement::equal("pool", "a")]), ..spec(4, 0) };
    let becomes = |new: Node| -> Event {
        Box::new(move |scheduler, _, now| scheduler.update_node(0, new.clone(), now))
    };
    let joins =
        |gpus| -> Event { Box::new(move |scheduler, _, now| scheduler.add_node(node("n2", gpus), now)) };
    let deletes = |place: usize| -> Event {
        Box::new(move |scheduler, pods, now| scheduler.remove_pod(pods[place], now))
    };
    let selector = Selector(vec![Requirement::equal("a", "b")]);
    let affinity = vec![AffinityTerm { selector, topology_key: HOSTNAME.into(), anti: false, weight: None }];
    let partner = Arc::new(PodSpec { labels: Labels(vec![("a".into(), "b".into())]), ..spec(1, 0) });
    let appears: Event =
        Box::new(move |scheduler, _, now| _ = scheduler.add_bound_pod(Arc::clone(&partner), 0, now, now));
    let tolerates: Event =
        Box::new(|scheduler, pods, now| scheduler.set_tolerations(pods[2], vec![Toleration::default()], now));
    let (plain, four) = (|| node("n0", 8), || spec(4, 0));
    vec![
        ("pod_deleted", plain(), true, four(), deletes(0), (true, true)),
        ("unrelated_pod_deleted", plain(), true, four(), deletes(1), (true, false)),
        ("node_added", plain(), true, four(), joins(8), (true, true)),
        ("small_node_added", plain(), true, four(), joins(2), (true, false)),
        ("label_matches", plain(), false, selects(), becomes(labelled("a")), (true, true)),
        ("label_other", plain(), false, selects(), becomes(labelled("b")), (false, false)),
        ("taint_removed", tainted(), false, four(), becomes(plain()), (true, true)),
        (
            "uncordoned",
            Node { unschedulable: true, ..plain() },
            false,
            four(),
            becomes(plain()),
            (true, true),
        ),
        ("allocatable_raised", node("n0", 2), false, four(), becomes(plain()), (true, true)),
        ("toleration_added", tainted(), false, four(), tolerates, (true, true)),
        ("affinity_partner", plain(), false, PodSpec { affinity, ..spec(1, 0) }, appears, (true, true)),
    ]
}

#[test]
fn events_wake_the_pods_that_they_may_help() {
    for (pops, delay, latency) in [
        (true, 0.1, 0.0..=0.033),
        (true, 2.5, 0.0..=0.033),
        (false, 0.1, 0.88..=1.9),
        (false, 2.5, 0.0..=0.033),
    ] {
        for (name, first, is_full, waiting, event, expected) in events() {
            let mut scheduler = KubeScheduler::new(profile(pops), vec![first, node("n1", 0)]);
            let holder =
                scheduler.add_bound_pod(pod(if is_full { 8 } else { 0 }, 0), 0, SimTime::ZERO, SimTime::ZERO);
            let other = scheduler.add_bound_pod(pod(0, 0), 1, SimTime::ZERO, SimTime::ZERO);
            let waiting = scheduler.add_pod(Arc::new(waiting), at(0.35));
            assert_eq!(attempts_until(&mut scheduler, 0.35 + delay).len(), 1, "{name}");
            event(&mut scheduler, [holder, other, waiting], at(0.35 + delay));
            let after = attempts_until(&mut scheduler, 10.0);
            let is_bound = after.iter().any(|attempt| matches!(attempt.decision, Decision::Bound { .. }));
            assert_eq!((!after.is_empty(), is_bound), expected, "{name}");
            assert!(
                after
                    .iter()
                    .all(|attempt| latency.contains(&attempt.at.since(at(0.35 + delay)).as_secs_f64())),
                "{name}: {after:?}"
            );
        }
    }
}

/// Creates pods with these times and priorities. Returns their indexes in the order they are tried once the
/// GPUs are free.
fn order(pops: bool, pods: &[(f64, i32)], release: f64) -> Vec<usize> {
    let (mut scheduler, holder) = one_node(pops, 8);
    let create = |&(secs, priority): &(f64, i32)| {
        attempts_until(&mut scheduler, secs);
        scheduler.add_pod(pod(1, priority), at(secs))
    };
    let ids: Vec<PodId> = pods.iter().map(create).collect();
    after_release(&mut scheduler, holder, &ids, release)
}

fn after_release(scheduler: &mut KubeScheduler, holder: PodId, ids: &[PodId], release: f64) -> Vec<usize> {
    attempts_until(scheduler, release);
    scheduler.remove_pod(holder, at(release));
    attempts_until(scheduler, 20.0)
        .iter()
        .map(|attempt| ids.iter().position(|id| *id == attempt.pod).unwrap())
        .collect()
}

#[test]
fn priority_goes_first_unless_the_pod_is_in_backoff() {
    for pops in [true, false] {
        let six = |priorities: [i32; 6]| {
            (0..).map(|place| 0.33 + f64::from(place) * 0.055).zip(priorities).collect::<Vec<_>>()
        };
        assert_eq!(order(pops, &six([0, 500, 100, 500, 0, 100]), 3.16), [1, 3, 2, 5, 0, 4]);
        assert_eq!(order(pops, &six([0; 6]), 3.16), [0, 1, 2, 3, 4, 5]);
        assert_eq!(order(pops, &[(0.6, 0), (0.73, 0), (3.36, 500)], 3.53), [0, 1, 2]);
        assert_eq!(order(pops, &[(0.32, 0), (0.44, 500), (0.55, 100)], 0.93), [1, 2, 0]);
        // The first one's backoff ends in an earlier second.
        assert_eq!(order(pops, &[(0.92, 0), (1.04, 500), (1.15, 100)], 1.36), [0, 1, 2]);
    }
}

#[test]
fn a_failed_attempt_puts_a_pod_behind_its_equals() {
    for pops in [true, false] {
        let (mut scheduler, holder) = one_node(pops, 8);
        let selects =
            PodSpec { node_selector: Selector(vec![Requirement::equal("pool", "x")]), ..spec(1, 0) };
        let ids = [Arc::new(selects), pod(1, 0), pod(1, 0)].map(|pod| scheduler.add_pod(pod, at(0.3)));
        attempts_until(&mut scheduler, 2.98);
        scheduler.update_node(
            0,
            Node { labels: Labels(vec![("pool".into(), "x".into())]), ..node("n0", 8) },
            at(2.98),
        );
        assert_eq!(after_release(&mut scheduler, holder, &ids, 5.49), [1, 2, 0]);
    }
}

#[test]
fn a_gated_pod_enters_the_queue_when_its_gate_goes() {
    let (mut scheduler, holder) = one_node(true, 8);
    let ids = [
        scheduler.add_gated_pod(pod(1, 0)),
        scheduler.add_pod(pod(1, 0), at(0.5)),
        scheduler.add_pod(pod(1, 0), at(0.5)),
    ];
    assert!(attempts_until(&mut scheduler, 1.9).iter().all(|attempt| attempt.pod != ids[0]));
    scheduler.ungate(ids[0], at(1.9));
    assert_eq!(after_release(&mut scheduler, holder, &ids, 4.4), [1, 2, 0]);
}

#[test]
fn ties_are_broken_uniformly_and_a_search_resumes_where_the_last_ended() {
    let nodes = |count| (0..count).map(|place| node(&format!("n{place}"), 8)).collect();
    let (mut scheduler, mut chosen) = (KubeScheduler::new(Profile::default(), nodes(4)), [0.0; 4]);
    for second in (0..400).map(f64::from) {
        let id = scheduler.add_pod(pod(1, 0), at(second));
        let Decision::Bound { node } = attempts_until(&mut scheduler, second + 0.5)[0].decision else {
            panic!()
        };
        chosen[node as usize] += 1.0;
        scheduler.remove_pod(id, at(second + 0.5));
    }
    // Chi-square with 3 degrees of freedom, at 1 %.
    assert!(
        chosen.iter().map(|count: &f64| (count - 100.0).powi(2) / 100.0).sum::<f64>() < 11.3,
        "{chosen:?}"
    );

    let mut scheduler = KubeScheduler::new(Profile::default(), nodes(150));
    for (second, window) in (0..).zip([(0, 99), (100, 49), (50, 149), (0, 99)]) {
        let scored = scheduler.scores(&spec(1, 0)).nodes;
        assert_eq!((scored.len(), (scored[0], scored[99])), (100, window));
        scheduler.add_pod(pod(1, 0), at(second.into()));
        attempts_until(&mut scheduler, f64::from(second) + 0.5);
    }
}
