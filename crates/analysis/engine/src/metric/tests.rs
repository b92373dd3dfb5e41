//! The registry's consistency, and its definitions on a schedule that is small enough to check by hand.
#![allow(clippy::unwrap_used, clippy::float_cmp)]

use std::collections::BTreeSet;
use std::sync::Arc;

use switchyard_model::{FleetSpec, Resources, SimDuration};
use switchyard_runs::replay::replay_under;
use switchyard_scheduler::{Conditions, NamedPolicy, Policy, ReplayOptions, SlowdownRule};
use switchyard_traces::{ReadOptions, read};

use super::*;
use crate::trial::Trial;

fn trial(jobs: &str, policy: &Policy, conditions: &Conditions) -> Trial {
    let node = Resources { cpus: 8, gpus: 4, memory_mib: 0 };
    let fleet = Arc::new(FleetSpec::uniform("one", 1, node).build().unwrap());
    let text = format!("id,submit,runtime,limit,nodes,cpus,gpus,qos_factor\n{jobs}");
    let workload = read("jobs.csv", text.as_bytes(), &ReadOptions::default()).unwrap().0;
    let replayed = replay_under(&fleet, &workload, None, policy, ReplayOptions::default(), conditions);
    Trial::of_replay(&replayed.unwrap(), SlowdownRule::CLASSICAL)
}

#[test]
fn no_two_metrics_share_an_id_a_name_or_a_definition() {
    for field in [Metric::id, Metric::name, Metric::definition] {
        let values: BTreeSet<&str> = Metric::ALL.iter().copied().map(field).collect();
        assert_eq!(values.len(), Metric::ALL.len());
    }
    for metric in Metric::ALL {
        let mut others = Metric::ALL.iter().filter(|other| *other != metric);
        assert!(others.all(|other| ![other.id(), other.key()].contains(&metric.key())), "{metric:?}");
    }
}

#[test]
fn every_metric_appears_at_the_positions_in_its_row() {
    for metric in Metric::ALL {
        for &(place, position) in metric.places() {
            let found = Metric::shown_in(place).get(position - 1).copied();
            assert_eq!(
                found,
                Some(*metric),
                "the positions in {place:?} must count from 1 without gaps or repeats"
            );
        }
    }
}

/// Job 2 evicts job 1 at 100 s. After its backoff, job 2 runs from 180 s to 480 s. Job 1 then runs again until 1,080 s.
#[test]
fn a_checkpoint_that_is_never_written_changes_no_key() {
    let jobs = "1,0,600,600,1,8,4,0\n2,100,300,300,1,8,4,1\n";
    let policy = Policy::named("first-fit-preempt").unwrap();
    let mut conditions = Conditions::default();
    let plain = trial(jobs, &policy, &conditions);
    conditions.reliability.checkpoint = Some(SimDuration::from_secs(86_400));
    let combined = trial(jobs, &policy, &conditions);

    for metric in Metric::shown_in(Place::Export) {
        assert_eq!(metric.of(&plain), metric.of(&combined), "{metric:?}");
    }
    let values = [Metric::MeanToLastStart, Metric::MeanWait].map(|metric| metric.of(&plain).unwrap());
    assert_eq!(values, [(480.0 + 80.0) / 2.0, (380.0 + 80.0) / 2.0]);
    let shares =
        [Metric::GpuUtilization, Metric::EffectiveGpuUtilization].map(|metric| metric.of(&plain).unwrap());
    assert!(
        (shares[0] - 1_000.0 / 1_080.0).abs() < 1e-9 && (shares[1] - 900.0 / 1_080.0).abs() < 1e-9,
        "{shares:?}"
    );

    let [json, with_checkpoints] =
        [plain, combined].map(|trial| serde_json::to_value(trial.main_metrics()).unwrap());
    assert_eq!(json, with_checkpoints);
    assert_eq!((&json["mean_wait_s"], &json["gpu_utilization"]), (&values[1].into(), &shares[0].into()));
}

/// One of four GPUs is in use for the whole run, so the other three are free on a partly used node.
#[test]
fn every_policy_reports_fragmentation() {
    for policy in NamedPolicy::all().map(NamedPolicy::policy) {
        let trial = trial("1,0,36000,36000,1,1,1,0\n", &policy, &Conditions::default());
        let share = Metric::Fragmentation.of(&trial).unwrap();
        assert!((share - 0.75).abs() < 0.01, "{}: {share}", policy.name);
    }
}

#[test]
fn keys_and_labels_have_one_spelling() {
    for metric in Metric::ALL {
        let words = [metric.id(), metric.key(), metric.name(), metric.label()].join(" ");
        assert!(!words.contains("isation"), "{words}");
    }
}
