//! Limits on what a link may request. Opening a link takes only one click, so they are tighter than the
//! limits for files.
//!
//! They bound the work that can't be split across frames. Old links must keep working, so a limit may be
//! raised but never lowered.

use switchyard_actions::fragment::LAST_MOMENT;
use switchyard_controls::intent::Intent;
use switchyard_lessons::lab::{Lab, Move};
use switchyard_settings::cluster_plan::DEFAULT_NODES;
use switchyard_sim::{Command, End, Environment, LinkParameter, Scenario, WorkloadSource};
use switchyard_workload::{Recipe, fleet_for};

use super::LinkError::{self, Limit};
use super::{Base, Link};

pub(super) const TOO_LONG: LinkError = Limit("more than 32,000 characters");
pub(super) const MOST_INFLATED: usize = 256 * 1024;
pub(super) const TOO_LARGE: LinkError = Limit("more than 256 KiB of data");
/// The shortest and the longest node timeout, in seconds.
pub const LEASES: std::ops::RangeInclusive<u64> = 11..=86_400;
pub(super) const MOST_NODES: u64 = 2_048;
pub(super) const MOST_SELECTED: usize = 256;

fn require(holds: bool, otherwise: &'static str) -> Result<(), LinkError> {
    if holds { Ok(()) } else { Err(Limit(otherwise)) }
}

pub(super) fn check(link: &Link) -> Result<(), LinkError> {
    let mut commands: Vec<&Command> =
        link.acts.iter().flat_map(|acts| acts.iter()).map(|act| &act.command).collect();
    commands.extend(
        link.path.iter().filter_map(|one| if let Move::Act(act) = one { Some(&act.command) } else { None }),
    );
    require(link.path.len() <= 1_000, "more than 1,000 moves in a lab")?;
    let nodes = match &link.origin.base {
        Base::Yard(nodes) => u64::from(*nodes),
        Base::Plan(planned) if planned.files.is_empty() => {
            planned.plan.spec.nodes.unwrap_or(DEFAULT_NODES).into()
        }
        // The only built-in lab with more than 256 nodes.
        Base::Lab(name) if &**name == "scale" => MOST_NODES,
        Base::Lab(_) | Base::Incident(_) | Base::Scene => 256,
        Base::Plan(_) | Base::Trace(..) => MOST_NODES,
        Base::Scenario(scenario) => check_scenario(scenario, &mut commands)?,
        Base::LabFile(lab) => check_lab(lab, &mut commands)?,
    };
    require(link.forecast.changes.len() <= 100, "more than 100 changes to a forecast")?;
    check_commands(&commands, nodes)
}

fn check_commands(commands: &[&Command], nodes: u64) -> Result<(), LinkError> {
    require(commands.len() <= 2_000, "more than 2,000 interventions")?;
    let (mut cuts, mut models, mut rates) = (0, 0, 0);
    for command in commands {
        match command {
            Command::CutLink(on) => {
                let is_all = (on.from, on.to) == (End::Everyone, End::Everyone);
                require(
                    !is_all || nodes <= 256,
                    "disconnecting every network link in a cluster of more than 256 nodes",
                )?;
                cuts += 1;
            }
            Command::Partition(_) | Command::Mute(_) => cuts += 1,
            Command::SetArrivalRate(_) => rates += 1,
            Command::SetLimits(_) => models += 1,
            // With zero latency, an endless chain of replies would stop the clock.
            Command::Weather { set, .. } => {
                require(set.get(&LinkParameter::LatencyMicros) != Some(&0), "a network with zero latency")?;
            }
            _ => {}
        }
    }
    require(cuts * nodes <= 32 * MOST_NODES && cuts <= 200, "this many network partitions")?;
    require(rates <= 300, "more than 300 changes to the load")?;
    require(models <= 100, "more than 100 changes to the time limit model")
}

/// The node count of a generator's default cluster, which doesn't depend on its jobs.
fn derived_nodes(generator: &str) -> Option<u32> {
    let workload = Recipe::new(generator.parse().ok()?, 1, 0).generate(None).ok()?;
    Some(fleet_for(&workload).classes.iter().map(|class| class.count).sum())
}

/// Checks a scenario against the limits, adds its commands to `commands`, and returns its node count.
fn check_scenario<'a>(scenario: &'a Scenario, commands: &mut Vec<&'a Command>) -> Result<u64, LinkError> {
    commands.extend(scenario.interventions.iter().map(|act| &act.command));
    let listed = scenario.workload.listed();
    let (jobs, widest) = match &scenario.workload {
        WorkloadSource::Generate { name, jobs, .. } if scenario.fleet.is_none() => {
            (*jobs as usize, derived_nodes(name).unwrap_or(0))
        }
        WorkloadSource::Generate { jobs, .. } => (*jobs as usize, 0),
        _ => (listed.len(), listed.iter().map(|job| job.nodes).max().unwrap_or(0)),
    };
    let Environment { site, initial, .. } = &scenario.environment;
    let entries = site.partitions.len() + site.qos.len() + site.associations.len() + site.reservations.len();
    require(entries <= 200, "a site with more than 200 entries")?;
    require(
        initial.as_ref().is_none_or(|initial| initial.at <= LAST_MOMENT),
        "an initial state more than ten years into the run",
    )?;
    require(jobs <= 5_000, "a scenario with more than 5,000 jobs")?;
    let classes = || scenario.fleet.iter().flat_map(|fleet| &fleet.classes);
    let nodes = classes().map(|class| u64::from(class.count)).sum::<u64>().max(widest.into());
    require(nodes <= MOST_NODES, "more than 2,048 nodes")?;
    // Each node stores a copy of its class name.
    require(classes().all(|class| class.name.len() <= 64), "node class names longer than 64 bytes")?;
    let failures = scenario.reliability.as_ref().map_or(0.0, |settings| {
        settings.failure_rate * (1.0 + settings.lemon_share * (settings.lemon_factor - 1.0))
    });
    require(failures * nodes as f64 <= 1_000.0 * MOST_NODES as f64, "more than 2,048 node failures a day")?;
    let timing = &scenario.timing;
    require(timing.latency_micros > 0, "a network with zero latency")?;
    let timers = [timing.tick_micros, timing.client_retry_micros, timing.accounting_retry_micros];
    require(timers.iter().all(|micros| *micros >= 10_000), "ticks or retries less than 10 ms apart")?;
    require(timing.report_micros >= nodes.max(10) * 1_000, "more than 1,000 node heartbeats per second")?;
    Ok(nodes)
}

fn check_lab<'a>(lab: &'a Lab, commands: &mut Vec<&'a Command>) -> Result<u64, LinkError> {
    let is_small = lab.step_ids().len() <= 200 && lab.intents().count() <= 500 && lab.job_lines() <= 2_001;
    require(is_small, "a lab with more than 200 steps, 500 intents or 2,000 jobs")?;
    let jumps = lab.intents().filter(|intent| matches!(intent, Intent::RunTo(_)));
    require(jumps.count() <= 10, "a lab with more than 10 run_to intents")?;
    commands.extend(
        lab.intents()
            .filter_map(|intent| if let Intent::Do(command) = intent { Some(command) } else { None }),
    );
    check_scenario(&lab.scenario, commands)
}
