//! The jobs that a fault interrupted, and the work that they lost.

use std::collections::{BTreeMap, BTreeSet};

use switchyard_actions::words::{counted, grouped, span, unit, units_of};
use switchyard_model::{CollectTree, JobId, NodeId, SharedSort, SimDuration, SimTime, with_cost};
use switchyard_sim::{JobState, World};

use super::caption::Tone;
use crate::cost::{Cost, CostChart};

/// A job that was running on a node when that node failed or was cut off.
#[derive(Clone, Debug)]
pub(super) struct Victim {
    pub job: JobId,
    pub nodes: Vec<NodeId>,
    /// GPUs, or CPUs on a cluster without GPUs.
    pub units: u32,
    pub started: SimTime,
    /// When the first of its nodes failed.
    pub hit: SimTime,
    /// When it went back to the queue, if it has.
    pub requeued: Option<SimTime>,
    /// When it started again, if it has.
    pub restarted: Option<SimTime>,
    /// What the ledger counts as lost in the attempts that these faults ended.
    pub lost_hours: f64,
}

impl Victim {
    fn ran(&self) -> Option<SimDuration> {
        self.requeued.map(|at| at.since(self.started))
    }

    pub(super) fn is_pending(&self, world: &World) -> bool {
        world.cluster_state().job(self.job).is_some_and(|record| record.state == JobState::Pending)
    }
}

/// The same as [`victims_of_each`] for nodes that all failed at `at`.
pub(super) fn victims(world: &World, nodes: &BTreeSet<NodeId>, at: SimTime) -> (Vec<Victim>, u64) {
    victims_of_each(world, &nodes.iter().map(|node| (*node, at)).collect_tree())
}

/// The jobs that were on these nodes when each failed, the largest first. Jobs that ended without being requeued, such as at
/// their time limit, are only counted.
pub(super) fn victims_of_each(world: &World, faults: &BTreeMap<NodeId, SimTime>) -> (Vec<Victim>, u64) {
    let (mut found, mut ended) = (Vec::<Victim>::new(), 0);
    let (Some(first), Some(last)) = (faults.values().min(), faults.values().max()) else {
        return (found, ended);
    };
    let attempts = world.attempts();
    let running_then = attempts.since(*first).into_iter().filter_map(|place| attempts.get(place));
    for attempt in running_then.take_while(|attempt| attempt.from <= *last) {
        let Some(record) = world.cluster_state().job(attempt.job) else {
            debug_assert!(false, "job {} has an attempt but no record", attempt.job);
            continue;
        };
        if world.is_model_replica(attempt.job) {
            // It has no work to lose.
            continue;
        }
        let placement = attempt.lost.as_deref().unwrap_or(&record.placement);
        let was_running =
            |at: &SimTime| attempt.from <= *at && attempt.until.is_none_or(|until| until >= *at);
        let hits = placement.nodes().filter_map(|node| faults.get(&node).copied()).filter(was_running);
        let Some(hit) = hits.min() else { continue };
        if attempt.until.is_some() && attempt.lost.is_none() {
            ended += 1;
            continue;
        }
        // A job that was hit again after its restart counts once.
        let earlier: f64 =
            found.extract_if(.., |victim| victim.job == attempt.job).map(|victim| victim.lost_hours).sum();
        found.push(Victim {
            job: attempt.job,
            nodes: placement.nodes().collect(),
            units: units_of(world.fleet(), &placement.total()),
            started: attempt.from,
            hit,
            requeued: attempt.until,
            restarted: (record.attempt > attempt.number).then_some(record.started_at),
            lost_hours: earlier + world.lost_in_attempt(attempt.job, attempt.number).as_hours_f64(),
        });
    }
    found.shared_sort_by_key(|victim| std::cmp::Reverse(victim.units));
    (found, ended)
}

/// What these jobs had lost by `at`. Until a job is requeued, that is the time since the fault. Then the ledger adds its unsaved work.
fn lost_hours(victims: &[Victim], at: SimTime) -> f64 {
    let lost = |victim: &Victim| match victim.requeued {
        Some(requeued) if requeued <= at => victim.lost_hours,
        _ => unit_hours(victim.units, at.since(victim.hit)),
    };
    victims.iter().map(lost).sum()
}

fn unit_hours(units: u32, time: SimDuration) -> f64 {
    f64::from(units) * time.as_secs_f64() / 3_600.0
}

/// The chart of a total that began to grow at `since`.
fn chart(world: &World, since: SimTime, total: impl Fn(SimTime) -> f64) -> Option<CostChart> {
    const STEPS: u64 = 60;
    let times = (0..=STEPS)
        .map(|step| since + SimDuration::from_micros(world.now().since(since).as_micros() * step / STEPS));
    CostChart::total(&times.map(|at| (at, total(at))).collect::<Vec<_>>())
}

/// The cost of nodes that have each been unavailable since the given time, when no job lost any work.
pub(super) fn lost_capacity(world: &World, faults: &BTreeMap<NodeId, SimTime>) -> Option<Cost> {
    let fleet = world.fleet();
    let size = |node: &NodeId| fleet.node(*node).map_or(0, |node| units_of(fleet, &node.capacity));
    let total = |until: SimTime| {
        faults.iter().map(|(node, at)| unit_hours(size(node), until.since(*at))).sum::<f64>()
    };
    let (units, lost) = (faults.keys().map(size).sum::<u32>(), total(world.now()));
    let time = SimDuration::from_secs_f64(lost * 3_600.0 / f64::from(units.max(1)))?;
    Some(Cost {
        label: "Lost capacity",
        value: hours(lost),
        unit: hours_unit(world, lost),
        detail: format!("{} × {}", counted(units.into(), unit(fleet)), exact_minutes(time)),
        about: "The time for which these nodes have been unable to start jobs.",
        tone: Tone::Bad,
        chart: chart(world, *faults.values().min()?, total),
    })
}

/// `9.1`, or `554` where a decimal would say nothing.
pub(crate) fn hours(amount: f64) -> String {
    if amount < 100.0 { format!("{amount:.1}") } else { grouped(amount.round() as u64) }
}

/// `9.1 GPU-hours`.
pub(super) fn lost_work(world: &World, victims: &[Victim]) -> String {
    let lost = lost_hours(victims, world.now());
    format!("{} {}", hours(lost), hours_unit(world, lost))
}

/// What follows this many hours of the cluster's main resource: `GPU-hours`, or `GPU-hours ($27.30)` with a price.
pub(crate) fn hours_unit(world: &World, hours: f64) -> String {
    with_cost(&format!("{}-hours", unit(world.fleet())), hours, world.price())
}

/// Tenths of a minute, so that a reader who multiplies gets the GPU-hours that are shown.
fn exact_minutes(duration: SimDuration) -> String {
    match duration.as_secs_f64() / 60.0 {
        minutes if (1.0..60.0).contains(&minutes) => {
            format!("{} min", format!("{minutes:.1}").trim_end_matches(".0"))
        }
        _ => whole_minutes(duration),
    }
}

/// Whether an interrupted job resumes from a checkpoint instead of starting over.
pub(crate) fn has_checkpoints(world: &World) -> bool {
    world.reliability().is_some_and(|reliability| reliability.checkpoint.is_some())
}

/// The work that these jobs have lost so far.
pub(super) fn cost(world: &World, victims: &[Victim]) -> Option<Cost> {
    let unit = unit(world.fleet());
    let requeued: Vec<&Victim> = victims.iter().filter(|victim| victim.requeued.is_some()).collect();
    let lost = lost_hours(victims, world.now());
    let detail = match requeued[..] {
        [] => {
            let units: u64 = victims.iter().map(|victim| u64::from(victim.units)).sum();
            let time = SimDuration::from_secs_f64(lost * 3_600.0 / units.max(1) as f64)?;
            format!("{} × {} so far", counted(units, unit), exact_minutes(time))
        }
        _ if requeued.len() < victims.len() => format!("{} so far", counted(victims.len() as u64, "job")),
        [only] if has_checkpoints(world) => {
            let each = SimDuration::from_secs_f64(lost * 3_600.0 / f64::from(only.units.max(1)))?;
            format!("{} × {} not yet saved", counted(only.units.into(), unit), exact_minutes(each))
        }
        _ if has_checkpoints(world) => "Work not saved by a checkpoint".to_owned(),
        [only] => {
            let ran = only.ran()?;
            let this_attempt = f64::from(only.units) * ran.as_secs_f64() / 3_600.0;
            if lost > this_attempt + 0.05 {
                format!("All interrupted runs of {}", world.names().job_phrase(only.job))
            } else {
                format!("{} × {}, no checkpoint", counted(only.units.into(), unit), exact_minutes(ran))
            }
        }
        _ => format!("{}, no checkpoints", counted(requeued.len() as u64, "job")),
    };
    Some(Cost {
        label: "Lost work",
        value: hours(lost),
        unit: hours_unit(world, lost),
        detail,
        about: "The time that the affected jobs spent stuck. Once they are requeued, it also includes their work since the last checkpoint. Without checkpoints, all of their work is lost.",
        tone: Tone::Bad,
        chart: chart(world, victims.iter().map(|victim| victim.hit).min()?, |at| lost_hours(victims, at)),
    })
}

pub(crate) fn whole_minutes(duration: SimDuration) -> String {
    let secs = duration.as_secs_f64();
    span(SimDuration::from_secs(if secs < 60.0 { secs.round() } else { (secs / 60.0).round() * 60.0 } as u64))
}
