//! The table's own consistency, and the parsers. The command's tests run each setting through each front end.
#![allow(clippy::unwrap_used)]

use switchyard_scheduler::{Conditions, Order, Policy};
use switchyard_workload::Slice;

use super::*;
use crate::job_changes::JobChanges;

fn spec(assignments: &[(&str, &str)]) -> RunSpec {
    let mut spec = RunSpec::default();
    for (key, value) in assignments {
        spec.assign(FrontEnd::Replay, key, value).unwrap();
    }
    spec
}

#[test]
fn each_setting_has_its_own_field_and_prints_what_it_parsed() {
    for setting in Setting::all() {
        let mut spec = RunSpec::default();
        spec.set(setting, setting.example).unwrap();
        assert_eq!(spec.get(setting).as_deref(), Some(setting.example));
        assert_eq!(spec.given().collect::<Vec<_>>(), [setting]);
        assert!(!setting.help.is_empty(), "{setting}");
        spec.clear(setting);
        assert_eq!(spec, RunSpec::default());
    }
}

#[test]
fn a_duration_can_be_written_in_any_usual_way() {
    let expected = Ok(SimDuration::from_secs(5_400));
    for text in ["5400s", "90m", "90 min", "1.5H", "1h30m", "1:30:00", "0-01:30:00", "0.0625d"] {
        assert_eq!(
            (&duration::parse(text), &duration::parse_time_limit(text)),
            (&expected, &expected),
            "{text}"
        );
    }
    assert_eq!((&duration::parse("5400"), &duration::parse_time_limit("90")), (&expected, &expected));
    for text in ["", "-5", "-5m", "m", "1h30", "10:00", "5 parsecs", "nan", "1e30"] {
        assert!(duration::parse(text).is_err(), "{text}");
    }
    for text in ["0s", "0.25s", "90s", "90min", "36h", "2d"] {
        assert_eq!(duration::print(duration::parse(text).unwrap()), text);
    }
}

#[test]
fn a_shake_and_a_slice_take_any_duration() {
    let hour = SimDuration::from_secs(3_600);
    for (text, seed) in [("3600", 0), ("3600:7", 7), ("1h:7", 7), ("1:00:00", 0), ("1:00:00:7", 7)] {
        assert_eq!(values::shake(text), Ok(Shake { by: hour, seed }), "{text}");
    }
    assert_eq!(values::slice("0h..1:00:00"), Ok(Slice::Time { from: SimDuration::ZERO, to: hour }));
    assert_eq!(values::slice("60min.."), Ok(Slice::Time { from: hour, to: SimDuration::MAX }));
    assert_eq!(values::slice("10..20"), Ok(Slice::Jobs { from: 10, to: 20 }));
}

#[test]
fn a_key_can_name_one_item_of_a_list() {
    let spec =
        spec(&[("quota:a", "1,024"), ("quota:b", "8"), ("bf_window", "+60"), ("PriorityFlags", "A,B")]);
    assert_eq!(spec.quotas.unwrap(), [("a".to_owned(), 1_024), ("b".to_owned(), 8)]);
    let pair = |key: &str, value: &str| (key.to_owned(), value.to_owned());
    assert_eq!(spec.params.unwrap(), [pair("bf_window", "+60"), pair("PriorityFlags", "A,B")]);
    assert!(Setting::resolve("bf_windwo").is_err() && Setting::resolve("nodes:a").is_err());
}

#[test]
fn modifiers_and_settings_give_the_same_policy() {
    let build = |assignments: &[(&str, &str)]| {
        let spec = spec(assignments);
        let mut variant = spec.policy.as_ref().unwrap().variant(None, JobChanges::default())?;
        variant.apply(&[&spec]).map(|()| variant.policy)
    };
    let modified = build(&[("policy", "slurm+order=shortest+bf_window=60")]).unwrap();
    assert_eq!(modified.order, Order::Shortest);
    assert_eq!(build(&[("bf_window", "60"), ("order", "shortest"), ("policy", "slurm")]), Ok(modified));
    assert!(build(&[("policy", "easy+order=shortest"), ("order", "largest")]).is_err());
    assert!(build(&[("policy", "slurm-conf")]).is_err());
}

#[test]
fn a_setting_is_unused_only_if_every_run_ignores_it() {
    let spec = spec(&[("checkpoint-write", "1min"), ("reclaim", "on"), ("spares", "1")]);
    let [easy, kai] = ["easy", "kai"].map(|name| Policy::named(name).unwrap());
    let conditions = Conditions::default();
    let unused = |policies: &[&Policy]| {
        let runs: Vec<_> = policies
            .iter()
            .map(|policy| Usage::new(&spec, policy, &conditions, JobOrigin::File, true))
            .collect();
        Unused::find(&runs).into_iter().map(|unused| unused.setting).collect::<Vec<_>>()
    };
    assert_eq!(unused(&[&easy]), ["checkpoint-write", "reclaim"]);
    assert_eq!(unused(&[&easy, &kai]), ["checkpoint-write"]);
}
