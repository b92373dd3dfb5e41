//! Captions about a change of scheduling policy, and about how the run compares with its baseline.

use switchyard_actions::kubernetes;
use switchyard_actions::policy::policy_title;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, grouped, shape, unit, units_of};
use switchyard_controls::intent::{Intent, ScriptIntent};
use switchyard_model::{JobId, Shape};
use switchyard_sim::{Command, World};

use super::caption::{Caption, Focus, Note, Offer, Tone, Topic};
use super::losses::{hours, hours_unit};
use crate::cost::Cost;
use crate::situation::{LEAST_HOURS, Situation};

/// Says which job holds up the queue, and what it needs. The counts are in the strip and the charts.
pub(super) fn blocked(world: &World, now: &Situation) -> Option<Caption> {
    let gap = now.gap.as_ref()?;
    let (fleet, first) = (world.fleet(), world.cluster_state().job(gap.reservation.job)?);
    let (name, unit) = (world.names().job_phrase(first.spec.id), unit(fleet));
    let whole = units_of(fleet, &fleet.node(*gap.reservation.nodes.first()?)?.capacity);
    let need = match first.spec.shape {
        Shape::Nodes { nodes: 1, per_node } if units_of(fleet, &per_node) == whole => {
            "a whole node".to_owned()
        }
        Shape::Nodes { nodes, per_node } if units_of(fleet, &per_node) == whole => {
            counted(nodes.into(), "whole node")
        }
        Shape::Nodes { nodes: 1, per_node } if units_of(fleet, &per_node) > 0 => {
            format!("{} on one node", counted(units_of(fleet, &per_node).into(), unit))
        }
        ref other => shape(other),
    };
    let (title, others) = match gap.jobs.is_empty() {
        true => (format!("Backfill is off, so no job may pass {name}."), "No job behind it would fit now."),
        false => (format!("{unit}s sit idle, because no job may pass {name}."), "Later jobs would fit now."),
    };
    let comparison = now.comparison.as_ref().filter(|comparison| comparison.shows_a_difference());
    let cost = comparison.map(|comparison| wait_added(comparison.baseline.difference.extra_wait_hours()));
    Some(Caption::new(Topic::Setting, title, format!("It needs {need}. {others}")).costing(cost))
}

pub(super) fn backfilled(world: &World, now: &Situation, job: JobId) -> Option<Caption> {
    let (reservation, names) = (&now.gap.as_ref()?.reservation, world.names());
    let name = names.job_title(job);
    let title = format!("{name} skipped ahead to use idle {}s.", unit(world.fleet()));
    let body = format!("That won't delay {}'s reservation.", names.job_phrase(reservation.job));
    let first = format!("{} is first in the queue", names.job_title(reservation.job));
    let notes = vec![
        Note::at(Thing::Job(job), Tone::Good, format!("{name} skipped ahead")),
        Note::at(Thing::Job(reservation.job), Tone::Plain, first),
    ];
    let focus = Focus { subjects: vec![Thing::Job(job)], notes, spotlight: Some(job), ..Focus::default() };
    Some(Caption::new(Topic::Backfilled(job), title, body).pointing(focus))
}

pub(super) fn work_gained(world: &World, gained: f64) -> Cost {
    let is_behind = gained <= -LEAST_HOURS;
    Cost {
        label: if is_behind { "Less work done with backfill" } else { "Work gained by backfill" },
        value: hours(gained.abs()),
        unit: hours_unit(world, gained.abs()),
        detail: "Since you turned it on".to_owned(),
        about: "The work that jobs have done since the two runs diverged, compared with the other run.",
        tone: if is_behind { Tone::Bad } else { Tone::Plain },
    }
}

pub(crate) fn wait_added(extra: f64) -> Cost {
    let is_saved = 60.0 * extra <= -0.5;
    let (value, unit) = if extra.abs() < 1.0 {
        (format!("{:.0}", 60.0 * extra.abs()), "minutes")
    } else {
        (hours(extra.abs()), "hours")
    };
    Cost {
        label: if is_saved { "Wait time saved" } else { "Extra wait time" },
        unit: if (0.5..1.5).contains(&(60.0 * extra.abs())) { "minute" } else { unit }.to_owned(),
        value,
        detail: "Summed over all jobs".to_owned(),
        about: "The total time that jobs have spent pending since the two runs diverged, compared with the other run.",
        tone: match 60.0 * extra {
            _ if is_saved => Tone::Good,
            ..0.5 => Tone::Plain,
            _ => Tone::Bad,
        },
    }
}

pub(super) fn backfill_set(world: &World, on: bool) -> Caption {
    let (title, body) = if on {
        (
            "Backfill is on, so small jobs can skip ahead.",
            "They fill gaps while the first job waits for room.".to_owned(),
        )
    } else {
        (
            "Backfill is off, so jobs start strictly in order.",
            format!("Small jobs can't skip ahead, even when {}s sit idle.", unit(world.fleet())),
        )
    };
    Caption::new(Topic::Setting, title, body)
}

pub(super) fn policy_set(world: &World, name: &str) -> Caption {
    if !kubernetes::is_in_force(world) || world.policy().discipline.queue_kind().is_some() {
        let meaning = switchyard_actions::policy::PolicyView::of(world).meaning;
        return Caption::new(Topic::Setting, format!("The policy is now {}.", policy_title(name)), meaning);
    }
    let (title, body) = if name == kubernetes::PACKING {
        (
            "Kubernetes now packs pods onto as few nodes as it can.",
            "That keeps whole nodes free for large jobs.",
        )
    } else {
        (
            "Kubernetes now places jobs one pod at a time.",
            "Nothing is reserved, so a large job can hold GPUs while it waits for the rest.",
        )
    };
    Caption::new(Topic::Setting, title, body)
}

pub(super) fn script_set() -> Caption {
    let offers = vec![Offer::new("Edit the script", Intent::Script(ScriptIntent::Edit))];
    let body = "Running jobs keep their nodes, and the script decides about the pending ones.";
    Caption { offers, ..Caption::new(Topic::Setting, "Your script now schedules the cluster.", body) }
}

/// The difference that the last action has made. Failed jobs matter more than pending ones: a broken GPU
/// keeps the queue short by killing whatever lands on it.
pub(super) fn compared(world: &World, now: &Situation) -> Option<Caption> {
    let view = &now.comparison.as_ref()?.baseline;
    let [shown, other] = view.courses();
    if shown.failed == other.failed {
        let wait = wait_added(view.difference.extra_wait_hours());
        let amount = match wait.tone {
            Tone::Bad => "longer than",
            Tone::Good => "less than",
            _ => "about as long as",
        };
        let title = format!("Jobs have waited {amount} {}.", view.label);
        let body = match now.action.last()?.command {
            Command::SetBackfill(on) if on == world.setting().backfill => backfill_set(world, on).body,
            _ => "The two runs differ only in what you changed.".to_owned(),
        };
        let cost = stranded(world).unwrap_or(wait);
        return Some(Caption::new(Topic::Compared, title, body).costing(Some(cost)));
    }
    let amount = if shown.failed > other.failed { "More" } else { "Fewer" };
    let title = format!("{amount} jobs have failed than {}.", view.label);
    let failures = Cost {
        label: if shown.failed > other.failed { "Extra failed jobs" } else { "Failures prevented" },
        value: grouped(shown.failed.abs_diff(other.failed)),
        unit: String::new(),
        detail: format!("Compared with the run {}", view.label),
        about: "The difference in the number of failed jobs. When a job fails, the queue gets shorter, but the job's work is lost.",
        tone: if shown.failed > other.failed { Tone::Bad } else { Tone::Good },
    };
    let body = "A failed job leaves the queue, but its work is lost.";
    Some(Caption::new(Topic::Compared, title, body).costing(Some(failures)))
}

/// What partially scheduled jobs have held idle under Kubernetes.
pub(super) fn stranded(world: &World) -> Option<Cost> {
    let (stranded, unit) = (world.stranded(), unit(world.fleet()));
    let time = world.ledger().stranded.as_hours_f64();
    (time >= LEAST_HOURS && kubernetes::is_in_force(world)).then(|| Cost {
        label: "Allocated but idle",
        value: hours(time),
        unit: hours_unit(world, time),
        detail: format!("{} held right now", counted(stranded.units.into(), unit)),
        about: "A pod holds its GPUs once it is bound, but its job does no work until all of its pods are bound.",
        tone: Tone::Bad,
    })
}
