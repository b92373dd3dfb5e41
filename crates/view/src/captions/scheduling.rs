//! Captions about a change of scheduling policy, and about how the run compares with its baseline.

use switchyard_actions::baseline::{BaselineView, Point};
use switchyard_actions::intent::{Intent, ScriptIntent};
use switchyard_actions::kubernetes;
use switchyard_actions::policy::policy_title;
use switchyard_actions::words::{capitalised, counted, grouped, unit};
use switchyard_model::{JobId, SimTime};
use switchyard_sim::World;

use super::caption::{Caption, Focus, Offer, Tone, Topic};
use super::losses::{hours, hours_unit};
use crate::backfill_gap::last_backfilled;
use crate::cost::{Cost, CostChart};
use crate::layout::lane::lane_blocks;
use crate::scene_state::SceneState;

/// A smaller difference in total wait time is the jitter of messages, not another schedule.
const LEAST_HOURS: f64 = 0.05;

/// Backfill was just turned on or off. The time strip shows the gap that it fills.
pub(super) fn backfill(world: &World, on: bool, baseline: Option<&BaselineView>) -> Caption {
    let skips = || {
        let (job, reservation) = on.then(|| last_backfilled(world))??;
        let title = format!(
            "{} skips the queue because it fits in a gap of {}.",
            world.names().job_title(job.spec.id),
            super::whole_minutes(reservation.at.since(job.started_at))
        );
        let body = format!(
            "Its time limit is {}, so it ends before the reservation, and {} isn't delayed.",
            super::whole_minutes(job.spec.limit),
            world.names().job_phrase(reservation.job)
        );
        Some(Caption::new(Topic::Compared, title, body))
    };
    let caption = skips().or_else(|| compared(world, baseline?)).unwrap_or_else(|| backfill_set(world, on));
    let cost = if on { work_gained(world, baseline) } else { wait_added(baseline) };
    caption.pointing(Focus { shows_gap: true, ..Focus::default() }).costing(Some(cost))
}

/// The same moments in the run and in its baseline, from the action on.
fn pairs(view: Option<&BaselineView>) -> impl Iterator<Item = (&Point, &Point)> {
    view.into_iter().flat_map(|view| {
        let [shown, other] = view.courses();
        shown.curve.iter().zip(&other.curve).filter(|(point, _)| point.at >= view.since)
    })
}

fn work_gained(world: &World, view: Option<&BaselineView>) -> Cost {
    let mut values: Vec<_> = pairs(view)
        .map(|(shown, other)| (shown.at, (shown.worked_secs as f64 - other.worked_secs as f64) / 3_600.0))
        .collect();
    let gained = values.last().map_or(0.0, |(_, total)| *total);
    let is_behind = gained <= -LEAST_HOURS;
    if is_behind {
        for (_, total) in &mut values {
            *total = -*total;
        }
    }
    Cost {
        label: if is_behind { "Less work done with backfill" } else { "Work gained by backfill" },
        value: hours(gained.abs()),
        unit: hours_unit(world, gained.abs()),
        detail: "Since you turned it on".to_owned(),
        about: "The work that jobs have done since your change, compared with the baseline.",
        tone: if is_behind { Tone::Bad } else { Tone::Plain },
        chart: CostChart::total(&values),
    }
}

fn wait_added(view: Option<&BaselineView>) -> Cost {
    let extra = view.map_or(0.0, extra_wait);
    let is_saved = 60.0 * extra <= -0.5;
    let sign = if is_saved { -1.0 } else { 1.0 };
    let values: Vec<_> = pairs(view)
        .map(|(shown, other)| {
            (shown.at, sign * (shown.waited.as_secs_f64() - other.waited.as_secs_f64()) / 3_600.0)
        })
        .collect();
    let (value, unit) = if extra.abs() < 1.0 {
        (format!("{:.0}", 60.0 * extra.abs()), "minutes")
    } else {
        (hours(extra.abs()), "hours")
    };
    Cost {
        label: if is_saved { "Wait time saved" } else { "Extra wait time" },
        unit: if value == "1" { "minute" } else { unit }.to_owned(),
        value,
        detail: "Summed over all jobs".to_owned(),
        about: "The total time that jobs have spent pending since your change, compared with the baseline.",
        tone: if is_saved { Tone::Good } else { Tone::Bad },
        chart: CostChart::total(&values),
    }
}

fn backfill_set(world: &World, on: bool) -> Caption {
    let (title, body) = if on {
        (
            "Backfill is on, so small jobs can skip ahead.",
            "A job may start early only if it won't delay the first job in the queue.".to_owned(),
        )
    } else {
        (
            "Backfill is off, so jobs start strictly in order.",
            format!(
                "Small jobs now wait behind the first job in the queue, even if {}s sit idle.",
                unit(world.fleet())
            ),
        )
    };
    Caption::new(Topic::Setting, title, body)
}

pub(super) fn policy_set(world: &World, name: &str) -> Caption {
    if kubernetes::scheduler_wanted(world) != "Kubernetes" {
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

/// Hours that jobs have spent pending since the action: here, minus in the other run.
fn extra_wait(view: &BaselineView) -> f64 {
    let [shown, other] =
        view.courses().map(|course| course.curve.last().map_or(0.0, |now| now.waited.as_secs_f64()));
    (shown - other) / 3_600.0
}

/// The difference that the last action has made, once there is one. Failed jobs matter more than pending ones: a broken GPU
/// keeps the queue short by killing whatever lands on it.
pub(super) fn compared(world: &World, view: &BaselineView) -> Option<Caption> {
    let [shown, other] = view.courses();
    let extra = extra_wait(view);
    if shown.failed == other.failed && extra.abs() < LEAST_HOURS {
        return None;
    }
    let unit = unit(world.fleet());
    let mut sentences = Vec::new();
    let title = if shown.failed == other.failed {
        view.headline.clone()
    } else {
        sentences.push(view.headline.clone());
        let failed = counted(shown.failed, "job");
        format!("{failed} failed. {}, it would be {}.", capitalised(&view.label), grouped(other.failed))
    };
    if shown.idle != other.idle {
        let idle = counted(shown.idle.into(), unit);
        sentences.push(format!("On average, {idle} sat idle instead of {}.", grouped(other.idle.into())));
    }
    if sentences.len() < 2 && !view.started_there.is_empty() {
        sentences.push("Circled jobs would have started by now.".to_owned());
    }
    let failures = Cost {
        chart: None,
        label: if shown.failed > other.failed { "Extra failed jobs" } else { "Failures prevented" },
        value: grouped(shown.failed.abs_diff(other.failed)),
        unit: String::new(),
        detail: "Compared with the baseline".to_owned(),
        about: "The difference in the number of failed jobs. When a job fails, the queue gets shorter, but the job's work is lost.",
        tone: if shown.failed > other.failed { Tone::Bad } else { Tone::Good },
    };

    Some(
        Caption::new(Topic::Compared, title, sentences.join(" "))
            .costing(Some(if shown.failed == other.failed { wait_added(Some(view)) } else { failures })),
    )
}

/// What partially scheduled jobs have held idle under Kubernetes.
pub(super) fn stranded(world: &World) -> Option<Cost> {
    let (stranded, unit) = (world.stranded(), unit(world.fleet()));
    let time = world.ledger().stranded.as_hours_f64();
    (time >= LEAST_HOURS && kubernetes::is_in_force(world)).then(|| Cost {
chart: None,
        label: "Allocated but idle",
        value: hours(time),
        unit: hours_unit(world, time),
        detail: format!("{} held right now", counted(stranded.units.into(), unit)),
        about: "A pod holds its GPUs once it is bound, but its job does no work until all of its pods are bound.",
        tone: Tone::Bad,
    })
}

/// The jobs drawn in the queue that have already `started` in the baseline.
pub fn ringed(scene: &SceneState, started: &[(JobId, SimTime)]) -> Vec<JobId> {
    let drawn = lane_blocks(scene).into_iter().map(|block| block.job);
    drawn.filter(|job| started.iter().any(|(other, _)| other == job)).collect()
}
