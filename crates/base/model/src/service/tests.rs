//! Tests of the text of services, their demand curves and their plans.

#![allow(clippy::unwrap_used)]

use proptest::prelude::*;

use super::*;
use crate::{Fleet, FleetSpec, JobId, Resources, SimTime, Site};

fn fleet() -> Fleet {
    FleetSpec::uniform("lab", 4, Resources { cpus: 64, gpus: 8, memory_mib: 0 }).build().unwrap()
}

fn plan(text: &str) -> Result<ServicePlan, ServiceError> {
    ServicePlan::new(&[text.parse()?], &fleet(), &Site::default(), &[])
}

/// The minute of each change, with the number of replicas after it.
fn replicas_by_minute(text: &str) -> Vec<(u64, i32)> {
    let mut autoscaler = Autoscaler::new(Arc::new(plan(text).unwrap()));
    let (mut count, mut changes) = (0, Vec::new());
    while let Some(at) = autoscaler.next_at() {
        while let Some(scaling) = autoscaler.pop(at, &|_| None) {
            count += if matches!(scaling, Scaling::Up(_)) { 1 } else { -1 };
        }
        changes.push((at.as_micros() / 60_000_000, count));
    }
    changes
}

#[test]
fn replicas_scale_up_early_and_down_late() {
    let changes =
        replicas_by_minute("a:gpus=1,min=2,max=5,early=10min,delay=30min,demand=0h:1/1h:3.2/2h:9/3h:0");
    assert_eq!(changes, [(0, 2), (50, 4), (110, 5), (210, 2), (1_440, 0)]);
}

#[test]
fn a_dip_that_is_shorter_than_the_delay_changes_nothing() {
    assert_eq!(replicas_by_minute("a:gpus=1,delay=11min,demand=0h:3/60min:1/70min:3"), [(0, 3), (1_440, 0)]);
}

#[test]
fn a_curve_repeats_and_its_last_value_holds_before_its_first() {
    let changes = replicas_by_minute("a:gpus=1,delay=0,until=2d,demand=08:00:6/20:00:2");
    assert_eq!(changes, [(0, 2), (480, 6), (1_200, 2), (1_920, 6), (2_640, 2), (2_880, 0)]);
}

#[test]
fn a_last_point_at_midnight_lasts_a_day_unless_it_closes_the_curve() {
    assert_eq!(replicas_by_minute("a:gpus=1,delay=0,demand=0h:4/24h:9"), [(0, 4), (1_440, 9), (2_880, 0)]);
    assert_eq!(
        replicas_by_minute("a:gpus=1,delay=0,demand=0h:4/12h:9/24h:4"),
        [(0, 4), (720, 9), (1_440, 0)]
    );
}

#[test]
fn the_built_in_day_peaks_at_the_maximum() {
    let day = plan("chat:gpus=1,max=20").unwrap();
    let amounts = || day.services()[0].demand.iter().map(|(_, amount)| *amount);
    assert_eq!((amounts().next(), amounts().max()), (Some(3_500), Some(20_000)));
}

#[test]
fn a_pending_replica_is_canceled_before_a_running_one() {
    let mut autoscaler = Autoscaler::new(Arc::new(plan("a:gpus=1,delay=0,demand=0h:3/1h:1").unwrap()));
    while autoscaler.pop(SimTime::ZERO, &|_| None).is_some() {}
    let running_since = |job: JobId| [Some(9), None, Some(0)][job.0 as usize - 1].map(SimTime::from_secs);
    let mut next = || autoscaler.pop(SimTime::from_secs(3_600), &running_since);
    assert_eq!(
        [next(), next(), next()],
        [Some(Scaling::Down(JobId(2))), Some(Scaling::Down(JobId(1))), None]
    );
}

#[test]
fn an_error_names_the_field() {
    let texts = [
        "gpus=8",
        "chta:early=5min",
        "chat:gpus",
        "chat:gpu=8",
        "chat:gpus=0",
        "chat:gpus=12",
        "chat:gpus=64",
        "chat:gpus=1,min=11",
        "chat:gpus=1,load=soon",
        "chat:gpus=1,load=25",
        "chat:gpus=1,load=2d",
        "chat:gpus=1,demand=0h:4/0h:5",
        "chat:gpus=1,demand=0h:-4",
        "chat:gpus=1,demand=week",
        "chat:gpus=1,capacity=50",
        "chat:gpus=1,partition=gpu",
        "chat:gpus=1,max=100000,until=9d",
    ];
    insta::assert_snapshot!(texts.map(|text| format!("{text}\n  {}", plan(text).unwrap_err())).join("\n"));
}

proptest! {
    #[test]
    fn the_plan_matches_a_scan_of_every_minute(
        levels in prop::collection::vec(0_u64..7, 1..12), early in 0_u64..40, delay in 0_u64..40
    ) {
        let points: Vec<String> = (0..).zip(&levels).map(|(index, level)| format!("{}min:{level}", index * 10)).collect();
        let text = format!("a:gpus=1,min=1,max=5,early={early}min,delay={delay}min,until=3h,demand={}", points.join("/"));
        let service: Service = text.parse().unwrap();
        prop_assert_eq!(&service.to_string().parse::<Service>().unwrap(), &service);
        let changes = replicas_by_minute(&text);
        for minute in 0..180_u64 {
            let window = minute.saturating_sub(delay)..=(minute + early).min(179);
            let highest = window.map(|at| levels[(at as usize / 10).min(levels.len() - 1)]).max().unwrap();
            let (_, count) = changes.iter().rfind(|(at, _)| *at <= minute).unwrap();
            prop_assert_eq!(*count as u64, highest.clamp(1, 5), "minute {}", minute);
        }
    }
}
