//! What faults have cost, in words and as a metric.

use std::collections::BTreeSet;

use switchyard_actions::words::{counted, grouped, span, unit, units_of};
use switchyard_model::{NodeId, SimDuration, with_cost};
use switchyard_sim::World;

use super::caption::Tone;
use crate::cost::Cost;
use crate::situation::{Damage, Nodes};

/// The work that all interrupted jobs have lost in this run, if there are any.
pub(super) fn lost_work(world: &World, damage: &Damage) -> Option<Cost> {
    let total =
        damage.lost.iter().chain(&damage.restarts).map(|waste| waste.hours).reduce(|sum, more| sum + more)?;
    let detail = match &damage.lost[..] {
        _ if !damage.restarts.is_empty() => {
            format!(
                "Including {} spent restarting",
                hours(damage.restarts.iter().map(|waste| waste.hours).sum())
            )
        }
        [only] => format!(
            "{} × {}{}",
            counted(only.units.into(), unit(world.fleet())),
            exact_minutes(only.length()),
            if has_checkpoints(world) { " not saved" } else { ", no checkpoint" }
        ),
        all if all.len() == damage.jobs => format!("{} interrupted", counted(damage.jobs as u64, "job")),
        all => {
            format!("{} of {}", counted(all.len() as u64, "interruption"), counted(damage.jobs as u64, "job"))
        }
    };
    Some(Cost {
        label: "Lost work",
        value: hours(total),
        unit: hours_unit(world, total),
        detail,
        about: "What faults have cost in this run: the work since each job's last checkpoint, the time that it was stuck, and its restart. Without checkpoints, a job loses all of its work.",
        tone: Tone::Bad,
    })
}

pub(super) fn unavailable(world: &World, nodes: &Nodes) -> Cost {
    let count = grouped((nodes.down.len() + nodes.cut_off.len()) as u64);
    Cost {
        label: "Unavailable",
        value: grouped(units_on(world, &nodes.down) + units_on(world, &nodes.cut_off)),
        unit: format!("of {}", counted(world.units().into(), unit(world.fleet()))),
        detail: format!("On {count} of {}", counted(world.agents().len() as u64, "node")),
        about: "No job can start on a node that is down or cut off from the leader.",
        tone: Tone::Bad,
    }
}

pub(super) fn units_on(world: &World, nodes: &BTreeSet<NodeId>) -> u64 {
    let nodes = nodes.iter().filter_map(|node| world.fleet().node(*node));
    nodes.map(|node| u64::from(units_of(world.fleet(), &node.capacity))).sum()
}

/// `9.1`, or `554` where a decimal would say nothing.
pub(crate) fn hours(amount: f64) -> String {
    if amount < 100.0 { format!("{amount:.1}") } else { grouped(amount.round() as u64) }
}

/// `9.1 GPU-hours`.
pub(crate) fn gpu_hours(world: &World, amount: f64) -> String {
    format!("{} {}", hours(amount), hours_unit(world, amount))
}

/// What follows this many hours of the cluster's main resource: `GPU-hours`, or `GPU-hours ($27.30)` with a price.
pub(crate) fn hours_unit(world: &World, hours: f64) -> String {
    with_cost(&format!("{}-hours", unit(world.fleet())), hours, world.price())
}

/// Formats a duration to tenths of a minute, so that a reader who multiplies gets the GPU-hours that are shown.
fn exact_minutes(duration: SimDuration) -> String {
    match duration.as_secs_f64() / 60.0 {
        minutes if (1.0..60.0).contains(&minutes) => {
            format!("{} min", (10.0 * minutes).round() / 10.0)
        }
        _ => whole_minutes(duration),
    }
}

/// Whether an interrupted job resumes from a checkpoint instead of starting over.
pub(crate) fn has_checkpoints(world: &World) -> bool {
    world.reliability().is_some_and(|reliability| reliability.checkpoint.is_some())
}

pub(crate) fn whole_minutes(duration: SimDuration) -> String {
    let secs = duration.as_secs_f64();
    span(SimDuration::from_secs(if secs < 60.0 { secs.round() } else { (secs / 60.0).round() * 60.0 } as u64))
}
