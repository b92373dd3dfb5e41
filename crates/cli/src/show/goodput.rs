//! What failures, checkpoints and placements cost, as text, JSON and CSV cells.

use serde_json::{Map, Value, json};
use switchyard_engine::trial::Trial;
use switchyard_format::{aligned, counted, grouped};
use switchyard_model::{Fleet, Price, Reliability, Repair, SimDuration, Tier, with_cost};
use switchyard_scheduler::metrics::{AttemptGroup, Goodput, Resource};
use switchyard_scheduler::{Conditions, Stopped};

use super::ledger::{part, percent, unit};

/// The extra columns of a sweep with hardware, failures or checkpoints.
pub(crate) const COLUMNS: [&str; 10] = [
    "ettr",
    "goodput",
    "interruptions",
    "failed_jobs",
    "lost_gpu_hours",
    "checkpoint_write_gpu_hours",
    "restart_gpu_hours",
    "placement_slowdown",
    "energy_kwh_estimate",
    "stopped",
];

/// The cells for [`COLUMNS`].
pub(crate) fn cells(trial: &Trial) -> [String; COLUMNS.len()] {
    let Some(goodput) = &trial.goodput else { return Default::default() };
    let optional = |number: Option<f64>| number.map(|number| number.to_string()).unwrap_or_default();
    let time = goodput.time();
    [
        optional(goodput.ettr),
        goodput.goodput.to_string(),
        goodput.interruptions().to_string(),
        goodput.tally.all.failed_jobs.to_string(),
        time.lost.as_hours_f64().to_string(),
        time.writing.as_hours_f64().to_string(),
        time.restarting.as_hours_f64().to_string(),
        optional(time.slowdown_factor()),
        optional(goodput.energy_kwh),
        trial.stopped.map(stop_key).unwrap_or_default().to_owned(),
    ]
}

const fn stop_key(stopped: Stopped) -> &'static str {
    match stopped {
        Stopped::Until => "stop_time",
        Stopped::NoProgress { .. } => "no_progress",
        Stopped::TooFewNodes { .. } => "too_few_nodes",
        Stopped::TooManyFailures { .. } => "too_many_failures",
        _ => "blocked",
    }
}

/// The settings, the totals, and tables by cause, job size and placement.
pub(crate) fn page(
    conditions: &Conditions,
    goodput: &Goodput,
    stopped: Option<Stopped>,
    fleet: &Fleet,
    price: Option<Price>,
) -> String {
    let mut sections = vec![super::table(
        &[settings(conditions), totals(conditions, goodput, stopped, fleet, price)].concat(),
    )];
    let (tally, units) = (&goodput.tally, units(fleet));
    let ettr = |group: &AttemptGroup| group.time.ettr().map_or("-".to_owned(), |ettr| format!("{ettr:.3}"));
    if conditions.reliability.has_failures() {
        let row = |(size, group): (&u64, &AttemptGroup)| {
            let mean = group.mean_time_to_failure().map_or("-".to_owned(), |mean| mean.to_string());
            vec![sizes(*size), grouped(group.interruptions), grouped(group.failed_jobs), mean, ettr(group)]
        };
        let heading = [units, "interruptions", "failed jobs", "mean time to failure", "ETTR"];
        sections.extend(columns(&heading, tally.by_size.iter().map(row)));
    }
    let mut causes: Vec<_> = tally.causes.iter().collect();
    causes.sort_by_key(|(_, count)| std::cmp::Reverse(**count));
    let causes = causes.into_iter().map(|(cause, count)| vec![cause.label().to_owned(), grouped(*count)]);
    sections.extend(columns(&["cause", "interruptions"], causes));
    let row = |(tier, group): (&Tier, &AttemptGroup)| {
        let slowdown = group.time.slowdown_factor().map_or("-".to_owned(), |factor| percent(factor - 1.0));
        vec![spread(*tier).to_owned(), grouped(group.attempts), slowdown]
    };
    sections.extend(columns(&["placement", "attempts", "slower by"], tally.by_placement.iter().map(row)));
    sections.join("\n\n")
}

fn units(fleet: &Fleet) -> &'static str {
    if Resource::main(&fleet.capacity()) == Resource::Gpus { "GPUs per job" } else { "CPUs per job" }
}

fn settings(conditions: &Conditions) -> Vec<(&'static str, String)> {
    let reliability = &conditions.reliability;
    let mut rows = Vec::new();
    if let Some(hardware) = &conditions.hardware {
        rows.push(("hardware", format!("{}; profiles: {}", hardware.title, conditions.profiles)));
    }
    if reliability.has_failures() {
        rows.push(("failures", failures(reliability, conditions.seed)));
        rows.push(("repair time", repair(reliability)));
    }
    if reliability.spares > 0 {
        rows.push(("hot spares", counted(reliability.spares, "node")));
    }
    if !reliability.is_off() {
        let every = |interval| format!("every {interval}, {} to write", length(reliability.checkpoint_write));
        rows.push(("checkpoints", reliability.checkpoint.map_or("none".to_owned(), every)));
        rows.push(("restart time", length(reliability.restart)));
    }
    rows
}

fn length(time: SimDuration) -> String {
    if time.is_zero() { "0 s".to_owned() } else { time.to_string() }
}

fn failures(reliability: &Reliability, seed: u64) -> String {
    if !reliability.fault_trace.is_empty() {
        return counted(reliability.fault_trace.len(), "recorded fault");
    }
    let mut text = format!("{} per 1,000 node-days, seed {seed}", reliability.failure_rate);
    if reliability.lemon_share > 0.0 {
        let (share, factor) = (percent(reliability.lemon_share), reliability.lemon_factor);
        text += &format!("; {share} of the nodes fail {factor} times as often");
    }
    text
}

fn repair(reliability: &Reliability) -> String {
    match reliability.repair {
        Repair::Fixed(time) if time.is_zero() => "0 s (failed nodes are replaced immediately)".to_owned(),
        Repair::Fixed(time) => time.to_string(),
        Repair::Median(median) => {
            format!("median {}, mean {}", length(median), length(reliability.repair.mean()))
        }
        _ if reliability.fault_trace.is_empty() => {
            format!("typical (median 20 h, mean {})", reliability.repair.mean())
        }
        _ => "as recorded".to_owned(),
    }
}

fn totals(
    conditions: &Conditions,
    goodput: &Goodput,
    stopped: Option<Stopped>,
    fleet: &Fleet,
    price: Option<Price>,
) -> Vec<(&'static str, String)> {
    let (time, tally) = (goodput.time(), &goodput.tally);
    let mut rows: Vec<_> = stopped.iter().map(|stopped| ("stopped early", stopped.to_string())).collect();
    rows.extend(goodput.ettr.map(|ettr| ("ETTR", format!("{ettr:.3} (productive time / running time)"))));
    rows.push(("goodput", format!("{} (useful work / capacity)", percent(goodput.goodput))));
    if conditions.reliability.has_failures() {
        let failures = counted(tally.node_failures, "node failure");
        rows.push(("interruptions", format!("{} (from {failures})", goodput.interruptions())));
    }
    rows.push(("failed jobs", tally.all.failed_jobs.to_string()));
    let allocated = time.total().as_hours_f64();
    rows.push(("allocated", with_cost(&format!("{allocated:.1} {}", unit(fleet)), allocated, price)));
    let parts = [
        ("  useful work", time.useful),
        ("  slowdown", time.slowdown),
        ("  checkpoint writes", time.writing),
        ("  restarts", time.restarting),
        ("  lost work", time.lost),
    ];
    for (label, own) in parts.into_iter().filter(|(_, own)| own.as_micros() > 0) {
        rows.push((label, part(own, time.total(), price)));
    }
    let energy =
        |kwh: f64| format!("{} kWh (estimated, without network or cooling)", grouped(kwh.round() as u64));
    rows.extend(goodput.energy_kwh.map(|kwh| ("energy", energy(kwh))));
    rows
}

/// The smallest job size in the group whose largest is `most`.
const fn least(most: u64) -> u64 {
    if most == 0 { 0 } else { most / 2 + 1 }
}

fn sizes(most: u64) -> String {
    if least(most) == most { grouped(most) } else { format!("{} to {}", grouped(least(most)), grouped(most)) }
}

const fn spread(tier: Tier) -> &'static str {
    match tier {
        Tier::Domain => "one NVLink domain",
        Tier::Node => "one node",
        Tier::Rack => "one rack",
        Tier::Switch => "racks under one switch",
        Tier::Fleet => "across switches",
    }
}

/// A table whose first column is aligned left and the others right. `None` without rows.
fn columns(heading: &[&str], rows: impl Iterator<Item = Vec<String>>) -> Option<String> {
    let heading = heading.iter().map(|name| (*name).to_owned()).collect();
    let rows: Vec<Vec<String>> = std::iter::once(heading).chain(rows).collect();
    (rows.len() > 1).then(|| aligned(&rows))
}

/// The settings without the rows of a fault trace, which would dwarf the results.
fn settings_json(conditions: &Conditions) -> Value {
    let mut reliability = conditions.reliability.clone();
    let recorded_faults = std::mem::take(&mut reliability.fault_trace).len();
    json!({
        "hardware": conditions.hardware,
        "profiles": conditions.profiles,
        "reliability": reliability,
        "recorded_faults": recorded_faults,
        "failure_seed": conditions.seed,
        "stop_after_s": conditions.until.map(switchyard_model::SimTime::as_secs_f64),
    })
}

/// The extra keys of `replay --json` with hardware, failures or checkpoints.
pub(crate) fn json(
    conditions: &Conditions,
    goodput: &Goodput,
    stopped: Option<Stopped>,
    price: Option<Price>,
) -> Value {
    let (time, tally) = (goodput.time(), &goodput.tally);
    let by_size = tally.by_size.iter().map(|(most, group)| {
        json!({
            "min_size": least(*most),
            "max_size": most,
            "attempts": group.attempts,
            "interruptions": group.interruptions,
            "failed_jobs": group.failed_jobs,
            "mean_time_to_failure_s": group.mean_time_to_failure().map(SimDuration::as_secs_f64),
            "ettr": group.time.ettr(),
        })
    });
    let by_placement = tally.by_placement.iter().map(|(tier, group)| {
        json!({ "tier": tier.name(), "attempts": group.attempts, "placement_slowdown": group.time.slowdown_factor() })
    });
    let hours = time.parts().map(|(key, part)| (key.to_owned(), part.as_hours_f64().into()));
    let mut keys = json!({
        "conditions": settings_json(conditions),
        "stopped": stopped.map(|stopped| json!({ "reason": stop_key(stopped), "message": stopped.to_string() })),
        "ettr": goodput.ettr,
        "goodput": goodput.goodput,
        "interruptions": goodput.interruptions(),
        "interruptions_by_cause": tally.causes,
        "node_failures": tally.node_failures,
        "failed_jobs": tally.all.failed_jobs,
        "lost_gpu_hours": time.lost.as_hours_f64(),
        "allocated_hours": Map::from_iter(hours),
        "placement_slowdown": time.slowdown_factor(),
        "energy_kwh_estimate": goodput.energy_kwh,
        "by_job_size": by_size.collect::<Vec<_>>(),
        "by_placement": by_placement.collect::<Vec<_>>(),
    });
    if let Some(price) = price {
        let costs = time.parts().map(|(key, part)| (key.to_owned(), price.cost(part.as_hours_f64()).into()));
        keys["allocated_usd"] = Map::from_iter(costs).into();
    }
    keys
}
