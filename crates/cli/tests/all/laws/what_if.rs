//! A what-if changes only what it names.

use serde_json::Value;
use switchyard_fabric::Hardware;
use switchyard_settings::{FrontEnd, Group, Setting, table};

use super::case::Case;
use super::{assert_near, check, number};

fn bars(answer: &Value) -> &[Value] {
    answer["bars"].as_array().unwrap()
}

#[track_caller]
fn assert_unchanged(answer: &Value) {
    let values = bars(answer).iter().map(|bar| &bar["values"]);
    for both in values.chain([&answer["load"], &answer["period_s"]]) {
        assert_eq!(both[0], both[1], "{}", answer["headline"]);
    }
}

/// Draws a run with a pair of settings, and returns the one to ask about. Those that change the jobs meet more often than by chance.
fn draw(case: &mut Case) -> Option<&'static Setting> {
    case.draw_run(25);
    let is_about_jobs = case.between(0..=3) == 0;
    let [other, asked] = case.draw_pair(|setting| {
        setting.supports(FrontEnd::WhatIf)
            && (!is_about_jobs || setting.group == Group::Workload || *setting == table::SPEEDUP)
    });
    // A policy names all of its parts, so it replaces those that other settings chose.
    (*asked != table::POLICY || other.group != Group::Policy).then_some(asked)
}

#[test]
fn repeating_a_setting_changes_nothing() {
    check("no-op", 40, |case| {
        let setting = draw(case)?;
        let key = case.one_of(&[setting.key, setting.key, setting.key, "nodes", "hardware"]);
        assert_unchanged(&case.ask(&format!("{key}={}", case.get(key)?))?);
        Some(())
    });
}

#[test]
fn the_changed_side_equals_a_baseline_with_that_setting() {
    check("flag", 30, |case| {
        // A new load also scales the baseline's random shifts of the submit times, which gives other, equally random ones.
        let setting = draw(case).filter(|setting| **setting != table::LOAD || case.get("shake").is_none())?;
        let question = format!("{setting}={}", case.get(setting.key)?);
        let expected = case.ask(&format!("nodes={}", case.get("nodes")?))?;
        case.unset(setting.key);
        let answer = case.ask(&question)?;
        assert_near(number(&answer["period_s"][1]), number(&expected["period_s"][0]), 1e-6);
        Some(())
    });
}

#[test]
fn other_hardware_gets_the_same_requests() {
    check("hardware", 16, |case| {
        let (old, new) = (case.draw_run(25), Hardware::preset(case.one_of(&Hardware::PRESETS)).unwrap());
        case.set("speedup", format!("{}:1", new.name)).set("policy", "fcfs").set("profiles", "trace");
        let answer = case.ask(&format!("hardware={}", new.name)).unwrap();
        // Half as many nodes may have too few CPUs for a job, and the answer then says so.
        if old.node.gpus < new.node.gpus && answer["headline"].as_str()?.contains("can never start") {
            return None;
        }
        let gpus = old.node.gpus * case.get("nodes")?.parse::<u32>().unwrap();
        let gpu_secs = |side: usize, gpus: u32| {
            number(&bars(&answer)[1]["values"][side]) * number(&answer["period_s"][side]) * f64::from(gpus)
        };
        assert_near(gpu_secs(1, gpus.next_multiple_of(new.node.gpus)), gpu_secs(0, gpus), 1e-6);
        if old.node.gpus == new.node.gpus {
            let replayed = case.set("hardware", &new.name).replay().unwrap();
            assert_near(number(&bars(&answer)[0]["values"][1]), number(&replayed["mean_wait_s"]), 1e-9);
        }
        Some(())
    });
}

#[test]
fn a_resized_service_faces_the_same_demand() {
    check("demand", 4, |case| {
        case.draw_run(5);
        let (max, question) = (case.between(4..=12), format!("service=chat:max={}", case.between(1..=16)));
        let [implied, stated] = [String::new(), format!(",peak={max}")].map(|peak| {
            case.set("service", format!("chat:gpus=2,min=1,max={max},load=10min{peak}")).ask(&question)
        });
        assert_eq!(bars(&implied?), bars(&stated?));
        Some(())
    });
}

#[test]
fn a_training_run_without_failures_finishes_however_slow_it_is() {
    check("slow", 8, |case| {
        case.draw_hardware();
        case.set("nodes", 16).set("mix", "training").set("load", "75%gpu").set("policy", "easy-machine");
        let question =
            case.one_of(&["hardware=pcie", "speedup=0.2", "checkpoint=1min and checkpoint-write=5min"]);
        if question == "hardware=pcie" {
            case.set("speedup", "pcie:1");
        }
        assert_eq!(
            case.json(&["compare", "--seeds=0", "--what-if", question]).unwrap()["stopped_runs"][1],
            0
        );
        Some(())
    });
}

/// Each row of a sweep equals a replay, so unlike a what-if, it can only warn.
#[test]
fn a_sweep_refuses_to_vary_the_demand() {
    let mut case = Case::new("sweep", 0);
    case.draw_run(2);
    let refused = ["", ",peak=4"].map(|peak| {
        case.set("policy", "easy").set("service", format!("chat:gpus=1,max=4{peak}"));
        case.run(&["sweep", "jobs.csv", "--vary=service:chat:max=2,4"]).is_none()
    });
    assert_eq!(refused, [true, false]);
}
